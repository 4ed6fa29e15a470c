// Decides what a failed command would have written. `why` says why it has failed.
import type { ObjectTarget, ProgramRun } from '#lib/effects.ts';
import { printable } from '#lib/formats/printable.ts';
import { statesValue } from '../../labs/stated.ts';
import { type Difference, isSameSubject } from '../compare/difference.ts';
import { parseObjectId } from '../compare/objects.ts';
import { baseNameOf, directoryOf, findFile, hasKind } from '../files.ts';
import type { ScriptStep } from '../scripts.ts';
import { addPreparation } from '../search/preparation.ts';
import type { DiagnosedTask, WorkStep } from '../types.ts';
import { canMake, isSimilar, listWrites } from './attempts.ts';
import type { BlameContext } from './index.ts';
import { listScriptWriters, toPlace } from './writers.ts';

/** Of several namespaces that have the object, the command was meant for one that the task names. */
export function findOtherNamespace(
  { lab }: DiagnosedTask,
  step: WorkStep,
): { found: string; wanted: string } | undefined {
  const { searched, actual = [] } = step.findCause?.()?.namespaces ?? {};
  const wanted =
    [lab.namespace ?? '', ...actual].find((each) => actual.includes(each) && statesValue(lab, each)) ?? actual[0];
  // A command that has looked in the task's own namespace has another mistake, such as a missing step before it.
  return searched && wanted && searched !== lab.namespace ? { found: printable(searched), wanted } : undefined;
}

/** Returns the subcommand, and then the names in the other arguments, without flags and the namespace. */
const listOperands = ({ argv }: ProgramRun): string[] =>
  argv
    .filter((word, i) => i > 0 && !word.startsWith('-') && !/^(-n|--namespace)$/.test(argv[i - 1] ?? ''))
    .map((word) => baseNameOf(word.replace(/=.*/s, '')));

function isSameCall(failed: ProgramRun, run: ProgramRun): boolean {
  const [subcommand, ...names] = listOperands(failed);
  const others = listOperands(run);
  const compared = names.length > 0 ? names : [subcommand];
  return (
    isSimilar(failed.argv[0], run.argv[0]) && compared.some((name) => others.some((each) => isSimilar(name, each)))
  );
}

const listTargets = (step: WorkStep): ObjectTarget[] => listWrites(step).flatMap(({ targets }) => targets);

/** Whether a failed step is the user's attempt at this command of the solution. */
export function isAttemptAt({ attempts }: BlameContext, step: WorkStep, command: ScriptStep): boolean {
  if (attempts.resembles(step, command)) return true;

  const own = listTargets(step).filter(({ name }) => name !== undefined);
  if (own.length > 0)
    return listTargets(command).some(({ kind, name }) =>
      own.some((each) => each.kind === kind && isSimilar(each.name, name)),
    );

  // Without a name or a manifest, only the verb shows what a command was for.
  const verbs = listWrites(command).map(({ verb }) => verb);
  if (listWrites(step).some(({ verb, options }) => !options.includes('filename') && !verbs.includes(verb)))
    return false;

  const failed = step.effects?.error?.program;
  return failed !== undefined && (command.effects?.programs.some((run) => isSameCall(failed, run)) ?? false);
}

/** kubectl records no target for a manifest that it cannot parse, so only the text shows the kind of its object. */
function readsManifestOf({ work }: BlameContext, step: WorkStep, { host, subject }: Difference): boolean {
  const files =
    step.effects?.filesRead.map((file) => findFile(work.state, toPlace(work.state, file))?.text ?? '') ?? [];
  const { kind } = parseObjectId(subject);
  return (
    host === undefined &&
    listWrites(step).length > 0 &&
    !listTargets(step).some((target) => target.kind === kind) &&
    [step.line, step.input ?? '', ...files].some((text) => hasKind(text, kind))
  );
}

function opensFile({ work }: BlameContext, { effects }: WorkStep, edit: Difference): boolean {
  const files = [...(effects?.filesWritten ?? []), ...(effects?.filesRefused ?? [])].map((file) =>
    toPlace(work.state, file),
  );
  // A drop-in can have any name.
  const isDropIn = directoryOf(edit.subject).endsWith('.d/');
  return files.some(
    (file) => isSameSubject(file, edit) || (isDropIn && directoryOf(file.subject) === directoryOf(edit.subject)),
  );
}

/** Whether a failed step would have written this place, or prepared that. Only then may a diagnosis name it. */
export function wouldWrite(context: BlameContext, step: WorkStep, edit: Difference): boolean {
  const { task, attempts, comparison } = context;
  const { reference } = comparison;
  if (attempts.listAimedAt(edit, false).includes(step) || opensFile(context, step, edit)) return true;
  if (readsManifestOf(context, step, edit)) return true;

  const writers = addPreparation(task, reference, listScriptWriters(reference, edit));
  const hasOtherVerb = listWrites(step).length > 0 && !listWrites(step).some(({ verb }) => canMake(verb, edit));
  return writers.some(
    (command) => attempts.resembles(step, command) || (!hasOtherVerb && isAttemptAt(context, step, command)),
  );
}

/** Returns the last attempt to apply a manifest that is still not YAML, if it defines one of these objects. */
export const findUnparsedManifest = (context: BlameContext, edits: readonly Difference[]): WorkStep | undefined =>
  context.attempts.unresolved.findLast(
    (step) =>
      listWrites(step).some(({ options }) => options.includes('filename')) &&
      edits.some((edit) => wouldWrite(context, step, edit)) &&
      step.findCause?.()?.kind === 'unparsable',
  );
