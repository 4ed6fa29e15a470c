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

/** Of a property whose cases take at least this many seconds, CI runs only the newest regression. */
const slowSeconds = 5;

describe('regression', () => {
  const regressions = readRegressions();
  for (const regression of regressions) {
    const property = getProperty(regression.property);
    const isNewest = regression === regressions.findLast((each) => each.property === property.name);
    defineCase(
      property,
      regression.subject,
      regression.seed,
      isNewest || property.seconds < slowSeconds ? [] : ['nightly'],
      regression.kubernetes,
    );
  }
});
