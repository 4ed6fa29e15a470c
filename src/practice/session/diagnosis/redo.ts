// Repairs that undo a part of the user's work, and then repeat commands of the solution.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { objectsOf } from './differences.ts';
import { identifyObject, listStoredObjects, toWritten } from './objects.ts';
import type { Comparison, SearchGoal } from './search.ts';
import { searchSteps, type StepRepair } from './steps.ts';
import type { Difference } from './types.ts';

const toDeletion = (object: KubeObject): Difference => ({
  type: 'object',
  subject: identifyObject(object),
  path: [],
  mine: toWritten(object),
  reference: undefined,
});

export const isManualJob = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.['cronjob.kubernetes.io/instantiate'] === 'manual';

/** A Job keeps the template that its CronJob had. It has an owner, so it is not compared. */
function listManualJobs({ task, state }: SearchGoal): KubeObject[] {
  const given = new Set(listStoredObjects(task.start).map(({ metadata }) => metadata.uid));
  return listStoredObjects(state).filter((object) => isManualJob(object) && !given.has(object.metadata.uid));
}

/** For objects that no edit can correct, such as the wrong one of several drafts, or an issued certificate request. */
export function createAgain(goal: SearchGoal, comparison: Comparison): StepRepair | undefined {
  const own = comparison.differences.filter(
    (each) => each.host === undefined && each.type !== 'release' && !comparison.isPending(each),
  );
  const jobs = listManualJobs(goal).map(toDeletion);
  if (jobs.length > 0) return searchSteps(goal, comparison, [...own, ...jobs], true);
  const isGiven = (id: string): boolean => objectsOf(goal.task.start).has(id);
  const created = [...objectsOf(goal.state)].filter(
    ([id]) => !isGiven(id) && own.some(({ subject }) => subject === id),
  );
  if (created.length === 0) return undefined;
  const undone = [...created.map(([, object]) => toDeletion(object)), ...own.filter(({ subject }) => isGiven(subject))];
  return searchSteps(goal, comparison, undone);
}
