// Compares the values in a task's text with those in its checks. A check and a solution that come from the same wrong
// value agree with each other, so no run on a cluster shows that they contradict the text.
import * as names from '#practice/families/names.ts';
import type { Lab } from '#practice/labs/index.ts';

/** These keys of a check are for the report or for waiting, and require nothing. */
const ignoredKeys = new Set([
  'id',
  'kind',
  'weight',
  'maxPoints',
  'slight',
  'items',
  'skills',
  'title',
  'why',
  'expect',
  'found',
  'within',
  'hold',
]);

const drawnNames = new Set<unknown>(Object.values(names).flat());

const flatten = (value: unknown): string =>
  typeof value === 'object' && value !== null
    ? Object.entries(value)
        .map(([key, child]) => (ignoredKeys.has(key) ? '' : flatten(child)))
        .join('\n')
    : String(value ?? '');

/** Leaves out versions, addresses and the digits within names. */
const listNumbers = (text: string): number[] => (text.match(/(?<![\w./])\d+(?!\.?\d)/g) ?? []).map(Number);

const listWords = (text: string): string[] => text.match(/[a-z\d]+/gi) ?? [];

/** From minutes and hours to seconds, and from days to hours. */
const unitFactors = [1, 60, 3600, 24];

/** A reader can also convert a unit, divide two numbers, and find the rest of a percentage. */
const deriveNumbers = (stated: readonly number[]): number[] =>
  stated.flatMap((number) => [
    ...unitFactors.map((factor) => number * factor),
    ...stated.map((divisor) => number / divisor),
    100 - number,
  ]);

export function listContradictions({ task, checks, solution, files, prepare, hostFiles }: Lab): string[] {
  const graded = flatten(checks);
  const start = flatten([Object.values(files), prepare, hostFiles]);
  const spelledOut = task.includes('both') ? [0, 1, 2] : [0, 1];
  const known = new Set([...spelledOut, ...deriveNumbers(listNumbers(task)), ...listNumbers(start)]);
  const written = new Set(listNumbers(solution));
  const unstated = listNumbers(graded).filter((number) => written.has(number) && !known.has(number));
  const used = new Set(listWords([graded, start, solution].join('\n')));
  const spans = task.split('`').filter((_, i) => i % 2 === 1);
  const values = spans.filter((span) => drawnNames.has(span) || /^\d+[a-z]*$/i.test(span));
  const unused = values.filter((value) => listWords(value).some((word) => !used.has(word)));
  return [
    ...[...new Set(unstated)].map(
      (number) =>
        `a check requires ${number}, which the text does not state; state it, or calculate it in the solution`,
    ),
    ...[...new Set(unused)].map((value) => `the text states \`${value}\`, which no check, setup or solution has`),
  ];
}
