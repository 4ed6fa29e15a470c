// The marks and the warning of today's list, for the home screen and for `cka-lab plan`.
import type { Translations } from '#practice/i18n/index.ts';
import type { PlanItem } from '#practice/progress/study/index.ts';
import type { MarkName } from './glyphs.ts';
import { formatShortName } from './skillBars.ts';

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

/** Counts the skills that the plan may not reach, and names the last of them, which is the least likely. */
export function describeLeftOut(skills: readonly { id: string; title: string }[], translations: Translations): string {
  const [skill = ''] = skills.slice(-1).map((last) => formatShortName(translations, last));
  return translations.format('home.leftOut', { count: skills.length, skill });
}
