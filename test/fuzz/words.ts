// Building blocks for fuzz input: valid words, near misses and noise.
import * as fc from 'fast-check';
import { builtInResources } from '#kubernetes/apis/resources.ts';

/** A fixed seed makes runs reproducible. A failure report identifies the failing input. */
export const fixedSeed = 1_364;

const odd = [
  '',
  ' ',
  '-',
  '--',
  '=',
  ':',
  '/',
  ',',
  '*',
  '.',
  '..',
  '\u0000',
  '\n',
  'é',
  '😀',
  'a'.repeat(300),
  '0',
  '-1',
  '1e9',
  '99999999999999999999',
  'true',
  'null',
  '{}',
  '[]',
  '{',
  '"',
  "'",
  '%',
  '$(A)',
  'A=B',
  'a=b,c',
  'x/y/z',
  '__proto__',
  'constructor',
  'toString',
];
const ownNames = [
  'web',
  'app',
  'default',
  'kube-system',
  'node01',
  'nginx',
  'no-such',
  'Web',
  'web.',
  'a-b.c',
  'admin',
  'system:masters',
];
const resources = [
  ...new Set(
    builtInResources.flatMap(({ resource: plural, singular, kind, shortNames = [] }) => [
      plural,
      singular,
      kind,
      ...shortNames,
    ]),
  ),
];

export const noise: fc.Arbitrary<string> = fc.oneof(
  fc.constantFrom(...odd),
  fc.string({ maxLength: 12 }),
  fc.string({ unit: 'binary', maxLength: 6 }),
);
export const name: fc.Arbitrary<string> = fc.oneof(
  { weight: 4, arbitrary: fc.constantFrom(...ownNames) },
  { weight: 1, arbitrary: noise },
);
export const resource: fc.Arbitrary<string> = fc.oneof(
  { weight: 6, arbitrary: fc.constantFrom(...resources) },
  { weight: 1, arbitrary: noise },
);

/** Any small JSON value. */
export const json: fc.Arbitrary<unknown> = fc.oneof(
  fc.constantFrom<unknown>(
    null,
    true,
    0,
    -1,
    1.5,
    1e21,
    '',
    'x',
    '100Mi',
    '1x',
    [],
    {},
    [null],
    { a: null },
    [[]],
    [{ name: 'x' }, { name: 'x' }],
  ),
  fc.jsonValue({ maxDepth: 2 }),
  noise,
);
/** Generates strings by joining the tokens of a grammar, with occasional noise. */
export const joinedTokens = (words: readonly string[], longest: number): fc.Arbitrary<string> =>
  fc
    .array(fc.oneof({ weight: 8, arbitrary: fc.constantFrom(...words) }, { weight: 1, arbitrary: noise }), {
      maxLength: longest,
    })
    .map((parts) => parts.join(''));
