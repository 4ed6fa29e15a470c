// The saved state of an exam in progress.
import type { Hostnames } from '#cluster/profiles/names.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { HostState } from '#linux/host/index.ts';
import type { PlannedTask } from '../labs/exams/plan.ts';
import type { LabSnapshot, PlaceholderValues } from '../labs/index.ts';
import type { SavedTerminalState } from './progress.ts';

/** A task of an exam in progress. Times are wall-clock times, not simulated ones. */
export interface RunningTask extends PlannedTask {
  /** The lab in the plan that this lab replaces, if any. */
  insteadOf?: string;
  /** The host to work on, such as `cka5248`. Missing in exams started by versions without per-task hosts. */
  host?: string;
  /**
   * The names of the hosts of the task's cluster, one of which is `host`. Missing in exams started by versions in which
   * the task's host was not a node.
   */
  hostnames?: Hostnames;
  values?: PlaceholderValues;
  flagged: boolean;
  answered: boolean;
  /** The user has been warned about working for this task on another task's host. */
  isWarned?: true;
  /** The IDs of the built-in pages that the user opened during the task. */
  pages?: string[];
  /** The milliseconds spent on this task before the exam's `since`. */
  time: number;
  /** When that time was spent, on the exam's clock. Earlier releases did not save this. */
  spans?: readonly (readonly [from: number, to: number])[];
  /** The snapshot that `unchanged` checks compare with. Set once the task's cluster exists. */
  before?: LabSnapshot;
  /**
   * The elapsed exam time, in milliseconds, at which the task's cluster was suspended. The cluster catches up when it
   * is resumed.
   */
  asideAt?: number;
  /** Only a task without a host has its own. */
  terminal?: SavedTerminalState;
}

export interface RunningExam {
  exam: string;
  title: string;
  seed: number;
  practice: boolean;
  /** As in `ExamRecord`. */
  part?: true;
  minutes: number;
  pass: number;
  startedAt: Instant;
  /** Missing in an exam that an earlier release started, where the API server restarts at once. */
  hasSlowApiServer?: true;
  /** Set in a full exam until the user chooses to open Docs. An exam that an earlier release started does not ask. */
  prefersBrowser?: true;
  /** The value of `ClockReading.setBack` at the start. The other times are on the exam's clock (`readExamClock`). */
  setBack?: number;
  /** The total milliseconds of all completed pauses, including the time spent preparing tasks. */
  paused: number;
  pausedAt?: Instant;
  tasks: RunningTask[];
  /** The connected task, whose cluster is in use. During a pause, that cluster is suspended too. */
  current?: number;
  /** The task whose cluster the commands on the user's computer connect to, if not the connected one. A login resets it. */
  selected?: number;
  /**
   * Each change of the displayed task, oldest first. `at` is on the computer's clock, like the times in the record of an
   * attempt. Earlier releases always displayed the connected task.
   */
  displays?: { task: number; at: Instant }[];
  /** The time since which elapsed time counts toward the displayed task. */
  since?: Instant;
  /** The host on which the user starts, as of the last time a task was suspended. */
  bastion?: HostState;
  terminal?: SavedTerminalState;
  /** The time warnings that the user has seen, in minutes. */
  warned: number[];
  /** One line for each deviation from the plan. */
  notes: string[];
  /** The contents of the user's notepad. */
  notepad?: string;
}
