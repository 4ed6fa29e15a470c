// Describes how an object or a file has changed: the deepest fields or the lines that differ, with both values.

import { unifiedDiff } from '#kubernetes/apis/support/unifiedDiff.ts';
import { deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';

export interface FieldDifference {
  path: string;
  /** Undefined if the field was added. */
  old: Json;
  /** Undefined if the field was removed. */
  current: Json;
}

interface FieldChange extends FieldDifference {
  /** Returns the old value of the whole comparison, with only this change. */
  apply(): Json;
}

const maxListed = 3;
const maxValueLength = 100;

export const shortenText = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length - 3).replace(/[\ud800-\udbff]$/, '')}...` : text;

/** Shortens a text so that the place at which it first differs from `other` stays visible. */
export function shortenAroundDifference(text: string, other: string, length: number): string {
  let same = 0;
  while (same < text.length && text[same] === other[same]) same++;
  if (text.length <= length || same < length / 2 || text === other) return shortenText(text, length);

  const head = text.slice(0, Math.floor(length / 5)).replace(/[\ud800-\udbff]$/, '');
  const start = Math.min(same - head.length, text.length - length + head.length + 3);
  const rest = text.slice(start).replace(/^[\udc00-\udfff]/, '');
  return shortenText(`${head}...${rest}`, length);
}

/** Extends a path as JSONPath does: `spec.replicas`, `containers[0]`, `labels["app.kubernetes.io/name"]`. */
export function appendPath(path: string, key: string | number): string {
  if (typeof key === 'number') return `${path}[${key}]`;
  if (!/^[\w-]+$/.test(key)) return `${path}[${JSON.stringify(key)}]`;
  return path === '' ? key : `${path}.${key}`;
}

function formatFlowValue(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(formatFlowValue).join(', ')}]`;
  if (isObject(value))
    return `{${Object.entries(value)
      .map(([key, inner]) => `${key}: ${formatFlowValue(inner)}`)
      .join(', ')}}`;
  return typeof value === 'string' && /^$|^\s|\s$|\n/.test(value) ? JSON.stringify(value) : String(value);
}

/** Formats a value on one line, in YAML's flow style. */
export const formatFieldValue = (value: Json, maxLength = maxValueLength): string =>
  shortenText(formatFlowValue(value), maxLength);

/** Pairs equal items, then items with the same name, then the rest in order, so that an insertion shifts nothing. */
function listItemChanges(old: readonly Json[], current: readonly Json[], path: string): FieldChange[] {
  const partners = new Map<number, number>();
  const unpaired = new Set(old.keys());
  const pair = (matches: (a: Json, b: Json) => boolean): void => {
    for (const [i, item] of current.entries()) {
      const partner = partners.has(i) ? undefined : [...unpaired].find((j) => matches(old[j], item));
      if (partner !== undefined && unpaired.delete(partner)) partners.set(i, partner);
    }
  };
  pair(deepEqual);
  pair((a, b) => a?.name !== undefined && a.name === b?.name);
  pair(() => true);

  const changes = [
    ...current.flatMap((item, i): FieldChange[] => {
      const partner = partners.get(i);
      if (partner === undefined)
        return [{ path: appendPath(path, i), old: undefined, current: item, apply: () => old.toSpliced(i, 0, item) }];
      return nestChanges(listChanges(old[partner], item, appendPath(path, i)), (value) => old.with(partner, value));
    }),
    ...[...unpaired].map((i) => ({
      path: appendPath(path, i),
      old: old[i],
      current: undefined,
      apply: () => old.toSpliced(i, 1),
    })),
  ];

  // Only the order has changed.
  return changes.length > 0 ? changes : [{ path, old, current, apply: () => current }];
}

/** `insert` returns the parent with another value in the place of the compared one. */
const nestChanges = (changes: readonly FieldChange[], insert: (value: Json) => Json): FieldChange[] =>
  changes.map((change) => ({ ...change, apply: () => insert(change.apply()) }));

const withEntry = (parent: Json, key: string, value: Json): Json =>
  Object.fromEntries(Object.entries({ ...parent, [key]: value }).filter(([, each]) => each !== undefined));

export function listChanges(old: Json, current: Json, path = ''): FieldChange[] {
  if (deepEqual(old, current)) return [];
  const areBoth = (test: (value: Json) => boolean): boolean =>
    [old, current].every((value) => value === undefined || test(value));
  const inner = areBoth(isObject)
    ? Object.keys({ ...old, ...current }).flatMap((key) =>
        nestChanges(listChanges(getOwn(old, key), getOwn(current, key), appendPath(path, key)), (value) =>
          withEntry(old, key, value),
        ),
      )
    : areBoth(Array.isArray) && (old?.length || current?.length)
      ? listItemChanges(old ?? [], current ?? [], path)
      : [];
  return inner.length > 0 ? inner : [{ path, old, current, apply: () => current }];
}

export const listDifferences = (old: Json, current: Json, path = ''): FieldDifference[] =>
  listChanges(old, current, path).map(({ apply: _, ...difference }) => difference);

function joinChanges(changes: readonly string[]): string {
  const more = changes.length - maxListed;
  return [...changes.slice(0, maxListed), ...(more > 0 ? [`and ${more} more`] : [])].join('; ');
}

const quoteLine = (line: string): string => `"${shortenText(line, maxValueLength)}"`;

function describeLineChange(number: number, old: string | undefined, current: string | undefined): string {
  if (old === undefined) return `line ${number} was added: ${quoteLine(current?.trim() ?? '')}`;
  if (current === undefined) return `line ${number} was removed: ${quoteLine(old.trim())}`;
  const [was, now] = old.trim() === current.trim() ? [old, current] : [old.trim(), current.trim()];
  return `line ${number} was "${shortenAroundDifference(was, now, maxValueLength)}", now "${shortenAroundDifference(now, was, maxValueLength)}"`;
}

function listLineChanges(old: string, current: string): string[] {
  const changes: string[] = [];
  let number: number = 1;
  let removed: string[] = [];
  let added: string[] = [];
  const flush = (): void => {
    for (let i = 0; i < Math.max(removed.length, added.length); i++)
      if (removed[i] !== added[i]) changes.push(describeLineChange(number + i, removed[i], added[i]));
    [number, removed, added] = [number + added.length, [], []];
  };
  for (const line of unifiedDiff(old, current).split('\n')) {
    if (line.startsWith('-')) removed.push(line.slice(1));
    else if (line.startsWith('+')) added.push(line.slice(1));
    else if (!line.startsWith('\\')) {
      flush();
      const start = /^@@ \S+ \+(\d+)/.exec(line)?.[1];
      number = start === undefined ? number + 1 : Math.max(1, Number(start));
    }
  }

  flush();
  return changes.length > 0 ? changes : ['the newline at the end was changed'];
}

export const describeTextChange = (old: string, current: string): string => joinChanges(listLineChanges(old, current));

const isMultiline = (value: Json): value is string => typeof value === 'string' && value.trim().includes('\n');

function describeDifference({ path, old, current }: FieldDifference): string {
  if (old === undefined) return `${path} was added: ${formatFieldValue(current)}`;
  if (current === undefined) return `${path} was removed: ${formatFieldValue(old)}`;
  if (isMultiline(old) && typeof current === 'string') return `in ${path}, ${describeTextChange(old, current)}`;

  const was = formatFlowValue(old);
  const now = formatFlowValue(current);
  return `${path} was ${shortenAroundDifference(was, now, maxValueLength)}, now ${shortenAroundDifference(now, was, maxValueLength)}`;
}

export const describeDifferences = (differences: readonly FieldDifference[]): string =>
  joinChanges(differences.map(describeDifference));
