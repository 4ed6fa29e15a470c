// The test runner behind `npm test`, `npm run proofs` and `npm run check`: runs the selected tiers (see
// checkOptions.mjs). The last line of output is `N passed, N failed`, followed by `, N skipped` if any selected tests
// were skipped.
import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { createVitest } from 'vitest/node';
import { parseCheckOptions, usage } from './checkOptions.mjs';
import { formatError, formatSlowestFiles, listMissingSnapshots, summarize } from './outcome.mjs';
import { runWithProgress } from './progress.mjs';
import { ProgressReporter } from './reporter.mjs';
import { selectTests } from './selectTests.mjs';
import { formatTagsFilter, includesTags, shareCount } from './tiers.mjs';
import { Watchdog } from './watchdog.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
// This variable adds 45 ms to every child process on Node 20, and the tests do not use the network.
delete process.env.NODE_EXTRA_CA_CERTS;
process.env.TEST_SELECTS_TIERS = '1';
// A simulated cluster creates many short-lived objects. A larger semi-space halves the number of garbage collections in
// test threads.
setFlagsFromString('--max-semi-space-size=64');
// Most simulator code runs only a few times, so Node 20's early optimization adds a fifth to the cost. Newer versions
// lack this flag.
if (process.version.startsWith('v20.')) setFlagsFromString('--interrupt-budget=1000000');

/** Runs a package's binary directly with Node, without a shell, so that it works the same on every platform. */
async function runStaticCheck(name, bin, ...args) {
  console.log(`Running ${bin}`);
  const manifest = join(root, 'node_modules', name, 'package.json');
  const program = join(dirname(manifest), JSON.parse(readFileSync(manifest, 'utf8')).bin[bin]);
  const hasPassed =
    (await runWithProgress(`running ${bin}`, process.execPath, [program, ...args], { cwd: root })) === 0;
  return hasPassed ? { passed: 1, failed: [] } : { passed: 0, failed: [`${bin} ${args.join(' ')}`] };
}

/** The name that Vitest matches a name pattern against. */
const spacedName = ({ parent, name }) => (parent.type === 'module' ? name : `${spacedName(parent)} ${name}`);

/** Returns the files to run, and predicates for the named tests that are in the selected tiers, or are not. */
async function planRun(vitest, options) {
  const projects = new Map(
    (await vitest.globTestSpecifications()).map(({ moduleId, project }) => [
      relative(root, moduleId).replaceAll('\\', '/'),
      project,
    ]),
  );
  const patterns = selectTests([...projects.keys()], options);
  const isNamed = (test) => patterns.get(test.module.relativeModuleId)?.test(spacedName(test)) ?? true;
  return {
    specifications: [...patterns].map(([file, pattern]) =>
      projects.get(file).createSpecification(join(root, file), { testNamePattern: pattern }),
    ),
    isSelected: (test) => isNamed(test) && includesTags(options.selection, test.tags),
    isLeftOut: (test) => isNamed(test) && !includesTags(options.selection, test.tags),
  };
}

async function listTests(vitest, { specifications, isSelected }) {
  const { testModules, unhandledErrors } = await vitest.collectTests(specifications);
  for (const { relativeModuleId, children } of testModules)
    for (const test of children.allTests())
      if (isSelected(test)) console.log(`${relativeModuleId} > ${test.fullName.replaceAll('\n', '\\n')}`);
  return { passed: 0, failed: [...summarize(testModules, isSelected).failed, ...unhandledErrors.map(formatError)] };
}

/** Errors outside a test also count as failures. A hang ends the run. */
async function runTests(vitest, { specifications, isSelected, isLeftOut }, watchdog) {
  await vitest.standalone();
  const run = vitest.runTestSpecifications(specifications);
  const hung = await Promise.race([run.then(() => undefined), watchdog.hung]);
  if (hung) {
    const total = specifications.length;
    console.log(`Stopped with ${total - watchdog.finished.length} of ${total} test files unfinished.`);
    const outcome = summarize(watchdog.finished, isSelected);
    return { ...outcome, failed: [...outcome.failed, ...hung], hasHung: true };
  }
  const { testModules, unhandledErrors } = await run;
  if (testModules.length > 1) console.log(formatSlowestFiles(testModules));
  const outcome = summarize(testModules, isSelected);
  const leftOut = testModules.flatMap(({ children }) => [...children.allTests()]).filter(isLeftOut).length;
  const missingSnapshots = process.env.CI ? listMissingSnapshots(vitest.snapshot.summary) : [];
  return { ...outcome, leftOut, failed: [...outcome.failed, ...missingSnapshots, ...unhandledErrors.map(formatError)] };
}

async function startVitest(options) {
  const filter = formatTagsFilter(options.selection);
  if (filter === '') return { passed: 0, failed: [] };
  const watchdog = new Watchdog();
  const vitest = await createVitest('test', {
    root,
    watch: false,
    reporters: options.isListing ? [watchdog] : [new ProgressReporter(), watchdog],
    tagsFilter: [filter],
    // In CI, Vitest fails on unused snapshots, which would include those of the tests in other tiers.
    // `runTests` fails on the missing ones instead.
    update: options.isUpdating ? 'all' : 'new',
  });
  let outcome;
  try {
    const plan = await planRun(vitest, options);
    outcome = options.isListing ? await listTests(vitest, plan) : await runTests(vitest, plan, watchdog);
  } catch (error) {
    outcome = { passed: 0, failed: [error.message] };
  }
  // Closing Vitest would wait for the hung worker.
  if (!outcome.hasHung) await vitest.close();
  watchdog.close();
  return outcome;
}

function readOptions() {
  try {
    const options = parseCheckOptions(process.argv.slice(2));
    if (!options.isHelp) return options;
    console.log(usage);
    process.exit(0);
  } catch (error) {
    console.error(`${error.message}\n\n${usage}`);
    process.exit(2);
  }
}

const options = readOptions();
const { shares } = options.selection;
const outcome = await startVitest(options);
const staticOutcomes =
  options.hasStaticChecks && !options.isListing
    ? [
        await runStaticCheck('typescript', 'tsc', '-p', '.'),
        await runStaticCheck('@biomejs/biome', 'biome', 'check'),
        await runStaticCheck('knip', 'knip', '--no-progress'),
      ]
    : [];
const outcomes = [...staticOutcomes, outcome];

const passed = outcomes.reduce((sum, one) => sum + one.passed, 0);
const failed = outcomes.flatMap((one) => one.failed);
const proofsCommand = `npm run proofs -- ${options.words.map((word) => (word.includes(' ') ? `"${word}"` : word)).join(' ')}`;
if (options.words.length > 0 && !options.isListing && passed + failed.length + (outcome.skipped ?? 0) === 0)
  failed.push(`No matching test is in the selected tiers. Try: ${proofsCommand}`);
if (options.reportsLeftOut && outcome.leftOut > 0)
  console.log(
    `${outcome.leftOut} more ${outcome.leftOut === 1 ? 'test is' : 'tests are'} in the full tier: ${proofsCommand}`,
  );
if (shares.length === 1 && !options.isListing)
  console.log(
    `Ran share ${shares[0]} of ${shareCount}. To repeat it: npm run proofs -- --tiers full --share ${shares[0]}`,
  );
for (const one of failed) console.log(`failed: ${one}`);
const skipped = outcome.skipped > 0 ? `, ${outcome.skipped} skipped` : '';
const summary = options.isListing ? '' : `${passed} passed, ${failed.length} failed${skipped}\n`;
await new Promise((resolve) => process.stdout.write(summary, resolve));
// process.exit() waits for every thread, so it never returns if one is blocked in native code, such as spawnSync().
if (outcome.hasHung) process.kill(process.pid, 'SIGKILL');
process.exit(failed.length === 0 ? 0 : 1);
