// Results that can be shown at once and are completed by slow jobs, which may run in another process.
import { runCancelable } from '#lib/sim/index.ts';
import type { Lab, TaskRecord } from '../../labs/index.ts';
import { type SessionStore, SessionError } from '../sessionStore.ts';
import { listAlternatives, listUngradedForMistakes, noAlternatives } from './alternatives.ts';
import { traceFaults } from './chains.ts';
import { type AttemptSnapshot, type GradingTarget, RecordedAttempt } from './grading.ts';
import { findLikelyMistake, type GradedCheck } from './knownMistakes.ts';
import type { StateGrade } from './record.ts';
import { buildReview } from './report.ts';
import { suggestShorterCommands } from './shorter.ts';
import type { AttemptReview, FaultChain, LabAlternatives, ShorterCommand } from './types.ts';

export interface ReviewJob {
  attempt: number;
  snapshot: AttemptSnapshot;
  /** Finding shorter commands, the chains of faults and the likely mistake are jobs too, because they load states. */
  target: GradingTarget | 'shorter' | 'chains' | 'mistake';
  /** For `mistake`: the results to compare with those of the known mistakes. */
  results?: readonly GradedCheck[];
}

/** Plain JSON. */
export interface ReviewJobResult {
  grade?: StateGrade | undefined;
  shorter?: readonly ShorterCommand[];
  chains?: readonly (FaultChain | null)[];
  mistake?: string | undefined;
}

export interface StagedResult<Result> {
  /** Returns what is known so far. */
  read(): Result;
  /** Returns undefined when the result is complete. */
  nextJob(): ReviewJob | undefined;
  /** Runs a job in this process. */
  run(job: ReviewJob): ReviewJobResult;
  accept(job: ReviewJob, result: ReviewJobResult): void;
}

/** Runs the remaining jobs in this process. */
export function completeStagedResult<Result>(staged: StagedResult<Result>): Result {
  for (let job = staged.nextJob(); job; job = staged.nextJob()) staged.accept(job, staged.run(job));
  return staged.read();
}

function runJob(store: SessionStore, attempt: RecordedAttempt, { target, results = [] }: ReviewJob): ReviewJobResult {
  if (typeof target === 'object') return { grade: attempt.computeGrade(target) };
  if (target === 'mistake') return { mistake: findLikelyMistake(attempt, results, Number.POSITIVE_INFINITY) };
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

/** One job for each task that the user changed but did not solve. The result has the sentences by task number. */
export function stageLikelyMistakes(
  store: SessionStore,
  tasks: readonly TaskRecord[],
  openAttempt: (task: number) => RecordedAttempt | undefined,
): StagedResult<ReadonlyMap<number, string>> {
  const pending = tasks.filter(({ changed, points }) => changed && points < 100);
  const found = new Map<number, string>();
  const nextJob = (): ReviewJob | undefined => {
    const [task] = pending;
    if (!task) return undefined;
    const attempt = openAttempt(task.n);
    if (attempt) return { attempt: attempt.id, snapshot: attempt.snapshot, target: 'mistake', results: task.results };
    pending.shift();
    return nextJob();
  };
  return {
    read: () => found,
    nextJob,
    run: (job) => runReviewJob(store, job),
    accept({ results }, { mistake }) {
      // A job runs twice if its screen was left and shown again in the meantime.
      const [task] = pending[0]?.results === results ? pending.splice(0, 1) : [];
      if (task && mistake !== undefined) found.set(task.n, mistake);
    },
  };
}

interface ReviewVisibility {
  /** The lab is open and unsolved, so its solution is shown only if the work already earns full points. */
  isAwaitingCheck: boolean;
  /** An exam reserves the lab. */
  isReserved: boolean;
}

export class StagedReview implements StagedResult<AttemptReview> {
  private readonly stateCount: number;
  private shorter: readonly ShorterCommand[] | undefined;
  private chains: readonly (FaultChain | null)[] | undefined;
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
    const review = buildReview(attempt, { hidesSolution: this.hidesSolution, shorter: this.shorter ?? [], grading });
    this.review = {
      ...review,
      faults: review.faults.map((fault, i) => ({ ...fault, chain: this.chains?.[i] ?? null })),
      ...(this.showsAlternatives ? listAlternatives(attempt.lab, attempt) : noAlternatives),
    };
    return this.review;
  }

  /** The last state comes first, because its grade is the score of the attempt. */
  nextJob(): ReviewJob | undefined {
    const { attempt } = this;
    const [state] = [...attempt.listUngraded([{ index: attempt.checkpoints.length - 1 }]), ...attempt.listUngraded()];
    if (state || !this.shorter) return createJob(attempt, state ?? 'shorter');
    if (attempt.lab.incident && !this.hidesSolution && !this.chains) return createJob(attempt, 'chains');
    return this.showsAlternatives ? createJob(attempt, listUngradedForMistakes(attempt.lab, attempt)[0]) : undefined;
  }

  run(job: ReviewJob): ReviewJobResult {
    return runJob(this.store, this.attempt, job);
  }

  accept({ target }: ReviewJob, { grade, shorter = [], chains = [] }: ReviewJobResult): void {
    if (target === 'shorter') this.shorter = shorter;
    else if (target === 'chains') this.chains = chains;
    else if (typeof target === 'object') this.attempt.setGrade(target, grade);
    this.review = undefined;
  }
}
