// Compares two JSON values or two texts part by part, and applies some of the differences.
import { diffArrays } from 'diff';
import { editDistance } from '#lib/formats/editDistance.ts';
import { deepCopy, deepEqual, getOwn, isObject } from '#lib/json.ts';
import { spendWork } from '#lib/sim/index.ts';
import type { FieldChange, FieldPath, LinesChange } from './difference.ts';

type ValueChange = FieldChange | LinesChange;

export type Hunk = Pick<LinesChange, 'line' | 'mine' | 'reference'>;

const isContainer = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

export const valueAt = (value: unknown, path: FieldPath): unknown =>
  path.reduce<unknown>((parent, key) => (isContainer(parent) ? getOwn(parent, String(key)) : undefined), value);

export function listPaths(value: unknown, path: FieldPath): FieldPath[] {
  const entries = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return [
    path,
    ...entries.flatMap(([key, each]) => listPaths(each, [...path, Array.isArray(value) ? Number(key) : key])),
  ];
}

export function subtract<Item>(items: readonly Item[], others: readonly Item[]): Item[] {
  const excluded = new Set(others);
  return items.filter((item) => !excluded.has(item));
}

/** A value counts twice as much as a key. */
function listLeaves(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [path, `${path}=${value}`, `${path}==${value}`];
  const inner = Object.entries(value).flatMap(([key, each]) =>
    listLeaves(each, Array.isArray(value) ? path : `${path}.${key}`),
  );
  return [path, ...inner];
}

/** From 0 for values that have nothing in common to 1 for equal ones. */
export function measureSimilarity(a: unknown, b: unknown): number {
  const first = new Set(listLeaves(a));
  const second = new Set(listLeaves(b));
  const shared = [...first].filter((leaf) => second.has(leaf)).length;
  return shared / (first.size + second.size - shared);
}

/** Returns the values without their keys, as strings. */
export const listScalars = (value: unknown): string[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(listScalars) : [String(value)];

/** Whether `mine` has at least half of the values of `reference`, under any keys. */
function sharesValues(mine: unknown, reference: unknown): boolean {
  const own = listScalars(mine);
  const wanted = listScalars(reference);
  return wanted.length > 0 && wanted.filter((value) => own.includes(value)).length >= wanted.length / 2;
}

const minSimilarity = 0.15;

const hasSameKeys = (a: unknown, b: unknown): boolean =>
  isObject(a) && isObject(b) && deepEqual(Object.keys(a).sort(), Object.keys(b).sort());
const isAlike = (a: unknown, b: unknown): boolean => hasSameKeys(a, b) || (sharesValues(a, b) && sharesValues(b, a));

/** Pairs the indexes of the most similar entries, because their names and their order are often the user's choice. */
export function pairEntries(mine: readonly unknown[], reference: readonly unknown[]): Map<number, number> {
  const scoreOf = (a: unknown, b: unknown): number =>
    Math.max(measureSimilarity(a, b), isAlike(a, b) ? minSimilarity + 0.01 : 0) +
    (isObject(a) && a.name && a.name === valueAt(b, ['name']) ? 1 : 0);
  const candidates = mine.flatMap((a, i) => reference.map((b, j) => ({ i, j, score: scoreOf(a, b) })));
  const pairs = new Map<number, number>();
  for (const { i, j, score } of candidates.sort((a, b) => b.score - a.score))
    if (score > minSimilarity && !pairs.has(i) && ![...pairs.values()].includes(j)) pairs.set(i, j);
  return pairs;
}

/** The lists whose order has an effect. */
const orderedLists = ['providers', 'authorizers'];

function compareLists(mine: readonly unknown[], reference: readonly unknown[], path: FieldPath): ValueChange[] {
  const pairs = pairEntries(mine, reference);
  const paired = new Set(pairs.values());
  if (orderedLists.includes(String(path.at(-1))) && pairs.size === mine.length && pairs.size === reference.length) {
    const sorted = [...pairs].sort((a, b) => a[1] - b[1]).map(([i]) => mine[i]);
    if (!deepEqual(sorted, mine)) return [{ type: 'field', path, mine, reference: sorted }];
  }
  return [
    ...mine.flatMap((entry, i) => compareValues(entry, reference[pairs.get(i) ?? -1], [...path, i])),
    ...reference.flatMap((entry, j) => (paired.has(j) ? [] : compareValues(undefined, entry, [...path, mine.length]))),
  ];
}

export function compareValues(mine: unknown, reference: unknown, path: FieldPath = []): ValueChange[] {
  if (deepEqual(mine, reference)) return [];
  if (isObject(mine) && isObject(reference))
    return Object.keys({ ...mine, ...reference }).flatMap((key) =>
      compareValues(getOwn(mine, key), getOwn(reference, key), [...path, key]),
    );
  if (Array.isArray(mine) && Array.isArray(reference) && [...mine, ...reference].every(isObject))
    return compareLists(mine, reference, path);
  if (typeof mine === 'string' && typeof reference === 'string' && mine.trim().includes('\n'))
    return compareLines(mine, reference).map((hunk) => ({ type: 'lines', path, ...hunk }));
  return [{ type: 'field', path, mine, reference }];
}

/** Whether two lines set the same flag or key, or differ only by a typo. */
function isSameSetting(a: string, b: string): boolean {
  const keyOf = (line: string): string | undefined => /^[\s#-]*([\w./-]+)\s*[=: ]/.exec(line)?.[1];
  const first = a.trim();
  const second = b.trim();
  if (keyOf(a) !== undefined && keyOf(a) === keyOf(b)) return true;
  return (
    first.length > 8 &&
    first.length < 200 &&
    Math.abs(first.length - second.length) <= 2 &&
    editDistance(first, second) <= 2
  );
}

/** The time of a comparison grows with the square of this number. Texts that differ in more lines are one hunk. */
const maxEditLength = 200;

/** With `isPair`, lines that it accepts are differences of their own. */
function listHunks(
  mine: readonly string[],
  reference: readonly string[],
  offset = 0,
  isPair?: typeof isSameSetting,
): Hunk[] {
  spendWork(mine.length + reference.length);
  const parts = diffArrays([...mine], [...reference], { maxEditLength, ...(isPair && { comparator: isPair }) });
  if (!parts) return [{ line: offset, mine, reference }];

  const hunks: { line: number; mine: string[]; reference: string[] }[] = [];
  let i = 0;
  let j = 0;
  let open: (typeof hunks)[number] | undefined;
  for (const { added, removed, count } of parts) {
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
const sortFromEnd = <Part extends Hunk>(hunks: readonly Part[]): Part[] =>
  hunks.toSorted((a, b) => b.line - a.line || b.mine.length - a.mine.length);

export function applyLines(text: string, hunks: readonly Hunk[]): string {
  let lines = text.split('\n');
  for (const { line, mine, reference } of sortFromEnd(hunks))
    lines = lines.slice(0, line).concat(reference, lines.slice(line + mine.length));
  return lines.join('\n');
}

/** Returns the map or list that has the last key of a path. The API server omits empty ones, so they are created. */
function openParent(root: unknown, path: FieldPath): Record<string, unknown> {
  let parent = root;
  for (const [i, key] of path.slice(0, -1).entries()) {
    if (isContainer(parent)) parent[key] ??= typeof path[i + 1] === 'number' ? [] : {};
    parent = valueAt(parent, [key]);
  }
  return isContainer(parent) ? parent : {};
}

/** Returns a copy that has the reference's values in these places. */
export function applyValues<Value>(value: Value, changes: readonly ValueChange[]): Value {
  const copy = deepCopy(value);
  const lists = new Set<unknown[]>();
  for (const hunk of sortFromEnd(changes.filter((each) => each.type === 'lines')))
    openParent(copy, hunk.path)[hunk.path.at(-1) ?? ''] = applyLines(String(valueAt(copy, hunk.path)), [hunk]);
  for (const { path, mine, reference } of changes.filter((each) => each.type === 'field')) {
    const parent = openParent(copy, path);
    const key = path.at(-1) ?? '';
    const present = parent[key];
    if (Array.isArray(parent)) lists.add(parent);
    if (mine === undefined && Array.isArray(parent)) parent.push(deepCopy(reference));
    // The stored list has only entries that are not compared, such as the volume of a token.
    else if (mine === undefined && Array.isArray(present)) parent[key] = [deepCopy(reference), present].flat();
    else if (reference !== undefined) parent[key] = deepCopy(reference);
    else delete parent[key];
  }
  for (const list of lists) list.splice(0, list.length, ...list.filter((entry) => entry !== undefined));
  return copy;
}
