// Numbers the steps of an attempt as its review does. Steps that a retry inherits from an earlier attempt have no number.
import type { DiagnosedSlip, Work, WorkStep } from './types.ts';

export const listOwnSteps = ({ steps }: Work): WorkStep[] => steps.filter(({ isInherited }) => !isInherited);

export const findStepNumber = (work: Work, step: WorkStep | undefined): number | undefined =>
  step && !step.isInherited ? listOwnSteps(work).indexOf(step) + 1 : undefined;

export const locateSlip = (work: Work, step: WorkStep | undefined): Pick<DiagnosedSlip, 'command' | 'isInherited'> => ({
  command: findStepNumber(work, step) ?? 0,
  ...(step?.isInherited && { isInherited: true }),
});
