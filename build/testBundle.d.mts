import type { Plugin } from 'vitest/config';

export function bundleForTests(root: string): Promise<void>;
export function resolveToBundle(root: string): Plugin;
