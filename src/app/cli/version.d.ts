/** The package version, injected at build time. */
declare const __VERSION__: string;

/** Differs between any two builds. */
declare const __BUILD_ID__: string;
