// The marks of today's list, for the home screen and for `cka-lab plan`.
import type { PlanItem } from '#practice/progress/study/index.ts';
import type { MarkName } from './glyphs.ts';

const outcomeMarks: Partial<Record<PlanItem['cause']['kind'], MarkName>> = {
  done: 'passed',
  copied: 'partial',
  unsolved: 'failed',
  'lost-test': 'failed',
  'missed-mistake': 'failed',
  skipped: 'none',
  withdrawn: 'partial',
  abandoned: 'partial',
  'in-progress': 'current',
};

/** Undefined for an item that has not been started. */
export const outcomeMarkOf = ({ cause }: PlanItem): MarkName | undefined => outcomeMarks[cause.kind];
