// The inputs and the result of a diagnosis. A result is plain JSON, and is translated when it is shown.

import type { ClusterState } from '#cluster/index.ts';
import type { CommandEffects } from '#lib/effects.ts';
import type { Lab, LabScore, LabSnapshot } from '../labs/index.ts';
import type { DocsPassage } from '../labs/pages/passages.ts';
import type { SlipKind, SlipSentence } from '../labs/slips.ts';
import type { SavedShell } from '../terminal/index.ts';
import type { Cause } from '../why/types.ts';

export interface DiagnosedTask {
  /** With its values and hostnames. */
  lab: Lab;
  before: LabSnapshot;
  /** The cluster before the user's first change. It is not modified. */
  start: ClusterState;
}

/** A command, or a save in an editor. */
export interface WorkStep {
  kind: 'command' | 'save';
  line: string;
  /** The files and the standard input that it read on the user's own computer. */
  input?: string;
  /** The shell as it was before the step. Undefined for the user's own shell. */
  shell?: SavedShell | undefined;
  hasFailed: boolean;
  /** Milliseconds since the start of its attempt. */
  at: number;
  /** It belongs to the attempt that a retry or a repair continues. Such steps come first, and have no number. */
  isInherited?: boolean;
  /** Undefined in an older record. */
  effects?: CommandEffects | undefined;
  /** Returns undefined if the step changed nothing, or if the state was not saved. */
  loadBefore(): ClusterState | undefined;
  /** Asks `why` about its error. */
  findCause?(): Cause | undefined;
}

/** The work of the user, or of a script. Its states have the user's files in the home directory, and are not modified. */
export interface Work {
  steps: readonly WorkStep[];
  state: ClusterState;
}

export interface RecordedWork {
  task: DiagnosedTask;
  work: Work;
}

/** A message of `locales/LANGUAGE/diagnosis.yaml`. It may have inline code. */
export interface Phrase {
  key: string;
  params: Readonly<Record<string, string | number | Phrase>>;
  /** A `value` clause does not show that anything is wrong. A `change` names the original value, and `surplus` an addition. */
  role?: 'value' | 'change' | 'surplus' | 'heading' | 'failure';
  /** Replaces the quoted error of a `failure`. */
  cause?: Cause | undefined;
}

export interface RepairStep {
  text?: Phrase;
  command?: string;
  /** What to change in the editor that the command opens, as a result of `diffEdit`. */
  edit?: readonly string[];
  /** Names the last line of the command's output, which a later command needs. */
  copied?: string;
  /** How long to wait, in seconds. */
  wait?: number;
  /** The command returns to the state before the step with this number, or with 0 to the start of the task. */
  retry?: number;
}

/** Recognizes the line of a command's output that shows the mistake. */
export interface Evidence {
  /** The command line or its output must contain this name. */
  name: string;
  /** Regular expressions for the line, of which the first that matches applies. */
  patterns: readonly string[];
}

export interface DiagnosedSlip {
  kind: SlipKind;
  sentence: SlipSentence;
  /** Numbered from 1, and 0 if it is not in the record. */
  command: number;
  /** An earlier attempt has made it, so it does not count again. */
  isInherited?: boolean;
  /** The ID of a check that fails because of it. */
  check: string | undefined;
}

/** What the hints teach if the task does not state the right value, name or place. The texts are the author's Markdown. */
export interface KnowledgeGap {
  /** The rule, or the way to find out. It does not have the answer. */
  rule: readonly string[];
  /** The product's own rule for the wrong field. It replaces the texts that are about the whole item. */
  lesson?: Phrase;
  /** May have the answer. */
  details: readonly string[];
  passage: DocsPassage | undefined;
  /** The ID of the check that needs the answer. Earlier releases did not save it. */
  check?: string;
  /** The task states the value, but not its field, so the user may only have overlooked the requirement. */
  mayBeOmission?: true;
}

export interface Diagnosis {
  /** `unfinished` work has no mistake so far. A `probable` diagnosis has no proof, and only observes. */
  kind: 'mistake' | 'unfinished' | 'irreversible' | 'probable';
  /** Equal for the same mistake in another state. */
  key: string;
  /** The IDs of the failed checks. */
  checks: readonly string[];
  /** The place is the fault that the task hides, so only the last hint and reports may show it. */
  isHidden: boolean;
  /** No trial has proved the mistake, but the chain of `why` ends at it. */
  isTraced?: true;
  /** The user's change in an incident fails a check even on the solved cluster, so the first hint names it. */
  isGuess?: true;
  /** All that remains is to write answer files, which do not exist yet. */
  lacksOnlyAnswers?: boolean | undefined;
  where: Phrase;
  /** The IDs of the objects, and the paths, that the repair changes. */
  subjects: readonly string[];
  /** What differs, and which command caused it. It has a required value only if the task states it. */
  what: readonly Phrase[];
  /** The first command that `what` names, numbered from 1. Undefined if it is inherited. */
  command: number | undefined;
  /** The number of further proved mistakes. */
  others: number;
  /** The number of checks that still fail after the repair, for a reason that has not been searched for. */
  unexplained?: number;
  /** The author's sentence for this mistake. */
  concept: string | undefined;
  /** These steps have been typed on a copy. Empty if the caller did not ask for them. */
  repair: readonly RepairStep[];
  /** The solution's command for this mistake. Set only if there is no `repair`. */
  solutionLine?: string;
  evidence: Evidence | undefined;
  /** Set if the mistake is a careless one. */
  slip?: DiagnosedSlip | undefined;
  /** Set if a command has failed that is no near miss, so the hints show the way before the repair. */
  needsWay?: true;
  /** Set if the task does not state the answer. The loss is then no slip. */
  gap?: KnowledgeGap | undefined;
  /** The task's own hints about what the user has already repaired. */
  finishedHints?: readonly string[];
  /** The points that the repair of this mistake alone gains, if they have been measured. */
  gain?: number | undefined;
  /** The points that correcting only the slips gains. It needs a solution to compare with. */
  slipGain?: number | undefined;
}

/** The user's changes that an incident does not need. They are not proved to be mistakes, so only a hint lists them. */
export type StandingChanges = Pick<Diagnosis, 'key' | 'what' | 'repair'>;

export interface DiagnosisResult {
  /** Undefined if the work has not started, if the budget ran out, or if an incident has no harmful change. */
  diagnosis: Diagnosis | undefined;
  /** The user has changed something, or has tried to. */
  hasStarted: boolean;
  /** False if the budget ran out, so that a larger one may give a diagnosis, or a better one. */
  isComplete: boolean;
}

/** What a check may say about the user's mistake. */
export interface CheckDiagnosis {
  /** Has no repair, and only the user's failed commands if the rest would reveal a hidden fault. */
  diagnosis?: Diagnosis | undefined;
  /** The search ran out of work, so there may be a mistake that it has not found. */
  hasStoppedEarly?: true;
  /** Names the first open item, if the search has stopped without a diagnosis. */
  next?: Phrase;
}

export interface DiagnosedScore extends LabScore, CheckDiagnosis {}
