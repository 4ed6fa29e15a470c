// The existing drills, or the task, in which a kind of slip can happen.
import { type Drill, parseIncidentId, worksOffline } from '../../labs/index.ts';
import { nameSlipRound, type SlipKind, slipDescriptions } from '../../labs/slips.ts';
import { finalCheckItem } from './finalChecks.ts';
import type { StudyModel } from './model.ts';
import type { PlanItem } from './planItems.ts';
import { explain } from './reasons.ts';
import { listAllRecurring, listAnswers, type RecurringSlip } from './slips.ts';

export const slipRound = { length: 6, minutes: 3 };

const runs =
  (pattern: RegExp) =>
  ({ solution }: Drill): boolean =>
    solution.some((line) => pattern.test(line));

const writesAnswer = ({ checks, edited }: Drill): boolean => !edited && checks.some(({ kind }) => kind === 'file');
const createsObject = runs(/^kubectl (create|run|expose) (?!.*(--dry-run|>))/);

const risks: Partial<Record<SlipKind, (drill: Drill) => boolean>> = {
  namespace: runs(/^kubectl (create|run|expose) (?!.*(--dry-run|>)).* -n /),
  machine: runs(/^ssh (?!.*>)|^kubectl (taint|label|cordon|uncordon|drain) .*node/),
  name: createsObject,
  file: writesAnswer,
  unwritten: writesAnswer,
  changed: runs(/^kubectl (set|scale|label|patch|delete|taint|rollout undo) /),
};

/** Any drill that creates an object has values to copy, so those are the default. */
export const listSlipDrills = (drills: readonly Drill[], kind: SlipKind): Drill[] =>
  drills.filter(worksOffline).filter(risks[kind] ?? createsObject);

/** A kind that drills cannot show is practiced in the latest task in which it happened. */
export const planSlipPractice = (model: StudyModel, { kind, examples }: RecurringSlip): PlanItem =>
  planExercise(
    model,
    kind,
    examples.map(({ answer }) => answer.lab),
  );

/** `tasks` are the IDs of those in which the slip happened, newest first. */
function planExercise(model: StudyModel, kind: SlipKind, tasks: readonly string[]): PlanItem {
  if (kind === 'omitted')
    return { ...finalCheckItem, reason: 'speed', ...explain({ kind: 'omitted-items', count: tasks.length }) };
  const { title, isInDrills } = slipDescriptions[kind];
  const explanation = explain({ kind: 'slip-habit', slip: kind });
  const task = isInDrills ? undefined : tasks.map((id) => model.findSameTask(id)).find(Boolean);
  if (!task)
    return {
      kind: 'drill',
      id: nameSlipRound(kind),
      title,
      minutes: slipRound.minutes,
      reason: 'speed',
      ...explanation,
    };

  const { id, minutes, domain } = task;
  const about = { id, title: task.title, minutes, domain, ...explanation };
  return { kind: parseIncidentId(id) ? 'incident' : 'lab', ...about, reason: 'retry' };
}

/** The exercise of a slip that has cost points stays in the plan for this many days. */
const followUpDays = 7;

/**
 * The exercises for the tasks whose lost points were only slips, until the user has done them. A slip that has occurred
 * once is no habit yet, but an undone item gets its final check at once.
 */
export function planCarelessLosses(model: StudyModel): PlanItem[] {
  const { finalChecks = [], drills } = model.progress;
  const losses = model.tasks
    .filter((task) => task.loss?.slips.length && model.daysSince(task.at) <= followUpDays)
    .reverse();
  const kinds = [...new Set(losses.flatMap(({ loss }) => loss?.slips ?? []))];
  const recurring = kinds.length > 0 ? listAllRecurring(listAnswers(model.progress, model.sources.day)) : [];
  const needsExercise = (kind: SlipKind): boolean => kind === 'omitted' || recurring.some((slip) => slip.kind === kind);

  return kinds.filter(needsExercise).flatMap((kind) => {
    const own = losses.filter(({ loss }) => loss?.slips.includes(kind));
    const item = planExercise(
      model,
      kind,
      own.map(({ id }) => id),
    );
    const exercises =
      kind === 'omitted'
        ? finalChecks
        : [...drills.filter(({ round }) => round?.name === item.id), ...model.tasks.filter(({ id }) => id === item.id)];
    return exercises.some(({ at }) => at > (own[0]?.at ?? 0)) ? [] : item;
  });
}
