// The global setup of a test run: the bundle of the source, the directory that the workers share, and their environment.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { bundleForTests } from './bundle.ts';
import { replaceEnvironment, serveEmptyCluster } from './environment.ts';

declare module 'vitest' {
  export interface ProvidedContext {
    /** The directory in which test/shipped/package.ts unpacks the package. */
    shipped: string;
  }
}

export async function setup(project: TestProject): Promise<() => void> {
  await bundleForTests(project.config.root);
  project.onTestsRerun(() => bundleForTests(project.config.root));
  const directory = mkdtempSync(join(tmpdir(), 'cka-lab-tests-'));
  const home = join(directory, 'home');
  const clusters = join(directory, 'clusters');
  for (const path of [home, clusters]) mkdirSync(path);
  project.provide('shipped', directory);
  replaceEnvironment(home);
  process.env.TEST_CLUSTERS_DIR = clusters;
  const server = await serveEmptyCluster(home);
  return () => {
    server.close();
    rmSync(directory, { recursive: true, force: true });
  };
}
