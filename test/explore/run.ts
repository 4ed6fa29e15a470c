// The test file behind `npm run explore`. Each worker loads it, and runs its part of the cases.

import { inject, it } from 'vitest';
import { chooseRelease } from '../chooseRelease.ts';
import { drawCases, formatRepeatCommand, listCasesOf } from './plan.ts';
import { getProperty, properties } from './properties.ts';
import type { PropertyCase } from './property.ts';
import { addRegression, readRegressions } from './regressions.ts';

export interface Exploration {
  id: string | undefined;
  propertyNames: string[];
  seed: number;
  kubernetes: string | undefined;
  /** Whether the options name exactly one case. */
  isRepeat: boolean;
  minutes: number;
  worker: number;
  workerCount: number;
}

declare module 'vitest' {
  export interface TaskMeta {
    property?: string;
  }
  export interface ProvidedContext {
    exploration: Exploration;
  }
}

const { id, propertyNames, seed, kubernetes, isRepeat, minutes, worker, workerCount } = inject('exploration');
const selected =
  propertyNames.length > 0 ? propertyNames.map(getProperty) : properties.filter((each) => !each.isUnavailable);

/** Vitest needs all tests in advance, so there are enough for a computer that is this many times faster. */
const reserve = 8;

function listCases(): PropertyCase[] {
  if (id === undefined) return drawCases(selected, readRegressions(), seed, minutes * 60 * workerCount * reserve);
  const cases = listCasesOf(
    isRepeat ? selected.map((each) => ({ ...each, listSeeds: () => [seed] })) : selected,
    id,
    seed,
  );
  if (cases.length === 0) throw new Error(`No selected property has a task with the ID "${id}".`);
  return cases;
}

const cases = listCases()
  .filter((_, i) => i % workerCount === worker)
  .map((each) => (kubernetes ? { ...each, kubernetes } : each));
const deadline = performance.now() + minutes * 60_000;

for (const each of cases)
  it(formatRepeatCommand(each), { timeout: 900_000, meta: { property: each.property } }, async ({
    skip,
    onTestFailed,
  }) => {
    skip(performance.now() > deadline);
    onTestFailed(() => addRegression(each));
    if (kubernetes) chooseRelease(kubernetes);
    await getProperty(each.property).run(each.subject, each.seed);
  });

// The report must also name a property that is unavailable, or of which no case was drawn.
if (id === undefined && worker === 0)
  for (const { name } of propertyNames.length > 0 ? selected : properties)
    it(name, { meta: { property: name } }, ({ skip }) => skip());
