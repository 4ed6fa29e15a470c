// Finds a command or a script that lacks `-n`, by repeating the user's own work with the namespace that the task states.
import { workHostOf } from '#cluster/state.ts';
import { slipSentence } from '../../labs/slips.ts';
import { candidateHome } from '../../runner/userFiles.ts';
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
  listSuspects,
  listWantedNamespaces,
  proposeRepetition,
  proposeReplay,
  type Repetition,
} from '../search/namespaces.ts';
import { nameStep } from '../text/origins.ts';
import { nameSubject } from '../text/places.ts';
import type { WorkStep } from '../types.ts';
import { type Gain, tryWithinBudget, type Verifier } from '../verifier.ts';
import type { Statement } from './statement.ts';

interface Culprit extends Gain {
  step: WorkStep;
}

function describeSlip(
  { work }: BlameContext,
  step: WorkStep | undefined,
  { points, remaining }: Gain,
  wanted: string,
): Pick<Statement, 'kind' | 'step' | 'slip' | 'gain' | 'correction' | 'unexplained'> {
  const sentence = slipSentence('noNamespace', { wanted });
  return {
    kind: 'mistake',
    step,
    slip: { kind: 'namespace', sentence, ...locateSlip(work, step), check: undefined },
    gain: points,
    correction: { gain: points },
    unexplained: remaining,
  };
}

function proveGain(verifier: Verifier, repetition: Repetition): Gain | undefined {
  const { state, edits, corrected, typed } = repetition;
  const gain = verifier.replay(state, edits, corrected);
  // A command that fails with the namespace has only done no harm.
  const hasFailed = gain.failedLines.some((line) => line === corrected.find(({ namespace }) => namespace));
  if (gain.remaining >= verifier.failed.length || hasFailed) return undefined;

  // The lines may gain a check only because they run again.
  return gain.remaining < verifier.replay(state, edits, typed).remaining ? gain : undefined;
}

/** Returns the step whose correction leaves the fewest failed checks. */
function findCulprit(verifier: Verifier, context: BlameContext, wanted: string): Culprit | undefined {
  let best: Culprit | undefined;
  for (const step of listSuspects(context, wanted))
    for (const propose of [proposeRepetition, proposeReplay]) {
      const repetition = propose(context, step, wanted);
      const gain = repetition && tryWithinBudget(() => proveGain(verifier, repetition));
      if (gain && (!best || gain.remaining < best.remaining)) best = { ...gain, step };
      if (best?.remaining === 0) return best;
    }
  return best;
}

function explainCommand(verifier: Verifier, context: BlameContext, wanted: string): Statement | undefined {
  const culprit = findCulprit(verifier, context, wanted);
  if (!culprit) return undefined;

  const { step } = culprit;
  const { steps = [], corrected = [] } = proposeRepetition(context, step, wanted) ?? {};
  const isResult = (edit: Difference): boolean =>
    isAnswerFile(context.task, edit) && steps.some((each) => each === findWriter(context.work, edit));
  const isQuery = listWrites(step).length === 0 && !hasError(step);
  const answer = isQuery ? context.comparison.differences.find(isResult) : undefined;
  const where = answer ? nameSubject(verifier, answer) : nameStep(step);
  return {
    ...describeSlip(context, step, culprit, wanted),
    key: `${answer ? signatureOf(answer) : step.line} namespace`,
    subjects: answer ? [answer.subject] : [],
    where,
    what: [
      answer
        ? phrase('origin.noNamespace', { step: nameStep(step), subject: where, wanted })
        : phrase('origin.unscoped', { step: nameStep(step), wanted }),
    ],
    typeRepair: () => {
      // A line that hides kubectl behind an alias cannot be rewritten, so it has no repair of its own.
      if (corrected.length === 0 || addNamespace(step.line, wanted) === step.line) return undefined;
      const draft = corrected.map(({ line }) => ({ command: line }));
      // The user's variables are still set, but a hint's commands must work in the home directory of the work host.
      const { shell } = step;
      const isAtHome = shell?.host === workHostOf(verifier.state).name && shell.cwd === candidateHome;
      return createTypist(verifier).proveTyped(draft, isAtHome ? shell : undefined);
    },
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

    const gain = { points: verifier.measureGain(proof), remaining: proof.remaining };
    const where = nameSubject(verifier, edit);
    const draft = { ...context, script: undefined, recreated: [] };
    return {
      ...describeSlip(context, findWriter(work, answer), gain, wanted),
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
