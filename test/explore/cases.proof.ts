// Runs the examples of every property of `npm run explore`, and every case that has ever failed there.
import { describe, expect, it } from 'vitest';
import { getProperty, properties } from './properties.ts';
import type { Property } from './property.ts';
import { readRegressions } from './regressions.ts';

function defineCase(property: Property, subject: string, seed: number): void {
  it.skipIf(property.isUnavailable)(`${property.name}: ${subject}, seed ${seed}`, async () => {
    expect(property.listSubjects()).toContain(subject);
    await property.run(subject, seed);
  });
}

it('has an example of every property', () => {
  expect(properties.filter(({ examples }) => examples.length === 0)).toEqual([]);
});

describe('example', () => {
  for (const property of properties) for (const example of property.examples) defineCase(property, ...example);
});

describe('regression', () => {
  for (const { property, subject, seed } of readRegressions()) defineCase(getProperty(property), subject, seed);
});
