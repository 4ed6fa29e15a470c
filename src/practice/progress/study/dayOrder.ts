// Keeps the items of today's list in place. No list is saved, so the one that the user is working through is planned
// again from the results before it: those of earlier days, and today's up to the last exam.
import type { Instant } from '#lib/sim/index.ts';
import type { LabRecord, UserProgress } from '../index.ts';
import type { DoneItem } from './doneItems.ts';
import { StudyModel } from './model.ts';
import { isPending, type PlanItem } from './planItems.ts';

export const isSameItem = (a: PlanItem, b: PlanItem): boolean => a.kind === b.kind && a.id === b.id;

/** The model before today's results, or before those that followed an exam today. Undefined if today has none. */
export function buildEarlierModel(model: StudyModel): StudyModel | undefined {
  const { progress } = model;
  const reads = Object.entries(progress.readPages ?? {}).map(([id, at]) => ({ id, at }));
  const { finalChecks = [] } = progress;
  const results = [
    ...progress.attempts,
    ...finalChecks,
    ...progress.drills,
    ...progress.exams,
    ...model.tutorialResults,
    ...reads,
  ];
  const today = results.filter((result) => model.wasDoneToday(result));
  if (today.length === 0) return undefined;

  const exam = progress.exams.findLast((one) => model.wasDoneToday(one) && today.some(({ at }) => at > one.at));
  const isEarlier = (result: { at: Instant }): boolean => !model.wasDoneToday(result) || result.at <= (exam?.at ?? -1);
  return restrictModel(model, isEarlier, model.now);
}

/** The model at the time `now`, with only some of the results. */
function restrictModel(model: StudyModel, isEarlier: (result: { at: Instant }) => boolean, now: Instant): StudyModel {
  const { progress, sources } = model;
  const { finalChecks = [], readPages = {} } = progress;
  const attempts = progress.attempts.filter(isEarlier);
  const newLabs = new Set(progress.attempts.map(({ lab }) => lab));
  for (const { lab } of attempts) newLabs.delete(lab);

  const records = Object.entries(progress.labs).filter(([id]) => !newLabs.has(id));
  const forgetOpening = ({ lastOpenedAt: at, ...record }: LabRecord): LabRecord =>
    at !== undefined && isEarlier({ at }) ? { ...record, lastOpenedAt: at } : record;
  const earlier: UserProgress = {
    ...progress,
    attempts,
    labs: Object.fromEntries(records.map(([id, record]) => [id, forgetOpening(record)])),
    drills: progress.drills.filter(isEarlier),
    finalChecks: finalChecks.filter(isEarlier),
    exams: progress.exams.filter(isEarlier),
    readPages: Object.fromEntries(Object.entries(readPages).filter(([, at]) => isEarlier({ at }))),
  };
  return new StudyModel({ ...sources, readProgress: () => earlier, now: () => now }, isEarlier);
}

/**
 * Inserts each result after the items that preceded it on the earlier list. A result that was not on that list follows the
 * earlier results. `done` must be sorted by time.
 */
export function mergeDoneItems(
  done: readonly DoneItem[],
  pending: readonly PlanItem[],
  earlier: readonly PlanItem[],
): PlanItem[] {
  const positionOf = (item: PlanItem): number => earlier.findIndex((other) => isSameItem(other, item));
  const items = [...pending];
  for (const { item } of done) {
    const position = positionOf(item);
    const precedes = (other: PlanItem): boolean =>
      position >= 0 && positionOf(other) >= 0 ? positionOf(other) <= position : !pending.includes(other);
    const planned = earlier[position];
    // An exam shows the time that was spent on it.
    const { title, minutes } = planned && isPending(planned) && item.kind !== 'exam' ? planned : item;
    items.splice(items.findLastIndex(precedes) + 1, 0, {
      ...item,
      title,
      minutes,
      ...(planned?.isRetest && { isRetest: true }),
    });
  }
  return items;
}
