// The inputs and the result of a diagnosis. A result is plain JSON, and is translated when it is shown.
import type { ClusterState } from '#cluster/index.ts';
import type { Json } from '#lib/json.ts';
import type { Lab, LabScore, LabSnapshot } from '../../labs/index.ts';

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
  hasFailed: boolean;
  /** In the user's own shell, the line does not show that its output was redirected. */
  writesFile?: boolean;
  /** Returns undefined if the step changed nothing, or if the state was not saved. */
  loadBefore(): ClusterState | undefined;
}

/** The work of the user, or of a script. Its states have the user's files in the home directory, and are not modified. */
export interface Work {
  steps: readonly WorkStep[];
  state: ClusterState;
}

/** An index is that of the user's list. The index after its last entry adds one. */
export type FieldPath = readonly (string | number)[];

/** One place in which the user's state differs from a reference, or a restart that may be needed. */
export interface Difference {
  /** `bootstrap` is a host on which the wrong `kubeadm init` or `kubeadm join` has run. */
  type: 'field' | 'object' | 'release' | 'lines' | 'file' | 'package' | 'kernel' | 'unit' | 'pods' | 'bootstrap';
  /** The ID of an object, a path, or the name of a package, a kernel setting or a unit. */
  subject: string;
  host?: string;
  path: FieldPath;
  /** For a part of a file or of a multiline string, the index of its first line. Both values are then lists of lines. */
  line?: number;
  mine: Json;
  reference: Json;
  /** The reference's object or file, if the user chose another name. */
  counterpart?: string;
}

/** Commands are numbered from 1. `command` is undefined if the record does not have it. */
export type Origin =
  | { kind: 'wrote' | 'refused' | 'dryRun' | 'notRestarted'; command: number | undefined }
  /** The user made the change, but in the place `actual`. */
  | { kind: 'misplaced'; command: number | undefined; actual: Difference }
  /** The user tried to do the same with `actual`, which does not meet the requirement. */
  | { kind: 'substituted'; command: number | undefined; actual: Difference }
  | { kind: 'onlyInFile'; command?: undefined; path: string }
  | { kind: 'untouched'; command?: undefined };

export interface TracedDifference extends Difference {
  origin: Origin;
}

/** A message of `locales/LANGUAGE/diagnosis.yaml`. It may have inline code. */
export interface Phrase {
  key: string;
  params: Readonly<Record<string, string | number | Phrase>>;
}

export interface RepairStep {
  text?: Phrase;
  command?: string;
  /** What to change in the editor that the command opens, as a result of `diffEdit`. */
  edit?: readonly string[];
}

/** Recognizes the line of a command's output that shows the mistake. */
export interface Evidence {
  /** The command line or its output must contain this name. */
  name: string;
  /** Regular expressions for the line, of which the first that matches applies. */
  patterns: readonly string[];
}

export interface Diagnosis {
  /** `unfinished` work has no mistake so far. A `probable` mistake has no repair that passes. */
  kind: 'mistake' | 'unfinished' | 'irreversible' | 'probable';
  /** Equal for the same mistake in another state. */
  key: string;
  /** The IDs of the failed checks. */
  checks: readonly string[];
  /** The place is the fault that the task hides, so only the last hint and reports may show it. */
  isHidden: boolean;
  where: Phrase;
  /** What differs, and which command caused it. It never has a value of the solution. */
  what: readonly Phrase[];
  command: number | undefined;
  /** The number of further mistakes. */
  others: number;
  /** The author's sentence for this mistake. */
  concept: string | undefined;
  repair: readonly RepairStep[];
  evidence: Evidence | undefined;
}

export interface DiagnosisResult {
  /** Undefined if no repair was found, if waiting is enough, or if the work has not started. */
  diagnosis: Diagnosis | undefined;
  /** The user has changed something, or has tried to. */
  hasStarted: boolean;
  /** False if the budget ran out, so that a larger one may give a diagnosis, or a better one. */
  isComplete: boolean;
}

export interface DiagnosedScore extends LabScore {
  /** Has no repair, and is absent if it is uncertain or would reveal a hidden fault. */
  diagnosis?: Diagnosis | undefined;
}
