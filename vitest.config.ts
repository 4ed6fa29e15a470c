// Vitest configuration.
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type ProjectConfig, type TestSpecification } from 'vitest/node';
import { resolveToBundle } from './build/testBundle.mjs';
import { allShares, longTag, shareTag } from './build/tiers.mjs';

const root = fileURLToPath(new URL('.', import.meta.url));

/**
 * The files that use node-pty. Its native code calls fork(), which is unsafe while other test threads in the same
 * process hold locks, so these files run in child processes.
 */
const ptyTests = [
  'test/app/cli/terminal.test.ts',
  'test/app/cli/shells.test.ts',
  'test/shipped/shells.test.ts',
  'test/app/editor/realEditors.test.ts',
  'test/app/ui/pty.test.ts',
  'test/app/ui/examTerminal.test.ts',
  'test/app/ui/twoDays.test.ts',
  'test/app/ui/animation.test.ts',
];

/** The files and directories that take longest in a run of all tiers, slowest first. */
const slowTests = [
  'test/shipped/shells.test.ts',
  'test/practice/diagnosis/proofs.test.ts',
  'test/practice/families/proofs.test.ts',
  'test/practice/session/finalChecks/cases.test.ts',
  'test/practice/labs/incidents/',
  'test/practice/labs/proofs/',
];

function rank({ moduleId }: TestSpecification): number {
  const index = slowTests.findIndex((path) => moduleId.includes(path));
  return index === -1 ? slowTests.length : index;
}

/** One worker runs all tests of a file, so a slow file that starts last leaves the other cores idle. */
class SlowFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

const shared = {
  // Use all cores; the default leaves one free.
  maxWorkers: '100%',
  // build/check.mjs selects the tiers itself. Any other runner, such as an editor's, gets the quick tier.
  tags: [longTag, ...allShares.map(shareTag)].map((name) => ({ name, skip: !process.env.TEST_SELECTS_TIERS })),
  // Generous enough for slow or busy machines. The timeout is only meant to stop hung tests.
  testTimeout: 300_000,
  hookTimeout: 300_000,
  setupFiles: ['test/crashes.ts', 'test/currentTest.ts'],
  // This variable adds 45 ms to every child process on Node 20 and is useless without network access.
  env: { NODE_EXTRA_CA_CERTS: '' },
};

const createProject = (options: ProjectConfig) => ({
  plugins: [resolveToBundle(root)],
  test: {
    ...shared,
    // Tests do not modify shared state, and reloading the simulator for each file would take as long as most files' tests.
    isolate: false,
    ...options,
  },
});

export default defineConfig({
  test: {
    ...shared,
    sequence: { sequencer: SlowFirstSequencer },
    globalSetup: ['test/sourceBundle.ts', 'test/shipped/folder.ts'],
    // Vitest does not see the modules in the bundle.
    forceRerunTriggers: ['**/src/**'],
    projects: [
      createProject({ name: 'main', include: ['test/**/*.test.{ts,tsx}'], exclude: ptyTests, pool: 'threads' }),
      createProject({ name: 'pty', include: ptyTests, pool: 'forks' }),
    ],
  },
});
