// Bundles the source before the tests start, and again before each rerun in watch mode.
import type { TestProject } from 'vitest/node';
import { bundleForTests } from '../build/testBundle.mjs';

export async function setup(project: TestProject): Promise<void> {
  await bundleForTests(project.config.root);
  project.onTestsRerun(() => bundleForTests(project.config.root));
}
