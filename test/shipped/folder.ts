// Creates temporary directories shared by the workers of a test run: one for the built package (filled by package.ts)
// and one for cached clusters.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  export interface ProvidedContext {
    shipped: string;
  }
}

export function setup({ provide }: TestProject): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'cka-lab-shipped-'));
  provide('shipped', folder);
  process.env.TEST_CLUSTERS_DIR = join(folder, 'clusters');
  mkdirSync(process.env.TEST_CLUSTERS_DIR);
  return () => rmSync(folder, { recursive: true, force: true });
}
