// Results that can be shown at once and are completed by slow jobs, which may run in another process.

import { runCancelable } from '#lib/sim/index.ts';
import { type StepHarm, testSteps } from '../../diagnosis/incident/harmOfSteps.ts';
import { addressRetry, withoutAnswer } from '../../diagnosis/phrases.ts';
import type { CheckResult, Lab } from '../../labs/index.ts';
import type { TaskRecord } from '../../progress/index.ts';
import { traceFaults } from '../../review/chains.ts';
import type { FaultChain, SavedDiagnosis, StateGrade } from '../../review/record.ts';
import { suggestShorterCommands } from '../../review/shorter.ts';
import type { AttemptReview, LabAlternatives, ShorterCommand } from '../../review/types.ts';
import type { SideEffect } from '../../sideEffects/types.ts';
import { Solutions, type WalkthroughStep } from '../labs/solution.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { listAlternatives, listUngradedForMistakes, noAlternatives } from './alternatives.ts';
import { diagnoseGradedAttempt, guardSearch, loadRecordedWork, readGradedDiagnosis } from './diagnosis.ts';
import { type AttemptSnapshot, type GradingTarget, RecordedAttempt } from './grading.ts';
import { findRecordedPoints } from './recordedPoints.ts';
import { buildReview } from './report.ts';
import { canHaveSideEffects, findAttemptSideEffects } from './sideEffects.ts';
import { listDecidedSlips } from './slipRecording.ts';

export interface ReviewJob {
  attempt: number;
  snapshot: AttemptSnapshot;
  /** Finding shorter commands, the chains of faults and the diagnosis are jobs too, because they load states. */
  target: GradingTarget | 'nextUngraded' | 'shorter' | 'chains' | 'harm' | 'diagnosis' | 'sideEffects' | 'walkthrough';
  /** For `walkthrough`: the lab as it is open. */
  lab?: Lab;
  /** For `diagnosis`: the results of the last state. */
  results?: readonly CheckResult[];
}

/** Plain JSON. */
export interface ReviewJobResult {
  grade?: StateGrade | undefined;
  shorter?: readonly ShorterCommand[];
  chains?: readonly (FaultChain | null)[];
  harm?: readonly StepHarm[];
  diagnosis?: SavedDiagnosis;
  sideEffects?: readonly SideEffect[];
  steps?: WalkthroughStep[] | undefined;
}

export interface StagedResult<Result> {
  /** Returns what is known so far. */
  read(): Result;
  /** Returns undefined when the result is complete. */
  nextJob(): ReviewJob | undefined;
  /** Runs a job in this process. */
  run(job: ReviewJob): ReviewJobResult;
  accept(job: ReviewJob, result: ReviewJobResult): void;
  /** Replaces `accept` if the user has left the screen, and only saves what lasts. */
  acceptLate?(job: ReviewJob, result: ReviewJobResult): void;
}

/** Runs the remaining jobs in this process. */
export function completeStagedResult<Result>(staged: StagedResult<Result>): Result {
  for (let job = staged.nextJob(); job; job = staged.nextJob()) staged.accept(job, staged.run(job));
  return staged.read();
}

function runJob(
  store: SessionStore,
  attempt: RecordedAttempt,
  { target, results = [], lab = attempt.lab }: ReviewJob,
): ReviewJobResult {
  if (typeof target === 'object') return { grade: attempt.computeGrade(target) };
  if (target === 'nextUngraded') {
    const [next] = attempt.listUngraded();
    return { grade: next && attempt.computeGrade(next) };
  }

  if (target === 'walkthrough') return { steps: new Solutions(store).deriveFromRecord(lab, attempt) };
  if (target === 'diagnosis') return { diagnosis: diagnoseGradedAttempt(store, attempt, results) };
  if (target === 'sideEffects') return { sideEffects: findAttemptSideEffects(store, attempt) };
  if (target === 'harm') {
    const recorded = loadRecordedWork(store, attempt);
    return { harm: (recorded && guardSearch(() => runCancelable(() => testSteps(recorded)))) ?? [] };
  }
  if (target === 'chains') {
    const [first] = attempt.checkpoints;
    const state = first && attempt.loadState(first);
    return { chains: state ? runCancelable(() => traceFaults(state, attempt.lab.incident?.faults ?? [])) : [] };
  }

  const statesAround = (index: number) =>
    attempt.checkpoints.slice(index, index + 2).flatMap((checkpoint) => attempt.loadState(checkpoint) ?? []);
  return { shorter: suggestShorterCommands(attempt.timeline.steps, store.drills(), statesAround) };
}

/** Runs a job of another process. Takes no lock, and writes only the cached grades of the record. */
export function runReviewJob(store: SessionStore, job: ReviewJob): ReviewJobResult {
  if (!store.attempts) throw new SessionError('Attempts are not recorded here.');
  return runJob(store, new RecordedAttempt(store, store.attempts, job.attempt, job.snapshot), job);
}

const createJob = ({ id, snapshot }: RecordedAttempt, target: ReviewJob['target'] | undefined): ReviewJob | undefined =>
  target && { attempt: id, snapshot, target };

const createDiagnosisJob = ({ id, snapshot }: RecordedAttempt, results: readonly CheckResult[]): ReviewJob => ({
  attempt: id,
  snapshot,
  target: 'diagnosis',
  results,
});

/** Without an attempt, or without a lab because an exam reserves it, the result is complete from the start. */
export function stageAlternatives(
  store: SessionStore,
  lab: Lab | undefined,
  attempt: RecordedAttempt | undefined,
): StagedResult<LabAlternatives> {
  return {
    read: () => (lab ? listAlternatives(lab, attempt) : noAlternatives),
    nextJob: () => lab && attempt && createJob(attempt, listUngradedForMistakes(lab, attempt)[0]),
    run: (job) => (attempt ? runJob(store, attempt, job) : {}),
    accept: ({ target }, { grade }) => typeof target === 'object' && attempt?.setGrade(target, grade),
  };
}

/** The diagnosis of a check whose verdict is already shown. `onFound` is called once. */
export function stageDiagnosis(
  store: SessionStore,
  attempt: RecordedAttempt | undefined,
  results: readonly CheckResult[],
  onFound: (found: SavedDiagnosis) => void,
): StagedResult<SavedDiagnosis | undefined> {
  let found = attempt && readGradedDiagnosis(store, attempt, results);
  if (found) onFound(found);
  return {
    read: () => found,
    nextJob: () => (attempt && !found ? createDiagnosisJob(attempt, results) : undefined),
    run: (job) => (attempt ? runJob(store, attempt, job) : {}),
    accept(_, { diagnosis }) {
      if (diagnosis && !found) onFound(diagnosis);
      found = diagnosis;
    },
  };
}

/** One job for each unsolved task that the user changed, or that has a fault. The result is keyed by task number. */
export function stageExamDiagnoses(
  store: SessionStore,
  tasks: readonly TaskRecord[],
  openAttempt: (task: number) => RecordedAttempt | undefined,
  onDone: (task: number, found: SavedDiagnosis | undefined) => void,
): StagedResult<ReadonlyMap<number, SavedDiagnosis>> {
  const pending = tasks.filter(
    ({ changed, opened, domain, points }) => points < 100 && (changed || (opened && domain === 'troubleshooting')),
  );
  const found = new Map<number, SavedDiagnosis>();
  const nextJob = (): ReviewJob | undefined => {
    const [task] = pending;
    if (!task) return undefined;
    const attempt = openAttempt(task.n);
    if (attempt) return createDiagnosisJob(attempt, task.results);
    pending.shift();
    onDone(task.n, undefined);
    return nextJob();
  };
  const accept = ({ attempt, results }: ReviewJob, { diagnosis }: ReviewJobResult): void => {
    // A job runs twice if its screen was left and shown again in the meantime.
    const [task] = pending[0]?.results === results ? pending.splice(0, 1) : [];
    if (task && diagnosis)
      found.set(task.n, { ...diagnosis, diagnosis: addressRetry(diagnosis.diagnosis, attempt, task.lab) });
    if (task) onDone(task.n, diagnosis);
  };
  return { read: () => found, nextJob, run: (job) => runReviewJob(store, job), accept, acceptLate: accept };
}

interface ReviewVisibility {
  /** The lab is open and unsolved, so its solution is shown only if the work already earns full points. */
  isAwaitingCheck: boolean;
  /** The lab is open, and keeps its fault secret. */
  isSecret: boolean;
  /** An exam reserves the lab. */
  isReserved: boolean;
}

export class StagedReview implements StagedResult<AttemptReview> {
  private readonly stateCount: number;
  private shorter: readonly ShorterCommand[] | undefined;
  private chains: readonly (FaultChain | null)[] | undefined;
  private harm: readonly StepHarm[] | undefined;
  private diagnosis: SavedDiagnosis | undefined;
  private sideEffects: readonly SideEffect[] | undefined;
  private review: AttemptReview | undefined;

  constructor(
    private readonly store: SessionStore,
    private readonly attempt: RecordedAttempt,
    private readonly visibility: ReviewVisibility,
  ) {
    this.stateCount = attempt.listUngraded().length;
  }

  private get hidesSolution(): boolean {
    const { attempt } = this;
    return this.visibility.isAwaitingCheck && !(attempt.isInProgress && attempt.gradeSeries.at(-1)?.points === 100);
  }

  private get showsAlternatives(): boolean {
    return !this.hidesSolution && !this.visibility.isReserved;
  }

  read(): AttemptReview {
    const { attempt, stateCount } = this;
    if (this.review) return this.review;

    const left = attempt.listUngraded().length;
    const grading = left > 0 ? { n: stateCount - left + 1, of: stateCount } : undefined;
    const review = buildReview(attempt, {
      hidesSolution: this.hidesSolution,
      shorter: this.shorter ?? [],
      slips: listDecidedSlips(this.store, attempt, this.diagnosis),
      harm: this.harm ?? [],
      grading,
      recordedPoints: findRecordedPoints(attempt, this.store.readProgress()),
    });
    const diagnosis = addressRetry(this.diagnosis?.diagnosis, attempt.id, attempt.lab.id);
    this.review = {
      ...review,
      ...(this.visibility.isSecret && { isSecret: true }),
      diagnosis: this.hidesSolution ? withoutAnswer(diagnosis) : diagnosis,
      chain: (!this.hidesSolution && this.diagnosis?.chain) || null,
      sideEffects: this.sideEffects ?? [],
      faults: review.faults.map((fault, i) => ({ ...fault, chain: this.chains?.[i] ?? null })),
      ...(this.showsAlternatives ? listAlternatives(attempt.lab, attempt) : noAlternatives),
    };

    return this.review;
  }

  /** The last state comes first, because its grade is the score of the attempt. */
  nextJob(): ReviewJob | undefined {
    const { attempt } = this;
    const isSolved = attempt.gradeSeries.at(-1)?.points === 100;
    if (isSolved && canHaveSideEffects(attempt) && !this.sideEffects) return createJob(attempt, 'sideEffects');

    const [state] = [...attempt.listUngraded([{ index: attempt.checkpoints.length - 1 }]), ...attempt.listUngraded()];
    if (state) return createJob(attempt, state);

    const results = attempt.lastResults;
    this.diagnosis ??= results && readGradedDiagnosis(this.store, attempt, results);
    this.review = undefined;
    if (results && !this.diagnosis) return createDiagnosisJob(attempt, results);
    if (attempt.lab.incident && !this.harm) return createJob(attempt, 'harm');
    if (!this.shorter) return createJob(attempt, 'shorter');
    if (attempt.lab.incident && !this.hidesSolution && !this.chains) return createJob(attempt, 'chains');

    return this.showsAlternatives ? createJob(attempt, listUngradedForMistakes(attempt.lab, attempt)[0]) : undefined;
  }

  run(job: ReviewJob): ReviewJobResult {
    return runJob(this.store, this.attempt, job);
  }

  accept(
    { target }: ReviewJob,
    { grade, shorter = [], chains = [], harm = [], sideEffects = [], diagnosis }: ReviewJobResult,
  ): void {
    if (target === 'shorter') this.shorter = shorter;
    else if (target === 'diagnosis') this.diagnosis = diagnosis;
    else if (target === 'sideEffects') this.sideEffects = sideEffects;
    else if (target === 'harm') this.harm = harm;
    else if (target === 'chains') this.chains = chains;
    else if (typeof target === 'object') this.attempt.setGrade(target, grade);
    this.review = undefined;
  }
}
