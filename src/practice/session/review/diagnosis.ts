// Diagnoses the last state of a recorded attempt. The result is saved with the record, so that a check, the hints, `why`
// and the reports show the same one.

import type { ClusterState } from '#cluster/index.ts';
import { describeCrash } from '#lib/crash.ts';
import { deepEqual } from '#lib/json.ts';
import { CanceledError } from '#lib/sim/index.ts';
import { noChanges, type UserChanges } from '../../diagnosis/concealment.ts';
import { addUserFiles } from '../../diagnosis/files.ts';
import { type DiagnosisOptions, diagnose } from '../../diagnosis/index.ts';
import { findOmittedItem } from '../../diagnosis/omission.ts';
import { findUserChanges } from '../../diagnosis/readChanges.ts';
import { forkCluster } from '../../diagnosis/scripts.ts';
import { listFailures } from '../../diagnosis/trial.ts';
import type { DiagnosedTask, DiagnosisResult, RecordedWork, WorkStep } from '../../diagnosis/types.ts';
import { findFailureChain } from '../../diagnosis/why/failure.ts';
import { type CheckResult, checkStatusOf, givenFilesOf, isCrossed } from '../../labs/index.ts';
import type { FaultChain, SavedDiagnosis } from '../../review/record.ts';
import { isFailureStatus } from '../../review/slips.ts';
import { createAttemptClock } from '../../review/time.ts';
import type { Timeline } from '../../review/timeline.ts';
import { isReadOnly } from '../../walkthrough/readOnly.ts';
import type { Cause } from '../../why/types.ts';
import { DocsCatalog } from '../docsCatalog.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { loadOrPrepareStart } from '../starts/setup.ts';
import { findRecordedCause } from '../why/recordedFailure.ts';
import { RecordedAttempt, savedSnapshot } from './grading.ts';
import { proveSlips } from './provedSlips.ts';

/** About one second and five seconds. A command that also has a verdict to print is quick. */
export const maxDiagnosisWork = { quick: 120_000, patient: 600_000 };

/** For the diagnosis and all searches of one hint in an incident, whose trials are slow. */
export const maxHintWork = 200_000;

export const optionsOfBudget = (maxWork: number): DiagnosisOptions => ({
  maxWork,
  isQuick: maxWork < maxDiagnosisWork.patient,
});

const notStarted: DiagnosisResult = { diagnosis: undefined, hasStarted: false, isComplete: true };
const notFound: DiagnosisResult = { ...notStarted, hasStarted: true };

function loadWithFiles(attempt: RecordedAttempt, index: number): ClusterState | undefined {
  const checkpoint = attempt.checkpoints.at(index);
  const state = checkpoint && attempt.loadState(checkpoint);
  return state && addUserFiles(attempt.lab, state, attempt.openDirectory(checkpoint));
}

/** States are loaded only when a difference is traced to them. */
function listWorkSteps(attempt: RecordedAttempt, state: ClusterState): WorkStep[] {
  const { timeline, checkpoints } = attempt;
  const states = new Map<number, ClusterState | undefined>();
  const causes = new Map<number, Cause | undefined>();
  const clock = createAttemptClock(timeline, attempt.record.header.exam !== undefined);
  return timeline.steps.map(({ kind, line, shell, inputs, end, change, at, effects }, i) => ({
    kind: kind === 'save' || kind === 'files' ? 'save' : 'command',
    line,
    shell,
    input: inputs.map(({ text }) => text).join('\n'),
    hasFailed: isFailureStatus(end?.status ?? null),
    at: clock(at),
    effects,
    findCause() {
      const step = timeline.steps[i];
      if (step && !causes.has(i))
        causes.set(
          i,
          guardSearch(() => findRecordedCause(attempt.lab, state, step)),
        );
      return causes.get(i);
    },
    loadBefore() {
      const hasChanged = change !== undefined || !deepEqual(checkpoints[i]?.files, checkpoints[i + 1]?.files);
      if (hasChanged && !states.has(i)) states.set(i, loadWithFiles(attempt, i));
      return states.get(i);
    },
  }));
}

/** The attempt that a retry or a repair continues, unless its record has been deleted. */
function openOriginal(store: SessionStore, attempt: RecordedAttempt): RecordedAttempt | undefined {
  const { attempts } = store;
  const id = attempt.record.header.retryOf?.attempt;
  if (id === undefined || !attempts?.ids().includes(id)) return undefined;
  return new RecordedAttempt(store, attempts, id, savedSnapshot);
}

/** Without the steps before a retry, a mistake among them would look like work that has not begun. */
function listStepsFromStart(
  store: SessionStore,
  attempt: RecordedAttempt,
  state: ClusterState,
  end?: number,
): WorkStep[] {
  const { retryOf } = attempt.record.header;
  const original = openOriginal(store, attempt);
  const earlier = retryOf && original ? listStepsFromStart(store, original, state, retryOf.command - 1) : [];
  return [...earlier.map((step) => ({ ...step, isInherited: true })), ...listWorkSteps(attempt, state).slice(0, end)];
}

/** A retry or a final check begins in the middle of the work, but the solution needs the task's own start. */
function loadStart(store: SessionStore, attempt: RecordedAttempt): ClusterState | undefined {
  if (attempt.lab.answerFiles) return loadOrPrepareStart(store, { lab: attempt.lab }).state;
  if (!attempt.record.header.retryOf) return attempt.checkpoints[0] && attempt.loadState(attempt.checkpoints[0]);

  const original = openOriginal(store, attempt);
  return original && loadStart(store, original);
}

interface LoadedWork {
  task: DiagnosedTask;
  state: ClusterState;
}

/** A check needs these states twice, and what is derived from them is cached by their identity. */
const loadedWork = new WeakMap<RecordedAttempt, LoadedWork | undefined>();

export function loadWork(store: SessionStore, attempt: RecordedAttempt): LoadedWork | undefined {
  if (!loadedWork.has(attempt)) {
    const start = loadStart(store, attempt);
    const state = loadWithFiles(attempt, -1);
    const task = start && { lab: attempt.lab, before: attempt.record.setup.before, start };
    loadedWork.set(attempt, task && state && { task, state });
  }
  return loadedWork.get(attempt);
}

const recordedWork = new WeakMap<RecordedAttempt, RecordedWork | undefined>();

/** Like `loadWork`, with the user's steps. */
export const loadRecordedWork = (store: SessionStore, attempt: RecordedAttempt): RecordedWork | undefined =>
  recordedWork.getOrInsertComputed(attempt, () => {
    const { task, state } = loadWork(store, attempt) ?? {};
    return task && state && { task, work: { steps: listStepsFromStart(store, attempt, state), state } };
  });

/** Without a record, anything may have changed, but no check is known to read it. */
export function loadUserChanges(store: SessionStore, attempt: RecordedAttempt | undefined): UserChanges {
  if (attempt && !mayHaveStarted(attempt)) return noChanges;
  let changes: UserChanges | undefined;
  const load = (): UserChanges => {
    const work = attempt && loadWork(store, attempt);
    changes ??= work ? findUserChanges(work.task, work.state) : { ...noChanges, hasAny: () => true };
    return changes;
  };
  return { hasAny: () => load().hasAny(), affects: (result) => load().affects(result) };
}

const countWorkSteps = (timeline: Timeline): number =>
  timeline.steps.findLastIndex(
    ({ kind, line, change }) => kind !== 'command' || change || !isReadOnly(line, { isCertain: true }),
  ) + 1;

/** Whether the user may have changed something, or has tried to. */
export function mayHaveStarted(attempt: RecordedAttempt): boolean {
  const given = givenFilesOf(attempt.lab);
  const hasNewFile = Object.keys(attempt.timeline.files).some((name) => !Object.hasOwn(given, name));
  const hasEarlierWork = (attempt.record.header.retryOf ?? attempt.lab.answerFiles) !== undefined;
  return countWorkSteps(attempt.timeline) > 0 || hasNewFile || hasEarlierWork;
}

/** Time alone changes the cluster in use, so its state is identified by the user's steps and the failed checks. */
export const identifyWork = (timeline: Timeline, results: readonly CheckResult[]): string =>
  JSON.stringify([
    countWorkSteps(timeline),
    timeline.files,
    results.filter((result) => checkStatusOf(result) === 'failed').map(({ id }) => id),
  ]);

/** Returns the diagnosis if it needs no experiment. */
function readDiagnosis(
  store: SessionStore,
  attempt: RecordedAttempt,
  results: readonly CheckResult[],
  isQuick = false,
): SavedDiagnosis | undefined {
  const key = identifyWork(attempt.timeline, results);
  const saved = store.attempts?.readDiagnosis(attempt.id);
  if (saved?.key === key && (isQuick || !saved.isQuick)) return saved;
  if (!mayHaveStarted(attempt)) return { key, ...notStarted };
  const hasFailures = results.some((result) => checkStatusOf(result) === 'failed');
  return hasFailures ? undefined : { key, ...notFound };
}

/** A diagnosis or a remark is optional, so a defect in it must not cost the user the verdict. Tests still fail on it. */
export function guardSearch<Result>(run: () => Result): Result | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof CanceledError) throw error;
    if (!(error instanceof SessionError)) describeCrash('diagnosis', error);
    return undefined;
  }
}

export const guardDiagnosis = (run: () => DiagnosisResult | undefined): DiagnosisResult => guardSearch(run) ?? notFound;

/** Slow. `results` are those of all checks in the last state of the attempt. */
export function diagnoseRecord(
  store: SessionStore,
  attempt: RecordedAttempt,
  results: readonly CheckResult[],
  options: DiagnosisOptions,
): Omit<SavedDiagnosis, 'key'> {
  const found = guardDiagnosis(() => {
    const { task, work } = loadRecordedWork(store, attempt) ?? {};
    if (!task || !work) return undefined;

    const docs = new DocsCatalog(store).forDiagnosis(attempt.lab);
    const maxWork = attempt.lab.incident ? Math.min(options.maxWork, maxHintWork) : options.maxWork;
    return diagnose(task, work, results, { ...options, maxWork, docs });
  });
  const addSlips = (): DiagnosisResult => {
    const work = keepsChain(attempt) ? loadWork(store, attempt) : undefined;
    const omitted = work && findOmittedItem({ ...work, results }, found.diagnosis);
    return { ...found, ...proveSlips(attempt, found.diagnosis, results, keepsChain(attempt), omitted) };
  };

  return {
    ...guardDiagnosis(addSlips),
    ...(options.isQuick && (found.diagnosis || !found.isComplete) && { isQuick: true }),
  };
}

/** Like `diagnoseAttempt`, but saves nothing, because a saved diagnosis is one that the user has asked for. */
export const previewDiagnosis = (
  store: SessionStore,
  attempt: RecordedAttempt,
  results: readonly CheckResult[],
): SavedDiagnosis =>
  readDiagnosis(store, attempt, results) ?? {
    ...diagnoseRecord(store, attempt, results, optionsOfBudget(maxDiagnosisWork.patient)),
    key: identifyWork(attempt.timeline, results),
  };

/** Slow, unless the result is saved. */
export function diagnoseAttempt(
  store: SessionStore,
  attempt: RecordedAttempt,
  results: readonly CheckResult[],
  maxWork = maxDiagnosisWork.patient,
): SavedDiagnosis {
  const options = optionsOfBudget(maxWork);
  const known = readDiagnosis(store, attempt, results, options.isQuick);
  if (known) return known;

  const result = { ...diagnoseRecord(store, attempt, results, options), key: identifyWork(attempt.timeline, results) };
  store.attempts?.saveDiagnosis(attempt.id, result);
  return result;
}

/** After a test or an exam, the cluster may no longer exist when the user asks why a task failed. */
const keepsChain = ({ record, timeline }: RecordedAttempt): boolean =>
  record.header.exam !== undefined ||
  timeline.events.flatMap((event) => (event.type === 'check' ? [event.score?.mode] : [])).at(-1) === 'test';

/** Like `readDiagnosis`, for the result of `diagnoseGradedAttempt`. */
export function readGradedDiagnosis(
  store: SessionStore,
  attempt: RecordedAttempt,
  results: readonly CheckResult[],
): SavedDiagnosis | undefined {
  const known = readDiagnosis(store, attempt, results);
  const needsChain = keepsChain(attempt) && results.some((result) => checkStatusOf(result) === 'failed');
  return needsChain && known?.chain === undefined ? undefined : known;
}

function traceFailure(attempt: RecordedAttempt, results: readonly CheckResult[]): FaultChain | null {
  const { lab, record } = attempt;
  const state = loadWithFiles(attempt, -1);
  if (!state) return null;

  const first = results.find(isCrossed);
  const checks = lab.checks.filter(({ id }) => id === first?.id);

  // Saved results do not say what their checks have waited for.
  const graded = lab.incident ? [] : listFailures({ lab, before: record.setup.before }, forkCluster(state), checks);
  const { steps = [], cause } = findFailureChain(state, lab, graded, { isForReport: true }) ?? {};
  const links = steps.map(({ text, host, command }) => ({ text, host, command }));
  return cause ? { symptom: null, steps: links, cause } : null;
}

/** For a test or an exam, this also saves the chain of `why`. */
export function diagnoseGradedAttempt(
  store: SessionStore,
  attempt: RecordedAttempt,
  results: readonly CheckResult[],
  maxWork = maxDiagnosisWork.patient,
): SavedDiagnosis {
  const found = diagnoseAttempt(store, attempt, results, maxWork);
  const isFinal = found.isComplete || maxWork >= maxDiagnosisWork.patient;
  if (!isFinal || !keepsChain(attempt) || found.chain !== undefined) return found;
  const result = { ...found, chain: traceFailure(attempt, results) };
  store.attempts?.saveDiagnosis(attempt.id, result);
  return result;
}
