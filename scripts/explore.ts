// Implements `npm run explore`: starts Vitest with one project for each worker.

import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { Command, InvalidArgumentError, Option } from 'commander';
import { startVitest } from 'vitest/node';
import { selectableReleases } from '#releases/index.ts';
import { listUnreachedProperties } from '../test/explore/reach.ts';
import type { Exploration } from '../test/explore/run.ts';
import config, { createProject } from '../vitest.config.ts';

const parseInteger =
  (minimum: number) =>
  (text: string): number => {
    if (/^\d{1,12}$/.test(text) && Number(text) >= minimum) return Number(text);
    throw new InvalidArgumentError(`It must be a whole number of at least ${minimum}.`);
  };

const command = new Command('npm run explore --')
  .description(
    'Tries new seeds, variants, idle times, shells and mutants. The name of a test is the command that repeats it.',
  )
  .argument('[id]', 'run every variant and property of this lab, family, FAMILY/GOAL, fault, drill or tutorial')
  .option('--minutes <n>', 'start no case after this time (default: 5, and no limit with an ID)', parseInteger(1))
  .option('--seed <n>', 'draw the same cases again; with an ID and a property, run that one case', parseInteger(0))
  .option('--property <names...>', 'try only these properties of test/explore/properties.ts')
  .addOption(
    new Option('--kubernetes <version>', 'use this version instead of the default').choices(
      selectableReleases.map(({ name }) => name),
    ),
  )
  .option('--workers <n>', 'the number of processes', parseInteger(1), availableParallelism())
  .parse();

const [id] = command.args;
const options = command.opts<{
  minutes?: number;
  seed?: number;
  property?: string[];
  kubernetes?: string;
  workers: number;
}>();

const {
  seed = randomInt(1_000_000),
  property: propertyNames = [],
  kubernetes,
  minutes = id ? Number.MAX_SAFE_INTEGER : 5,
} = options;
const isRepeat = id !== undefined && propertyNames.length > 0 && options.seed !== undefined;
const workerCount = isRepeat ? 1 : options.workers;

const projects = Array.from({ length: workerCount }, (_, worker) => {
  const exploration: Exploration = { id, propertyNames, seed, kubernetes, isRepeat, minutes, worker, workerCount };
  return createProject({ name: String(worker + 1), include: ['test/explore/run.ts'], provide: { exploration } });
});

console.log(`Exploring with --seed ${seed}. A case that fails is added to test/explore/regressions.jsonl.`);
const reporting = { reporters: ['verbose'], hideSkippedTests: true, passWithNoTests: true };
const vitest = await startVitest(
  'test',
  [],
  { config: false, watch: false },
  { test: { ...config.test, ...reporting, maxWorkers: workerCount, projects } },
);

const results = vitest.state
  .getTestModules()
  .flatMap(({ children }) => [...children.allTests()])
  .map((test) => ({ property: test.meta().property ?? '', state: test.result().state }));
console.log(`Properties that were not reached: ${listUnreachedProperties(results).join(', ') || 'none'}`);
