// The data that the drill runner gives to the app and the CLI.
import type { DrillGroup, SolutionLine, UnmetRequirement } from '../../labs/index.ts';
import type { SavedSlip, SlipKind } from '../../labs/slips.ts';
import type { DrillStanding } from '../../progress/study/index.ts';
import type { DrillSlip } from './accuracy/index.ts';

export interface DrillSummary extends DrillStanding {
  id: string;
  group: DrillGroup;
  title: string;
  goal: string;
  /** For searching only: placeholders are not replaced. */
  solution: readonly string[];
  /** The target time, in seconds. */
  par: number;
  /** True if the user gave up, took a hint, corrected an answer or took too long when the drill last came up in a round. */
  missed: boolean;
  isDue: boolean;
}

/** The wrong lines of a drill, and the right ones. The marks are the words in which they differ. */
export interface DrillCorrection {
  wrong: readonly SolutionLine[];
  /** One line in the user's spelling, or else the solution. */
  right: readonly SolutionLine[];
}

export interface DrillResult {
  drill: string;
  title: string;
  done: boolean;
  /** Set if the user gave up, and then typed the solution. */
  isPracticed?: boolean;
  isHinted?: true;
  /** Set until a beginner has solved the drill once. Neither the time nor the keystrokes are judged. */
  ignoresSpeed?: true;
  /** The seconds that a skip or a hint adds to a sprint. */
  penalty?: number;
  /** `time` is in milliseconds and `par` is in seconds. */
  time: number;
  par: number;
  keys: number;
  /** The keystrokes of the shortest good solution. Undefined if it or the user used an editor, whose keystrokes are unknown. */
  fewestKeys?: number;
  inPar: boolean;
  /** The wrong lines, if there were any, also in a drill that was then given up. */
  slips?: readonly DrillSlip[];
  /** Set with `slips`. */
  correction?: DrillCorrection;
  /** The user quit, and so has seen neither a verdict nor the solution. */
  isAbandoned?: true;
  /** A missed drill comes first in the next round. */
  missed: boolean;
  /** True for a new best time; false if there is no earlier time. */
  isBest: boolean;
  /** The shortest good solution, if the user gave up, typed a longer one, or was over target in an editor. */
  solution?: readonly SolutionLine[];
  /** Set if the solution is shorter than the user's last line. */
  isShorter?: true;
  /** Set if the alias `k` is all that the solution saves. */
  lacksAliasOnly?: true;
  /** Markdown to show with the solution. */
  tip?: string;
}

/** After giving up, the user is `practicing`: the solution is visible, and typing it is not timed. */
export type DrillPhase = 'solving' | 'practicing' | 'finished';

/** What the feedback on a wrong line shows. At most one field is set. */
export interface MistakeAdvice {
  /** Set if the line wrote to the wrong namespace, name, node or file, or to an unrelated object. */
  misplacement?: SavedSlip;
  /** The object that the line deleted, although it should be changed in place. */
  deleted?: string;
  /** Markdown. */
  tip?: string | undefined;
}

export type DrillHint = Pick<DrillResult, 'drill' | 'title' | 'tip'>;

export interface DrillView extends MistakeAdvice {
  id: string;
  title: string;
  goal: string;
  par: number;
  phase: DrillPhase;
  /** The drill has returned because the user gave up on it earlier in the round. */
  isRepeat: boolean;
  /** The user gave up and then typed the solution. */
  isPracticed: boolean;
  /** False once the tip or the solution has been shown. */
  hasHint: boolean;
  /** Set once, after a command that made the drill unsolvable. `missing` says what it had broken. */
  isRestored?: boolean;
  /** Set for the user's very first drill until `startTimer` is called, which should wait for a key. */
  isWaiting?: true;
  /** Such a drill can be skipped at no cost. */
  needsInternet?: true;
  /** In a sprint, nothing waits between drills, and all advice comes at the end. */
  isSprint?: true;
  /** The 1-based position in the round. `of` is the number of drills, or undefined in a timed round. */
  n: number;
  of?: number;
  /** Milliseconds since the goal was shown. */
  elapsed: number;
  /** Milliseconds remaining in a timed round. */
  remaining?: number;
  /** The unmet requirements, if the last command line was wrong. */
  missing: readonly UnmetRequirement[];
  /** The unmet requirements after a write that was not wrong. The user may be about to type the rest. */
  stillMissing?: readonly UnmetRequirement[];
  /** Set once the drill is solved or given up. */
  result?: DrillResult;
}

export interface DrillRoundTotals {
  attempted: number;
  done: number;
  inPar: number;
  /** 100 is the target pace. Undefined if no drill was solved. */
  speed?: number | undefined;
  /** The milliseconds spent on the solved drills. */
  time?: number;
}

export interface SprintScore {
  /** So far, where 100 is the target pace. Undefined before the first result. */
  speed: number | undefined;
  /** The record before this sprint. */
  record: number | null;
  isRecord: boolean;
  /** Set if too few answers were right the first time for a record. */
  isInaccurate?: true;
  /** Set if the user chose it. */
  seed: number | undefined;
  /** The speeds of all sprints that were played to the end, including this one. */
  speeds: readonly number[];
}

export interface DrillRound {
  /** A group such as `pods`, `mixed`, `missed`, or the ID of a single drill. */
  name: string;
  title: string;
  results: readonly DrillResult[];
  totals: DrillRoundTotals;
  /** The totals of earlier rounds with the same name, oldest first. */
  earlier: readonly DrillRoundTotals[];
  /** The IDs of the drills that were missed in this round. */
  missed: readonly string[];
  /** The number of announced drills that have no result. A timed round announces none. */
  unplayed: number;
  /** The kinds of slips that have stopped recurring with this round. Set when it has ended, if there are any. */
  clearedSlips?: readonly SlipKind[];
  /** Set for a sprint. */
  sprint?: SprintScore;
}
