// The types of a lab that has steps, and of a lab that `cka-lab play` opened from a directory.
import type { CheckSpec } from '../checks/kind.ts';

/** The introduction, a step, or the closing page. */
export interface LabPage {
  title?: string;
  /** Markdown, with the extensions that markup.ts handles. */
  text: string;
  /** The name of a script in files/ that runs as root when the page opens. */
  background?: string;
  /** The name of a script in files/ that runs at the same time in the user's shell. */
  foreground?: string;
  /** Setup commands, as in a lab's `prepare`. They run before the scripts. */
  prepare?: readonly string[];
  /** The names of files in files/ that are copied to the user's home directory before the setup. */
  given?: readonly string[];
}

export interface LabStep extends LabPage {
  /** A step without checks always passes. */
  checks: readonly CheckSpec[];
  hints?: readonly string[];
  /** The commands that solve the step. */
  solution?: string;
  also?: Readonly<Record<string, string>>;
  wrong?: Readonly<Record<string, string>>;
}

/** A file that is copied to a host before the setup. */
export interface LabHostFile {
  /** The name in files/. */
  file: string;
  host: string;
  path: string;
  /** As for chmod: `0600` or `+x`. */
  mode?: string;
}

/** Something that a lab uses and the simulation lacks. */
export interface MissingRequirement {
  kind: 'program' | 'URL' | 'package' | 'chart' | 'image';
  name: string;
  /** The scripts and pages that use it. */
  usedIn: readonly string[];
}

export interface LabSource {
  /** The absolute path of the lab's directory, or of its single file. */
  directory: string;
  /** A hash of the lab as it was loaded. Releases before 1.4.0 did not save it. */
  checksum?: number;
  /** The directory of the course from which the lab was opened. */
  course?: string;
  /** The problems that were found while loading, none of which prevents playing. */
  warnings: readonly string[];
  missing: readonly MissingRequirement[];
}

export interface SetupProblem {
  file: string;
  line?: number;
  /** For example, `the script exited with status 1`. */
  reason: string;
  /** The last lines of the error output. */
  output: string;
}

export interface SetupReport {
  /** What the foreground scripts printed. */
  output: string;
  problems: readonly SetupProblem[];
}
