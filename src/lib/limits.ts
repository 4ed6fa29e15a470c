// The simulator's limits on input sizes, which the real tools do not have. docs/limits.md lists them.

const mebibyte = 1024 * 1024;

/** For a manifest, kustomization, patch or values file, and for the output of a template. */
export const maxManifestBytes = 16 * mebibyte;
/** For the loop iterations and template calls of one rendering, and for the items that a template function creates. */
export const maxTemplateIterations = 1_000_000;
/** For the file contents of a cluster's hosts together, and for those of one container. */
export const maxStoredFileBytes = 64 * mebibyte;
/** For a lab's script or command line, in the units of `workCosts`. */
export const maxScriptWork = 400_000;
/** For the lists and objects of a YAML or JSON file. Code that processes them is recursive. */
export const maxNestingDepth = 500;
/** For the Markdown of one page or task. */
export const maxPageBytes = 128 * 1024;
/** For one `clock advance`. It is longer than the year for which a cluster's certificates are valid. */
export const maxClockAdvanceDays = 400;

export const nestingLimitMessage = `exceeds the cka-lab limit of ${maxNestingDepth} levels of nesting`;
export const scriptWorkLimit = `the limit of ${String(maxScriptWork).replace(/\B(?=(?:\d{3})+$)/g, ',')} units of work`;

export const formatMebibytes = (bytes: number): string => `${bytes / mebibyte} MiB`;

/** Throws if an input is too large to parse in reasonable time. `name` is its path or description. */
export function checkManifestSize(name: string, bytes: number, kind = 'manifest'): void {
  if (bytes > maxManifestBytes)
    throw new Error(`${name} exceeds the cka-lab limit of ${formatMebibytes(maxManifestBytes)} per ${kind}`);
}
