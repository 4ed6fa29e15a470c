// The planned items that cannot count yet, because their rule needs a later time.
import { findSolutionExpiry } from '../index.ts';
import { isSameItem } from './dayOrder.ts';
import { listDoneItems } from './doneItems.ts';
import type { StudyModel } from './model.ts';
import { hasDueRetest } from './openLosses.ts';
import type { PlanItem } from './planItems.ts';
import { explain } from './reasons.ts';
import { isTestDue } from './tests.ts';

/** These are planned for their date, so doing them a day earlier would not take them off its list. */
const datedCauses: readonly PlanItem['cause']['kind'][] = ['warm-up', 'check-in', 'slip-habit'];

/** A test follows practice on a later day, and is evidence only if its task is not recent. */
function isEarlyTest(today: StudyModel, { id, cause }: PlanItem): boolean {
  const task = today.findOutline(id);
  const skill = 'skill' in cause ? today.skills.get(cause.skill) : undefined;
  if (cause.kind === 'retest') return !task || !hasDueRetest(today, task);
  if (task && today.history.isRecent(task, today.now)) return true;
  if (!skill || cause.kind === 'unmet-topic' || cause.kind === 'unit-test') return false;

  return cause.kind === 'missing-domain'
    ? skill.results.some((result) => ['lab', 'tutorial'].includes(result.kind) && today.wasDoneToday(result))
    : !isTestDue(today, skill);
}

/** A lab that is to be solved without its solution waits until that is no longer fresh. */
export function awaitSolutionExpiry({ progress, now }: StudyModel, item: PlanItem): PlanItem {
  const opensAt = findSolutionExpiry(progress, item.id);
  return opensAt > now ? { ...item, opensAt } : item;
}

/** Returns the items of tomorrow's plan as they are today: their days count from today, and some have to wait. */
export function viewFromToday(today: StudyModel, items: readonly PlanItem[]): PlanItem[] {
  const done = listDoneItems(today, []).flatMap(({ item }) => (item.reason === 'done' ? item : []));

  return items.map((planned): PlanItem => {
    const { kind, cause } = planned;
    const item = 'daysAgo' in cause ? { ...planned, ...explain({ ...cause, daysAgo: cause.daysAgo - 1 }) } : planned;
    const isDated = datedCauses.includes(cause.kind) || done.some((one) => isSameItem(one, item));
    if (isDated || (kind === 'test' && isEarlyTest(today, item))) return { ...item, opensAt: 'tomorrow' };

    return kind === 'lab' || kind === 'incident' ? awaitSolutionExpiry(today, item) : item;
  });
}
