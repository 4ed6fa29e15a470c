// The record of one attempt at a lab.
import type { Instant } from '#lib/sim/index.ts';
import type { PlaceholderValues } from '../labs/lab.ts';
import type { SavedOutline } from '../labs/outline.ts';
import type { SavedSlip } from '../labs/slips.ts';

/** What a result was worth in the releases before tests existed, if its task was new to the user. It never changes. */
export interface LegacyEvidence {
  /** The share of the points that counted, from 0 to 1, after the deductions of those releases. */
  score: number;
  /** The result's fields at the time of the update, since practice can continue the attempt. */
  at: Instant;
  points: number;
  time: number;
}

/** The fields that attempts and exam tasks share. */
export interface SavedResult {
  /** Use it instead of what the ID draws today. Missing only in old results of bundled labs and of unknown IDs. */
  outline?: SavedOutline;
  /** Set if an earlier release saved the result, and would have counted it as the first encounter with its task. */
  legacy?: LegacyEvidence;
  /** The user has disputed the result. It is not evidence, and does not prove a skill. */
  withdrawn?: true;
  /** When the result was last withdrawn or restored. In a merge, the later decision applies. */
  disputedAt?: Instant;
  /** Undefined until the result has been diagnosed, and in results from before 1.3. */
  slips?: readonly SavedSlip[];
  /** A test or an exam task has lost points, and the search for its slips is still to run. */
  awaitsDiagnosis?: true;
  /** In a test or an exam, the skills whose own checks failed. Without it, as before 1.4, a loss counts against all. */
  lostSkills?: readonly string[];
  /** The other skills whose checks earned nothing, because they waited for another item. The result does not mark them. */
  untestedSkills?: readonly string[];
}

/** One attempt at a lab that was checked or got help, or one test. Times are wall-clock times, not simulated ones. */
export interface LabAttempt extends SavedResult {
  lab: string;
  /** Missing for practice. A test is graded once, without help. Practice that continues it is a separate attempt. */
  mode?: 'test';
  /** `time` counts neither for the pace nor as a best time: the test was resumed after a pause. */
  untimed?: true;
  /** The test was only displayed. Releases before 1.9 did not record it. */
  untouched?: true;
  /** The IDs of the checks that a test failed. Releases before 1.8 did not record it. */
  lostChecks?: readonly string[];
  /** Set for a generated task. */
  shape?: string;
  startedAt: Instant;
  /** When the attempt was last checked or got help. */
  at: Instant;
  /** The best score, out of 100. */
  points: number;
  /** The score at the first check, if it is lower than `points`. Older versions did not record it. */
  firstPoints?: number;
  /** The active milliseconds from showing the task until it was solved, or until the last check. */
  time: number;
  hints: number;
  /** The user viewed the solution before reaching full points, or shortly before the attempt. */
  helped?: true;
  /** The help before the first check, or so far if there has been none. Set if the attempt got any help, except by 1.0.0. */
  helpAtSubmission?: { hints: number; solution: boolean };
  /** The app showed ticks during the attempt. Releases before 1.7 did not record it. */
  ticked?: true;
  /** The attempt got help, but has had no check. */
  unchecked?: true;
  values?: PlaceholderValues;
  /** The attempt used a real cluster. */
  real?: true;
  /** The points that the real cluster could grade. Set together with `real`. */
  maxPoints?: number;
  /** The categories of mistakes (see `MistakeCategory`). Missing in records from older versions. */
  faults?: readonly string[];
}
