// The sentences that name a command. Each one takes an origin, which is a fact from the record.

import type { ProgramRun } from '#lib/effects.ts';
import { formatClockDuration } from '#lib/formats/calendar.ts';
import { printable } from '#lib/formats/printable.ts';
import { splitShellWords, unquoteWord } from '#lib/formats/shellWords.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { deepEqual } from '#lib/json.ts';
import { listPipelines } from '#linux/shell/syntaxTree.ts';
import { shortenText } from '../../labs/checks/differences.ts';
import { canMake, findOnlyHost } from '../blame/attempts.ts';
import { findOtherNamespace } from '../blame/failures.ts';
import type { Origin } from '../blame/index.ts';
import { findOwnValue, hasTyped, isTarget } from '../blame/writers.ts';
import { type Difference, isExtra, isMissing, isPart, isSameSubject, keyOf, pathOf } from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { findOwnedObject, parseObjectId } from '../compare/objects.ts';
import { baseNameOf, isAnswerFile, isEnablement, shortenPath } from '../files.ts';
import type { GradedState } from '../inputs.ts';
import { asCode, phrase } from '../phrases.ts';
import type { Phrase, WorkStep } from '../types.ts';
import { hasValue } from '../words.ts';
import { formatPath, namePlace, nameSubject } from './places.ts';

const maxLengths = { line: 50, pipeline: 70, query: 120, argument: 45, message: 240 };

/** Returns the command that `ssh HOST` runs. */
function unwrapSsh(line: string): string {
  const [program, host = '', ...rest] = splitShellWords(line);
  if (program !== 'ssh' || host.startsWith('-') || rest.length === 0 || rest[0]?.startsWith('<')) return line;
  const [first = '', ...others] = rest;
  if (others.length === 0) return unwrapSsh(unquoteWord(first));
  return /^["']/.test(first) ? [unquoteWord(first), ...others].join(' ') : line.replace(/^ssh +\S+ +/, '');
}

const listRuns = ({ effects }: WorkStep): ProgramRun[] =>
  effects?.programs.filter(({ argv }) => !/^(ssh|sudo|sleep|sh|bash|clear)$/.test(argv[0] ?? '')) ?? [];

/** A line starts with its program, and often ends with the flag or the file that matters. */
function shortenMiddle(line: string, maxLength: number): string {
  if (line.length <= maxLength) return line;
  const half = Math.floor(maxLength / 2) - 1;
  return `${line.slice(0, half).replace(/ \S*$/, '')} … ${line.slice(-half).replace(/^\S* /, '')}`;
}

/** Returns the main program of a line with its subcommand, such as `kubectl create cronjob`. */
function nameProgram(step: WorkStep, line: string, value: string): string | undefined {
  const kubectl = step.effects?.kubectl ?? [];
  const runs = listRuns(step);
  const [write, ...otherWrites] = kubectl.filter(({ isWrite, isDryRun }) => isWrite && !isDryRun);
  if (listPipelines(line).length > 1 || otherWrites.length > 0) return undefined;

  const known = runs.findLast(({ argv }) => hasValue(argv.join(' '), value));
  const main = known ?? (write ? undefined : runs[0]);
  const invocation = write ?? kubectl[0];
  if (invocation && (main?.argv[0] ?? 'kubectl') === 'kubectl') return `kubectl ${invocation.verb}`;

  // The record does not say which program of a pipeline matters.
  if (!known && runs.length > 1) return undefined;
  const words = main?.argv.join(' ') ?? line;
  return /^\S+( [a-z][a-z-]*(?= |$)){0,2}/.exec(words)?.[0] ?? words;
}

/** A long line is reduced to its program, and the argument that has `value`. */
function quoteLine(step: WorkStep, value = '', maxLength = maxLengths.line): string {
  const line = unwrapSsh(step.line.trim()).replace(/^((clear|sleep \d+) *(;|&&) *)+(?=\S)/, '');
  if (line.length <= maxLength && !/\n|^ssh \S+$/.test(line)) return asCode(line, maxLength);

  const program = nameProgram(step, line, value);
  if (!program)
    return asCode(shortenMiddle(line.replace(/\s+/g, ' '), Math.max(maxLength, maxLengths.pipeline)), maxLengths.query);

  const words = splitShellWords(line.replace(/<<.*/s, ''));
  const index = words.findLastIndex((word) => hasValue(word, value) && word.length <= maxLengths.argument);
  const isAmbiguous = words.filter((word) => hasValue(word, value)).length > 1;
  if (index < 0 || isAmbiguous || hasValue(program, value)) return asCode(program, maxLengths.query);

  const hasFlag = /^(-[\w-]+|>>?)$/.test(words[index - 1] ?? '') && !words[index]?.startsWith('-');
  const argument = words
    .slice(index - Number(hasFlag), index + 1)
    .join(' ')
    .replace(/;$/, '');
  return asCode(`${program} … ${argument}`, 100);
}

function paramsOf(step: WorkStep, value?: string, maxLength?: number): Phrase['params'] {
  const line = step.kind === 'save' ? asCode(baseNameOf(step.line)) : quoteLine(step, value, maxLength);
  return { line, time: formatClockDuration(step.at) };
}

/** Such as "your `kubectl apply` at 0:40". */
export const nameStep = (step: WorkStep, maxLength?: number): Phrase =>
  phrase(step.kind === 'save' ? 'step.save' : 'step.command', paramsOf(step, undefined, maxLength));

/** Such as "at 0:40, with `kubectl apply`". */
const nameAction = (step: WorkStep, value?: string): Phrase =>
  phrase(step.kind === 'save' ? 'step.inEditor' : 'step.withCommand', paramsOf(step, value));

/** The reason is at the end of a long message. */
export function quoteMessage(text: string): string {
  const message = printable(text)
    .replaceAll('`', "'")
    .replace(/^((error( from server( \(\w+\))?)?|warning): )+(error when \w+ "[^"]*": )?/i, '');
  const half = maxLengths.message / 2;
  return message.length > maxLengths.message
    ? `${shortenText(message, half)} ${message.slice(-half).replace(/^\S* /, '')}`
    : message;
}

/** Returns the step as if only this one of its programs had been typed. */
function narrowStep(step: WorkStep, run: ProgramRun): WorkStep {
  const { effects } = step;
  const kubectl = effects?.kubectl.filter(({ verb }) => verb === run.verb).slice(0, 1) ?? [];
  const line = run.argv.map(quoteWord).join(' ');
  return { ...step, line, effects: effects && { ...effects, programs: [run], kubectl } };
}

/** Of the commands in a line, keeps the one that wrote a place. Of several, that is the one with the value, or none. */
export function narrowToWriter(
  step: WorkStep,
  isWriter: (run: ProgramRun) => boolean | undefined,
  value = '',
): WorkStep {
  const writers = listRuns(step).filter(isWriter);
  const [writer, other] = writers.length > 1 ? writers.filter(({ argv }) => hasValue(argv.join(' '), value)) : writers;
  return writer && !other && !nameProgram(step, unwrapSsh(step.line), '') ? narrowStep(step, writer) : step;
}

export function describeFailure(step: WorkStep): Phrase {
  const { error } = step.effects ?? {};
  // The other programs of the line may have succeeded.
  const failed =
    error?.program && listRuns(step).length > 1 && listRuns(step).find((run) => deepEqual(run, error.program));
  const named = failed ? nameStep(narrowStep(step, failed), 0) : nameStep(step);
  const params = { step: named, error: quoteMessage(error?.text ?? '') };
  return { ...phrase(error ? 'origin.error' : 'origin.failed', params, 'failure'), cause: step.findCause?.() };
}

/** Correct commands print these too. */
const routineWarning =
  /last-applied|stable CLI|Permanently added|DaemonSet-managed|Immediate deletion|deprecated|short name|^W\d{4} /;

function describeWarning(step: WorkStep): Phrase[] {
  const { text } = step.effects?.warning ?? {};
  return text && !routineWarning.test(text)
    ? [phrase('origin.warning', { step: nameStep(step), warning: quoteMessage(text) })]
    : [];
}

export const narrowToEdit = (step: WorkStep, edit: Difference): WorkStep =>
  narrowToWriter(
    step,
    ({ host, filesEdited, objectsWritten, verb, argv }) =>
      edit.host
        ? isPart(edit) && host === edit.host && filesEdited?.includes(edit.subject)
        : (!verb || !isPart(edit) || canMake(verb, edit)) &&
          objectsWritten?.some((each) => (edit.type === 'release' ? argv[0] === 'helm' : isTarget(each, edit))),
    findOwnValue(edit),
  );

function describeWriter(
  view: GradedState,
  origin: Extract<Origin, { kind: 'wrote' }>,
  edit: Difference,
  isPair: boolean,
): Phrase {
  const { via } = origin;
  const value = findOwnValue(edit);
  const step = isAnswerFile(view.task, edit) ? origin.step : narrowToEdit(origin.step, { ...edit, ...via?.file });
  const action = nameAction(step, value);
  if (via) {
    const file = asCode(shortenPath(view.state, via.file));
    return phrase('origin.viaFile', { action, file, step: nameStep(narrowToEdit(via.reader, edit)) });
  }

  const before = edit.type === 'object' && origin.step.loadBefore();
  if (before && findOwnedObject(before, edit.subject)) return phrase('origin.result', { step: nameStep(step) });
  if (['object', 'release', 'file'].includes(edit.type) && isExtra(edit))
    return phrase('origin.created', { action: nameAction(step, edit.host && baseNameOf(edit.subject)) });
  if (['object', 'release'].includes(edit.type) && isMissing(edit)) return phrase('origin.deleted', { action });
  if (hasTyped(origin.step, value)) return phrase(isPair ? 'origin.setBoth' : 'origin.set', { action });

  // Any part of the command that wrote a file can be the reason for its content.
  return phrase('origin.result', { step: nameStep(step, edit.type === 'file' ? maxLengths.query : undefined) });
}

function describeMisplaced(view: GradedState, step: WorkStep, actual: Difference, edit: Difference): Phrase {
  if (!isPart(actual))
    return phrase('origin.createdInstead', {
      actual: nameSubject(view, actual),
      action: nameAction(step, actual.host && baseNameOf(actual.subject)),
    });
  if (actual.subject.startsWith('Node/') && keyOf(actual) === 'unschedulable') {
    const isDrained = step.effects?.kubectl.some(({ verb }) => verb === 'drain');
    const params = { name: parseObjectId(actual.subject).name, action: nameAction(step) };
    return phrase(isDrained ? 'origin.drainedInstead' : 'origin.cordonedInstead', params);
  }
  const field = formatPath(readDocument(view.state, actual), pathOf(actual));
  // The name of the field alone would not say where it is.
  const path = field === keyOf(edit) ? pathOf(actual).join('.') : field;
  const place = isSameSubject(actual, edit) ? asCode(path, 120) : namePlace(view, actual);
  return phrase('origin.setInstead', { actual: place, action: nameAction(step, findOwnValue(actual)) });
}

const hasDryRunFlag = ({ argv }: ProgramRun): boolean => argv.some((word) => word.startsWith('--dry-run'));

function describeOtherHost(step: WorkStep, edit: Difference | undefined): Phrase[] {
  const found = findOnlyHost(step);
  return edit?.host && found && found !== edit.host
    ? [phrase('origin.otherHost', { step: nameStep(step), found, wanted: edit.host })]
    : [];
}

/** `edit` is undefined if only a missing command is known, and no place. */
export function describeOrigin(
  view: GradedState,
  origin: Origin,
  edit: Difference | undefined,
  isPair = false,
): Phrase[] {
  switch (origin.kind) {
    case 'wrote':
      if (!edit || origin.isIndirect) return [];
      // A warning goes to the terminal, and not into an answer.
      return [
        describeWriter(view, origin, edit, isPair),
        ...(isAnswerFile(view.task, edit) ? [] : describeWarning(origin.via?.reader ?? origin.step)),
      ];
    case 'misplaced':
      return edit ? [describeMisplaced(view, narrowToEdit(origin.step, origin.actual), origin.actual, edit)] : [];
    case 'failed': {
      const namespaces = findOtherNamespace(view.task, origin.step);
      const failure = describeFailure(origin.step);
      // The cause names the first namespace that has such an object, which may not be the task's.
      if (!namespaces || namespaces.wanted === failure.cause?.namespaces?.actual[0]) return [failure];
      return [{ ...failure, cause: undefined }, phrase('origin.namespace', namespaces)];
    }
    case 'dryRun':
      return [phrase('origin.dryRun', { step: nameStep(narrowToWriter(origin.step, hasDryRunFlag)) })];
    case 'ineffective':
      return [...describeOtherHost(origin.step, edit), ...describeWarning(origin.step)];
    case 'reconfigured':
      if (isEnablement(origin.configuration)) return [phrase('origin.enabled', { action: nameAction(origin.step) })];
      return [
        phrase('origin.reconfigured', {
          subject: nameSubject(view, origin.configuration),
          action: nameAction(narrowToEdit(origin.step, origin.configuration)),
        }),
      ];
    case 'untouched':
      return [];
  }
}
