// Finds an answer that a command has read from the wrong namespace without an error, by running it in the right one.
import type { ProgramRun } from '#lib/effects.ts';
import { findSimpleCommands } from '#linux/shell/syntaxTree.ts';
import { slipSentence } from '../../labs/slips.ts';
import { statesValue } from '../../labs/stated.ts';
import { findNamedValue } from '../../why/commandLine.ts';
import { isClientName, setNamespace } from '../../why/input/retries.ts';
import { hasError } from '../blame/attempts.ts';
import type { BlameContext } from '../blame/index.ts';
import { findWriter, listScriptWriters } from '../blame/writers.ts';
import { type Difference, signatureOf } from '../compare/difference.ts';
import { isAnswerFile } from '../files.ts';
import { locateSlip } from '../ownSteps.ts';
import { phrase } from '../phrases.ts';
import { createTypist } from '../repair/index.ts';
import { addPreparation, prepares } from '../search/preparation.ts';
import { nameStep } from '../text/origins.ts';
import { nameSubject } from '../text/places.ts';
import type { WorkStep } from '../types.ts';
import type { ProvenRepair, Verifier } from '../verifier.ts';
import type { Statement } from './statement.ts';

const maxCommands = 4;

const listClients = ({ effects }: WorkStep): ProgramRun[] =>
  effects?.programs.filter(({ argv: [name = ''] }) => isClientName(name)) ?? [];

const findNamespaceFlag = (words: readonly string[]): string | undefined =>
  findNamedValue(words, '-n') ?? findNamedValue(words, '--namespace');

const hasScope = (words: readonly string[]): boolean =>
  words.some((word) => /^(-n|-A$|--namespace|--all-namespaces)/.test(word));

/** Returns the command that wrote a file, after those that set its variables and wrote its input. */
function listProducers({ work }: BlameContext, edit: Difference): WorkStep[] {
  const writer = findWriter(work, edit);
  if (writer?.kind !== 'command') return [];

  const producers = [writer];
  for (const step of work.steps.slice(0, work.steps.indexOf(writer)).reverse())
    if (listClients(step).length > 0 && prepares(step, producers)) producers.unshift(step);
  return producers.slice(-maxCommands);
}

function addNamespace(line: string, namespace: string): string {
  const command = findSimpleCommands(line).find(({ values }) => isClientName(values[0] ?? '') && !hasScope(values));
  return command ? addNamespace(setNamespace(command, namespace), namespace) : line;
}

/** Not every command needs a namespace, so the last one that lacks it is corrected first, and then the earlier ones too. */
function proveCorrection(
  verifier: Verifier,
  producers: readonly WorkStep[],
  namespace: string,
): { step: WorkStep; proof: ProvenRepair } | undefined {
  const typed = producers.map(({ line }) => line);
  for (const [index, step] of [...producers.entries()].reverse()) {
    const lines = typed.map((line, i) => (i < index ? line : addNamespace(line, namespace)));
    const proof = lines[index] !== step.line && !hasError(step) && verifier.proveGain([], lines);
    // The lines may gain the check only because they run again.
    if (proof) return verifier.proveGain([], typed) ? undefined : { step, proof };
  }
  return undefined;
}

function explainAnswer(verifier: Verifier, context: BlameContext, edit: Difference): Statement | undefined {
  const { task, work, comparison } = context;
  const { reference } = comparison;
  const wanted = addPreparation(task, reference, listScriptWriters(reference, edit))
    .flatMap(listClients)
    .map(({ argv }) => findNamespaceFlag(argv))
    .find((namespace) => namespace && statesValue(task.lab, namespace));
  if (!wanted) return undefined;

  const found = proveCorrection(verifier, listProducers(context, edit), wanted);
  if (!found) return undefined;

  const { step, proof } = found;
  const { lines } = proof;
  const where = nameSubject(verifier, edit);
  return {
    kind: 'mistake',
    key: `${signatureOf(edit)} namespace`,
    step,
    subjects: [edit.subject],
    where,
    what: [phrase('origin.noNamespace', { step: nameStep(step), subject: where, wanted })],
    slip: {
      kind: 'namespace',
      sentence: slipSentence('noNamespace', { wanted }),
      ...locateSlip(work, step),
      check: undefined,
    },
    gain: verifier.measureGain(proof),
    correction: { lines },
    typeRepair: () => createTypist(verifier).proveTyped(lines.map((command) => ({ command }))),
  };
}

export function explainMissingNamespace(verifier: Verifier, context: BlameContext): Statement | undefined {
  const answers = context.comparison.differences.filter((each) => isAnswerFile(context.task, each));
  for (const edit of answers.filter(({ subject }, i) => answers.findIndex((each) => each.subject === subject) === i)) {
    const statement = explainAnswer(verifier, context, edit);
    if (statement) return statement;
  }
  return undefined;
}
