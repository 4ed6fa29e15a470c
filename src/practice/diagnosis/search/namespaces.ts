// Proposes the user's own commands again, with the namespace that they lack.

import type { ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import type { ObjectTarget, ProgramRun } from '#lib/effects.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { findSimpleCommands, type SimpleCommand } from '#linux/shell/syntaxTree.ts';
import { statesValue } from '../../labs/stated.ts';
import { isClientName, locateClientArguments, setNamespace } from '../../why/input/retries.ts';
import { hasError, isAttempt, listWrites } from '../blame/attempts.ts';
import type { BlameContext } from '../blame/index.ts';
import { findWriter, toPlace } from '../blame/writers.ts';
import type { Difference } from '../compare/difference.ts';
import { objectsOf, parseObjectId } from '../compare/objects.ts';
import { listScalars } from '../compare/values.ts';
import { findFile, isAnswerFile } from '../files.ts';
import { selectEffectiveLines } from '../lines.ts';
import { quotePath } from '../repair/hostSteps.ts';
import type { RepeatedLine } from '../scripts.ts';
import type { WorkStep } from '../types.ts';
import { prepares } from './preparation.ts';

/** The same commands with and without the namespace. They run in `state`, after the `edits`. */
export interface Repetition {
  state: ClusterState;
  edits: readonly Difference[];
  corrected: readonly RepeatedLine[];
  typed: readonly RepeatedLine[];
}

const maxSuspects = 3;

/** In seconds. The user may have waited for a Pod between two commands. */
const maxPause = 20;

const listNamespaceArguments = ({ argv }: ProgramRun): string[] =>
  isClientName(argv[0] ?? '') ? argv.filter((_, i) => /^(-n|--namespace)$/.test(argv[i - 1] ?? '')) : [];

/** Returns the namespaces that the task states, its own first. */
export function listWantedNamespaces({ task: { lab }, work, comparison }: BlameContext): string[] {
  const existing = listStoredObjects(work.state, 'Namespace').map(({ metadata }) => metadata.name);
  // `helm template` and a client-side dry run also work for a namespace that does not exist.
  const programs = comparison.reference.steps.flatMap(({ effects }) => effects?.programs ?? []);
  const names = new Set([lab.namespace ?? 'default', ...existing, ...programs.flatMap(listNamespaceArguments)]);
  return [...names].filter((name) => name !== 'default' && statesValue(lab, name));
}

/** In `kubectl config`, a namespace is a value to store. The others are about Helm charts, and ignore it. */
const unscopedVerbs = ['config', 'repo', 'search', 'show', 'pull'];

function lacksNamespace(words: readonly string[]): boolean {
  const args = words.slice(...locateClientArguments(words));
  const verb = args.find((word) => !word.startsWith('-')) ?? '';
  if (!words.some(isClientName) || unscopedVerbs.includes(verb)) return false;
  return !args.some((word) => /^(-n|-A$|--namespace|--all-namespaces)/.test(word));
}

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

/** Whether a step may be about an object of that namespace, and not only about a node or the user's own test Pod. */
function aimsAt({ work, comparison }: BlameContext, { effects }: WorkStep, wanted: string): boolean {
  const written = comparison.reference.steps.flatMap((step) => step.effects?.writes ?? []);
  // On another route than the solution's, only a reference shows it, such as that of a RoleBinding to its Role.
  const isReferenced = (name: string | undefined): boolean =>
    name !== undefined &&
    [...objectsOf(work.state).values()].some(
      (each) =>
        each.metadata.namespace === wanted && listScalars([each.spec, each.roleRef, each.subjects]).includes(name),
    );
  // The user may have chosen another name than the solution.
  const isThere = ({ kind, name }: ObjectTarget): boolean =>
    isReferenced(name) ||
    written.some((each) => each.kind === kind && each.namespace === wanted) ||
    listStoredObjects(work.state, kind).some(
      ({ metadata }) => metadata.namespace === wanted && metadata.name === (name ?? metadata.name),
    );

  const { kubectl = [] } = effects ?? {};
  return kubectl.length === 0 || kubectl.some(({ targets }) => targets.length === 0 || targets.some(isThere));
}

const ranInOwnShell = ({ effects }: WorkStep): boolean =>
  effects?.programs.some(({ host }) => host === undefined) ?? false;

/** The Helm repositories of the user's own shell are not in the cluster's state, so a repetition adds them again. */
const listAddedRepositories = ({ work }: BlameContext, step: WorkStep): WorkStep[] =>
  work.steps
    .slice(0, work.steps.indexOf(step))
    .filter((each) => ranInOwnShell(each) && !each.hasFailed)
    .filter(({ effects }) => effects?.programs.some(({ argv }) => argv.slice(0, 3).join(' ') === 'helm repo add'));

/** The user's own shell records no redirections, so this returns the answer file that has changed with the step. */
const findSavedAnswer = ({ task, work, comparison }: BlameContext, step: WorkStep): Difference | undefined =>
  ranInOwnShell(step) && step.effects?.filesWritten.length === 0
    ? comparison.differences.find((each) => isAnswerFile(task, each) && findWriter(work, each) === step)
    : undefined;

function toRepeatedLine(context: BlameContext, step: WorkStep): RepeatedLine {
  const answer = findSavedAnswer(context, step);
  return answer ? { ...step, line: `${step.line} > ${quotePath(context.work.state, answer)}` } : step;
}

/** A manifest or the current context can also have supplied the namespace, which the requests show. */
function mayLackNamespace(context: BlameContext, step: WorkStep, wanted: string): boolean {
  const { programs = [], writes = [], filesWritten = [] } = step.effects ?? {};
  const { steps } = context.work;
  const hasResult = isAttempt(step) || filesWritten.length > 0 || prepares(step, steps.slice(steps.indexOf(step) + 1));
  const isMeant = ({ namespace }: ObjectTarget): boolean =>
    !namespace || (namespace !== 'default' && statesValue(context.task.lab, namespace));
  const isInPlace = writes.length > 0 && writes.every(isMeant);
  const isUnscoped = programs.some(isUnscopedRun) && !isInPlace && aimsAt(context, step, wanted);
  return isUnscoped && (hasResult || findSavedAnswer(context, step) !== undefined);
}

/** Returns the latest steps that may have run in another namespace, the last one first. */
export const listSuspects = (context: BlameContext, wanted: string): WorkStep[] =>
  context.work.steps
    .filter((step) => mayLackNamespace(context, step, wanted))
    .slice(-maxSuspects)
    .reverse();

/** An object that a step has created in another namespace can be in the way, as an Ingress with the same host is. */
function listDeletions({ task, work }: BlameContext, { effects }: WorkStep, wanted: string): RepeatedLine[] {
  return [...objectsOf(work.state).keys()]
    .filter((id) => !objectsOf(task.start).has(id))
    .map(parseObjectId)
    .filter(({ kind, name, namespace = wanted }) =>
      effects?.writes.some(
        (each) => namespace !== wanted && each.namespace === namespace && each.kind === kind && each.name === name,
      ),
    )
    .map(({ kind, name, namespace }) => ({
      line: `kubectl delete ${kind.toLowerCase()} ${quoteWord(name)} -n ${namespace}`,
    }));
}

/** Whether the user has done the same thing again, so that the step no longer matters by itself. */
function isRedone({ attempts }: BlameContext, step: WorkStep, later: readonly WorkStep[]): boolean {
  const paths = step.effects?.filesWritten.map(({ path }) => path) ?? [];
  const overwrites = (other: WorkStep): boolean =>
    !prepares(step, [other]) && (other.effects?.filesWritten.some(({ path }) => paths.includes(path)) ?? false);
  const isRepeated = hasError(step) && isAttempt(step) && !attempts.unresolved.includes(step);
  return isRepeated || attempts.isSuperseded(step) || later.some(overwrites);
}

/** Corrects the step, and the later ones that have the same mistake. */
function correctSteps(context: BlameContext, step: WorkStep, wanted: string): (each: WorkStep) => RepeatedLine {
  const { steps } = context.work;
  const affected = steps.slice(steps.indexOf(step)).filter((each) => mayLackNamespace(context, each, wanted));
  return (each) => {
    const { line, shell } = toRepeatedLine(context, each);
    return affected.includes(each) ? { line: addNamespace(line, wanted), shell, namespace: wanted } : { line, shell };
  };
}

/** Proposes the step together with the commands that use its result. */
export function proposeRepetition(
  context: BlameContext,
  step: WorkStep,
  wanted: string,
): (Repetition & { steps: WorkStep[] }) | undefined {
  const later = context.work.steps.slice(context.work.steps.indexOf(step) + 1);
  if (isRedone(context, step, later)) return undefined;

  const steps = [step];
  for (const each of later)
    if (each.kind === 'command' && steps.some((earlier) => prepares(earlier, [each]))) steps.push(each);

  const preparation = [...listAddedRepositories(context, step), ...listDeletions(context, step, wanted)];
  return {
    steps,
    state: context.work.state,
    edits: [],
    corrected: [...preparation, ...steps.map(correctSteps(context, step, wanted))],
    typed: [...preparation, ...steps.map((each) => toRepeatedLine(context, each))],
  };
}

/** Proposes all the work from the step on, because later commands may have built on its failure, or made it final. */
export function proposeReplay(context: BlameContext, step: WorkStep, wanted: string): Repetition | undefined {
  const { work } = context;
  const index = work.steps.indexOf(step);
  const later = work.steps.slice(index);
  // The record does not have what the user has typed into `kubectl edit`.
  if (later.some((each) => listWrites(each).some(({ verb, status }) => verb === 'edit' && status === 0)))
    return undefined;

  const state = later.find((each) => each.loadBefore())?.loadBefore() ?? work.state;
  // An editor does not run again, so its files are there from the start.
  const edits = later
    .flatMap(({ kind, effects }) => (kind === 'save' ? (effects?.filesWritten ?? []) : []))
    .map((file) => toPlace(work.state, file))
    .map(
      (place): Difference => ({
        ...place,
        type: 'file',
        mine: findFile(state, place),
        reference: findFile(work.state, place),
      }),
    );

  const effective = selectEffectiveLines(later.map(({ line }) => line));
  const commands = later.filter((each) => each === step || (each.kind === 'command' && effective.has(each.line)));
  const pauseBefore = ({ at }: WorkStep, i: number): string =>
    `sleep ${Math.min(maxPause, Math.round(Math.abs(at - (commands[i - 1]?.at ?? at)) / 1000))}`;
  const listLines = (lineOf: (each: WorkStep) => RepeatedLine): RepeatedLine[] => [
    ...listAddedRepositories(context, step),
    ...commands.flatMap((each, i) => [{ line: pauseBefore(each, i) }, lineOf(each)]),
  ];
  return {
    state,
    edits,
    corrected: listLines(correctSteps(context, step, wanted)),
    typed: listLines((each) => toRepeatedLine(context, each)),
  };
}
