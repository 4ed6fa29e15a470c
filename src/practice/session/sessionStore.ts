// The storage, content and clock that a session depends on. There is a disk-backed implementation and an in-memory one.
import type { Cluster, ClusterState } from '#cluster/index.ts';
import type { ClockReading } from '#lib/steadyClock.ts';
import type { Release } from '#releases/index.ts';
import type { Translations } from '../i18n/index.ts';
import type { DocsPage, Drill, ExamPlan, IncidentCatalog, Lab, Skill, Tutorial } from '../labs/index.ts';
import type { RunningExam, UserProgress } from '../progress/index.ts';
import type { GeneratedTaskSource } from '../progress/study/index.ts';
import type { AttemptStore } from '../review/record.ts';
import type { StartCache } from './starts/cache.ts';

/**
 * A deadline for a cluster: its state at the wall-clock time `at` is saved as the suspended cluster `name`, regardless
 * of later changes.
 */
export interface ClusterDeadline {
  at: number;
  name: string;
}

/** Holds one cluster that is isolated from all others. */
interface ClusterSlot {
  enter(state: ClusterState): void;
  withCluster<Result>(action: (cluster: Cluster) => Result): Result;
  leave(): void;
}

export interface SessionStore {
  /** Set in the app, where a lab that is ended or replaced gets a grade. */
  gradesLeftWork?: boolean;
  /** The labs that are offered to the user, which excludes those that an exam still reserves. */
  labs(): readonly Lab[];
  /** Returns the lab with this ID, even if it is reserved, without loading the others. */
  findLab(id: string): Lab | undefined;
  /** Returns the copy that was saved when the lab was opened, so that an update does not change its rules. */
  labInUse(id: string): Lab | undefined;
  /** Replaces the set of labs that are in use. */
  saveLabs(labs: readonly Lab[]): void;
  /** The bundled exams. */
  exams(): readonly ExamPlan[];
  drills(): readonly Drill[];
  /** The applications, faults and distractions from which incidents are generated. */
  incidents(): IncidentCatalog;
  /** The generated tasks from which the plan draws. Defaults to the built-in families. */
  generatedTasks?: GeneratedTaskSource | undefined;
  /** The release on which generated tasks run. Defaults to the current one. */
  chosenRelease?(): Release;
  /** Returns undefined if the user's computer has a real vim, which is the default. */
  findMissingVim?(): { installCommand: string } | undefined;
  /** The tutorials, in teaching order. They name the versions of `release`, or else of the chosen one. */
  tutorials(release?: Release): readonly Tutorial[];
  /** The documentation pages. */
  pages(): readonly DocsPage[];
  skills(): readonly Skill[];
  /** The language of causes and of hints that follow the cluster. Without it, as in a proof, neither is computed. */
  translations?(): Translations;
  readProgress(): UserProgress;
  /** Updates the saved progress atomically. */
  changeProgress(change: (draft: UserProgress) => void): void;
  /** Returns the saved exam in progress, if any. */
  readExam(): RunningExam | undefined;
  /** Replaces the saved exam with the return value of `change`. */
  changeExam(change: (exam: RunningExam | undefined) => RunningExam | undefined): void;
  /** Creates a new, unsaved cluster from a profile, by default on the baseline release. */
  createCluster(profile: Lab['profile'], release?: Release): ClusterState;
  /** Does the slow part of creating the first sandbox, which `enter` backs up. Changes only caches. */
  prepareSandbox?(): void;
  /** Returns a new, unsaved cluster that already runs the application of an incident, if one was prebuilt. */
  loadDeployedCluster?(key: string): ClusterState | undefined;
  /** The starting states that were prepared before. Undefined if they are not kept. */
  starts?: StartCache | undefined;
  /**
   * Runs `action` as one transaction: all of its changes to the cluster, progress, exam, records and working directories
   * are saved, or none. No other transaction or command runs meanwhile, so do slow work first, and check in `action`
   * that it still applies. A nested call joins the transaction in progress.
   */
  transact<Result>(action: () => Result): Result;
  /** Makes this the cluster that kubectl uses and backs up the user's own cluster. One that returns keeps its `id`. */
  enter(state: ClusterState, end?: ClusterDeadline, id?: string): void;
  /** Restores the user's own cluster. */
  leave(): void;
  /**
   * Runs `action` on the current cluster and saves its changes. Set `skipsTime` if it advances the cluster's clock,
   * which would otherwise stand still until the computer's clock has caught up.
   */
  withCluster<Result>(action: (cluster: Cluster) => Result, options?: { skipsTime: boolean }): Result;
  /** Saves a suspended cluster under a name while another cluster is in use. */
  suspend(name: string, state: ClusterState): void;
  loadSuspended(name: string): ClusterState | undefined;
  /** Deletes the suspended cluster with this name, and those named `NAME/...`. */
  deleteSuspended(name: string): void;
  /** The records of attempts. Undefined if attempts are not recorded. */
  attempts?: AttemptStore;
  /** Discards the last failed command, which `why` would explain. */
  forgetFailure?(): void;
  /** The isolated cluster that drills run in. */
  drillSlot: ClusterSlot;
  /** Returns the working directory of a lab or an exam task. */
  directoryOf(place: string): string;
  /**
   * Recreates the working directory with these files, and moves the user's others aside. `readFile` sees the new files
   * once the transaction has ended.
   */
  writeWorkDirectory(place: string, files: Readonly<Record<string, string>>): void;
  /** Reads a file in the working directory. Returns undefined if it does not exist or was modified after `until`. */
  readFile(place: string, path: string, until?: number): string | undefined;
  /** The wall-clock time, in milliseconds. */
  now(): number;
  /** Use this instead of `now` to measure a duration, because the computer's clock can be set back. */
  readClock(): ClockReading;
  /** Returns the day number of a timestamp in the user's local calendar. */
  day(at: number): number;
}

/** The operation is not possible in the current state. The message is a single line for the user. */
export class SessionError extends Error {
  override name = 'SessionError';
}

/** Returns undefined if the action throws a `SessionError`, as it does for a record that is missing or damaged. */
export function ignoreSessionError<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch (error) {
    if (error instanceof SessionError) return undefined;
    throw error;
  }
}
