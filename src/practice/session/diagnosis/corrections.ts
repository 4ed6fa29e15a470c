// Proposes small corrections of the user's own work, which may take another route than the solution.
import { editDistance } from '#lib/formats/editDistance.ts';
import { isObject, type Json } from '#lib/json.ts';
import { objectsOf, readObject } from './differences.ts';
import type { DiagnosedTask, Difference, FieldPath, Work } from './types.ts';
import { listScalars, valueAt } from './values.ts';

/** Each correction costs a trial. */
const maxCorrections = 5;

/** A value that the user wrote, as a difference that changes nothing yet. */
type WrittenValue = Difference;

function listParts(value: Json, path: FieldPath): { path: FieldPath; mine: Json }[] {
  if (['metadata', 'kind', 'apiVersion'].includes(String(path[0])) || path.at(-1) === 'kind') return [];
  const entries = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  const inner = entries.flatMap(([key, each]) => listParts(each, [...path, Array.isArray(value) ? Number(key) : key]));
  return [{ path, mine: value }, ...inner];
}

/** Includes the lists that contain a difference. */
function listWrittenValues({ start }: DiagnosedTask, state: Work['state'], difference: Difference): WrittenValue[] {
  const { type, path, line, mine } = difference;
  if ((type !== 'field' && type !== 'object') || line !== undefined || typeof mine !== 'object') return [];
  const field: Difference = { ...difference, type: 'field' };
  const old = JSON.stringify(readObject(start, field) ?? '');
  const outer = path.flatMap((key, i) => (typeof key === 'number' ? [path.slice(0, i)] : []));
  return [
    ...outer.map((each) => ({ path: each, mine: valueAt(readObject(state, field), each) })),
    ...listParts(mine, path),
  ]
    .filter((part) => !old.includes(JSON.stringify(part.mine)))
    .map((part) => ({ ...field, ...part }));
}

function correctTypo({ mine }: WrittenValue, known: ReadonlySet<string>): Json[] {
  if (typeof mine !== 'string' || mine.length < 3 || known.has(mine)) return [];
  const isClose = (word: string): boolean =>
    Math.abs(word.length - mine.length) <= 2 &&
    editDistance(word.toLowerCase(), mine.toLowerCase()) <= (mine.length < 6 ? 1 : 2);
  return [...known].filter(isClose).slice(0, 1);
}

/** A dash too many splits one entry of a list into two. */
function mergeEntries({ mine }: WrittenValue): Json[] {
  if (!Array.isArray(mine) || !mine.every(isObject)) return [];
  return mine.slice(1).flatMap((second: Json, i) => {
    const first: Json = mine[i];
    const shared = Object.keys(first).filter((key) => Object.hasOwn(second, key));
    const [key = ''] = shared;
    const isOneList = Object.keys({ ...first, ...second }).length === 1 && Array.isArray(first[key]);
    if (shared.length > 0 && !isOneList) return [];
    return [mine.toSpliced(i, 2, isOneList ? { [key]: [...first[key], ...second[key]] } : { ...first, ...second })];
  });
}

/** `unused` are the values of the task that the user's work has nowhere. */
function useTaskValue({ mine }: WrittenValue, known: ReadonlySet<string>, unused: readonly string[]): Json[] {
  const isNumber = (text: string): boolean => /^\d+$/.test(text);
  if (typeof mine === 'number') return known.has(String(mine)) ? [] : unused.filter(isNumber).map(Number);
  if (!Array.isArray(mine) || !mine.every((entry) => typeof entry === 'string')) return [];
  if (!mine.some((entry) => known.has(entry))) return [];
  const [kept, words] = [mine.filter((entry) => known.has(entry)), unused.filter((word) => !isNumber(word))];
  return [...(kept.length < mine.length ? [kept] : []), ...words.map((word) => [...kept, word])];
}

/** A reference, such as the subject of a binding, names an object that exists only in another namespace. */
function correctNamespace(value: WrittenValue, state: Work['state']): Json[] {
  if (value.path.at(-1) !== 'namespace') return [];
  const { kind, name } = valueAt(readObject(state, value), value.path.slice(0, -1));
  const namespaces = [...objectsOf(state).values()]
    .filter((object) => object.kind === kind && object.metadata.name === name)
    .map(({ metadata }) => metadata.namespace);
  return namespaces.includes(value.mine) ? [] : namespaces;
}

const splitWords = (text: string): string[] => text.match(/[\w/][\w./-]*\w|\w/g) ?? [];

/** `written` are the differences from the solution that the user caused. The most likely correction is the first. */
export function listCorrections(
  task: DiagnosedTask,
  state: Work['state'],
  written: readonly Difference[],
): Difference[] {
  const { lab } = task;
  const references = JSON.stringify(written.map(({ reference }) => reference));
  const known = new Set(splitWords(`${lab.task} ${references} ${lab.solution.replace(/^#.*/gm, '')}`));
  const values = written.flatMap((each) => listWrittenValues(task, state, each));
  const used = JSON.stringify(values.map((each) => listScalars(readObject(state, each))));
  const unused = [...new Set(lab.task.match(/(?<=`)[\w.-]+(?=`)/g))].filter((word) => !used.includes(`"${word}"`));
  const rules = [(value: WrittenValue) => correctNamespace(value, state), correctTypo, mergeEntries, useTaskValue];
  const corrections = rules.flatMap((rule) =>
    values.flatMap((value) => rule(value, known, unused).map((reference): Difference => ({ ...value, reference }))),
  );
  return [...new Map(corrections.map((each) => [JSON.stringify(each), each])).values()].slice(0, maxCorrections);
}
