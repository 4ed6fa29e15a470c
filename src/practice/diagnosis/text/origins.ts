// The sentences that name a command. Each one takes an origin, which is a fact from the record.
import type { ProgramRun } from '#lib/effects.ts';
import { formatClockDuration } from '#lib/formats/calendar.ts';
import { printable } from '#lib/formats/printable.ts';
import { splitShellWords, unquoteWord } from '#lib/formats/shellWords.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { shortenText } from '../../labs/checks/differences.ts';
import { findOnlyHost, hasError } from '../blame/attempts.ts';
import type { Origin } from '../blame/index.ts';
import { findOwnValue } from '../blame/writers.ts';
import { type Difference, isExtra, isMissing, isPart, isSameSubject, keyOf, pathOf } from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { hasOwnedObject, parseObjectId } from '../compare/objects.ts';
import { baseNameOf, isAnswerFile, isEnablement, shortenPath } from '../files.ts';
import { asCode, phrase } from '../phrases.ts';
import type { Phrase, WorkStep } from '../types.ts';
import { hasValue } from '../words.ts';
import { type DescribedState, formatPath, namePlace, nameSubject } from './places.ts';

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
function nameProgram(step: WorkStep, line: string, value: string, maxLength: number): string {
  const { kubectl = [] } = step.effects ?? {};
  const [runs, error] = [listRuns(step), hasError(step) ? step.effects?.error : undefined];
  const write = kubectl.findLast(({ isWrite }) => isWrite);
  const known = error?.program ?? runs.findLast(({ argv }) => hasValue(argv.join(' '), value));
  const main = known ?? (write ? undefined : runs[0]);
  const invocation = error
    ? kubectl.find(({ status, verb }) => status !== 0 && main?.argv.includes(verb.split(' ')[0] ?? ''))
    : (write ?? kubectl[0]);
  if (invocation && (main?.argv[0] ?? 'kubectl') === 'kubectl') return `kubectl ${invocation.verb}`;
  // The record does not say which program of a pipeline matters.
  if (!known && runs.length > 1)
    return shortenMiddle(line.split('\n')[0] ?? '', Math.max(maxLength, maxLengths.pipeline));
  const words = main && runs.includes(main) ? main.argv.join(' ') : line;
  return /^\S+( [a-z][a-z-]*(?= |$)){0,2}/.exec(words)?.[0] ?? words;
}

/** A long line is reduced to its program, and the argument that has `value`. */
function quoteLine(step: WorkStep, value = '', maxLength = maxLengths.line): string {
  const line = unwrapSsh(step.line.trim()).replace(/^((clear|sleep \d+) *(;|&&) *)+(?=\S)/, '');
  if (line.length <= maxLength && !/\n|^ssh \S+$/.test(line)) return asCode(line, maxLength);
  const program = nameProgram(step, line, value, maxLength);
  const words = splitShellWords(line.replace(/<<.*/s, ''));
  const index = words.findLastIndex((word) => hasValue(word, value) && word.length <= maxLengths.argument);
  if (index < 0 || hasValue(program, value)) return asCode(program, maxLengths.query);
  const hasFlag = /^(-[\w-]+|>>?)$/.test(words[index - 1] ?? '') && !words[index]?.startsWith('-');
  const argument = words
    .slice(index - Number(hasFlag), index + 1)
    .join(' ')
    .replace(/;$/, '');
  return asCode(`${program.replace(/ … .*/, '')} … ${argument}`, 100);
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
function quoteMessage(text: string): string {
  const message = printable(text)
    .replaceAll('`', "'")
    .replace(/^((error( from server( \(\w+\))?)?|warning): )+(error when \w+ "[^"]*": )?/i, '');
  const half = maxLengths.message / 2;
  return message.length > maxLengths.message
    ? `${shortenText(message, half)} ${message.slice(-half).replace(/^\S* /, '')}`
    : message;
}

export function describeFailure(step: WorkStep): Phrase {
  const { error } = step.effects ?? {};
  // The other programs of the line may have succeeded.
  const maxLength = error?.program && listRuns(step).length > 1 ? 0 : undefined;
  return phrase(error ? 'origin.error' : 'origin.failed', {
    step: nameStep(step, maxLength),
    error: quoteMessage(error?.text ?? ''),
  });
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

/** Of the programs in a line, keeps only the one that edited the file. Of several, that is the one with the value. */
function narrowToEditor(step: WorkStep, { host, subject }: Difference, value = ''): WorkStep {
  const runs = listRuns(step);
  const editors = runs.filter((run) => run.host === host && run.filesEdited?.includes(subject));
  const [editor, other] = editors.length > 1 ? editors.filter(({ argv }) => hasValue(argv.join(' '), value)) : editors;
  if (!step.effects || !editor || other || runs.length === 1) return step;
  const effects = { ...step.effects, programs: [editor], kubectl: [], error: undefined };
  return { ...step, line: editor.argv.map(quoteWord).join(' '), effects };
}

function describeWriter(view: DescribedState, origin: Extract<Origin, { kind: 'wrote' }>, edit: Difference): Phrase {
  const { via } = origin;
  const value = findOwnValue(edit);
  const step = isPart(edit) && !isAnswerFile(view.task, edit) ? narrowToEditor(origin.step, edit, value) : origin.step;
  const action = nameAction(step, value);
  if (via)
    return phrase('origin.viaFile', {
      action,
      file: asCode(shortenPath(view.state, via.file)),
      step: nameStep(via.reader),
    });
  const before = edit.type === 'object' && origin.step.loadBefore();
  if (before && hasOwnedObject(before, edit.subject)) return phrase('origin.result', { step: nameStep(step) });
  if (['object', 'release', 'file'].includes(edit.type) && isExtra(edit))
    return phrase('origin.created', { action: nameAction(step, edit.host && baseNameOf(edit.subject)) });
  if (['object', 'release'].includes(edit.type) && isMissing(edit)) return phrase('origin.deleted', { action });
  const isTyped = value !== undefined && (step.kind === 'save' || hasValue(`${step.line} ${step.input}`, value));
  if (isTyped) return phrase('origin.set', { action });
  // Any part of the command that wrote a file can be the reason for its content.
  return phrase('origin.result', { step: nameStep(step, edit.type === 'file' ? maxLengths.query : undefined) });
}

function describeMisplaced(view: DescribedState, step: WorkStep, actual: Difference, edit: Difference): Phrase {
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
  const place = isSameSubject(actual, edit)
    ? asCode(formatPath(readDocument(view.state, actual), pathOf(actual)), 120)
    : namePlace(view, actual);
  return phrase('origin.setInstead', { actual: place, action: nameAction(step, findOwnValue(actual)) });
}

/** The error for a missing object does not say in which namespace kubectl has looked. */
function describeNamespace({ effects }: WorkStep, edit: Difference | undefined): Phrase[] {
  const { name, namespace: wanted } = parseObjectId(edit?.host ? '' : (edit?.subject ?? ''));
  const failed = effects?.kubectl.find(({ status }) => status !== 0);
  const found = failed?.targets.find((target) => target.name === name)?.namespace;
  const isElsewhere = wanted && found && found !== wanted && effects?.error?.text.includes(`"${name}" not found`);
  return isElsewhere ? [phrase('origin.namespace', { found: printable(found), wanted })] : [];
}

function describeIneffective(step: WorkStep, edit: Difference | undefined): Phrase {
  const found = findOnlyHost(step);
  return edit?.host && found && found !== edit.host
    ? phrase('origin.otherHost', { step: nameStep(step), found, wanted: edit.host })
    : phrase('origin.ineffective', { step: nameStep(step) });
}

/** `edit` is undefined if only a missing command is known, and no place. */
export function describeOrigin(view: DescribedState, origin: Origin, edit: Difference | undefined): Phrase[] {
  switch (origin.kind) {
    case 'wrote':
      if (!edit) return [];
      // A warning goes to the terminal, and not into an answer.
      return [
        describeWriter(view, origin, edit),
        ...(isAnswerFile(view.task, edit) ? [] : describeWarning(origin.via?.reader ?? origin.step)),
      ];
    case 'misplaced':
      return edit ? [describeMisplaced(view, origin.step, origin.actual, edit)] : [];
    case 'failed':
      return [describeFailure(origin.step), ...describeNamespace(origin.step, edit)];
    case 'dryRun':
      return [phrase('origin.dryRun', { step: nameStep(origin.step) })];
    case 'ineffective':
      return [describeIneffective(origin.step, edit), ...describeWarning(origin.step)];
    case 'reconfigured':
      if (isEnablement(origin.configuration)) return [phrase('origin.enabled', { action: nameAction(origin.step) })];
      return [
        phrase('origin.reconfigured', {
          subject: nameSubject(view, origin.configuration),
          action: nameAction(origin.step),
        }),
      ];
    case 'unapplied':
      return [
        phrase(edit?.type === 'object' ? 'origin.onlyDefined' : 'origin.unapplied', {
          file: asCode(shortenPath(view.state, origin.file)),
        }),
      ];
    case 'untouched':
      return [];
  }
}
