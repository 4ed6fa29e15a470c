// How a task refers to the documentation and to the tutorials.

/** `PAGE#SECTION`. The text before the first heading is the section `overview`. */
export type PassageId = `${string}#${string}`;

/** The help for something that a task reports. It follows only the task's text, and never the fault. */
export interface SymptomHelp {
  /** How to investigate it. */
  passage: PassageId;
  /** The ID of the tutorial that teaches this, if there is one. */
  tutorial?: string;
}

export interface LabSymptom extends SymptomHelp {
  /** The IDs of the checks that fail while it lasts. */
  checks: readonly string[];
}
