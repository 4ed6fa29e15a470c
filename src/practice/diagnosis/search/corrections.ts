// Proposes small corrections of what the user wrote, which may take another route than the solution.

import type { ClusterState } from '#cluster/index.ts';
import { builtInResources } from '#kubernetes/apis/resources.ts';
import { isTypo } from '#lib/formats/editDistance.ts';
import { deepEqual, isObject } from '#lib/json.ts';
import {
  type Difference,
  type FieldDifference,
  type FieldPath,
  isExtra,
  isPart,
  isSameSubject,
  isSwap,
  type PartDifference,
} from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { objectsOf, toWritten } from '../compare/objects.ts';
import { listPaths, subtract, valueAt } from '../compare/values.ts';
import { directoryOf, findFile, findHost, isEditable } from '../files.ts';
import { isRequired, readsField } from '../inputs.ts';
import type { DiagnosedTask } from '../types.ts';
import { type ProvenRepair, tryWithinBudget, type Verifier } from '../verifier.ts';
import { replaceWord, splitWords } from '../words.ts';
import { listReaders } from './restarts.ts';

/** Each correction costs a trial. */
const maxCorrections = 4;
const maxValues = 300;

/** Returns each value in and around a difference, as an edit that changes nothing yet. */
function listWrittenValues(state: ClusterState, difference: Difference): PartDifference[] {
  const { host, subject } = difference;
  const toLines = (lines: readonly string[], path: FieldPath, offset: number): PartDifference[] =>
    lines.map((text, i) => ({ type: 'lines', host, subject, path, line: offset + i, mine: [text], reference: [text] }));
  if (difference.type === 'lines') return toLines(difference.mine, difference.path, difference.line);
  if (difference.type === 'file') {
    const { text = '' } = difference.mine ?? {};
    return subject.startsWith('/etc/') && isEditable(subject, text) ? toLines(text.split('\n'), [], 0) : [];
  }

  if (difference.type !== 'field' && difference.type !== 'object') return [];
  const path = difference.type === 'field' ? difference.path : [];
  const document = readDocument(state, difference);
  return [...listPaths(difference.mine, path), ...path.map((_, i) => path.slice(0, i))]
    .filter((each) => each.length > 0 && !/^(kind|apiVersion|metadata(,name|,namespace)?)$/.test(each.join()))
    .map((each) => ({ type: 'field', host, subject, path: each, mine: valueAt(document, each), reference: undefined }));
}

/** Replaces a word in a line, a scalar, or the keys of a map. */
function respell(value: PartDifference, from: string, to: string): PartDifference {
  if (value.type === 'lines') return { ...value, reference: value.mine.map((line) => replaceWord(line, from, to)) };
  const { mine } = value;
  if (!isObject(mine))
    return { ...value, reference: typeof mine === 'number' ? Number(to) : replaceWord(String(mine), from, to) };
  const entries = Object.entries(mine).map(([key, inner]) => [replaceWord(key, from, to), inner]);
  return { ...value, reference: Object.fromEntries(entries) };
}

function listOwnWords({ type, mine, path }: PartDifference): string[] {
  if (type === 'lines' || typeof mine !== 'object') return splitWords(mine);
  // The API server rejects a misspelled field, so only the keys of these maps can be misspelled.
  return isObject(mine) && /(labels|selector|data|annotations)$/i.test(path.join())
    ? splitWords(Object.keys(mine))
    : [];
}

/** A new file is often a copy of one next to it, whose words are not the user's. */
function listSiblingTexts(start: ClusterState, { host, subject }: Difference): string[] {
  return Object.entries(findHost(start, host)?.files ?? {}).flatMap(([path, { text }]) =>
    directoryOf(path) === directoryOf(subject) && isEditable(path, text) ? text : [],
  );
}

/** The verbs, groups and resources that exist. Respelling one would pass a check of excess permissions by disabling its rule. */
const listRuleWords = (start: ClusterState): string[] =>
  splitWords([
    builtInResources.map(({ group, resource }) => [group, resource]),
    [...objectsOf(start).values()].map(({ kind, rules, spec }) =>
      kind === 'CustomResourceDefinition' ? [spec.group, spec.names.plural] : rules,
    ),
  ]);

/** A word that is new in its place is replaced with a similar one from that place, the task or the cluster. */
function correctTypos({ lab, start }: DiagnosedTask, values: readonly PartDifference[]): PartDifference[] {
  if (values.length === 0) return [];
  const intended = new Set(
    splitWords([lab.task.match(/`[^`]+`/g), lab.solution.replace(/^#.*/gm, ''), lab.incident?.manifest]),
  );
  const inCluster = new Set(
    [...objectsOf(start).values()].flatMap((object) =>
      splitWords(object.kind === 'Node' ? toWritten(object) : [object.metadata.name, object.metadata.labels]),
    ),
  );
  const isInRule = ({ path }: PartDifference): boolean => path[0] === 'rules';
  const ruleWords = values.some(isInRule) ? listRuleWords(start) : [];
  return values.flatMap((value) => {
    const old = splitWords(
      findFile(start, value)?.text ?? readDocument(start, value) ?? listSiblingTexts(start, value),
    );
    const valid = isInRule(value) ? [...old, ...ruleWords] : old;
    const words = subtract(listOwnWords(value), valid).filter((word) => !intended.has(word) && !inCluster.has(word));
    if (words.length === 0) return [];
    const paths = splitWords(Object.keys(findHost(start, value.host)?.files ?? {}));
    const known = [...new Set([...old, ...intended, ...inCluster, ...paths])];
    return words.flatMap((word) =>
      known
        .filter((other) => isTypo(word, other))
        .slice(0, 2)
        .map((other) => respell(value, word, other)),
    );
  });
}

/** A dash too many splits one entry of a list into two. */
function mergeEntries(value: FieldDifference): FieldDifference[] {
  const { mine } = value;
  if (!Array.isArray(mine) || !mine.every(isObject)) return [];
  return mine.slice(1).flatMap((second, i) => {
    const first = mine[i] ?? {};
    const [key] = Object.keys(first).filter((each) => Object.hasOwn(second, each));
    if (key !== undefined && !(Object.keys({ ...first, ...second }).length === 1 && Array.isArray(first[key])))
      return [];
    const merged = key === undefined ? { ...first, ...second } : { [key]: [first[key], second[key]].flat() };
    return [{ ...value, reference: mine.toSpliced(i, 2, merged) }];
  });
}

/** An entry that refers to an object or a taint takes the other fields of what it refers to. */
function matchReferent(value: FieldDifference, state: ClusterState): FieldDifference[] {
  const { mine, path } = value;
  if (!isObject(mine) || !(mine.kind ?? mine.key)) return [];
  const referents = [...objectsOf(state).values()].flatMap(
    ({ kind, metadata: { name, namespace }, spec }): object[] => [
      ...(kind === mine.kind && name === mine.name ? [{ namespace }] : []),
      ...(kind === 'Node' ? (spec.taints ?? []).filter(({ key }: { key: string }) => key === mine.key) : []),
    ],
  );
  const edits = referents.map((referent) =>
    Object.entries(referent)
      .filter(([key, wanted]) => mine[key] !== undefined && mine[key] !== wanted)
      .map(([key, reference]) => ({ ...value, path: [...path, key], mine: mine[key], reference })),
  );
  return edits.some(({ length }) => length === 0) ? [] : edits.flat();
}

const parseSetting = (line: string): string[] => /^[\s-]*([\w.-]+)\s*[=:]\s*(\S.*)/.exec(line)?.slice(1) ?? [];

const oppositeValues = new Map([
  ['true', 'false'],
  ['false', 'true'],
]);

/**
 * A file that was replaced as a whole differs in many lines, so a setting that a failed check names is tried first. A
 * switch is turned, and any other setting gets the value that it had.
 */
function correctNamedSettings({ state, results }: Verifier, written: readonly Difference[]): PartDifference[] {
  const hunks = written.filter((each) => each.type === 'lines');
  if (hunks.flatMap(({ mine }) => mine).length < 2) return [];

  const named = splitWords(results.flatMap(({ findings }) => findings.map(({ expected, found }) => [expected, found])));
  const others = hunks.flatMap(({ reference }) => reference.map(parseSetting));
  return hunks
    .filter(({ mine, reference }) => mine.length > 1 || reference.length === 0)
    .flatMap((hunk) => listWrittenValues(state, hunk))
    .filter((each) => each.type === 'lines')
    .flatMap((edit) => {
      const [line = ''] = edit.mine;
      const [key = '', value = ''] = parseSetting(line);
      const other = oppositeValues.get(value) ?? others.find(([each]) => each === key)?.[1] ?? value;
      const reference = [line.slice(0, line.length - value.length) + other];
      return named.includes(key) && other !== value ? { ...edit, reference } : [];
    });
}

/** Returns alternative repairs. The same slip in several places is one of them. */
function toAlternatives(edits: readonly PartDifference[]): PartDifference[][] {
  const distinct = new Map(edits.map((edit) => [JSON.stringify(edit), edit]));
  const groups = Map.groupBy([...distinct.values()], ({ subject, mine, reference }) =>
    JSON.stringify([subject, mine, reference]),
  );
  return [...groups.values()].slice(0, maxCorrections);
}

const listValues = (state: ClusterState, written: readonly Difference[]): PartDifference[] =>
  written.flatMap((each) => listWrittenValues(state, each)).slice(0, maxValues);

/** Corrects what looks like a slip in the differences that the user has caused. */
export function listSlipCorrections(verifier: Verifier, written: readonly Difference[]): PartDifference[][] {
  const { task, state } = verifier;
  const values = listValues(state, written);
  const fields = values.filter((each) => each.type === 'field');
  return toAlternatives([
    ...correctNamedSettings(verifier, written),
    ...fields.flatMap((value) => matchReferent(value, state)),
    ...fields.flatMap(mergeEntries),
    ...correctTypos(task, values),
  ]);
}

/** One of two swapped values can be the default, so it is among all `differences`, and not only the `written` ones. */
export const listSwaps = (written: readonly Difference[], differences: readonly Difference[]): Difference[][] =>
  written.flatMap((a) => differences.flatMap((b) => (isSwap(a, b) ? [[a, b]] : []))).slice(0, 1);

/** Puts in the values of the task that the user's work has nowhere. These are guesses, so they come later. */
export function listTaskCorrections(verifier: Verifier, written: readonly Difference[]): PartDifference[][] {
  const { lab, start } = verifier.task;
  const { state } = verifier;
  const stated = [...new Set(lab.task.replace(/^\d\. /gm, '').match(/(?<=`)[\w./-]+(?=`)|\b\d+\b/g))];
  const known = new Set([...stated, ...splitWords(lab.solution)]);
  const corrections = listValues(state, written).flatMap((value) => {
    if (value.type !== 'field' || deepEqual(value.mine, valueAt(readDocument(start, value), value.path))) return [];
    const { mine } = value;
    const unused = subtract(stated, splitWords(readDocument(state, value)));
    const numbers = unused.filter((word) => /^\d+$/.test(word));
    if (typeof mine === 'number' && !known.has(String(mine))) {
      const readers = verifier.results.filter((each) => !each.inputs?.fields.length || readsField([each], value));
      const nearest = numbers
        .map(Number)
        .filter((each) => isRequired({ task: verifier.task, state, results: readers }, each))
        .sort((a, b) => Math.abs(a - mine) - Math.abs(b - mine));
      return nearest.slice(0, 2).map((reference): FieldDifference => ({ ...value, reference }));
    }

    const kept = Array.isArray(mine) ? mine.filter((entry) => known.has(entry)) : [];
    if (kept.length === 0) return [];

    const lists = [kept, ...subtract(unused, numbers).map((word) => [...kept, word])];
    return lists.filter((list) => !deepEqual(list, mine)).map((reference) => ({ ...value, reference }));
  });
  return toAlternatives(corrections);
}

/** An object or a file that the user has added is removed instead of edited, if that gains as much. */
function preferRemoval(verifier: Verifier, found: ProvenRepair, written: readonly Difference[]): ProvenRepair {
  const added = written.filter(
    (each) => !isPart(each) && isExtra(each) && found.edits.some((edit) => isPart(edit) && isSameSubject(edit, each)),
  );
  const removal = added.length > 0 ? tryWithinBudget(() => verifier.proveGain(added)) : undefined;
  return removal?.necessary.length && removal.remaining <= found.remaining ? removal : found;
}

/** Returns the first of these alternative repairs that gains a check. Whatever reads an edited place is restarted. */
export function tryCorrections(
  verifier: Verifier,
  alternatives: readonly (readonly Difference[])[],
  written: readonly Difference[] = [],
): ProvenRepair | undefined {
  for (const edits of alternatives) {
    const readers = edits
      .slice(0, 1)
      .flatMap((edit) => (isPart(edit) || edit.type === 'file' ? listReaders(verifier.state, edit) : []));
    const found = verifier.proveGain([...edits, ...readers]);
    if (found?.necessary.some(({ edit }) => edits.includes(edit))) return preferRemoval(verifier, found, written);
  }
  return undefined;
}
