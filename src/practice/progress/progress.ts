// The user's saved progress: the open lab, the results for each lab, and every attempt, drill run and exam.
import type { Hostnames } from '#cluster/profiles/names.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { SealedAnswer } from '../families/finalChecks/cases.ts';
import type { PlaceholderValues } from '../labs/lab.ts';
import type { SavedOutline } from '../labs/outline.ts';
import { mergeSlips, type SavedSlip } from '../labs/slips.ts';
import type { LabSnapshot } from '../labs/snapshot.ts';
import type { LabAttempt, SavedResult } from './attempt.ts';
import type { ExamRecord } from './examRecord.ts';
import { mergeMistakes } from './mistakes.ts';
import { mergeTutorialRecords, type SavedTutorials, type StepPosition } from './stepPosition.ts';

export interface LabRecord {
  /** The best score, out of 100. */
  best: number;
  /** How many times the lab was opened or reset. */
  attempts: number;
  checks: number;
  /** The number of hints requested across all attempts. */
  hints: number;
  solutionSeen: boolean;
  /** The shortest time to 100 points without help, in milliseconds. */
  fastest?: number;
  /** Set for an incident or a generated task, which the user has met even if it has no result. */
  outline?: SavedOutline;
  /** When the lab was first and last opened, and when its solution was last shown. Older versions did not save them. */
  openedAt?: Instant;
  lastOpenedAt?: Instant;
  solutionAt?: Instant;
  /** The best result of the first releases, which saved no attempts. `seen` means that it may not be the first one. */
  undated?: { points: number; time: number; seen?: true };
}

/** One run of a drill in which the user tried a command or gave up. */
export interface DrillRun {
  drill: string;
  /** When the goal was shown. */
  at: Instant;
  /** True if the drill was completed, false if the user gave up, or took a hint in a sprint. */
  done: boolean;
  /** Milliseconds. */
  time: number;
  keys: number;
  /** Whether it was solved without a hint or taking an answer back. Missing in saves from before 1.2. */
  firstTry?: boolean;
  /** A beginner had never solved the drill, so a slow answer is no miss. */
  ignoresSpeed?: boolean;
  /** In a sprint, the target in seconds, so that a later change of the target leaves its speed unchanged. */
  par?: number;
  /** The run's round, and its seed if the user chose one. Missing in saves from older versions. */
  round?: {
    name: string;
    at: Instant;
    seed?: number;
    /** In a sprint since 1.4: how many answers must be right the first time for a record. */
    minRight?: number;
  };
  /** The drill was repeated in the same round, shortly after its solution was shown. */
  repeat?: boolean;
  /** Missing if there were none, and in saves from before 1.3. */
  slips?: readonly SavedSlip[];
}

/** The saved terminal state. It belongs to the session and is opaque to this module. */
export type SavedTerminalState = Readonly<Record<string, unknown>>;

export interface ClusterObjectRef {
  /** The full resource name, as kubectl accepts it. */
  resource: string;
  namespace?: string;
  name: string;
}

/** The real cluster on which a lab was set up, and the objects that the setup added to it. */
export interface RealCluster {
  /** The user's kubeconfig. `context` is the context to use from it. */
  kubeconfig: string;
  context: string;
  server: string;
  /** The UID of the kube-system namespace, which identifies the cluster. */
  uid: string;
  /** The value of the marker on every object created for this attempt. */
  attempt: string;
  /** The cluster-scoped objects that the setup was to create. Namespaced objects are deleted with their namespace. */
  setupObjects: readonly ClusterObjectRef[];
  /** The cluster-scoped objects that the task tells the user to create, and that did not exist before. */
  taskObjects: readonly ClusterObjectRef[];
  /** Undefined while the setup is running, or if it was interrupted. */
  isReady?: true;
}

/** The exam task that an attempt repairs. */
export interface RepairedTask {
  /** When the exam was started, which identifies it also after an import. */
  exam: Instant;
  task: number;
  /** The lost tasks that the user has skipped on the way to this one. */
  skipped?: readonly number[];
}

/** The open lab. Times are wall-clock times, not the cluster's simulated time. */
export interface Opened {
  lab: string;
  /** Set until the test is graded. The lab then continues as practice. */
  mode?: 'test';
  /** Set once the app has shown the ticks of this practice. */
  ticked?: true;
  /** Set for a final check, and for the practice that continues it. */
  finalCheck?: SealedAnswer;
  /** When the lab was opened. Missing in saves from older versions. */
  startedAt?: Instant;
  /** The values of the lab's placeholders in this attempt. */
  values?: PlaceholderValues;
  /** When the task was first shown, or undefined if it has not been shown yet. */
  shownAt?: Instant;
  /** The value of `ClockReading.setBack` at `shownAt`. */
  setBack?: number;
  /** The number of hints shown in this attempt. */
  hints: number;
  /** The hints shown for the present mistake or fault, and how many it has. Neither is set in a lab with steps. */
  incidentHints?: string[];
  hintTotal?: number;
  /** The IDs of the hints that were shown. Earlier releases saved how many were shown for each diagnosis, by its key. */
  hintsRead?: string[];
  hintCounts?: Record<string, number>;
  /** The step of the solution that the latest hint has named. */
  offeredStep?: { title: string; skipped: number };
  /** How many steps of the solution were shown, and how many of them counted as hints. */
  solutionSteps?: number;
  stepHints?: number;
  /** The key of the diagnosis that a check or `why` has shown last. */
  diagnosisShown?: string;
  /** Where the task hides a fault, how many links of each chain `why` has shown. */
  whyShown?: Record<string, number>;
  /** The last hint about the task's hidden fault has been shown. */
  isFaultShown?: true;
  /** The solution has been shown in this attempt. */
  helped?: true;
  /** When full points were first reached, on the clock that `shownAt` was read from. */
  solvedAt?: Instant;
  /** The milliseconds before `solvedAt` in which the user was away. */
  away?: number;
  /** The time that was used in the test which this practice continues. In a retry, the timer starts again, so it is 0. */
  testTime?: number;
  /** The slips that were proved so far. */
  slips?: readonly SavedSlip[];
  /** The snapshot that `unchanged` checks compare with. */
  before: LabSnapshot;
  terminal?: SavedTerminalState;
  /** Undefined for a lab on the simulated cluster. */
  real?: RealCluster;
  /** The ID of the attempt's record. */
  attempt?: number;
  /**
   * Set if the lab continues a recorded attempt from one of its commands. `hostnames` and `host` are those of an exam
   * task.
   */
  retry?: { attempt: number; command: number; hostnames?: Hostnames; host?: string };
  repair?: RepairedTask;
  /** Set for a lab that has steps. `hints` and `before` then belong to the current step. */
  position?: StepPosition;
}

/** A repair or a solution that the user has read outside an attempt, as in a review or an exam's report. */
interface ShownAnswer {
  lab: string;
  at: Instant;
}

export const experienceLevels = ['new', 'some', 'exam-soon'] as const;

/** The user's choices for the study plan. */
export interface StudyGoal {
  experience?: (typeof experienceLevels)[number];
  /** In the format YYYY-MM-DD. */
  examDate?: string;
  /** The practice time per day. */
  minutes?: number;
}

export const dailyMinutesRange = { minimum: 10, maximum: 720 };

export interface UserProgress extends SavedTutorials {
  opened?: Opened;
  /** The lab that is open on a real cluster, independently of `opened`. */
  openedReal?: Opened;
  labs: Record<string, LabRecord>;
  attempts: LabAttempt[];
  drills: DrillRun[];
  exams: ExamRecord[];
  /** Kept apart from `attempts`, because they count neither toward the estimate nor toward a skill. */
  finalChecks?: LabAttempt[];
  /** The first one of each task and day. Releases up to 2.1.0 did not record them. */
  shownAnswers?: ShownAnswer[];
  goal?: StudyGoal;
  /** By page ID: when the user last opened it as an item of the day's list. */
  readPages?: Record<string, Instant>;
  /** The directories of the scenarios that the user has completed with `cka-lab play`. */
  played?: string[];
  /** Set while a tutorial's own cluster is in use instead of the sandbox. */
  tutorialCluster?: { id: string; terminal?: SavedTerminalState };
  /** By tutorial ID: the terminal state on its own cluster, while that cluster is suspended. */
  tutorialTerminals?: Record<string, SavedTerminalState>;
  /** The terminal state on the user's own cluster. */
  terminal?: SavedTerminalState;
}

export const createEmptyProgress = (): UserProgress => ({ labs: {}, attempts: [], drills: [], exams: [] });

const createEmptyRecord = (): LabRecord => ({ best: 0, attempts: 0, checks: 0, hints: 0, solutionSeen: false });

/** Returns a lab's record in a draft of the progress, creating it if necessary. */
export function ensureLabRecord(draft: UserProgress, lab: string): LabRecord {
  draft.labs[lab] ??= createEmptyRecord();
  return draft.labs[lab];
}

/** For this long, a solution is fresh in the user's mind, and also applies to a new attempt at its lab. */
const solutionMemory = 8 * 3600_000;

/** An attempt that starts before this time counts as one with the solution. */
export const findSolutionExpiry = ({ labs }: UserProgress, lab: string): Instant =>
  (labs[lab]?.solutionAt ?? Number.NEGATIVE_INFINITY) + solutionMemory;

/** Adds a later check, or later help, to an attempt that has been checked. */
function updateAttempt(before: LabAttempt, { unchecked, ...attempt }: LabAttempt): LabAttempt {
  const faults = unchecked ? (before.faults ?? []) : mergeMistakes(before, attempt.faults ?? []);
  const points = Math.max(attempt.points, before.points);
  const firstPoints = before.firstPoints ?? before.points;
  const { faults: _, withdrawn, ...kept } = before;
  return {
    ...kept,
    ...attempt,
    points,
    time: Math.max(attempt.time, before.time),
    ...(firstPoints < points && { firstPoints }),
    ...(faults.length > 0 && { faults }),
    ...(before.slips && { slips: mergeSlips(before.slips, attempt.slips) }),
    // A dispute is about the score at that time.
    ...(withdrawn && (points === before.points || before.legacy) && { withdrawn }),
  };
}

const hasHelp = ({ hints, helped }: LabAttempt): boolean => hints > 0 || helped === true;

/** `submitted` is the saved attempt, if it has been checked. If it has help but not this field, the order is unknown. */
function withHelpAtSubmission(attempt: LabAttempt, submitted: LabAttempt | undefined): LabAttempt {
  if (!hasHelp(attempt) || (submitted && hasHelp(submitted))) return attempt;
  const { hints, helped = false } = submitted ?? attempt;
  return { ...attempt, helpAtSubmission: { hints, solution: helped } };
}

/** Records the state of an attempt. Recording the same attempt again updates its entry. */
export function recordAttempt(draft: UserProgress, state: LabAttempt): void {
  const at = draft.attempts.findIndex(({ lab, startedAt }) => lab === state.lab && startedAt === state.startedAt);
  const before = draft.attempts[at];
  const attempt = withHelpAtSubmission(state, before?.unchecked ? undefined : before);
  if (!before) draft.attempts.push(attempt);
  else if (before.unchecked) draft.attempts[at] = { ...attempt, ...(before.legacy && { legacy: before.legacy }) };
  else draft.attempts[at] = updateAttempt(before, attempt);
}

/** Records the state of a drill run. Recording the same run again replaces its entry. */
export function recordDrillRun(draft: UserProgress, run: DrillRun): void {
  const at = draft.drills.findLastIndex((known) => known.drill === run.drill && known.at === run.at);
  if (at < 0) draft.drills.push(run);
  else draft.drills[at] = run;
}

/**
 * `known` holds the attempts from both sides. Each count is the maximum of the two records and the attempts, because a
 * sum would grow with every merge.
 */
function mergeLabRecords(a: LabRecord, b: LabRecord, known: readonly LabAttempt[]): LabRecord {
  const choose = (key: 'fastest' | 'openedAt' | 'lastOpenedAt' | 'solutionAt', pick: typeof Math.min) => {
    const values = [a[key], b[key]].filter((value) => value !== undefined);
    return values.length > 0 && { [key]: pick(...values) };
  };
  return {
    ...b,
    ...a,
    best: Math.max(a.best, b.best),
    attempts: Math.max(a.attempts, b.attempts, known.length),
    checks: Math.max(a.checks, b.checks, known.filter(({ unchecked }) => !unchecked).length),
    hints: Math.max(
      a.hints,
      b.hints,
      known.reduce((sum, { hints }) => sum + hints, 0),
    ),
    solutionSeen: a.solutionSeen || b.solutionSeen,
    ...choose('fastest', Math.min),
    ...choose('openedAt', Math.min),
    ...choose('lastOpenedAt', Math.max),
    ...choose('solutionAt', Math.max),
  };
}

/** Merges two copies of a result, which may have been diagnosed or disputed on either computer. The later dispute applies. */
function mergeResult<Result extends SavedResult>(own: Result, other: SavedResult | undefined): Result {
  const kept = other?.slips ? { ...own, slips: mergeSlips(own.slips, other.slips) } : own;
  if (other?.disputedAt === undefined || other.disputedAt <= (kept.disputedAt ?? 0)) return kept;
  const merged: Result = { ...kept, disputedAt: other.disputedAt, withdrawn: true };
  if (!other.withdrawn) delete merged.withdrawn;
  return merged;
}

/** Merges two lists in time order. Of two items with the same key, `merge` gets the one from `a` first. */
function union<Item extends { at: Instant }>(
  a: readonly Item[],
  b: readonly Item[],
  key: (item: Item) => string,
  merge: (known: Item, other: Item) => Item,
): Item[] {
  const found = new Map<string, Item>();
  for (const item of [...a, ...b]) {
    const known = found.get(key(item));
    found.set(key(item), known ? merge(known, item) : item);
  }
  return [...found.values()].sort((one, other) => one.at - other.at || (key(one) < key(other) ? -1 : 1));
}

const mergeAttempts = (own: readonly LabAttempt[], other: readonly LabAttempt[]): LabAttempt[] =>
  union(
    own,
    other,
    ({ lab, startedAt }) => `${lab} ${startedAt}`,
    // The time used shows which is the later check, even if the clock was set back in between.
    (known, one) =>
      (one.time - known.time || one.at - known.at || one.points - known.points) > 0
        ? mergeResult(one, known)
        : mergeResult(known, one),
  );

/**
 * Merges one user's progress from two computers. The merge is idempotent; the open lab and the terminal state come from
 * `own` only.
 */
export function mergeProgress(own: UserProgress, other: UserProgress): UserProgress {
  const names = [...new Set([...Object.keys(own.labs), ...Object.keys(other.labs)])].sort();
  const attempts = mergeAttempts(own.attempts, other.attempts);
  const recordFor = (name: string): LabRecord =>
    mergeLabRecords(
      own.labs[name] ?? createEmptyRecord(),
      other.labs[name] ?? createEmptyRecord(),
      attempts.filter(({ lab }) => lab === name),
    );
  const reads = [own, other].flatMap(({ readPages = {} }) => Object.entries(readPages)).sort((a, b) => a[1] - b[1]);
  return {
    ...own,
    ...(reads.length > 0 && { readPages: Object.fromEntries(reads) }),
    ...(other.goal ? { goal: { ...other.goal, ...own.goal } } : {}),
    ...mergeTutorialRecords(own, other),
    labs: Object.fromEntries(names.map((name) => [name, recordFor(name)])),
    attempts,
    ...(other.finalChecks && { finalChecks: mergeAttempts(own.finalChecks ?? [], other.finalChecks) }),
    ...(other.shownAnswers && {
      shownAnswers: union(
        own.shownAnswers ?? [],
        other.shownAnswers,
        ({ lab, at }) => `${lab} ${at}`,
        (known) => known,
      ),
    }),
    drills: union(
      own.drills,
      other.drills,
      ({ drill, at }) => `${drill} ${at}`,
      (known, run) => {
        const isLater = run.done === known.done ? run.time > known.time : run.done;
        return isLater ? run : known;
      },
    ),
    exams: union(
      own.exams,
      other.exams,
      ({ exam, startedAt }) => `${exam} ${startedAt}`,
      (known, { tasks }) => ({ ...known, tasks: known.tasks.map((task, i) => mergeResult(task, tasks[i])) }),
    ),
  };
}
