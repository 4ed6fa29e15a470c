// Finds a command or a script that lacks `-n`, by repeating the user's own work with the namespace that the task states.
import { slipSentence } from '../../labs/slips.ts';
import { hasError, listWrites } from '../blame/attempts.ts';
import type { BlameContext } from '../blame/index.ts';
import { findWriter } from '../blame/writers.ts';
import { type Difference, type FileDifference, signatureOf } from '../compare/difference.ts';
import { findFile, isAnswerFile, isEditable } from '../files.ts';
import { readsSubject } from '../inputs.ts';
import { locateSlip } from '../ownSteps.ts';
import { phrase } from '../phrases.ts';
import { createTypist, typeRepair } from '../repair/index.ts';
import {
  addNamespace,
  listRepetitions,
  listSuspects,
  listWantedNamespaces,
  type Repetition,
} from '../search/namespaces.ts';
import { nameStep } from '../text/origins.ts';
import { nameSubject } from '../text/places.ts';
import type { Phrase, WorkStep } from '../types.ts';
import type { ProvenRepair, TypedRepair, Verifier } from '../verifier.ts';
import type { Statement } from './statement.ts';

interface ProvenRepetition extends Repetition {
  step: WorkStep;
  proof: ProvenRepair;
}

/** A longer repetition is left to the search, whose repair is shorter. */
const maxShownLines = 4;

function describeSlip(
  verifier: Verifier,
  { work }: BlameContext,
  { step, proof }: { step: WorkStep | undefined; proof: ProvenRepair },
  wanted: string,
): Pick<Statement, 'kind' | 'step' | 'slip' | 'gain' | 'correction' | 'unexplained'> {
  const gain = verifier.measureGain(proof);
  const sentence = slipSentence('noNamespace', { wanted });
  return {
    kind: 'mistake',
    step,
    slip: { kind: 'namespace', sentence, ...locateSlip(work, step), check: undefined },
    gain,
    correction: { edits: proof.edits, lines: proof.lines, gain },
    unexplained: proof.remaining,
  };
}

/** Returns the repetition that leaves the fewest failed checks. */
function proveRepetition(verifier: Verifier, context: BlameContext, wanted: string): ProvenRepetition | undefined {
  let best: ProvenRepetition | undefined;
  for (const step of listSuspects(context, wanted))
    for (const repetition of listRepetitions(context, step, wanted)) {
      const proof = verifier.proveGain([], repetition.corrected);
      if (!proof || (best && best.proof.remaining <= proof.remaining)) continue;

      // The lines may gain the checks only because they run again.
      const unchanged = verifier.proveGain([], repetition.typed);
      if (!unchanged || unchanged.remaining > proof.remaining) best = { ...repetition, step, proof };
      if (best?.proof.remaining === 0) return best;
    }
  return best;
}

/** The longest one repairs most, but it can have a command that fails when it runs again. */
function typeShortRepetition(verifier: Verifier, repetitions: readonly Repetition[]): TypedRepair | undefined {
  for (const { corrected } of repetitions.filter((each) => each.corrected.length <= maxShownLines).reverse()) {
    const typed = createTypist(verifier).proveTyped(corrected.map((command) => ({ command })));
    if (typed) return typed;
  }
  return undefined;
}

function explainCommand(verifier: Verifier, context: BlameContext, wanted: string): Statement | undefined {
  const found = proveRepetition(verifier, context, wanted);
  if (!found) return undefined;

  const { step, steps } = found;
  const isResult = (edit: Difference): boolean =>
    isAnswerFile(context.task, edit) && steps.some((each) => each === findWriter(context.work, edit));
  const isQuery = listWrites(step).length === 0 && !hasError(step);
  const answer = isQuery ? context.comparison.differences.find(isResult) : undefined;
  const where = answer ? nameSubject(verifier, answer) : nameStep(step);
  const what: Phrase = answer
    ? phrase('origin.noNamespace', { step: nameStep(step), subject: where, wanted })
    : phrase('origin.unscoped', { step: nameStep(step), wanted });
  return {
    ...describeSlip(verifier, context, found, wanted),
    key: `${answer ? signatureOf(answer) : step.line} namespace`,
    subjects: answer ? [answer.subject] : [],
    where,
    what: [what],
    typeRepair: () => typeShortRepetition(verifier, listRepetitions(context, step, wanted)),
  };
}

/** For a task that asks for a script. */
function explainScript(verifier: Verifier, context: BlameContext, wanted: string): Statement | undefined {
  const { task, work, comparison } = context;
  for (const answer of comparison.differences.filter((each) => readsSubject(verifier, each))) {
    const { host, subject } = answer;
    const mine = findFile(work.state, answer);
    const isOwn = mine && !findFile(task.start, answer) && isEditable(subject, mine.text);
    const text = isOwn && addNamespace(mine.text, wanted);
    if (!text || text === mine.text) continue;

    const edit: FileDifference = { type: 'file', host, subject, mine, reference: { ...mine, text } };
    const proof = verifier.proveGain([edit]);
    if (!proof) continue;

    const where = nameSubject(verifier, edit);
    const draft = { ...context, script: undefined, recreated: [] };
    return {
      ...describeSlip(verifier, context, { step: findWriter(work, answer), proof }, wanted),
      key: `${signatureOf(edit)} namespace`,
      subjects: [subject],
      where,
      what: [phrase('origin.unscopedScript', { subject: where, wanted })],
      typeRepair: () => typeRepair(verifier, draft, { groups: [[edit]] }),
    };
  }
  return undefined;
}

export function explainMissingNamespace(verifier: Verifier, context: BlameContext): Statement | undefined {
  for (const wanted of listWantedNamespaces(context)) {
    const statement = explainCommand(verifier, context, wanted) ?? explainScript(verifier, context, wanted);
    if (statement) return statement;
  }
  return undefined;
}
