/** The package version, injected at build time. */
declare const __VERSION__: string;

/** Differs between any two builds. */
declare const __BUILD_ID__: string;

/** When the build started, in milliseconds since the epoch. */
declare const __BUILT_AT__: number;
