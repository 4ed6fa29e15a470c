// Generators of malformed manifests: valid manifests with mutated values, or text with missing characters.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { parseAllDocuments } from 'yaml';
import type { Json } from '#lib/json.ts';
import { loadSession } from '../recorded/session.ts';
import { walkPaths } from './shapes.ts';
import { json, noise } from './words.ts';

const recorded = join(import.meta.dirname, '../recorded');

/** Returns the longest manifest of each kind in the recordings. */
function manifests(): Json[] {
  const found = new Map<string, Json>();
  for (const folder of readdirSync(recorded, { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
    for (const file of readdirSync(join(recorded, folder.name)).filter((name) => name.endsWith('.session'))) {
      for (const text of Object.values(loadSession(join(recorded, folder.name, file)).files) as string[]) {
        for (const document of parseAllDocuments(text, { logLevel: 'error' })) {
          const value: Json = document.errors.length === 0 ? document.toJS() : undefined;
          if (
            value?.kind &&
            value.apiVersion &&
            JSON.stringify(value).length > JSON.stringify(found.get(value.kind) ?? 0).length
          )
            found.set(value.kind, value);
        }
      }
    }
  }
  return [...found.values()];
}

type Change = 'replace' | 'remove' | 'add' | 'repeat';

function applyMutation(root: Json, at: number, change: Change, value: unknown, key: string): Json {
  const copy = structuredClone(root);
  const all = [...walkPaths(copy)].slice(1);
  const path = all[at % all.length] as (string | number)[];
  const holder = path.slice(0, -1).reduce((inner: Json, step) => inner[step], copy);
  const last = path.at(-1) as string | number;
  const found = holder[last];
  if (change === 'remove') Array.isArray(holder) ? holder.splice(Number(last), 1) : delete holder[last];
  else if (change === 'add' && typeof found === 'object' && found && !Array.isArray(found))
    Object.defineProperty(found, key, { value, enumerable: true, writable: true, configurable: true });
  else if (change === 'repeat' && Array.isArray(holder)) holder.push(structuredClone(found));
  else holder[last] = value;
  return copy;
}

const base = manifests();

/** A manifest with one to three mutations. */
export const mutatedManifest: fc.Arbitrary<Json> = fc
  .tuple(
    fc.constantFrom(...base),
    fc.array(
      fc.tuple(fc.nat(5_000), fc.constantFrom<Change>('replace', 'replace', 'remove', 'add', 'repeat'), json, noise),
      { minLength: 1, maxLength: 3 },
    ),
  )
  .map(([root, changes]) =>
    changes.reduce(
      (value, [at, change, to, key]) =>
        Object.keys(value).length > 0 ? applyMutation(value, at, change, to, key) : value,
      root,
    ),
  );

/** Text that may or may not be valid YAML or JSON. */
export const manifestText: fc.Arbitrary<string> = fc.oneof(
  { weight: 4, arbitrary: mutatedManifest.map((value) => JSON.stringify(value, null, 1)) },
  {
    weight: 3,
    arbitrary: fc.tuple(mutatedManifest, fc.nat(2_000), fc.nat(20), noise).map(([value, at, length, put]) => {
      const whole = JSON.stringify(value);
      return whole.slice(0, at % whole.length) + put + whole.slice((at % whole.length) + length);
    }),
  },
  {
    weight: 1,
    arbitrary: fc
      .array(
        fc.oneof(
          noise,
          fc.constantFrom(
            'kind: Pod\n',
            'apiVersion: v1\n',
            '---\n',
            '  - ',
            'a: b\n',
            '? ',
            '!!int ',
            '&a ',
            '*a',
            '|-\n',
            '{',
            '}',
            ': ',
            '\t',
            '<<: *a\n',
          ),
        ),
        { maxLength: 10 },
      )
      .map((parts) => parts.join('')),
  },
);
