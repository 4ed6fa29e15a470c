// Compares two JSON values or two texts part by part, and applies some of the differences.
import { diffArrays } from 'diff';
import { editDistance } from '#lib/formats/editDistance.ts';
import { deepCopy, deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';
import type { Difference, FieldPath } from './types.ts';

export type ValueDifference = Pick<Difference, 'path' | 'line' | 'mine' | 'reference'>;

type Hunk = { line: number; mine: string[]; reference: string[] };

export const valueAt = (value: Json, path: FieldPath): Json =>
  path.reduce((parent, key) => (typeof parent === 'object' && parent ? getOwn(parent, String(key)) : undefined), value);

export const subtract = <Item>(items: readonly Item[], others: readonly Item[]): Item[] =>
  items.filter((item) => !others.includes(item));

/** A value counts twice as much as a key. */
function listLeaves(value: Json, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [path, `${path}=${value}`, `${path}==${value}`];
  const inner = Object.entries(value).flatMap(([key, each]) =>
    listLeaves(each, Array.isArray(value) ? path : `${path}.${key}`),
  );
  return [path, ...inner];
}

/** From 0 for values that have nothing in common to 1 for equal ones. */
export function measureSimilarity(a: Json, b: Json): number {
  const [first, second] = [new Set(listLeaves(a)), new Set(listLeaves(b))];
  const shared = [...first].filter((leaf) => second.has(leaf)).length;
  return shared / (first.size + second.size - shared);
}

/** Returns the values without their keys, as strings. */
export const listScalars = (value: Json): string[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(listScalars) : [String(value)];

/** Whether `mine` has at least half of the values of `reference`, under any keys. */
export function sharesValues(mine: Json, reference: Json): boolean {
  const [own, wanted] = [listScalars(mine), listScalars(reference)];
  return wanted.length > 0 && wanted.filter((value) => own.includes(value)).length >= wanted.length / 2;
}

const minSimilarity = 0.15;

/** Pairs the indexes of the most similar entries, because their names and their order are often the user's choice. */
export function pairEntries(mine: readonly Json[], reference: readonly Json[]): Map<number, number> {
  const scoreOf = (a: Json, b: Json): number =>
    Math.max(measureSimilarity(a, b), sharesValues(a, b) && sharesValues(b, a) ? minSimilarity + 0.01 : 0) +
    (a.name && a.name === b.name ? 1 : 0);
  const candidates = mine.flatMap((a, i) => reference.map((b, j) => ({ i, j, score: scoreOf(a, b) })));
  const pairs = new Map<number, number>();
  for (const { i, j, score } of candidates.sort((a, b) => b.score - a.score))
    if (score > minSimilarity && !pairs.has(i) && ![...pairs.values()].includes(j)) pairs.set(i, j);
  return pairs;
}

/** The lists whose order has an effect. */
const orderedLists = ['providers', 'authorizers'];

function compareLists(mine: readonly Json[], reference: readonly Json[], path: FieldPath): ValueDifference[] {
  const pairs = pairEntries(mine, reference);
  const paired = new Set(pairs.values());
  if (orderedLists.includes(String(path.at(-1))) && pairs.size === mine.length && pairs.size === reference.length) {
    const sorted = [...pairs].sort((a, b) => a[1] - b[1]).map(([i]) => mine[i]);
    if (!deepEqual(sorted, mine)) return [{ path, mine, reference: sorted }];
  }
  return [
    ...mine.flatMap((entry, i) => compareValues(entry, reference[pairs.get(i) ?? -1], [...path, i])),
    ...reference.flatMap((entry, j) => (paired.has(j) ? [] : compareValues(undefined, entry, [...path, mine.length]))),
  ];
}

export function compareValues(mine: Json, reference: Json, path: FieldPath = []): ValueDifference[] {
  if (deepEqual(mine, reference)) return [];
  if (isObject(mine) && isObject(reference))
    return Object.keys({ ...mine, ...reference }).flatMap((key) =>
      compareValues(getOwn(mine, key), getOwn(reference, key), [...path, key]),
    );
  if (Array.isArray(mine) && Array.isArray(reference) && [...mine, ...reference].every(isObject))
    return compareLists(mine, reference, path);
  if (typeof mine === 'string' && typeof reference === 'string' && mine.trim().includes('\n'))
    return compareLines(mine, reference).map((hunk) => ({ path, ...hunk }));
  return [{ path, mine, reference }];
}

/** Whether two lines set the same flag or key, or differ only by a typo. */
function isSameSetting(a: string, b: string): boolean {
  const keyOf = (line: string): string | undefined => /^[\s#-]*([\w./-]+)\s*[=: ]/.exec(line)?.[1];
  const [first, second] = [a.trim(), b.trim()];
  if (keyOf(a) !== undefined && keyOf(a) === keyOf(b)) return true;
  return first.length > 8 && Math.abs(first.length - second.length) <= 2 && editDistance(first, second) <= 2;
}

/** With `isPair`, lines that it accepts are differences of their own. */
function listHunks(mine: string[], reference: string[], offset = 0, isPair?: typeof isSameSetting): Hunk[] {
  const hunks: Hunk[] = [];
  let [i, j] = [0, 0];
  let open: Hunk | undefined;
  for (const { added, removed, count } of diffArrays(mine, reference, isPair && { comparator: isPair })) {
    if (added || removed) {
      if (!open) hunks.push({ line: offset + i, mine: [], reference: [] });
      open = hunks.at(-1);
      if (added) open?.reference.push(...reference.slice(j, j + count));
      else open?.mine.push(...mine.slice(i, i + count));
    } else {
      open = undefined;
      for (let n = 0; isPair && n < count; n++)
        hunks.push({
          line: offset + i + n,
          mine: mine.slice(i + n, i + n + 1),
          reference: reference.slice(j + n, j + n + 1),
        });
    }
    if (!added) i += count;
    if (!removed) j += count;
  }
  return hunks;
}

const indentOf = (line = ''): number => line.search(/\S/);

/** Lines that the user added in another place than the reference are compared where they are. */
function joinMovedHunks(hunks: readonly Hunk[]): Hunk[] {
  const rest = new Set(hunks);
  for (const own of hunks.filter(({ reference }) => reference.length === 0)) {
    const isSameBlock = (reference: readonly string[]): boolean =>
      reference.length === own.mine.length
        ? reference.every((line, i) => isSameSetting(line, own.mine[i] ?? ''))
        : /[{:]$/.test(reference[0] ?? '') && isSameSetting(reference[0] ?? '', own.mine[0] ?? '');
    const isMoved = ({ mine, reference }: Hunk): boolean =>
      mine.length === 0 &&
      !deepEqual(reference, own.mine) &&
      indentOf(reference[0]) === indentOf(own.mine[0]) &&
      isSameBlock(reference);
    const moved = [...rest].find(isMoved);
    if (!moved) continue;
    rest.delete(own);
    rest.delete(moved);
    // Between braces, the indentation has no meaning.
    const adopt = (line: string): string => own.mine.find((each) => each.trim() === line.trim()) ?? line;
    const reference = own.mine[0]?.endsWith('{') ? moved.reference.map(adopt) : moved.reference;
    for (const hunk of listHunks(own.mine, reference, own.line)) rest.add(hunk);
  }
  return [...rest];
}

export const compareLines = (mine: string, reference: string): Hunk[] =>
  joinMovedHunks(
    listHunks(mine.split('\n'), reference.split('\n')).flatMap((hunk) =>
      listHunks(hunk.mine, hunk.reference, hunk.line, isSameSetting),
    ),
  );

/** Later lines come first, and a replacement before an insertion at the same line, so that the indexes stay valid. */
const sortFromEnd = <Part extends Omit<ValueDifference, 'path'>>(differences: readonly Part[]): Part[] =>
  differences.toSorted(
    (a, b) => (b.line ?? -1) - (a.line ?? -1) || (b.line === undefined ? 0 : b.mine.length - a.mine.length),
  );

export const applyLines = (text: string, hunks: readonly Omit<ValueDifference, 'path'>[]): string =>
  sortFromEnd(hunks)
    .reduce(
      (lines, { line = 0, mine, reference }) => lines.toSpliced(line, mine.length, ...reference),
      text.split('\n'),
    )
    .join('\n');

/** Returns a copy that has the reference's values in these places. */
export function applyValues(value: Json, differences: readonly ValueDifference[]): Json {
  const copy = deepCopy(value);
  const lists = new Set<Json[]>();
  for (const difference of sortFromEnd(differences)) {
    const { path, line, mine, reference } = difference;
    const [parent, key = ''] = [valueAt(copy, path.slice(0, -1)), path.at(-1)];
    if (typeof parent !== 'object' || parent === null) continue;
    if (line !== undefined) parent[key] = applyLines(parent[key], [difference]);
    else if (Array.isArray(parent) && mine === undefined) parent.push(deepCopy(reference));
    else if (Array.isArray(parent) || reference !== undefined) parent[key] = deepCopy(reference);
    else delete parent[key];
    if (Array.isArray(parent)) lists.add(parent);
  }
  for (const list of lists) list.splice(0, list.length, ...list.filter((entry) => entry !== undefined));
  return copy;
}
