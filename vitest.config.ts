// Vitest configuration. The name of a file selects its project.
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import type { ProjectConfig } from 'vitest/node';
import { resolveToBundle } from './test/setup/bundle.ts';

const root = fileURLToPath(new URL('.', import.meta.url));

const tags = [
  { name: 'nightly', description: 'Proofs that .ci/run leaves out. They run before a release.' },
  { name: 'diagnoses', description: 'Comparisons with test/tasks/diagnoses/, which `npm run update` writes.' },
];

export const createProject = (options: ProjectConfig) => ({
  plugins: [resolveToBundle(root)],
  test: {
    // Tests do not modify shared state, and reloading the simulator for each file would take as long as most files' tests.
    isolate: false,
    // Generous enough for slow or busy machines. The timeout is only meant to stop hung tests.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    setupFiles: ['test/setup/crashes.ts', 'test/setup/disk.ts', 'test/setup/stacks.ts', 'test/setup/watchdog.ts'],
    // A simulated cluster creates many short-lived objects. This halves the number of garbage collections.
    execArgv: ['--max-semi-space-size=64'],
    tags,
    ...options,
  },
});

const builtTests = ['test/shipped/**/*.test.ts'];
const contentProofs = ['test/{tasks,explore}/**/*.proof.ts'];

export default defineConfig({
  test: {
    // Use all cores; the default leaves one free.
    maxWorkers: '100%',
    globalSetup: ['test/setup/index.ts'],
    reporters: ['default', './test/setup/slowestFiles.ts'],
    // Vitest lists every test that takes longer.
    slowTestThreshold: 60_000,
    // Vitest does not see the modules in the bundle.
    forceRerunTriggers: ['**/src/**'],
    projects: [
      // Projects start in alphabetical order, which puts the build and the longest files first, and the shortest last.
      createProject({ name: 'built', include: builtTests }),
      createProject({ name: 'content', include: contentProofs }),
      createProject({ name: 'mechanisms', include: ['test/**/*.proof.{ts,tsx}'], exclude: contentProofs }),
      createProject({ name: 'test', include: ['test/**/*.test.{ts,tsx}'], exclude: builtTests }),
    ],
  },
});
