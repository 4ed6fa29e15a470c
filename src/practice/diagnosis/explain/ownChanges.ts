// Diagnoses a step or a task without a solution, by testing the user's own changes. It quotes only what the user wrote.
import type { CheckResult } from '../../labs/index.ts';
import type { Cause } from '../../why/types.ts';
import { traceMisplacement, traceWriter } from '../blame/index.ts';
import { findOwnValue, findWriter, groupByWriter } from '../blame/writers.ts';
import { type Difference, isExtra, isPart, isRestart, keyOf, sectionOf, signatureOf } from '../compare/difference.ts';
import { listUserChanges } from '../compare/index.ts';
import { listScalars, subtract } from '../compare/values.ts';
import { directoryOf } from '../files.ts';
import { phrase } from '../phrases.ts';
import { typeRepair } from '../repair/index.ts';
import { listSlipCorrections, tryCorrections } from '../search/corrections.ts';
import { findNamesake, listMoves } from '../search/moves.ts';
import { findLesson } from '../text/lessons.ts';
import { describeOrigin } from '../text/origins.ts';
import { findEvidence } from '../text/patterns.ts';
import { namePlace } from '../text/places.ts';
import { describeState } from '../text/states.ts';
import { describeUndoing, describeVerdict, describeWrongNamespace, failsNow, judgeEdit } from '../text/verdicts.ts';
import type { Phrase, Work } from '../types.ts';
import { type Necessary, type ProvenRepair, tryWithinBudget, type Verifier } from '../verifier.ts';
import { findFailureChain, isPlaceOf } from '../why/failure.ts';
import { splitWords } from '../words.ts';
import { findUnstatedAnswer } from './gaps.ts';
import { findSlip } from './slipKinds.ts';
import type { Statement } from './statement.ts';

const maxReverts = 4;

/** The command is named after the first one. */
type Sentences = readonly [Phrase, ...Phrase[]];

/** Returns the edits that undo the user's changes. A lab with steps has no record, so every change counts. */
const listChanges = ({ task, state }: Verifier, work: Work): Difference[] =>
  listUserChanges(task, state).filter((each) => work.steps.length === 0 || findWriter(work, each));

export function explainChange(
  verifier: Verifier,
  work: Work,
  edit: Difference,
  [verdict, ...conclusion]: Sentences,
): Statement {
  const origin = traceWriter(work, edit);
  const lesson = origin && findLesson(edit, origin);
  return {
    kind: 'mistake',
    key: signatureOf(edit),
    step: origin?.step,
    subjects: [edit.subject],
    where: namePlace(verifier, edit, sectionOf(edit), true),
    what: [
      verdict,
      ...(origin ? describeOrigin(verifier, origin, edit) : []),
      ...conclusion,
      ...(lesson ? [lesson] : []),
    ],
    lesson,
    evidence: findEvidence(verifier.state, edit),
  };
}

export function classifyChange(
  verifier: Verifier,
  work: Work,
  necessary: Necessary,
  origin = traceWriter(work, necessary.edit),
): Pick<Statement, 'slip' | 'unstated'> {
  const needed = { necessary, edit: necessary.edit };
  const unstated = findUnstatedAnswer(verifier, origin, needed);
  return unstated ? { unstated } : { slip: findSlip(verifier, work, origin, needed) };
}

/** The user may have created what the repair needs, but in another namespace. The repair then removes that too. */
function explainWrongNamespace(
  verifier: Verifier,
  work: Work,
  proof: ProvenRepair,
  necessary: Necessary,
): Statement | undefined {
  const changes = listChanges(verifier, work);
  const actual = findNamesake(changes, necessary.edit);
  const verdict = actual && describeWrongNamespace(necessary.edit, actual);
  if (!actual || !verdict) return undefined;

  const context = { task: verifier.task, work, script: undefined, recreated: proof.trial.recreated };
  const removals = proof.edits.flatMap((edit) => findNamesake(changes, edit) ?? []);
  return {
    ...classifyChange(verifier, work, necessary, traceMisplacement(work, actual)),
    gain: verifier.measureGain(proof),
    ...explainChange(verifier, work, actual, [verdict]),
    typeRepair: () => typeRepair(verifier, context, { groups: [[...removals, ...proof.edits]] }),
  };
}

export function explainProof(
  verifier: Verifier,
  work: Work,
  proof: ProvenRepair | undefined,
  describe: (necessary: Necessary) => Sentences,
): Statement | undefined {
  const edits = proof?.necessary.filter(({ edit }) => !isRestart(edit)) ?? [];
  const necessary = edits.find((each) => failsNow(verifier, each)) ?? edits[0];
  if (!proof || !necessary) return undefined;

  const context = { task: verifier.task, work, script: undefined, recreated: proof.trial.recreated };
  return (
    explainWrongNamespace(verifier, work, proof, necessary) ?? {
      ...classifyChange(verifier, work, necessary),
      gain: verifier.measureGain(proof),
      ...explainChange(verifier, work, necessary.edit, describe(necessary)),
      typeRepair: () => typeRepair(verifier, context, { groups: [proof.edits] }),
    }
  );
}

export const testRepairs = (
  verifier: Verifier,
  alternatives: readonly Difference[][],
  changes: readonly Difference[],
): ProvenRepair | undefined => tryWithinBudget(() => tryCorrections(verifier, alternatives, changes));

export const explainSlip = (verifier: Verifier, work: Work, changes: readonly Difference[]): Statement | undefined =>
  explainProof(verifier, work, testRepairs(verifier, listSlipCorrections(verifier, changes), changes), (necessary) => [
    describeVerdict(judgeEdit(verifier, necessary, necessary.edit, true)),
  ]);

/** Whether a cause is in this place, and quotes a word that the user put there. */
function endsAt(cause: Cause, change: Difference): boolean {
  if (!isPart(change)) return false;
  const quoted = splitWords(listScalars(cause.text.params));
  const added = subtract(splitWords(findOwnValue(change)), [...splitWords(change.reference), keyOf(change)]);
  return isPlaceOf(cause, change) && added.length > 0 && added.every((word) => quoted.includes(word));
}

/** A backup among the static Pod manifests is the best known case, but some other programs read whole directories too. */
const isCopyOfEditedFile = (file: Difference, changes: readonly Difference[]): boolean =>
  file.type === 'file' &&
  isExtra(file) &&
  /\/(manifests|[\w.-]+\.d)\/[^/]+$/.test(file.subject) &&
  changes.some(
    (each) => isPart(each) && each.host === file.host && directoryOf(each.subject) === directoryOf(file.subject),
  );

export function explainOwnChanges(
  verifier: Verifier,
  work: Work,
  results: readonly CheckResult[],
  isQuick = false,
): Statement | undefined {
  const changes = listChanges(verifier, work);
  if (changes.length === 0) return undefined;
  const undo = (alternatives: Difference[][]): Statement | undefined =>
    explainProof(verifier, work, testRepairs(verifier, alternatives, changes), (necessary) => [
      phrase('verdict.none', { state: describeState(verifier, necessary.edit) }),
      ...describeUndoing(verifier, necessary),
    ]);
  // The command that has left a copy behind may also have made the right change.
  const copies = changes.filter((each) => isCopyOfEditedFile(each, changes));
  // A new object is rather a scratch object than a misplaced one, unless it replaces one that the user has deleted.
  const moves = listMoves(verifier, changes);
  const reverts = groupByWriter(work, changes).slice(0, maxReverts);
  const isReplacement = changes.some((each) => findNamesake(changes, each));
  const proven =
    undo(copies.length > 0 ? [copies] : []) ??
    explainSlip(verifier, work, changes) ??
    undo(isReplacement ? [...moves, ...reverts] : [...reverts, ...moves]);
  if (proven || !changes.some(isPart) || (isQuick && !verifier.mayContinue())) return proven;

  const { task, state } = verifier;
  const { cause } = findFailureChain(state, task.lab, results) ?? {};
  const change = cause && changes.find((each) => endsAt(cause, each));
  if (!change) return undefined;

  // The command that has written this value may also have repaired the fault, so undoing all of it has not helped.
  const undone = undo([[change]]);
  if (undone) return undone;

  const verdict = phrase('verdict.traced', { state: describeState(verifier, change) });
  return {
    ...explainChange(verifier, work, change, [verdict]),
    isTraced: true,
    unstated: { edit: change, values: [] },
  };
}
