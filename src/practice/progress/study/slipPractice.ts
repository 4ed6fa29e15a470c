// The existing drills, or the task, in which a kind of slip can happen.
import { type Drill, parseIncidentId, worksOffline } from '../../labs/index.ts';
import { nameSlipRound, slipDescriptions, type SlipKind } from '../../labs/slips.ts';
import type { StudyModel } from './model.ts';
import type { PlanItem } from './planItems.ts';
import { explain } from './reasons.ts';
import type { RecurringSlip } from './slips.ts';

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
export function planSlipPractice(model: StudyModel, { kind, examples }: RecurringSlip): PlanItem {
  const { title, isInDrills } = slipDescriptions[kind];
  const explanation = explain({ kind: 'slip-habit', slip: kind });
  const task = isInDrills ? undefined : examples.map(({ answer }) => model.findSameTask(answer.lab)).find(Boolean);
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
