// A hint, a series of hints, and what they are chosen from.
import type { ClusterState } from '#cluster/index.ts';
import type { WorkBudget } from '#lib/sim/index.ts';
import type { Diagnosis, Evidence, RecordedWork, RepairStep } from '../../diagnosis/types.ts';
import type { Translations } from '../../i18n/index.ts';
import type { CheckResult, DocsPage, Lab, PlannedFault } from '../../labs/index.ts';
import type { DocsPassage } from '../../labs/pages/passages.ts';
import type { Opened } from '../../progress/index.ts';
import type { StepReference } from '../../walkthrough/types.ts';

/** What the solution does about the open fault. Both fields are missing if that is unknown. */
export interface SolutionOffer {
  /** The titles of its steps. */
  actions?: readonly string[];
  /** The first of them. */
  step?: StepReference;
}

/** `assembleHint` turns it into the displayed hint. */
export interface Hint {
  /** Markdown. */
  text: string;
  /** Undefined for the hints of a task that says what to do. */
  topic?: 'where' | 'rule' | 'what' | 'cause' | 'repair';
  passage?: DocsPassage | undefined;
  /** Those of the other items that the hint is about. */
  furtherPassages?: readonly DocsPassage[];
  repair?: readonly RepairStep[];
  /** Set for the last hint of a series without a repair. */
  solution?: SolutionOffer;
  /** Set for a lab's own hints: the IDs of the checks that it helps with. Empty if it is about the whole task. */
  checks?: readonly string[];
  /** Set if the hint asks the user to find this. */
  evidence?: Evidence;
  /** Identifies each of its parts, so that another series does not repeat what the user has read. */
  ids?: readonly string[];
  /** After this hint, checks no longer keep the task's fault secret. */
  revealsFault?: boolean;
}

export interface HintSeries {
  /** Names the mistake, the fault or the check that the hints are about. */
  key: string;
  hints: readonly Hint[];
}

/** What a source knows for each step of the order. */
export interface HintSteps {
  key: string;
  /** What to use, or where to look. */
  way: readonly Hint[];
  /** The sentences of a diagnosis that a check or a result may have shown. */
  differs?: string | undefined;
  /** The cause, or whatever else has the answer. */
  cause?: Hint | undefined;
  /** Tested on a copy, or the way back. */
  repair?: readonly RepairStep[];
  /** Precedes the repair in its hint, if no other hint has a rule. */
  rule?: string | undefined;
  /** The passage of the first hint, if there is no `way` to have it. */
  passage?: DocsPassage | undefined;
  solution?: SolutionOffer | undefined;
  /** Set if the hints before the repair name the task's hidden fault. By default, its passages are those of the item. */
  fault?: Pick<PlannedFault, 'passage' | 'symptomPassage'> | undefined;
  /** A slip needs only its correction. */
  isSlip?: boolean;
  /** The passages of an incident are about its faults, and not about a change that the user has to undo. */
  isUndoing?: boolean;
}

/** By the name of the search. Plain JSON. */
export type HintSearches = Record<string, { found?: unknown }>;

/** What is known without grading. */
export interface TaskContext {
  lab: Lab;
  /** Empty if the work has not been graded. */
  results: readonly CheckResult[];
  opened: Pick<Opened, 'before' | 'diagnosisShown' | 'hintsRead' | 'testTime' | 'retry'>;
  pages: readonly DocsPage[];
  /** Holds the cluster's lock, which `loadWork` takes too. */
  withState<Result>(use: (state: ClusterState) => Result): Result;
  /** The results of the slow searches in this state, which `recall` reads and extends. */
  searches?: HintSearches | undefined;
  /** That of the whole request, which its diagnosis spends too. The searches of an incident stop when it is spent. */
  budget: WorkBudget;
}

export interface HintContext extends TaskContext {
  words: Translations;
  diagnosis: Diagnosis | undefined;
  /** The user has changed something, or has tried to. */
  hasStarted: boolean;
  /** The user has checked the work since its last change. */
  isChecked: boolean;
  /** Returns undefined unless the attempt is recorded. */
  loadWork(): RecordedWork | undefined;
}
