import type { CheckOptions } from './checkOptions.mjs';

export function selectTests(files: readonly string[], options: CheckOptions): Map<string, RegExp | undefined>;
