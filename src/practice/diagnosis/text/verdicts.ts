// The sentences that call something wrong. Each one takes the verifier's proof that its edit is necessary.
import { isTypo } from '#lib/formats/editDistance.ts';
import { printable } from '#lib/formats/printable.ts';
import { type Difference, isMissing, isPart, keyOf, pathOf } from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { parseObjectId } from '../compare/objects.ts';
import { subtract, valueAt } from '../compare/values.ts';
import { findFile } from '../files.ts';
import { asCode, phrase } from '../phrases.ts';
import type { DiagnosedTask, Phrase, WorkStep } from '../types.ts';
import type { Necessary } from '../verifier.ts';
import { splitWords } from '../words.ts';
import { type DescribedState, formatPath, nameSubject } from './places.ts';
import { describeState, findReleaseChange, isStated } from './states.ts';
import type { Origin } from '../blame/index.ts';
import { nameStep } from './origins.ts';

const splitSettings = (lines: readonly unknown[]): string[] => lines.join(' ').split(/[\s=,;"']+/);

/** Returns the value that an edit writes, if it is a single one. */
function findNewValue(edit: Difference): unknown {
  if (edit.type === 'release') return findReleaseChange(edit)?.reference;
  if (edit.type !== 'kernel' && !isPart(edit)) return undefined;
  const { mine, reference } = edit;
  if (/^(defaultMode|mode)$/.test(keyOf(edit)) && typeof reference === 'number') return `0${reference.toString(8)}`;
  if (!Array.isArray(mine) || !Array.isArray(reference)) return reference;
  const [own, wanted] = [splitSettings(mine), splitSettings(reference)];
  const [added, ...others] = subtract(wanted, own);
  return others.length === 0 && subtract(own, wanted).length === 1 && !isMissing(edit) ? added : undefined;
}

/** Whether the task lists the two values as choices, such as "`a`, `b` or `c`". */
function areChoices({ lab }: DiagnosedTask, values: readonly unknown[]): boolean {
  const lists = lab.task.match(/`[^`]+`(?:(?:,|,?\s+(?:or|and))\s+`[^`]+`)+/g) ?? [];
  return lists.some((list) => values.every((value) => list.includes(`\`${value}\``)));
}

/** The value of a label is often also the name of an object, so the task states it only together with its key. */
const isUnstatedLabel = (task: DiagnosedTask, edit: Difference): boolean =>
  /^(selector|matchLabels)$/.test(String(pathOf(edit).at(-2))) && !isStated(task, keyOf(edit));

function findStatedValue(task: DiagnosedTask, edit: Difference): string | undefined {
  const value = findNewValue(edit);
  // A task can mention the original value of a line without asking for it.
  const original = findFile(task.start, edit)?.text ?? String(valueAt(readDocument(task.start, edit), pathOf(edit)));
  const isOriginal = edit.type === 'lines' && subtract(edit.reference, original.split('\n')).length === 0;
  if (isOriginal || !isStated(task, value) || isUnstatedLabel(task, edit)) return undefined;
  if (edit.type === 'field' && pathOf(edit).at(-1) === 'name' && areChoices(task, [edit.mine, value])) return undefined;
  return typeof value === 'number' ? String(value) : asCode(String(value));
}

/** Returns the user's word, if the edit only corrects its letters. */
function findTypo(edit: Difference): string | undefined {
  if (!isPart(edit)) return undefined;
  const [own, wanted] = [splitWords(edit.mine), splitWords(edit.reference)];
  const [word = '', ...others] = subtract(own, wanted);
  const isOneWord = others.length === 0 && !/\d/.test(word) && subtract(wanted, own).length <= 1;
  return isOneWord && wanted.some((other) => isTypo(word, other)) ? word : undefined;
}

/** These clauses do not show by themselves that something is left to do. */
const neutralStates =
  /^(state\.(field|entry|secret|line|version|chartVersion|credentials|rule|permissions|nowCordoned)|answer\.(value|lines))$/;

/** `shown` is the edit, or the part of it that matters. */
export function describeNecessary(
  view: DescribedState,
  { check }: Necessary,
  shown: Difference,
  isOwn: boolean,
): Phrase {
  const state = describeState(view, shown);
  const [value, typo] = [findStatedValue(view.task, shown), isOwn && findTypo(shown)];
  if (value && !['state.changed', 'state.removed'].includes(state.key))
    return phrase('verdict.stated', { state, value });
  if (typo) return phrase('verdict.typo', { state, word: asCode(typo) });
  if (isOwn) return phrase('verdict.fails', { state, title: printable(check.title) });
  if (state.key === 'state.exists') return phrase('verdict.remove', { state });
  return phrase(neutralStates.test(state.key) ? 'verdict.change' : 'verdict.none', { state });
}

/** Each of the two edits is necessary, and gives its field the other one's value. */
export function describeSwap(view: DescribedState, { edit }: Necessary, { edit: other }: Necessary): Phrase {
  const document = readDocument(view.state, edit);
  const isSibling = pathOf(edit).slice(0, -1).join() === pathOf(other).slice(0, -1).join();
  const [first = '', second = ''] = [edit, other].map((each) =>
    asCode(`${isSibling ? keyOf(each) : formatPath(document, pathOf(each))}: ${valueAt(document, pathOf(each))}`, 120),
  );
  return phrase('verdict.swapped', { subject: nameSubject(view, edit), first, second });
}

/** A further edit is necessary after the user's `change` of a faulty place. Only the hints name it. */
export function describePartialRepair(
  view: DescribedState,
  { check }: Necessary,
  change: Difference,
  { step }: Origin & { step: WorkStep },
): Phrase {
  const params = { subject: nameSubject(view, change), title: printable(check.title) };
  return phrase('verdict.partial', { ...params, step: nameStep(step) });
}

/** For an edit that only undoes the user's change. */
export const describeUndoing = ({ check }: Necessary): Phrase =>
  phrase('verdict.undo', { title: printable(check.title) });

/** Returns undefined unless `actual` is the needed object in another namespace. */
export function describeWrongNamespace({ edit }: Necessary, actual: Difference): Phrase | undefined {
  const [wanted, found] = [parseObjectId(edit.subject), parseObjectId(actual.subject)];
  if (isPart(edit) || edit.host || wanted.kind !== found.kind || wanted.name !== found.name) return undefined;
  const subject = phrase('subject.object', {
    kind: edit.type === 'release' ? 'Helm release' : found.kind,
    name: printable(found.name),
  });
  return phrase('verdict.namespace', { subject, found: found.namespace ?? '', wanted: wanted.namespace ?? '' });
}

/** For an object that a repair deletes only so that a command can create it again. */
export const describeRecreation = (view: DescribedState, { edit }: Necessary): Phrase =>
  phrase('verdict.none', { state: phrase('state.staleObject', { subject: nameSubject(view, edit) }) });
