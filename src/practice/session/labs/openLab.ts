// The lab in progress, as the CLI and the app see it.
import type { Lab } from '../../labs/index.ts';
import type { LabRecord, RepairedTask } from '../../progress/index.ts';
import type { StepView } from './steps.ts';

/** attemptKinds.ts has the rules for each. */
export type AttemptKind =
  | { kind: 'lab' | 'thirdParty' }
  | { kind: 'test' | 'finalCheck' }
  /** The practice that continues a submission. */
  | { kind: 'afterTest' | 'afterFinalCheck' }
  /** Continues a recorded attempt from one of its commands. After a lost test, that is the test's repair. */
  | { kind: 'retry' | 'retriedTest' }
  /** An exam task that lost points, from where the user stopped or else from its start. */
  | { kind: 'continuedRepair' | 'repair'; repair: RepairedTask };

export type OpenLab = AttemptKind & {
  /** In a lab with steps, it has the task, hints and checks of the current step. */
  lab: Lab;
  /** The directory with the user's files for this lab. */
  directory: string;
  /** The active milliseconds from showing the task until it was solved, or until now. */
  timeUsed: number;
  /** The timer is stopped, because the user is away. */
  isPaused: boolean;
  /** The hints that were shown for the present mistake, or of the lab's own. */
  hintsShown: readonly string[];
  /** The number of all hints in this attempt. */
  hintsUsed: number;
  hintsLeft: number;
  solved: boolean;
  /** The attempt has used the solution. */
  helped?: boolean;
  /** The solution was shown elsewhere, or shortly before this attempt, so a solve will count as one with the solution. */
  knowsSolution?: true;
  /** The fault is still hidden, and naming the lab's related pages could give it away. */
  keepsSecret?: true;
  record: LabRecord;
  steps?: StepView | undefined;
};
