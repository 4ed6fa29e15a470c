// Decides whether the task states what a repair writes. If it does not, the mistake is a gap in knowledge, and no slip.
import { workHostOf } from '#cluster/state.ts';
import { normalizeLines } from '../../labs/checks/file.ts';
import { protects } from '../../labs/grade.ts';
import { taskHosts } from '../../labs/index.ts';
import { namesField, statesNamespace, statesPath, statesValue } from '../../labs/stated.ts';
import { findOtherNamespace } from '../blame/failures.ts';
import type { Origin } from '../blame/index.ts';
import {
  type Difference,
  isExtra,
  isKeyReplacement,
  isMissing,
  isPart,
  isSameSubject,
  keyOf,
  pathOf,
} from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { objectsOf, parseObjectId } from '../compare/objects.ts';
import { listScalars, subtract, valueAt } from '../compare/values.ts';
import { baseNameOf, directoryOf, isAnswerFile, shortenPath } from '../files.ts';
import { hidesFault } from '../hidden.ts';
import { type GradedState, hasFreeName, isInGivenFile } from '../inputs.ts';
import { findReleaseChange } from '../text/states.ts';
import { findStatedValue, judgeEdit, splitSettings } from '../text/verdicts.ts';
import type { DiagnosedTask, KnowledgeGap } from '../types.ts';
import { isWrittenValue, type NeededEdit } from './slipKinds.ts';

/** What the user has to know or find out. */
export interface UnstatedAnswer extends Pick<KnowledgeGap, 'mayBeOmission'> {
  /** Undefined if the repair is only a command. */
  edit: Difference | undefined;
  /** The ID of a check that needs the edit. */
  check?: string | undefined;
  /** The right values, as far as they are known. The first hint must not have them. */
  values: readonly string[];
}

/** Undefined if the task states the answer. The list is empty if the answer is no value, but a removal or a command. */
type UnstatedValues = string[] | undefined;

const unlessEmpty = (values: string[]): UnstatedValues => (values.length > 0 ? values : undefined);

function statesHost({ task: { lab }, state }: GradedState, host: string): boolean {
  const isDescribed = host === state.hosts[0]?.name && /control plane/i.test(lab.task);
  return isDescribed || host === workHostOf(state).name || taskHosts(lab).includes(host) || statesValue(lab, host);
}

function listUnstatedFileParts(view: GradedState, edit: Difference, actual: Difference | undefined): string[] {
  const { lab } = view.task;
  const { host = '', subject } = edit;
  const hosts = host === actual?.host || statesHost(view, host) ? [] : [host];
  if (subject === actual?.subject || statesPath(lab, shortenPath(view.state, edit))) return hosts;

  const parts = [(path: string) => directoryOf(path).slice(0, -1), baseNameOf];
  const differing = parts.filter((partOf) => partOf(subject) !== partOf(actual?.subject ?? ''));
  return [...hosts, ...differing.map((partOf) => partOf(subject)).filter((part) => !statesValue(lab, part))];
}

/** Returns the parts of a place that the task leaves open. With `actual`, only those in which the user's place differs. */
function listUnstatedPlace(view: GradedState, edit: Difference, actual?: Difference): string[] {
  const { lab } = view.task;
  if (edit.host !== undefined) return listUnstatedFileParts(view, edit, actual);

  const { kind, name, namespace = '' } = parseObjectId(edit.subject);
  const found = actual && parseObjectId(actual.subject);
  const isKindKnown = !found || found.kind === kind || statesValue(lab, kind);
  const isNameKnown = found?.name === name || statesValue(lab, name) || hasFreeName(view, edit);
  const isNamespaceKnown = namespace === '' || found?.namespace === namespace || statesNamespace(lab, namespace);
  return [...(isKindKnown ? [] : [kind]), ...(isNameKnown ? [] : [name]), ...(isNamespaceKnown ? [] : [namespace])];
}

/** Returns the values of one side of an edit. A label counts only together with its key. */
function listValues(edit: Difference, side: 'mine' | 'reference'): string[] {
  if (edit.type === 'lines') return splitSettings(edit[side]).filter((word) => /\w/.test(word));
  if (edit.type === 'package') return edit[side] ? [edit[side].version.replace(/-[\d.]+$/, '')] : [];

  const change = edit.type === 'release' ? findReleaseChange(edit) : edit;
  if (change?.type !== 'field' && change?.type !== 'kernel') return [];
  if (change[side] === undefined) return [];
  const isLabel = side === 'reference' && /^(selector|matchLabels)$/.test(String(pathOf(edit).at(-2)));
  return [...listScalars(change[side]), ...(isLabel ? [keyOf(edit)] : [])];
}

const listNewValues = (edit: Difference): string[] => subtract(listValues(edit, 'reference'), listValues(edit, 'mine'));

const listUnstatedValues = (view: GradedState, { necessary, edit }: NeededEdit): UnstatedValues =>
  judgeEdit(view, necessary, edit, true).kind === 'stated' ? undefined : listUnstatedWords(view.task, edit);

/** Whether the task states the place of `edit`, as far as it differs from the user's. */
export const statesPlace = (view: GradedState, edit: Difference, actual: Difference): boolean =>
  listUnstatedPlace(view, edit, actual).length === 0;

/** Whether the task states the value of an edit that has not been proved necessary. */
export const statesCorrection = (view: GradedState, edit: Difference): boolean =>
  findStatedValue(view, edit) !== undefined || listUnstatedWords(view.task, edit) === undefined;

function listUnstatedWords({ lab }: DiagnosedTask, edit: Difference): UnstatedValues {
  const isUnstated = (value: string): boolean => !statesValue(lab, value);
  const added = listNewValues(edit);
  if (added.length > 0) return unlessEmpty(added.filter(isUnstated));

  // A list with a surplus entry differs from the task if the task has all of its other entries.
  const kept = listValues(edit, 'reference');
  const isShortened = edit.type === 'field' && kept.length > 0 && kept.length < listValues(edit, 'mine').length;
  return isShortened && !kept.some(isUnstated) ? undefined : [];
}

/** The constraints say what to leave as it is and what not to add, but not how to write a new object. */
function isStatedByConstraints(task: DiagnosedTask, edit: Difference): boolean {
  if (!isPart(edit) || edit.host !== undefined) return true;

  const isSurplusEntry = isExtra(edit) && (typeof edit.path.at(-1) === 'number' || Array.isArray(edit.mine));
  return isSurplusEntry || objectsOf(task.start).has(edit.subject) || isInGivenFile(task, edit.subject);
}

/** Whether the user has left out a field of which the task gives only the value or the effect. */
function lacksUnnamedField({ lab, start }: DiagnosedTask, origin: Origin | undefined, edit: Difference): boolean {
  if (origin?.kind !== 'wrote' || edit.type !== 'field' || !isMissing(edit)) return false;

  const key = edit.path.at(-1);
  const wasGiven = valueAt(readDocument(start, edit), edit.path) !== undefined;
  return typeof key === 'string' && !wasGiven && !namesField(lab, key);
}

function listUnstatedContent(view: GradedState, origin: Origin | undefined, needed: NeededEdit): UnstatedValues {
  const { task } = view;
  const { necessary, edit } = needed;
  const check = task.lab.checks.find(({ id }) => id === necessary.check.id);
  if (check && protects(check) && !hidesFault(task.lab) && isStatedByConstraints(task, edit)) return undefined;
  if (edit.type === 'bootstrap') return edit.mistake.startsWith('--') ? undefined : [];

  // The task may list the possible answers, but the user has to find the right one.
  if (edit.type === 'lines' && isAnswerFile(task, edit)) return listNewValues(edit);
  if (edit.type === 'file' && edit.mine && isAnswerFile(task, edit)) {
    const isUnwritten = edit.mine.text.trim() === '' && origin?.kind !== 'failed';
    return isUnwritten ? undefined : normalizeLines(edit.reference?.text ?? '');
  }

  const isCreation = isMissing(edit) && ['object', 'release', 'file'].includes(edit.type);
  return isCreation ? unlessEmpty(listUnstatedPlace(view, edit)) : listUnstatedValues(view, needed);
}

const listKeys = (difference: Difference): string[] => pathOf(difference).filter((key) => typeof key === 'string');

/** Whether `actual` is under another key, or at another depth. In another object or file, the same field is only misplaced. */
const isOtherField = (edit: Difference, actual: Difference): boolean =>
  isSameSubject(edit, actual) || listKeys(edit).join() !== listKeys(actual).join();

/** If the user has written another field instead of the right one, returns the edit that sets the right one. */
function findMissedField(origin: Origin, edit: Difference, differences: readonly Difference[]): Difference | undefined {
  if (origin.kind === 'misplaced') return isOtherField(edit, origin.actual) ? edit : undefined;
  if (origin.kind !== 'wrote' || edit.type !== 'field') return undefined;

  // Generators repeat the name of an object in its labels.
  const hasValueOf = (own: Difference, right: Difference): boolean =>
    isSameSubject(own, right) &&
    pathOf(own).includes('metadata') === pathOf(right).includes('metadata') &&
    listKeys(own).join() !== listKeys(right).join() &&
    listValues(right, 'reference').some((value) => listValues(own, 'mine').includes(value));
  const replaces = (own: Difference, right: Difference): boolean =>
    isKeyReplacement(own, right) || hasValueOf(own, right);

  if (isExtra(edit)) return differences.find((right) => isMissing(right) && replaces(edit, right));
  return !isWrittenValue(origin, edit) && differences.some((own) => replaces(own, edit)) ? edit : undefined;
}

function listUnstated(view: GradedState, origin: Origin | undefined, needed: NeededEdit | undefined): UnstatedValues {
  // The user has written the right thing, and has only not put it into effect.
  if (origin?.kind === 'dryRun' || origin?.kind === 'reconfigured') return undefined;
  if (origin?.kind === 'misplaced' && needed) return unlessEmpty(listUnstatedPlace(view, needed.edit, origin.actual));

  const namespace = origin?.kind === 'failed' ? findOtherNamespace(view.task, origin.step)?.wanted : undefined;
  if (namespace) return statesNamespace(view.task.lab, namespace) ? undefined : [namespace];
  // A lab with steps has no record, and so no origin.
  if (!origin || origin.kind === 'wrote' || origin.kind === 'failed')
    return needed ? listUnstatedContent(view, origin, needed) : [];

  // Work that has not begun can only be judged by a single value that it needs.
  const isSetting = needed && isPart(needed.edit) && listNewValues(needed.edit).length === 1;
  return isSetting ? listUnstatedValues(view, needed) : undefined;
}

/** Returns undefined if the task states the right value, name or place. `differences` are those from the solution. */
export function findUnstatedAnswer(
  view: GradedState,
  origin: Origin | undefined,
  needed: NeededEdit | undefined,
  differences: readonly Difference[] = [],
): UnstatedAnswer | undefined {
  const check = needed?.necessary.check.id;
  // Choosing the field takes knowledge, whatever the task says about its value.
  const missed = origin && needed && findMissedField(origin, needed.edit, differences);
  if (missed) return { edit: missed, check, values: [keyOf(missed)].filter((key) => !statesValue(view.task.lab, key)) };

  const values = listUnstated(view, origin, needed);
  if (values) return { edit: needed?.edit, check, values };

  const isUnnamed = needed && lacksUnnamedField(view.task, origin, needed.edit);
  return isUnnamed ? { edit: needed.edit, check, values: [], mayBeOmission: true } : undefined;
}
