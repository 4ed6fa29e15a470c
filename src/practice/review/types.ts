// The review of an attempt. Times are milliseconds on the attempt's own clock, and commands are numbered from 1.

import type { Diagnosis } from '../diagnosis/types.ts';
import type { ItemResult } from '../labs/items/results.ts';
import type { SlipKind } from '../labs/slips.ts';
import type { SideEffect } from '../sideEffects/types.ts';
import type { AttemptHeader, FaultChain } from './record.ts';
import type { TimelineStep } from './timeline.ts';

export interface ReviewedCommand {
  number: number;
  kind: TimelineStep['kind'];
  line: string;
  /** Null on the user's own computer. */
  host: string | null;
  at: number;
  /** Both are null if the command is still running or was killed, and for steps that are not commands. */
  duration: number | null;
  status: number | null;
  /** The score after this command and before the next change. Null if that state cannot be graded. */
  points: number | null;
  changed: boolean;
  /** The command had already made a change before another step came in between. */
  continued: boolean;
  /** The IDs of the checks that started to pass, and of those that stopped passing. In an incident, `broke` has those that the command harms. */
  passed: readonly string[];
  broke: readonly string[];
  /** The files and the standard input that a command in the user's own shell read. */
  inputs: TimelineStep['inputs'];
}

export interface ReviewedCheck {
  id: string;
  title: string;
  weight: number;
  /** `intact` held throughout. `failed` and `unknown` are used if some states could not be graded, or if no command is to blame. */
  outcome: 'passed' | 'intact' | 'broken' | 'never reached' | 'failed' | 'unknown';
  /** The command with which the check last started to pass or was broken. */
  command: number | null;
  findings: readonly { expected: string; found: string }[];
}

type ReviewedItem = ItemResult & Pick<ReviewedCheck, 'outcome' | 'command'>;

export interface Slip {
  /** `review --json` has the name `host` for the kind `machine`. */
  kind: Exclude<SlipKind, 'machine'> | 'host';
  command: number;
  message: string;
}

export interface ShorterCommand {
  command: number;
  line: string;
  /** The ID of the drill that teaches it. */
  drill: string;
}

export interface TimeBreakdown {
  total: number;
  target: number;
  /** These four do not overlap, and add up to `total`. */
  editor: number;
  docs: number;
  commands: number;
  other: number;
  /** The longest time with nothing running or open, and the command that ended it. */
  longestPause: { duration: number; before: number } | null;
}

export interface FaultTiming {
  fault: string;
  /** When the evidence was first shown. Null if it was not recognized in any output. */
  evidence: { command: number; at: number } | null;
  repair: { command: number; at: number } | null;
  timeToRepair: number | null;
}

/** Both lists are empty while the solution is hidden, and for a lab that an exam still reserves. */
export interface LabAlternatives {
  /** A mistake that fails the same checks as the attempt is not necessarily the one that the user made. */
  commonMistakes: readonly { description: string; failsSameChecks: boolean }[];
  otherSolutions: readonly { description: string; script: string }[];
}

export interface AttemptReview extends AttemptHeader, LabAlternatives {
  inProgress: boolean;
  /** Its last state is that of an exam task, or of a test that was graded. */
  isSubmitted?: boolean;
  /** False if there are no commands, or if another release recorded them. */
  canRetry: boolean;
  points: number | null;
  /** The score before the first command, which a retry or a repair inherits. */
  startPoints: number | null;
  commands: readonly ReviewedCommand[];
  checks: readonly ReviewedCheck[];
  /** Undefined if the checks are not linked to items, or if the last state is not graded. */
  items?: readonly ReviewedItem[] | undefined;
  /** Set while the checks that have never passed could reveal the fault of the open lab. */
  isSecret?: true;
  /** The checks and the help that the user requested, each after `command`, which is 0 before the first one. */
  requests: readonly { kind: 'check' | 'hint' | 'why' | 'solution'; at: number; command: number; text?: string }[];
  /** Of the last state. While the solution is hidden, it has no repair and reveals no hidden fault. */
  diagnosis?: Diagnosis | undefined;
  /** Of the state in which a test or an exam task was graded. It is hidden like the repair. */
  chain?: FaultChain | null;
  /** Of the last state, if it is solved. */
  sideEffects?: readonly SideEffect[];
  slips: readonly Slip[];
  shorter: readonly ShorterCommand[];
  time: TimeBreakdown;
  /** Empty unless the attempt is an incident and its solution may be shown. */
  faults: readonly (FaultTiming & { chain?: FaultChain | null })[];
  /** Null while the same lab is open and unsolved, unless the user has already viewed the solution. */
  solution: string | null;
  /** Explains any missing scores or commands. */
  notices: readonly string[];
  /** Set while the app is still grading the states. Points, checks, slips and faults are incomplete until then. */
  grading?: GradingProgress;
}

export interface GradingProgress {
  n: number;
  of: number;
}
