// The save format version. To change the format, increment it here and add a step to migrations.ts.

/** The format that this version writes. */
export const currentSaveFormat = 17;
export const oldestSaveFormat = 1;

/**
 * The format and the program that wrote a file. The format decides whether the file can be loaded, and the build
 * whether its clusters must be upgraded.
 */
export interface SaveOrigin {
  format: number;
  version?: string | undefined;
  /** Undefined if the program ran from source. Earlier releases saved only a version. */
  build?: string | undefined;
}

export const currentOrigin: SaveOrigin = {
  format: currentSaveFormat,
  version: typeof __VERSION__ === 'undefined' ? undefined : __VERSION__,
  build: typeof __BUILD_ID__ === 'undefined' ? undefined : __BUILD_ID__,
};

export const isSupportedFormat = (format: number): boolean => format >= oldestSaveFormat && format <= currentSaveFormat;

export const isCurrentBuild = ({ format, version, build }: SaveOrigin): boolean =>
  format === currentSaveFormat && version === currentOrigin.version && build === currentOrigin.build;
