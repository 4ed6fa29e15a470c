// The marks of today's list, for the home screen and for `cka-lab plan`.
import type { PlanItem } from '#practice/progress/study/index.ts';
import { type MarkName, markOfPoints } from './glyphs.ts';

const outcomeMarks: Partial<Record<PlanItem['cause']['kind'], MarkName>> = {
  done: 'passed',
  copied: 'partial',
  unsolved: 'failed',
  'missed-mistake': 'failed',
  skipped: 'none',
  withdrawn: 'partial',
  abandoned: 'partial',
  'in-progress': 'current',
};

/** Undefined for an item that has not been started. */
export function outcomeMarkOf({ cause }: PlanItem): MarkName | undefined {
  if (cause.kind === 'lost-test') return cause.isRepaired ? 'passed' : markOfPoints(cause.points);
  return outcomeMarks[cause.kind];
}
