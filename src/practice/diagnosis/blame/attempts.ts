// Finds the commands with which the user tried to make a change, but did not. The record says how each one ended, and
// what it was aimed at. Resemblance to a command of the solution only selects which of these facts are worth stating.

import type { CommandEffects, KubectlInvocation, ObjectTarget, ProgramRun } from '#lib/effects.ts';
import { isTypo } from '#lib/formats/editDistance.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { listPipelines } from '#linux/shell/syntaxTree.ts';
import { isReadOnly } from '../../walkthrough/readOnly.ts';
import { type Difference, isExtra, isSameSubject, keyOf, pathOf } from '../compare/difference.ts';
import { objectsOf, parseObjectId } from '../compare/objects.ts';
import { subtract } from '../compare/values.ts';
import { baseNameOf, findFile, hasKind, isScratchFile } from '../files.ts';
import type { ScriptRun, ScriptStep } from '../scripts.ts';
import type { DiagnosedTask, Work, WorkStep } from '../types.ts';
import { hasValue, splitWords } from '../words.ts';
import { toPlace } from './writers.ts';

/** Whether the line itself went on to make the change for which kubectl had failed. An unknown verb has no invocation. */
function hasRecovered({ error, kubectl }: CommandEffects): boolean {
  const last = kubectl.findLast(({ isWrite }) => isWrite);
  if (error?.program?.argv[0] !== 'kubectl' || last?.status !== 0) return false;
  const isRepeated = ({ verb, targets }: KubectlInvocation): boolean =>
    verb === last.verb && targets.every(({ name }) => last.targets.some((other) => isSimilar(name, other.name)));
  const failed = kubectl.filter(({ status }) => status !== 0);
  const isRespelled = error.program.argv.some((word) => isSimilar(word, last.verb.split(' ')[0]));
  return failed.length > 0 ? failed.every(isRepeated) : isRespelled;
}

/** A pipeline or a list can succeed although one of its programs has failed, and `grep` fails without an error. */
export const hasError = ({ hasFailed, effects }: WorkStep): boolean =>
  effects ? effects.error !== undefined && !hasRecovered(effects) : hasFailed;

export const listWrites = ({ effects }: WorkStep): KubectlInvocation[] =>
  effects?.kubectl.filter(({ isWrite }) => isWrite) ?? [];

const isClient = ({ argv }: ProgramRun): boolean => /^(kubectl|helm)$/.test(argv[0] ?? '');

/** Returns the one host on which a line has acted. In `ssh HOST CHANGE && kubectl ...`, kubectl does not count. */
export function findOnlyHost({ effects }: WorkStep): string | undefined {
  const runs = effects?.programs.filter(({ argv }) => !/^(ssh|sleep|clear)$/.test(argv[0] ?? '')) ?? [];
  const local = runs.filter((run) => !isClient(run));
  const changesHost = local.some(({ argv }) => !isReadOnly(argv.map(quoteWord).join(' ')));
  const [host, ...others] = new Set((changesHost ? local : runs).map((run) => run.host));
  const mayActElsewhere = runs.some((run) => run.argv[0] === 'scp' || (isClient(run) && run.host === host));
  return others.length > 0 || mayActElsewhere ? undefined : host;
}

function isOnOtherHost(a: WorkStep, b: WorkStep): boolean {
  const first = findOnlyHost(a);
  const second = findOnlyHost(b);
  return first !== undefined && second !== undefined && first !== second;
}

/** A dry run that prints a manifest is a way to write one. */
export function isPlainDryRun(step: WorkStep): boolean {
  const writes = listWrites(step);
  return writes.some(
    ({ isDryRun, options, verb }) =>
      isDryRun && !options.includes('output') && writes.every((other) => other.isDryRun || other.verb !== verb),
  );
}

/** Whether a step has changed something, or would have if it had succeeded. */
function isMeantToChange(step: WorkStep): boolean {
  const { effects, line } = step;
  if (!effects?.programs.length) return !isReadOnly(line);
  const { writes, filesWritten, filesRefused, programs, error } = effects;
  if (listWrites(step).length + writes.length + filesWritten.length + filesRefused.length > 0) return true;
  const { argv = [] } = error?.program ?? programs.at(-1) ?? {};
  return (argv[0] !== 'kubectl' || argv.includes('exec')) && !isReadOnly(argv.map(quoteWord).join(' '));
}

/** Whether a step has tried to make a change, of which the state may have no trace. */
export const isAttempt = (step: WorkStep): boolean =>
  step.effects && !hasError(step) ? listWrites(step).length > 0 || step.effects.endsWithChange : isMeantToChange(step);

/** These words say where and how a command runs, and not what it does. */
const incidentalWords = /^(ssh|sudo|k|kubectl|n|namespace|o|output|wait|EOF)$/;

const maxWords = 200;

function listWords({ line, input = '' }: WorkStep): string[] {
  const words = splitWords(`${line.replace(/^ssh \S+|\bsleep \d+ *(&&|;)/g, '')} ${input}`);
  return [...new Set(words)].filter((word) => !incidentalWords.test(word)).slice(0, maxWords);
}

/** An abbreviation counts as the word itself, and a misspelling nearly so. */
function matchWord(word: string, others: readonly string[]): number {
  const isShortFor = (short: string, long: string): boolean => [short, `${short}s`, `${short}ment`].includes(long);
  if (others.some((other) => isShortFor(word, other) || isShortFor(other, word))) return 1;
  return others.some((other) => isTypo(word, other)) ? 0.9 : 0;
}

/** From 0 for commands without a common word to 1 for two spellings of the same command. */
function measureResemblance(a: WorkStep, b: WorkStep): number {
  const first = listWords(a);
  const second = listWords(b);
  const verbs = listWrites(a).filter(({ verb }) => first.includes(verb.replace(/ .*/, '')));
  const otherVerbs = listWrites(b);
  const hasOtherVerb =
    otherVerbs.length > 0 &&
    verbs.length > 0 &&
    !verbs.some(({ verb }) => otherVerbs.some((other) => other.verb === verb));
  if (hasOtherVerb) return 0;

  const matches = [...first.map((word) => matchWord(word, second)), ...second.map((word) => matchWord(word, first))];
  return matches.reduce((sum, match) => sum + match, 0) / Math.max(1, matches.length);
}

const minResemblance = { intent: 0.7, repetition: 0.75 };

export const isSimilar = (a = '', b = ''): boolean => a === b || isTypo(a, b);

/** Whether `later` runs the program that failed in `step` again, on the same host, with all its arguments and more. */
function repeatsWithMoreFlags(step: WorkStep, later: WorkStep): boolean {
  const failed = step.effects?.error?.program;
  if (!failed) return false;

  const listArguments = ({ argv }: ProgramRun): string[] => argv.flatMap((word) => word.split('='));
  const isRepeated = (run: ProgramRun): boolean =>
    (isClient(run) || run.host === failed.host) && subtract(listArguments(failed), listArguments(run)).length === 0;
  return !isPlainDryRun(later) && (later.effects?.programs.some(isRepeated) ?? false);
}

/** Whether kubectl's verb could have made this edit. */
export function canMake(verb: string, edit: Difference): boolean {
  if (edit.type === 'object')
    return isExtra(edit) ? verb === 'delete' : /^(create|apply|run|expose|autoscale|replace)/.test(verb);
  const section = { label: 'labels', annotate: 'annotations', scale: 'replicas', taint: 'taints' }[verb];
  return section === undefined || pathOf(edit).includes(section);
}

/** Returns the names of the files that a step has read and has in its arguments. kubectl also reads its own settings. */
function listGivenFiles({ effects }: WorkStep): string[] {
  const given = effects?.programs.flatMap(({ argv }) => argv.flatMap((word) => word.split('=')).map(baseNameOf));
  return effects?.filesRead.map(({ path }) => baseNameOf(path)).filter((name) => given?.includes(name)) ?? [];
}

export class Attempts {
  /** For each step, the command of the solution that it resembles most. */
  private readonly intents = new Map<WorkStep, { command: ScriptStep; resemblance: number }>();
  /** The failed changes and the dry runs that the user has not repeated successfully, oldest first. */
  readonly unresolved: readonly WorkStep[];

  constructor(
    private readonly task: DiagnosedTask,
    private readonly work: Work,
    solution?: ScriptRun,
  ) {
    const changes = work.steps.filter((step) => step.kind === 'command' && isMeantToChange(step));
    const commands = solution?.steps.filter(({ effects }) => effects) ?? [];
    for (const step of changes) {
      const findIntent = (line: string) =>
        commands
          .map((command) => ({ command, resemblance: measureResemblance({ ...step, line }, command) }))
          .filter(({ resemblance }) => resemblance >= minResemblance.intent)
          .filter(({ command }) => !this.appliesOtherManifest(step, command))
          .sort((a, b) => b.resemblance - a.resemblance)[0];
      const pipelines = listPipelines(step.line);
      const best = [step.line, ...(pipelines.length > 1 ? pipelines : [])].map(findIntent).find(Boolean);
      if (best && !this.isBackup(step, best.command)) this.intents.set(step, best);
    }
    const isIneffective = (step: WorkStep): boolean => hasError(step) || isPlainDryRun(step);
    this.unresolved = changes.filter((step, i) => {
      const intent = this.intents.get(step);
      // A solution can show an error on purpose.
      if (!isIneffective(step) || (intent && isIneffective(intent.command))) return false;
      return !changes.slice(i + 1).some((later) => this.isRepetition(step, later));
    });
  }

  /** All commands that apply a file look alike. One that has failed has its aim in the file, or in the file's name. */
  private appliesOtherManifest(step: WorkStep, command: ScriptStep): boolean {
    const wanted = listWrites(command).flatMap(({ targets }) => targets);
    const [own] = listWrites(step).filter(({ options, status }) => status !== 0 && options.includes('filename'));
    const files = step.effects?.filesRead ?? [];
    if (!own) return false;

    const { state } = this.work;
    const texts = [
      step.line,
      step.input ?? '',
      ...files.map((file) => findFile(state, toPlace(state, file))?.text ?? ''),
    ];
    const isInText = ({ kind, name }: ObjectTarget): boolean =>
      texts.some((text) => hasKind(text, kind) || (name !== undefined && hasValue(text, name)));
    const hasSameObject = wanted.some(
      (each) => isInText(each) || own.targets.some(({ kind }) => isSimilar(kind, each.kind)),
    );
    const hasSameName = listGivenFiles(step).some((name) =>
      listGivenFiles(command).some((other) => isSimilar(name, other)),
    );
    return !hasSameObject && !hasSameName;
  }

  /** A backup looks like the solution's export of an object to edit, but it has another name, and nothing reads it. */
  private isBackup(step: WorkStep, command: ScriptStep): boolean {
    const { steps, state } = this.work;
    const [saved, draft] = [step, command].map(
      ({ effects }) => effects?.filesWritten.map((file) => toPlace(state, file))[0],
    );
    if (!saved || !draft || !step.effects?.kubectl.length || listWrites(step).length > 0) return false;
    const reads = steps.slice(steps.indexOf(step) + 1).flatMap(({ effects }) => effects?.filesRead ?? []);
    return (
      isScratchFile(this.task, draft.host ?? '', draft.subject) &&
      !isSimilar(baseNameOf(saved.subject), baseNameOf(draft.subject)) &&
      !reads.some((file) => isSameSubject(toPlace(state, file), saved))
    );
  }

  /** If the repetition fails too, its error is the one that still matters. */
  private isRepetition(step: WorkStep, later: WorkStep): boolean {
    const first = this.intents.get(step)?.command;
    const second = this.intents.get(later)?.command;
    if (first && second) return first === second;
    if (repeatsWithMoreFlags(step, later)) return true;
    const [name, laterName] = [step, later].map((each) => listWrites(each)[0]?.targets[0]?.name);
    return (
      isSimilar(name ?? laterName, laterName ?? name) && measureResemblance(step, later) >= minResemblance.repetition
    );
  }

  /** Whether a later request has written each object at which a command was aimed, other than to label it. */
  isSuperseded(step: WorkStep): boolean {
    const { steps } = this.work;
    // An object that was to be deleted from another namespace is still in the way.
    if (listWrites(step).some(({ verb }) => verb === 'delete') && step.findCause?.()?.namespaces) return false;

    const written = steps
      .slice(steps.indexOf(step) + 1)
      .filter((later) => listWrites(later).some(({ verb }) => verb !== 'label' && verb !== 'annotate'))
      .flatMap(({ effects }) => effects?.writes.filter(({ outcome }) => outcome === 'accepted') ?? []);
    const targets = listWrites(step).flatMap((invocation) => invocation.targets);
    return (
      targets.length > 0 &&
      targets.every(({ kind, name }) => written.some((each) => each.kind === kind && isSimilar(each.name, name)))
    );
  }

  /** Whether this is the command of the solution that a step resembles most. */
  resembles(step: WorkStep, command: ScriptStep): boolean {
    return this.intents.get(step)?.command === command;
  }

  /** Whether the user has run this command of the solution successfully, in any spelling. */
  hasRun({ line }: ScriptStep): boolean {
    return [...this.intents].some(
      ([step, { command, resemblance }]) =>
        command.line === line &&
        resemblance === 1 &&
        hasError(step) === hasError(command) &&
        !isOnOtherHost(step, command),
    );
  }

  /** Whether a step has every word of a command of the solution, but misspells some, or misspells the name of its object. */
  isMisspelled(step: WorkStep): boolean {
    const words = listWords(step);
    const command = this.intents.get(step)?.command;
    const matches = command ? listWords(command).map((word) => matchWord(word, words)) : [];
    if (matches.some((match) => match < 1) && !matches.includes(0)) return true;

    const names = [...objectsOf(this.work.state).keys()].map(parseObjectId);
    return listWrites(step)
      .flatMap(({ targets }) => targets)
      .some(({ kind, name = '' }) => {
        const known = names.filter((each) => each.kind === kind).map((each) => each.name);
        return !known.includes(name) && known.some((each) => isTypo(name, each));
      });
  }

  /** Returns the user's last version of each of these commands, if it failed or differs from the solution's. */
  listVersionsOf(commands: readonly ScriptStep[]): WorkStep[] {
    return commands.flatMap((command) => {
      const [step] = [...this.intents].findLast(([, intent]) => intent.command === command) ?? [];
      return step && !this.hasRun(command) && (this.unresolved.includes(step) || !hasError(step)) ? [step] : [];
    });
  }

  /** Returns the unresolved commands whose request was for this place, or for a misspelling of it. */
  listAimedAt(edit: Difference, hasFreeName: boolean): WorkStep[] {
    const { kind, name, namespace } = parseObjectId(edit.subject);
    // With another name and in another namespace, it is rather a scratch object.
    const isInPlace = (target: ObjectTarget): boolean => !namespace || (target.namespace ?? namespace) === namespace;
    const matches = (target: ObjectTarget): boolean =>
      target.kind === kind && ((hasFreeName && isInPlace(target)) || isSimilar(target.name, name));
    // After another change of the object, a failed command matters only if it names this field.
    const open = this.unresolved.filter((step) => !this.isSuperseded(step) || listWords(step).includes(keyOf(edit)));
    return open.filter((step) =>
      edit.host === undefined
        ? listWrites(step).some(({ verb, targets }) => canMake(verb, edit) && targets.some(matches))
        : step.effects?.filesRefused.some((file) => isSameSubject(toPlace(this.work.state, file), edit)),
    );
  }

  /**
   * Returns the unresolved failures that have to do with the task, although no edit is known that they would have made.
   * If the task `isLost`, a later change of the same object may have come too late.
   */
  listRelevantFailures(isLost = false): WorkStep[] {
    const { task, solution } = this.task.lab;
    const known = [...new Set(`${task} ${solution}`.split(/[^\w.-]+/))];
    const isKnown = (name: string | undefined): boolean =>
      name === undefined || known.some((word) => isSimilar(name, word));
    return this.unresolved.filter(hasError).filter((step) => {
      const intent = this.intents.get(step)?.command;
      if (intent) return !this.hasRun(intent) && (isLost || !this.isSuperseded(step));
      if (this.isSuperseded(step)) return false;
      const { kubectl = [], error, filesWritten = [] } = step.effects ?? {};
      if (kubectl.length === 0) return isKnown(error?.program?.argv[0]);
      const isAboutTask = ({ verb, targets }: KubectlInvocation): boolean =>
        (!/^(label|annotate)$/.test(verb) || known.includes(verb)) && targets.every(({ name }) => isKnown(name));
      return listWrites(step).some(isAboutTask) || filesWritten.some(({ path }) => isKnown(path.split('/').at(-1)));
    });
  }
}
