// npm test: runs tsc, Biome, knip and all tests except the long ones, proving each lab and drill with
// one set of values. With WORDS, runs only the matching tests. npm run proofs: runs everything that npm test skips or
// only samples (see sampling.ts), or with --all, every test in full. The last line of output is `N passed, N failed`,
// followed by `, N skipped` if any selected tests were skipped.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join, posix, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { createVitest } from 'vitest/node';
import { named } from './selectTests.mjs';
import { formatError, summarize } from './outcome.mjs';
import { Watchdog } from './watchdog.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
// This variable adds 45 ms to every child process on Node 20, and the tests do not use the network.
delete process.env.NODE_EXTRA_CA_CERTS;
// A simulated cluster creates many short-lived objects. A larger semi-space halves the number of garbage collections in
// test threads.
setFlagsFromString('--max-semi-space-size=64');
// Most simulator code runs only a few times, so Node 20's early optimization adds a fifth to the cost. Newer versions
// lack this flag.
if (process.version.startsWith('v20.')) setFlagsFromString('--interrupt-budget=1000000');

/** Runs a package's binary directly with Node, without a shell, so that it works the same on every platform. */
function succeeds(name, bin, ...words) {
  const manifest = join(root, 'node_modules', name, 'package.json');
  const program = join(dirname(manifest), JSON.parse(readFileSync(manifest, 'utf8')).bin[bin]);
  const good = spawnSync(process.execPath, [program, ...words], { cwd: root, stdio: 'inherit' }).status === 0;
  return good ? { passed: 1, failed: [] } : { passed: 0, failed: [`${bin} ${words.join(' ')}`] };
}

const texts = new Map();

/** Cached, because many tests import the same files. */
function textOf(file) {
  if (!texts.has(file)) texts.set(file, readFileSync(join(root, file), 'utf8'));
  return texts.get(file);
}

/** A file that contains only long tests declares this in its header. */
const isLong = (file) => textOf(file).includes('\n// @module-tag long\n');

/**
 * Whether `npm test` skips some of a file's tests: they are tagged as long, or the file imports sampling.ts, directly or
 * through test helpers.
 */
function hasSampledTests(file, seen = new Set()) {
  if (file === 'test/sampling.ts') return true;
  if (seen.has(file) || !file.startsWith('test/')) return false;
  seen.add(file);
  const text = textOf(file);
  if (isLong(file) || text.includes("{ tags: 'long' }")) return true;
  const imports = text.matchAll(/ from '(\.[^']+\.tsx?)'/g);
  return [...imports].some(([, path]) => hasSampledTests(posix.join(posix.dirname(file), path), seen));
}

/** Returns the requested test files, each with a name pattern if only some of its tests are selected. */
function chosen(all, words, everySet) {
  const files = everySet && !runsAllFiles ? all.filter((file) => hasSampledTests(file)) : all;
  if (words.length === 0) return files.filter((file) => everySet || !isLong(file)).map((file) => ({ file }));
  const { tests, unknown } = named(words, files);
  if (unknown.length > 0) throw new Error(`No test is called ${unknown.join(' or ')}.`);
  return tests;
}

/** The name that Vitest matches a name pattern against. */
const spacedName = ({ parent, name }) => (parent.type === 'module' ? name : `${spacedName(parent)} ${name}`);

/** Runs the tests and returns their outcome. Errors outside a test also count as failures. A hang ends the run. */
async function tests(words, everySet) {
  const isSampleRun = !everySet && words.length === 0;
  if (everySet) process.env.EVERY_SET = '1';
  if (isSampleRun) process.env.EVEN_PART = '1';
  // In CI, Vitest fails on unused snapshots, which would include those of the tests that a partial run skips.
  const part = isSampleRun ? { tagsFilter: ['!long'], update: 'new' } : {};
  const watchdog = new Watchdog();
  const vitest = await createVitest('test', { root, watch: false, reporters: ['default', watchdog], ...part });
  let hung;
  try {
    const projects = new Map(
      (await vitest.globTestSpecifications()).map(({ moduleId, project }) => [
        relative(root, moduleId).replaceAll('\\', '/'),
        project,
      ]),
    );
    const patterns = new Map(chosen([...projects.keys()], words, everySet).map(({ file, pattern }) => [file, pattern]));
    const isSelected = (test) =>
      !(isSampleRun && test.tags.includes('long')) &&
      (patterns.get(test.module.relativeModuleId)?.test(spacedName(test)) ?? true);
    await vitest.standalone();
    const specifications = [...patterns].map(([file, pattern]) =>
      projects.get(file).createSpecification(join(root, file), { testNamePattern: pattern }),
    );
    const run = vitest.runTestSpecifications(specifications, words.length === 0);
    hung = await Promise.race([run.then(() => undefined), watchdog.hung]);
    if (hung) {
      console.log(
        `Stopped with ${patterns.size - watchdog.finished.length} of ${patterns.size} test files unfinished.`,
      );
      const outcome = summarize(watchdog.finished, isSelected);
      return { ...outcome, failed: [...outcome.failed, ...hung], hasHung: true };
    }
    const { testModules, unhandledErrors } = await run;
    const outcome = summarize(testModules, isSelected);
    return { ...outcome, failed: [...outcome.failed, ...unhandledErrors.map(formatError)] };
  } catch (error) {
    return { passed: 0, failed: [error.message] };
  } finally {
    // Closing Vitest would wait for the hung worker.
    if (!hung) await vitest.close();
    watchdog.close();
  }
}

const typed = process.argv.slice(2);
const everySet = typed[0] === '--every-set';
const runsAllFiles = everySet && typed[1] === '--all';
const words = typed.slice(runsAllFiles ? 2 : everySet ? 1 : 0);
const rules =
  everySet || words.length > 0
    ? []
    : [
        succeeds('typescript', 'tsc', '-p', '.'),
        succeeds('@biomejs/biome', 'biome', 'check'),
        succeeds('knip', 'knip', '--no-progress'),
      ];
const outcome = await tests(words, everySet);
const results = [...rules, outcome];

const passed = results.reduce((sum, result) => sum + result.passed, 0);
const failed = results.flatMap((result) => result.failed);
for (const one of failed) console.log(`failed: ${one}`);
const skipped = outcome.skipped > 0 ? `, ${outcome.skipped} skipped` : '';
await new Promise((resolve) => process.stdout.write(`${passed} passed, ${failed.length} failed${skipped}\n`, resolve));
// process.exit() waits for every thread, so it never returns if one is blocked in native code, such as spawnSync().
if (outcome.hasHung) process.kill(process.pid, 'SIGKILL');
process.exit(failed.length === 0 ? 0 : 1);
