// Each case of `why` keeps the keys of its sentences in a snapshot, so that coverage.test.ts need not run any case.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { isObject } from '#lib/json.ts';
import type { Chain } from '#practice/why/types.ts';

export const snapshotDirectory = fileURLToPath(new URL('__snapshots__', import.meta.url));

function listKeys(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(listKeys);
  if (!isObject(value)) return [];
  return 'params' in value ? [value.key, ...listKeys(Object.values(value.params))] : listKeys(Object.values(value));
}

/** Pass what the user is shown, after its links have been verified. */
export function expectSentences(shown: Chain): void {
  expect([...new Set(listKeys(shown))].sort().join(' ')).toMatchSnapshot('sentences');
}

/** A new test file has no snapshots until its first run has ended. */
function readSnapshots(testFile: string): string {
  const path = join(snapshotDirectory, `${testFile}.snap`);
  return existsSync(path) ? readFileSync(path, 'utf8') : '';
}

export const readSentences = (testFile: string): { test: string; keys: string[] }[] =>
  [...readSnapshots(testFile).matchAll(/^exports\[`(.*) > sentences \d+`\] = `"(.*)"`;$/gm)].map(
    ([, test = '', keys = '']) => ({ test: test.replace(/\\(.)/g, '$1'), keys: keys.split(' ') }),
  );
