// Proposes the user's own commands again, with the namespace that they lack.
import { listStoredObjects } from '#cluster/storedObjects.ts';
import type { ObjectTarget, ProgramRun } from '#lib/effects.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { findSimpleCommands, type SimpleCommand } from '#linux/shell/syntaxTree.ts';
import { statesValue } from '../../labs/stated.ts';
import { findNamedValue } from '../../why/commandLine.ts';
import { isClientName, setNamespace } from '../../why/input/retries.ts';
import { hasError, isAttempt, listWrites } from '../blame/attempts.ts';
import type { BlameContext } from '../blame/index.ts';
import { objectsOf, parseObjectId } from '../compare/objects.ts';
import { isWait } from '../lines.ts';
import type { WorkStep } from '../types.ts';
import { prepares } from './preparation.ts';

/** The same commands with and without the namespace. */
export interface Repetition {
  steps: readonly WorkStep[];
  corrected: readonly string[];
  typed: readonly string[];
}

const maxSuspects = 3;
const maxRepeatedSteps = 12;

/** Returns the namespaces that the task states and its solution works in. */
export function listWantedNamespaces({ task: { lab }, comparison }: BlameContext): string[] {
  const used = comparison.reference.steps.flatMap(({ effects }) => [
    ...(effects?.programs ?? []).map(({ argv }) => findNamedValue(argv, '-n') ?? findNamedValue(argv, '--namespace')),
    ...(effects?.writes ?? []).map(({ namespace }) => namespace),
  ]);
  const names = new Set([lab.namespace, ...used].flatMap((name) => name ?? []));
  return [...names].filter((name) => name !== 'default' && statesValue(lab, name));
}

/** In `kubectl config`, a namespace is a value to store. */
const lacksNamespace = (words: readonly string[]): boolean =>
  words.some(isClientName) && !words.some((word) => /^(-n|-A$|--namespace|--all-namespaces|config$)/.test(word));

/** Returns the line in which this command has the namespace, also if ssh gets it as one argument. */
function correctCommand(command: SimpleCommand, namespace: string): string {
  const { words, values, replace } = command;
  if (lacksNamespace(values)) return setNamespace(command, namespace);

  const [, quote, remote] = (values[0] === 'ssh' && /^(['"])(.*)\1$/s.exec(words.at(-1) ?? '')) || [];
  const corrected = remote && addNamespace(remote, namespace);
  return corrected && corrected !== remote ? replace(words.with(-1, `${quote}${corrected}${quote}`)) : '';
}

/** Gives the namespace to every command of kubectl or helm that has none. */
export function addNamespace(script: string, namespace: string): string {
  const corrected = findSimpleCommands(script)
    .map((command) => correctCommand(command, namespace))
    .find(Boolean);
  return corrected ? addNamespace(corrected, namespace) : script;
}

const isUnscopedRun = ({ argv }: ProgramRun): boolean => isClientName(argv[0] ?? '') && lacksNamespace(argv);

const isAssignment = ({ line }: WorkStep): boolean => /^\w+=/.test(line);

/** Whether a step may be about an object of that namespace, and not only about a node or the user's own test Pod. */
function aimsAt({ work, comparison }: BlameContext, { effects }: WorkStep, wanted: string): boolean {
  const written = comparison.reference.steps.flatMap((step) => step.effects?.writes ?? []);
  // The user may have chosen another name than the solution.
  const isThere = ({ kind, name }: ObjectTarget): boolean =>
    written.some((each) => each.kind === kind && each.namespace === wanted) ||
    listStoredObjects(work.state, kind).some(
      ({ metadata }) => metadata.namespace === wanted && metadata.name === (name ?? metadata.name),
    );

  const { kubectl = [] } = effects ?? {};
  return kubectl.length === 0 || kubectl.some(({ targets }) => targets.length === 0 || targets.some(isThere));
}

/** A manifest or the current context can also have supplied the namespace, which the requests show. */
function mayLackNamespace(context: BlameContext, step: WorkStep, wanted: string): boolean {
  const { programs = [], writes = [], filesWritten = [] } = step.effects ?? {};
  const hasResult = isAttempt(step) || filesWritten.length > 0 || isAssignment(step);
  const isInPlace = writes.length > 0 && writes.every(({ namespace }) => (namespace || wanted) === wanted);
  return hasResult && programs.some(isUnscopedRun) && !isInPlace && aimsAt(context, step, wanted);
}

/** Returns the latest steps that may have run in another namespace, the last one first. */
export const listSuspects = (context: BlameContext, wanted: string): WorkStep[] =>
  context.work.steps
    .filter((step) => mayLackNamespace(context, step, wanted))
    .slice(-maxSuspects)
    .reverse();

/** An object that a step has created in another namespace can be in the way, as an Ingress with the same host is. */
function listDeletions({ task, work }: BlameContext, { effects }: WorkStep, wanted: string): string[] {
  return [...objectsOf(work.state).keys()]
    .filter((id) => !objectsOf(task.start).has(id))
    .map(parseObjectId)
    .filter(({ kind, name, namespace = wanted }) =>
      effects?.writes.some(
        (each) => namespace !== wanted && each.namespace === namespace && each.kind === kind && each.name === name,
      ),
    )
    .map(({ kind, name, namespace }) => `kubectl delete ${kind.toLowerCase()} ${quoteWord(name)} -n ${namespace}`);
}

/** Whether the user has done the same thing again, so that the step no longer matters by itself. */
function isRedone({ attempts }: BlameContext, step: WorkStep, later: readonly WorkStep[]): boolean {
  const paths = step.effects?.filesWritten.map(({ path }) => path) ?? [];
  const overwrites = (other: WorkStep): boolean =>
    !prepares(step, [other]) && (other.effects?.filesWritten.some(({ path }) => paths.includes(path)) ?? false);
  const isRepeated = hasError(step) && !attempts.unresolved.includes(step);
  return isRepeated || attempts.isSuperseded(step) || later.some(overwrites);
}

/** Files are still there, but a new shell lacks the user's variables. */
function addAssignments({ work }: BlameContext, chosen: readonly WorkStep[]): WorkStep[] {
  const steps: WorkStep[] = [];
  for (const step of work.steps.toReversed())
    if (chosen.includes(step) || (isAssignment(step) && prepares(step, steps))) steps.unshift(step);
  return steps;
}

/** Proposes the step with those that use its result, and then with all the work after it. */
export function listRepetitions(context: BlameContext, step: WorkStep, wanted: string): Repetition[] {
  const { work, attempts } = context;
  const later = work.steps.slice(work.steps.indexOf(step) + 1);
  const commands = later.filter(({ kind }) => kind === 'command');

  const dependent = [step];
  for (const each of commands) if (dependent.some((earlier) => prepares(earlier, [each]))) dependent.push(each);
  const isWork = (each: WorkStep): boolean =>
    isWait(each.line) || (hasError(each) ? attempts.unresolved.includes(each) : isAttempt(each));
  const all = [step, ...commands.filter((each) => dependent.includes(each) || isWork(each))];

  // What the user has done in an editor cannot be repeated, and may have replaced the result of the step.
  const hasEditor = commands.length < later.length || all.some((each) => listWrites(each)[0]?.verb === 'edit');
  const choices = [...(isRedone(context, step, later) ? [] : [dependent]), ...(hasEditor ? [] : [all])];

  const deletions = listDeletions(context, step, wanted);
  const correct = (each: WorkStep): string =>
    work.steps.indexOf(each) >= work.steps.indexOf(step) && mayLackNamespace(context, each, wanted)
      ? addNamespace(each.line, wanted)
      : each.line;
  return choices
    .filter(({ length }) => length <= maxRepeatedSteps && correct(step) !== step.line)
    .map((chosen) => addAssignments(context, chosen))
    .map((steps) => ({
      steps,
      corrected: [...deletions, ...steps.map(correct)],
      typed: [...deletions, ...steps.map(({ line }) => line)],
    }));
}
