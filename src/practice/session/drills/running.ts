// The state of the round and the drill in progress.
import type { Drill, Lab, LabSnapshot, UnmetRequirement } from '../../labs/index.ts';
import type { SavedSlip } from '../../labs/slips.ts';
import type { SprintResult } from '../../progress/study/index.ts';
import type { AnswerHistory } from './accuracy/index.ts';
import type { DrillPhase, DrillResult, DrillRoundTotals, MistakeAdvice } from './types.ts';

export interface QueuedDrill {
  id: string;
  isRepeat: boolean;
}

export interface RunningRound {
  name: string;
  title: string;
  startedAt: number;
  /** When a timed round ends, on the timer's clock. */
  until?: number;
  /** The seed that the user chose. */
  seed?: number | undefined;
  /** See `DrillRoundPlan`. */
  variant?: number | undefined;
  queue: QueuedDrill[];
  /** The number of drills that have been shown. */
  shown: number;
  results: DrillResult[];
  earlier: readonly DrillRoundTotals[];
  /** The sprints before this round. */
  sprints: readonly SprintResult[];
  /** Whether the user has never run a drill before. A single drill is not a first round, because the user has chosen it. */
  isFirst: boolean;
}

export interface RunningDrill {
  /** With the values of this run. */
  drill: Drill;
  lab: Lab;
  before: LabSnapshot;
  isRepeat: boolean;
  phase: DrillPhase;
  shownAt: number;
  /** `shownAt` on the timer's clock. */
  timedFrom: number;
  isShown: boolean;
  /** When the drill ended, on the timer's clock. A timed round is paused from then until the next drill. */
  finishedAt?: number;
  keys: number;
  lines: string[];
  /** The lines since the last wrong one that changed which requirements are met. */
  answerLines: string[];
  answers: AnswerHistory;
  /** The slips of `answers`, as they are saved. */
  slips?: readonly SavedSlip[];
  /** Set while the timer stands still because the user cannot type. */
  heldAt?: number | undefined;
  /** The unmet requirements when the drill was last graded. */
  unmet: readonly UnmetRequirement[];
  /** The last line wrote something that a right answer must undo or replace. */
  isWrong: boolean;
  /** The user has written something that is not wrong, but does not finish the drill. */
  isIncomplete?: boolean;
  /** For the last line, if it was wrong. */
  advice?: MistakeAdvice | undefined;
  isHinted?: true;
  /** The response to a wrong answer has had the tip, which a hint would only repeat. */
  isTipShown?: true;
  /** The best time before this run. */
  best: number | undefined;
  /** As in `DrillResult`. */
  ignoresSpeed: boolean;
  result?: DrillResult;
}
