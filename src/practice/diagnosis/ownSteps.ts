// Tells the steps of an attempt from those that it has inherited. A review lists and numbers only its own.
import type { DiagnosedSlip, Work, WorkStep } from './types.ts';

export const listOwnSteps = ({ steps }: Work): WorkStep[] => steps.filter(({ isInherited }) => !isInherited);

export const findStepNumber = (work: Work, step: WorkStep | undefined): number | undefined =>
  step && !step.isInherited ? listOwnSteps(work).indexOf(step) + 1 : undefined;

export const locateSlip = (work: Work, step: WorkStep | undefined): Pick<DiagnosedSlip, 'command' | 'isInherited'> => ({
  command: findStepNumber(work, step) ?? 0,
  ...(step?.isInherited && { isInherited: true }),
});
