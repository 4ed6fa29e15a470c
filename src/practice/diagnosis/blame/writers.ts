// Finds in the record the command that gave a place its value, and follows that value back through the files it read.

import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import type { FileAccess, ObjectTarget } from '#lib/effects.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { deepEqual } from '#lib/json.ts';
import { candidateHome } from '../../runner/userFiles.ts';
import { isReadOnly } from '../../walkthrough/readOnly.ts';
import {
  type Difference,
  type FieldPath,
  isExtra,
  isMissing,
  isPart,
  isSameSubject,
  keyOf,
  type Place,
} from '../compare/difference.ts';
import { readKernelSettings } from '../compare/hostDifferences.ts';
import { readDocument } from '../compare/index.ts';
import { objectsOf, parseObjectId, provisionedPrefix, summarizeRelease } from '../compare/objects.ts';
import { listScalars, subtract, valueAt } from '../compare/values.ts';
import { findFile, findHost } from '../files.ts';
import type { ScriptRun, ScriptStep } from '../scripts.ts';
import { findReleaseChange } from '../text/states.ts';
import type { Work, WorkStep } from '../types.ts';
import { asWholeValue, hasValue, splitWords } from '../words.ts';

/** For a missing field, the result also says whether its parent exists. */
function readPlace(state: ClusterState, difference: Difference): unknown {
  const { subject } = difference;
  const host = findHost(state, difference.host);
  switch (difference.type) {
    case 'field': {
      const parent = valueAt(readDocument(state, difference), difference.path.slice(0, -1));
      const isMissingEntry = Array.isArray(parent) && difference.mine === undefined;
      return isMissingEntry ? parent.length : [parent !== undefined, valueAt(parent, difference.path.slice(-1))];
    }
    case 'lines': {
      const { path, mine, reference } = difference;
      const text = path.length > 0 ? valueAt(readDocument(state, difference), path) : findFile(state, difference)?.text;
      const lines = String(text).split('\n');
      return text !== undefined && [mine, reference].map((side) => lines.length - subtract(lines, side).length);
    }
    case 'object':
    case 'restart':
      return host ? host.units[subject]?.since : objectsOf(state).get(subject)?.metadata.uid;
    case 'release':
      return summarizeRelease(objectsOf(state), subject);
    case 'kernel':
      return host && valueAt(readKernelSettings(host), difference.path);
    case 'package':
      return host?.packages?.[subject];
    case 'unit':
      return host?.units[subject]?.active === 'active';
    default:
      return { ...findFile(state, difference), at: undefined };
  }
}

/** Like `readPlace`, but only the part that a sentence about this difference quotes. Another command may have written the rest. */
function readQuotedPart(state: ClusterState, difference: Difference): unknown {
  const whole = readPlace(state, difference);
  const select = (path: FieldPath): unknown => [whole !== undefined, valueAt(whole, path)];
  if (isMissing(difference) || isExtra(difference)) return whole;

  switch (difference.type) {
    case 'package':
      return select([difference.mine?.version === difference.reference?.version ? 'held' : 'version']);
    case 'release':
      return select(findReleaseChange(difference)?.path ?? []);
    case 'file': {
      const { text, mode, owner } = findFile(state, difference) ?? {};
      return difference.mine?.text === difference.reference?.text ? [mode, owner] : text;
    }
    case 'field': {
      const { mine, reference } = difference;
      const extra =
        Array.isArray(mine) && Array.isArray(reference) ? subtract(listScalars(mine), listScalars(reference)) : [];
      const present = listScalars(valueAt(whole, [1]));
      return extra.length > 0 ? extra.filter((value) => present.includes(value)) : whole;
    }
    default:
      return whole;
  }
}

/** The user's own directory is the home directory of the work host. */
export const toPlace = (state: ClusterState, { host, path }: FileAccess): Place =>
  host === undefined
    ? { host: workHostOf(state).name, subject: `${candidateHome}/${path.replace(/^\.\//, '')}` }
    : { host, subject: path };

export function isTarget({ kind, name, namespace }: ObjectTarget, { subject }: Place): boolean {
  const id = parseObjectId(subject);
  if (id.name.startsWith(provisionedPrefix)) return kind.startsWith('PersistentVolume');
  return id.kind === kind && id.name === (name ?? id.name) && id.namespace === (namespace ?? id.namespace);
}

/** These programs change only what the record lists: objects through requests, and files. */
const fullyRecorded = /^(kubectl|sleep|cat|grep|ssh|sudo)$/;

/** A saved state also has what controllers did after a step, which is not the user's work. */
function mayHaveWritten({ effects }: WorkStep, place: Place, state: ClusterState): boolean {
  if (!effects) return true;
  const { programs, writes, filesWritten } = effects;
  const hasOtherProgram = programs.some(
    ({ argv }) => !fullyRecorded.test(argv[0] ?? '') && !isReadOnly(argv.map(quoteWord).join(' '), { isCertain: true }),
  );
  if (hasOtherProgram) return true;
  if (place.host === undefined) {
    const namespace = { subject: `Namespace//${parseObjectId(place.subject).namespace}` };
    return writes.some(
      (write) => write.outcome === 'accepted' && (isTarget(write, place) || isTarget(write, namespace)),
    );
  }
  // The record has no redirections of the user's own shell, and no files that a container writes.
  const isUnrecorded = programs.some(({ host, argv }) => host === undefined || argv.includes('exec'));
  return (
    isUnrecorded ||
    filesWritten.some((file) => file.path.startsWith('/proc/') || isSameSubject(toPlace(state, file), place)) ||
    // An answer in the home directory of the task's host is compared as if it were on the work host.
    (place.subject.startsWith(`${candidateHome}/`) &&
      filesWritten.some(({ path }) => path.replace(/^\/root/, candidateHome) === place.subject))
  );
}

/** Returns the last step during which the result of `read` changed. It has stayed the same since. */
export function findLastChange({ steps, state }: Work, read: (state: ClusterState) => unknown): WorkStep | undefined {
  const now = read(state);
  return steps.findLast((step) => {
    const before = step.loadBefore();
    return before !== undefined && !deepEqual(read(before), now);
  });
}

export function findWriter(work: Work, difference: Difference): WorkStep | undefined {
  const step = findLastChange(work, (state) => readQuotedPart(state, difference));
  return step && mayHaveWritten(step, difference, work.state) ? step : undefined;
}

/** Returns the commands of a correct script that write a place. Several can build one object or file. */
export function listScriptWriters({ steps }: ScriptRun, difference: Difference): ScriptStep[] {
  const place = { ...difference, subject: difference.counterpart ?? difference.subject };
  const select = (read: (state: ClusterState) => unknown): ScriptStep[] =>
    steps.flatMap(({ loadBefore, after }, i) => {
      const before = loadBefore();
      if (!before || deepEqual(read(before), read(after))) return [];
      // A change that takes effect during a wait belongs to an earlier command.
      return steps.slice(0, i + 1).findLast((step) => step.effects && mayHaveWritten(step, place, after)) ?? [];
    });
  const writers = place.type === 'object' ? [] : select((state) => readPlace(state, place));
  const all = writers.length > 0 || place.type === 'restart' ? writers : select((state) => readDocument(state, place));
  return isPart(place) ? all.slice(-1) : [...new Set(all)];
}

/** Returns the text that the user must have typed somewhere to produce this difference. */
export function findOwnValue(difference: Difference): string | undefined {
  switch (difference.type) {
    case 'field':
    case 'kernel':
    case 'release': {
      const { mine, reference } = difference;
      return mine === undefined ? undefined : subtract(listScalars(mine), listScalars(reference))[0];
    }
    case 'lines':
      return subtract(difference.mine.join(' ').split(/[\s=]+/), difference.reference.join(' ').split(/[\s=]+/)).find(
        Boolean,
      );
    case 'object':
      return difference.mine?.metadata.name;
    default:
      return undefined;
  }
}

/** A file of the user's that a command has read, and the step that wrote it. */
export interface Source {
  file: Place;
  step: WorkStep;
}

/** With `value`, lists only the files that contain it, each with the step that put it there. */
export function listSources({ steps }: Work, reader: WorkStep, value?: string): Source[] {
  const state = reader.loadBefore();
  if (!state) return [];
  const earlier = { steps: steps.slice(0, steps.indexOf(reader)), state };
  const { filesRead = [], filesWritten = [], programs = [] } = reader.effects ?? {};
  const moved = programs.some(({ argv }) => argv[0] === 'mv') ? filesWritten : [];
  return [...filesRead, ...moved].flatMap((access) => {
    const file = toPlace(state, access);
    const read = (each: ClusterState): unknown => {
      const text = findFile(each, file)?.text;
      return value === undefined ? text : hasValue(text ?? '', value);
    };
    const step =
      !/\/\.(kube|cache|config)\//.test(file.subject) && read(state) !== false && findLastChange(earlier, read);
    return step ? [{ file, step }] : [];
  });
}

/** Returns the file from which a command took the user's value, unless its own arguments have it. */
export function findSource(work: Work, writer: WorkStep, difference: Difference): Source | undefined {
  const value = findOwnValue(difference);
  if (value === undefined || hasValue(writer.line, value)) return undefined;

  // A default value can also occur in a manifest under another key.
  const isScalar = difference.type === 'field' && typeof difference.mine !== 'object';
  const setting = new RegExp(`${asWholeValue(keyOf(difference))}"? *[:=] *["']?${asWholeValue(value)}`);
  const hasKey = ({ file }: Source): boolean =>
    !isScalar || setting.test(findFile(writer.loadBefore() ?? work.state, file)?.text ?? '');
  const sources = listSources(work, writer, value).filter((one) => !isSameSubject(one.file, difference) && hasKey(one));
  const isTyped = ({ step }: Source): boolean => hasTyped(step, value) || splitWords(step.line).includes(value);
  return sources.length === 1 ? sources.find(isTyped) : undefined;
}

export const hasTyped = (step: WorkStep | undefined, value: string | undefined): boolean =>
  value !== undefined && (step?.kind === 'save' || hasValue(`${step?.line} ${step?.input}`, value));

/** Whether a command has only copied a file that the user had written, or was the last of several to build it. */
export function passesOnContent(work: Work, writer: WorkStep, edit: Difference): boolean {
  const text = findFile(work.state, edit)?.text;
  const before = writer.loadBefore();
  if (!text || !before || (edit.type === 'file' && (edit.reference?.text ?? text) === text)) return false;

  return listSources(work, writer).some(({ file }) =>
    isSameSubject(file, edit) ? edit.type === 'file' : findFile(before, file)?.text === text,
  );
}

/** These programs pass on text that the user has typed, or copy, filter or edit a file. */
const textPrograms = /^(cat|tee|cp|mv|sed|awk|grep|sort|uniq|cut|tr|head|tail|touch|vim?|nano|ssh|scp|sudo|sh|bash)$/;

/** Whether a file has the output of a command, even if the user has since copied or edited it. */
export function isSavedOutput(work: Work, edit: Difference): boolean {
  const writer = edit.type === 'file' ? findWriter(work, edit) : undefined;
  const before = writer?.loadBefore();
  if (!writer || !before || edit.type !== 'file') return false;
  if (writer.effects?.programs.some(({ argv: [name = ''] }) => !textPrograms.test(name))) return true;

  const earlier = { steps: work.steps.slice(0, work.steps.indexOf(writer)), state: before };
  const read = writer.effects?.filesRead.map((access) => toPlace(before, access)) ?? [];
  // A file that the user has not written, such as a log, is the input of a query.
  return (writer.kind === 'save' ? [edit] : read).some(
    (file) =>
      isSavedOutput(earlier, { ...edit, ...file }) ||
      (writer.kind === 'command' && !isSameSubject(file, edit) && !findWriter(earlier, { ...edit, ...file })),
  );
}

/** Returns the changes of each command, the latest first. Scratch objects rarely do harm, so new objects come last. */
export function groupByWriter(work: Work, changes: readonly Difference[]): Difference[][] {
  const groups = [...Map.groupBy(changes, (each) => findWriter(work, each) ?? each.subject)];
  const rankOf = ([step, edits]: (typeof groups)[number]): number =>
    edits.every((edit) => edit.type === 'object' && edit.mine) || typeof step === 'string'
      ? -1
      : work.steps.indexOf(step);
  return groups.sort((a, b) => rankOf(b) - rankOf(a)).map(([, edits]) => edits);
}
