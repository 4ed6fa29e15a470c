// The cases that have failed. Each is one line, so that workers can append to the file at the same time.
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { PropertyCase } from './property.ts';

const path = join(import.meta.dirname, 'regressions.jsonl');

export const readRegressions = (): PropertyCase[] =>
  (readFileSync(path, 'utf8').match(/.+/g) ?? []).map((line) => JSON.parse(line));

export function addRegression(failed: PropertyCase): void {
  if (!readRegressions().some((each) => isDeepStrictEqual(each, failed)))
    appendFileSync(path, `${JSON.stringify(failed)}\n`);
}
