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

const isProof = ({ moduleId }: TestSpecification): boolean => /\/labs\/(proofs|incidents)\//.test(moduleId);

/** Vitest starts the largest files first, but the proofs are tiny files that run for minutes and must not start last. */
class ProofsFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((a, b) => Number(isProof(b)) - Number(isProof(a)));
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
    sequence: { sequencer: ProofsFirstSequencer },
    globalSetup: ['test/sourceBundle.ts', 'test/shipped/folder.ts'],
    // Vitest does not see the modules in the bundle.
    forceRerunTriggers: ['**/src/**'],
    projects: [
      createProject({ name: 'main', include: ['test/**/*.test.{ts,tsx}'], exclude: ptyTests, pool: 'threads' }),
      createProject({ name: 'pty', include: ptyTests, pool: 'forks' }),
    ],
  },
});
