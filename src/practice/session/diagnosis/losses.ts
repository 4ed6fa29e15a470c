// Finds what no repair can restore, and the command that lost it.
import type { ClusterState } from '#cluster/index.ts';
import type { WorkBudget } from '#lib/sim/index.ts';
import { type CheckResult, isQuickCheck } from '../../labs/index.ts';
import { listStateDifferences, objectsOf } from './differences.ts';
import { identifyRelease, isReleaseRecord, listStoredObjects, provisionedPrefix, summarizeRelease } from './objects.ts';
import { findActingStep, findLastChange } from './origins.ts';
import { phrase } from './phrases.ts';
import { nameSubject } from './places.ts';
import { forkCluster, type ScriptRun } from './scripts.ts';
import { BudgetSpent } from './search.ts';
import { applyDifferences, passesChecks } from './trial.ts';
import type { DiagnosedTask, Phrase, Work } from './types.ts';

/** Returns the failed checks that no repair can restore, because they are about the past. */
export function listLostChecks(
  task: DiagnosedTask,
  state: ClusterState,
  results: readonly CheckResult[],
): CheckResult[] {
  return results.filter(({ id, kind, findings }) => {
    if (kind === 'history') return findings.some(({ expected }) => expected.endsWith(' at all times'));
    if (findings.some(({ slip }) => slip === 'anew')) return true;
    if (!findings.some(({ found }) => found.startsWith('it was deleted'))) return false;
    const deleted = listStateDifferences(task, state, task.start).filter(
      ({ type, mine }) => type === 'object' && !mine,
    );
    const checks = task.lab.checks.filter((spec) => spec.id === id);
    return !passesChecks(task, applyDifferences(state, task.start, deleted).cluster, checks);
  });
}

/** Finds a failed check that passes at the start and after each command of the solution. */
export function findViolatedCheck(
  task: DiagnosedTask,
  solution: ScriptRun,
  results: readonly CheckResult[],
): CheckResult | undefined {
  const states = [...new Set([task.start, ...solution.steps.map(({ after }) => after)])];
  return results.find(({ id }) => {
    const checks = task.lab.checks.filter((spec) => spec.id === id);
    return checks.every(isQuickCheck) && states.every((state) => passesChecks(task, forkCluster(state), checks));
  });
}

/** Returns the number of the step after which a check failed for the first time. */
export function findBreakingStep(
  task: DiagnosedTask,
  { steps }: Work,
  { id }: CheckResult,
  budget: WorkBudget,
): number | undefined {
  const checks = task.lab.checks.filter((spec) => spec.id === id);
  let last: number | undefined;
  for (const [index, step] of steps.entries()) {
    if (budget.isSpent) throw new BudgetSpent();
    const before = step.loadBefore();
    if (before && last !== undefined && !passesChecks(task, forkCluster(before), checks)) break;
    if (before) last = index + 1;
  }
  return findActingStep(steps, (last ?? 0) - 1);
}

export interface LostData {
  what: Phrase;
  command: number | undefined;
}

/** Finds a provisioned volume or the history of a release that is deleted, that the solution keeps, and that a failed check reads. */
export function findLostData(
  { lab, start }: DiagnosedTask,
  work: Work,
  reference: ClusterState,
  results: readonly CheckResult[],
): LostData | undefined {
  const checks = JSON.stringify(lab.checks.filter(({ id }) => results.some((result) => result.id === id)));
  const findings = JSON.stringify(results.map((result) => result.findings));
  for (const [id, object] of objectsOf(start)) {
    const isRelease = isReleaseRecord(object);
    const { name, uid, labels } = object.metadata;
    const isRead = isRelease
      ? checks.includes(`name=${labels?.name}`)
      : id.includes(provisionedPrefix) && findings.includes(name);
    const exists = (state: ClusterState): boolean =>
      listStoredObjects(state).some(({ metadata }) => metadata.uid === uid);
    if (!isRead || exists(work.state) || !exists(reference)) continue;
    const place = {
      subject: isRelease ? identifyRelease(object) : id,
      path: [],
      mine: undefined,
      reference: undefined,
    };
    if (isRelease && summarizeRelease(objectsOf(work.state), place.subject)) continue;
    const subject = nameSubject(start, { type: isRelease ? 'release' : 'object', ...place });
    // A volume is deleted some time after its PVC.
    const isInUse = (state: ClusterState): boolean =>
      exists(state) &&
      (isRelease || [...objectsOf(state).values()].some(({ metadata }) => metadata.uid === object.spec.claimRef?.uid));
    const wasRetained = work.steps.some((step) => {
      const before = step.loadBefore();
      return before && objectsOf(before).get(id)?.spec?.persistentVolumeReclaimPolicy === 'Retain';
    });
    const key = isRelease ? 'lostHistory' : wasRetained ? 'deleted' : 'lostVolume';
    return { what: phrase(key, { subject }), command: findLastChange(work, wasRetained ? exists : isInUse) };
  }
  return undefined;
}
