// Diagnoses an incident or a step without a solution, by testing the user's own changes. It quotes only what the user
// wrote, so a fault that they have not touched stays hidden.
import { groupBy } from '#lib/groupBy.ts';
import type { CheckResult } from '../../labs/index.ts';
import type { Cause } from '../../why/types.ts';
import { findFailureChain } from '../why/failure.ts';
import { traceWriter } from '../blame/index.ts';
import { findOwnValue, findWriter, isTarget } from '../blame/writers.ts';
import {
  type Difference,
  isPart,
  isRestart,
  isSameSubject,
  keyOf,
  sectionOf,
  signatureOf,
} from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { listScalars, subtract } from '../compare/values.ts';
import { isScratchFile } from '../files.ts';
import { phrase } from '../phrases.ts';
import { typeRepair } from '../repair/index.ts';
import { listSlipCorrections, tryCorrections } from '../search/corrections.ts';
import { describeOrigin } from '../text/origins.ts';
import { findEvidence } from '../text/patterns.ts';
import { namePlace } from '../text/places.ts';
import { describeState } from '../text/states.ts';
import { describeNecessary, describeUndoing } from '../text/verdicts.ts';
import type { Phrase, Work } from '../types.ts';
import { type Necessary, type ProvenRepair, tryWithinBudget, type Verifier } from '../verifier.ts';
import { splitWords } from '../words.ts';
import type { Statement } from './statement.ts';

const maxReverts = 4;

/** The command is named after the first one. */
type Sentences = readonly [Phrase, ...Phrase[]];

/** Returns the edits that undo the user's changes. A lab with steps has no record, so every change counts. */
const listChanges = ({ task, state }: Verifier, work: Work): Difference[] =>
  listStateDifferences(task, state, task.start)
    .filter((each) => !isRestart(each) && !(each.host && isScratchFile(task, each.host, each.subject)))
    .filter((each) => work.steps.length === 0 || findWriter(work, each));

/** Returns the changes of each command, the latest first. Scratch objects rarely do harm, so new objects come last. */
function groupChanges(work: Work, changes: readonly Difference[]): Difference[][] {
  const groups = [...groupBy(changes, (each) => findWriter(work, each) ?? each.subject)];
  const rankOf = ([step, edits]: (typeof groups)[number]): number =>
    edits.every((edit) => edit.type === 'object' && edit.mine) || typeof step === 'string'
      ? -1
      : work.steps.indexOf(step);
  return groups.sort((a, b) => rankOf(b) - rankOf(a)).map(([, edits]) => edits);
}

function explainChange(
  verifier: Verifier,
  work: Work,
  edit: Difference,
  [verdict, ...conclusion]: Sentences,
): Statement {
  const origin = traceWriter(work, edit);
  return {
    kind: 'mistake',
    key: signatureOf(edit),
    step: origin?.step,
    subjects: [edit.subject],
    where: namePlace(verifier, edit, sectionOf(edit), true),
    what: [verdict, ...(origin ? describeOrigin(verifier, origin, edit) : []), ...conclusion],
    evidence: findEvidence(verifier.state, edit),
  };
}

function explainProof(
  verifier: Verifier,
  work: Work,
  proof: ProvenRepair | undefined,
  describe: (necessary: Necessary) => Sentences,
): Statement | undefined {
  const necessary = proof?.necessary.find(({ edit }) => !isRestart(edit));
  if (!proof || !necessary) return undefined;
  const context = { task: verifier.task, work, script: undefined, recreated: proof.trial.recreated };
  return {
    ...explainChange(verifier, work, necessary.edit, describe(necessary)),
    typeRepair: () => typeRepair(verifier, context, [proof.edits]),
  };
}

/** Whether a cause is in this place, and quotes a word that the user put there. */
function endsAt({ text, where }: Cause, change: Difference): boolean {
  if (!isPart(change)) return false;
  const isThere = where.some((place) =>
    'kind' in place
      ? isTarget(place, change)
      : 'host' in place && isSameSubject({ host: place.host, subject: place.path }, change),
  );
  const quoted = splitWords(listScalars(text.params));
  const added = subtract(splitWords(findOwnValue(change)), [...splitWords(change.reference), keyOf(change)]);
  return isThere && added.length > 0 && added.every((word) => quoted.includes(word));
}

export function explainOwnChanges(
  verifier: Verifier,
  work: Work,
  results: readonly CheckResult[],
  isQuick = false,
): Statement | undefined {
  const changes = listChanges(verifier, work);
  if (changes.length === 0) return undefined;
  const test = (alternatives: Difference[][]): ProvenRepair | undefined =>
    tryWithinBudget(() => tryCorrections(verifier, alternatives));
  const corrections = listSlipCorrections(verifier, changes);
  const corrected = explainProof(verifier, work, test(corrections), (necessary) => [
    describeNecessary(verifier, necessary, necessary.edit, true),
  ]);
  const proven =
    corrected ??
    explainProof(verifier, work, test(groupChanges(work, changes).slice(0, maxReverts)), (necessary) => [
      phrase('verdict.none', { state: describeState(verifier, necessary.edit) }),
      describeUndoing(necessary),
    ]);
  if (proven || !changes.some(isPart) || (isQuick && verifier.budget.isSpent)) return proven;
  const { cause } = findFailureChain(verifier.state, verifier.task.lab, results) ?? {};
  const change = cause && changes.find((each) => endsAt(cause, each));
  return (
    change &&
    explainChange(verifier, work, change, [phrase('verdict.traced', { state: describeState(verifier, change) })])
  );
}
