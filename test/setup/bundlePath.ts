/** The bundle of the source, relative to the root. */
export const bundlePath = 'node_modules/.cache/source/all.mjs';
