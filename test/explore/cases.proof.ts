// Runs the examples of every property of `npm run explore`, and every case that has ever failed there.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { defineCase } from './define.ts';
import { getProperty, properties } from './properties.ts';
import { readRegressions } from './regressions.ts';

it('has a file in lists/ for every property that is proved for all subjects', () => {
  const toFile = (name: string) => `${name.replace(/-(.)/g, (_, letter) => letter.toUpperCase())}.proof.ts`;
  const files = properties.flatMap(({ name, examples }) => (examples === 'all' ? toFile(name) : []));
  expect(readdirSync(join(import.meta.dirname, 'lists')).sort()).toEqual(files.sort());
});

it('has an example of every property', () => {
  expect(properties.filter(({ examples }) => examples.length === 0)).toEqual([]);
});

describe('example', { tags: ['nightly'] }, () => {
  for (const property of properties)
    if (property.examples !== 'all') for (const example of property.examples) defineCase(property, ...example);
});

/** CI runs the regressions of a property whose cases take at most this many seconds. */
const quickSeconds = 1;

describe('regression', () => {
  for (const { property: name, subject, seed, kubernetes } of readRegressions()) {
    const property = getProperty(name);
    defineCase(property, subject, seed, property.seconds > quickSeconds ? ['nightly'] : [], kubernetes);
  }
});
