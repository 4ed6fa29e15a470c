// The save format version. To change the format, increment it here and add a step to migrations.ts.

/** The format that this version writes. */
export const currentSaveFormat = 6;
export const oldestSaveFormat = 1;

/** The program version, or undefined when running from source. */
export const version: string | undefined = typeof __VERSION__ === 'undefined' ? undefined : __VERSION__;

/** The format and program version that wrote a file. Files before format 3 have no program version. */
export interface SaveOrigin {
  format: number;
  version?: string;
}

export const currentOrigin: SaveOrigin = { format: currentSaveFormat, ...(version === undefined ? {} : { version }) };

export const isCurrentVersion = (by: SaveOrigin): boolean => by.format === currentSaveFormat && by.version === version;

/** Whether a saved cluster can run without an upgrade. Formats 5 and 6 did not change its state. */
export const isSameSimulator = (by: SaveOrigin): boolean =>
  by.format >= 4 && by.format <= currentSaveFormat && by.version === version;
