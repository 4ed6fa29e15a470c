// The `kubernetes` key, which labs, drills, exams, incident applications and tutorials have in common.

export interface VersionedContent {
  /** `current` or a minor version. Read it with `declaredReleaseOf`. In a lab with its values, it is the attempt's. */
  kubernetes?: string | number | undefined;
}
