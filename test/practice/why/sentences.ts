// Each case of `why` keeps the keys of its sentences in a snapshot, so that coverage.test.ts need not run any case.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { isObject } from '#lib/json.ts';
import type { Chain } from '#practice/why/types.ts';

function listKeys(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(listKeys);
  if (!isObject(value)) return [];
  return 'params' in value ? [value.key, ...listKeys(Object.values(value.params))] : listKeys(Object.values(value));
}

/** Pass what the user is shown, after its links have been verified. */
export function expectSentences(shown: Chain): void {
  expect([...new Set(listKeys(shown))].sort().join(' ')).toMatchSnapshot('sentences');
}

/** Returns the keys of the sentences that any case or fault has produced. */
export const readProducedSentences = (): string[] =>
  ['__snapshots__', '../../tasks/groups/__snapshots__']
    .map((directory) => join(import.meta.dirname, directory))
    .flatMap((directory) => readdirSync(directory).map((name) => readFileSync(join(directory, name), 'utf8')))
    .flatMap((text) => [...text.matchAll(/^exports\[`.* > sentences \d+`\] = `"(.*)"`;$/gm)])
    .flatMap(([, keys = '']) => keys.split(' '));
