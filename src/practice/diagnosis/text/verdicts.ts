// The sentences that call something wrong. Each one takes the verifier's proof that its edit is necessary.

import type { ClusterState } from '#cluster/index.ts';
import { isTypo } from '#lib/formats/editDistance.ts';
import { printable } from '#lib/formats/printable.ts';
import type { Origin } from '../blame/index.ts';
import { type Difference, isMissing, isModule, isPart, keyOf, pathOf } from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { parseObjectId } from '../compare/objects.ts';
import { compareValues, subtract, valueAt } from '../compare/values.ts';
import { findFile, isAnswerFile } from '../files.ts';
import { type GradedState, isRequired } from '../inputs.ts';
import { asCode, phrase } from '../phrases.ts';
import type { Phrase, WorkStep } from '../types.ts';
import type { Necessary } from '../verifier.ts';
import { splitWords } from '../words.ts';
import { nameStep } from './origins.ts';
import { formatPath, nameSubject } from './places.ts';
import { citeRequirement } from './requirements.ts';
import { describeState, findReleaseChange } from './states.ts';

export const splitSettings = (lines: readonly unknown[]): string[] => lines.join(' ').split(/[\s=,;"']+/);

/** Returns the value that an edit writes, if it is a single one. */
function findNewValue(edit: Difference): unknown {
  if (edit.type === 'release') return findReleaseChange(edit)?.reference;
  if (edit.type !== 'kernel' && !isPart(edit)) return undefined;

  const { mine, reference } = edit;
  if (!Array.isArray(mine) || !Array.isArray(reference)) return reference;

  const own = splitSettings(mine);
  const wanted = splitSettings(reference);
  const [added, ...others] = subtract(wanted, own);
  return others.length === 0 && subtract(own, wanted).length === 1 && !isMissing(edit) ? added : undefined;
}

export function findStatedValue(view: GradedState, edit: Difference): string | undefined {
  // The task may list the possible answers, but the user has to find the right one.
  if (isAnswerFile(view.task, edit)) return undefined;
  const value = findNewValue(edit);
  const isMode = /^(defaultMode|mode)$/.test(keyOf(edit)) && typeof value === 'number';
  const spelling = isMode ? `0${value.toString(8)}` : String(value);
  // The value of a label is often also the name of an object, so it counts only together with its key.
  const isLabel = /^(selector|matchLabels)$/.test(String(pathOf(edit).at(-2)));
  if (!isRequired(view, value, spelling) || (isLabel && !isRequired(view, keyOf(edit)))) return undefined;
  return typeof value === 'number' && !isMode ? spelling : asCode(spelling);
}

/** Returns the user's word, if the edit only corrects its letters. One that was there `before` is not theirs. */
function findTypo(edit: Difference, before: ClusterState): string | undefined {
  if (!isPart(edit)) return undefined;
  const own = splitWords(edit.mine);
  const wanted = splitWords(edit.reference);
  const [word = '', ...others] = subtract(own, wanted);
  const isOneWord = others.length === 0 && !/\d/.test(word) && subtract(wanted, own).length <= 1;
  const earlier = edit.path.length > 0 ? valueAt(readDocument(before, edit), edit.path) : findFile(before, edit)?.text;
  const isNew = !splitWords(earlier).includes(word);
  return isOneWord && isNew && wanted.some((other) => isTypo(word, other)) ? word : undefined;
}

/** A release is tested as a whole, so with several changes, the one that is described may not be what its check fails on. */
function hasUntestedChanges({ results }: GradedState, edit: Difference): boolean {
  if (edit.type !== 'release' || !edit.mine || !edit.reference) return false;

  const changes = compareValues(edit.mine, edit.reference).filter(({ path }) => path[0] !== 'revision');
  const items = new Set(results.map(({ id, items }) => items?.join() ?? id));
  return changes.filter(({ mine }) => mine !== undefined).length > 1 || (changes.length > 1 && items.size > 1);
}

/** The check that needs an edit can be one that passes now, and that only the rest of the repair would break. */
export const failsNow = ({ results }: GradedState, { check }: Necessary): boolean =>
  results.some(({ id }) => id === check.id);

/** What is wrong with a place. Its sentence and its slip are both derived from this. */
type Verdict = { state: Phrase } & (
  | { kind: 'stated'; value: string }
  | { kind: 'typo'; word: string }
  | { kind: 'fails'; sentence: Phrase }
  | { kind: 'remove' | 'change' | 'none' }
);

/** `shown` is the edit, or the part of it that matters. `before` is the state before the command that is named for it. */
export function judgeEdit(
  view: GradedState,
  { check }: Necessary,
  shown: Difference,
  isOwn: boolean,
  before = view.task.start,
): Verdict {
  const state = describeState(view, shown);
  const value = findStatedValue({ task: view.task, state: view.state, results: [check] }, shown);
  const typo = isOwn && findTypo(shown, before);
  if (value && state.role !== 'change') return { kind: 'stated', state, value };
  if (typo) return { kind: 'typo', state, word: asCode(typo) };
  if (hasUntestedChanges(view, shown)) return { kind: 'none', state };

  const failed = isOwn && view.results.find(({ id }) => id === check.id);
  if (failed) return { kind: 'fails', state, sentence: citeRequirement(view.task, 'fails', failed, { state }) };

  return { kind: state.role === 'surplus' ? 'remove' : state.role === 'value' ? 'change' : 'none', state };
}

export function describeVerdict(verdict: Verdict): Phrase {
  if (verdict.kind === 'fails') return verdict.sentence;
  const { kind, ...params } = verdict;
  return phrase(`verdict.${kind}`, params);
}

/** Each of the two edits is necessary, and gives its field the other one's value. */
export function describeSwap(view: GradedState, { edit }: Necessary, { edit: other }: Necessary): Phrase {
  const document = readDocument(view.state, edit);
  const isSibling = pathOf(edit).slice(0, -1).join() === pathOf(other).slice(0, -1).join();
  const [first = '', second = ''] = [edit, other].map((each) =>
    asCode(`${isSibling ? keyOf(each) : formatPath(document, pathOf(each))}: ${valueAt(document, pathOf(each))}`, 120),
  );
  return phrase('verdict.swapped', { subject: nameSubject(view, edit), first, second });
}

/** A further edit is necessary after the user's `change` of a faulty place. Only the hints name it. */
export function describePartialRepair(
  view: GradedState,
  { check, edit }: Necessary,
  change: Difference,
  { step }: Origin & { step: WorkStep },
): Phrase {
  const params = { subject: nameSubject(view, change), title: printable(check.title) };
  const isBootList = edit.type === 'lines' && edit.subject.startsWith('/etc/modules');
  const [name] = isModule(change) && isBootList ? edit.reference : [];
  if (name !== undefined)
    return phrase('verdict.moduleNotAtBoot', {
      step: nameStep(step),
      name: asCode(name),
      host: change.host ?? '',
      title: params.title,
    });

  return phrase('verdict.partial', { ...params, step: nameStep(step) });
}

/** For an edit that only undoes the user's change. */
export const describeUndoing = (view: GradedState, necessary: Necessary): Phrase[] =>
  failsNow(view, necessary) ? [phrase('verdict.undo', { title: printable(necessary.check.title) })] : [];

/** For changes that have been tested on the solved cluster. */
export const describeHarm = ({ check }: Necessary): Phrase => phrase('verdict.harm', { title: printable(check.title) });

/** Returns undefined unless `actual` is the needed object in another namespace. A trial or a check must have shown the need. */
export function describeWrongNamespace(edit: Difference, actual: Difference): Phrase | undefined {
  const wanted = parseObjectId(edit.subject);
  const found = parseObjectId(actual.subject);
  if (isPart(edit) || edit.host || wanted.kind !== found.kind || wanted.name !== found.name) return undefined;
  const subject = phrase('subject.object', {
    kind: edit.type === 'release' ? 'Helm release' : found.kind,
    name: printable(found.name),
  });
  return phrase('verdict.namespace', { subject, found: found.namespace ?? '', wanted: wanted.namespace ?? '' });
}

/** For an object that a repair deletes only so that a command can create it again. */
export const describeRecreation = (view: GradedState, { edit }: Necessary): Phrase =>
  phrase('verdict.none', { state: phrase('state.staleObject', { subject: nameSubject(view, edit) }) });
