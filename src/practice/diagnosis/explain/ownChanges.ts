// Diagnoses an incident or a step without a solution, by testing the user's own changes. It quotes only what the user
// wrote, and repairs a fault only once they have touched it, so that the others stay hidden.
import { workHostOf } from '#cluster/state.ts';
import type { CheckResult } from '../../labs/index.ts';
import type { Cause } from '../../why/types.ts';
import { traceMisplacement, traceWriter } from '../blame/index.ts';
import { findOwnValue, findWriter, isTarget } from '../blame/writers.ts';
import {
  type Difference,
  isExtra,
  isMissing,
  isPart,
  isRestart,
  isSameSubject,
  keyOf,
  pathOf,
  sectionOf,
  signatureOf,
} from '../compare/difference.ts';
import { listUserChanges } from '../compare/index.ts';
import { listScalars, subtract } from '../compare/values.ts';
import { directoryOf } from '../files.ts';
import { findOpenFault } from '../incidentHints.ts';
import { phrase } from '../phrases.ts';
import { typeRepair, typeUndoing } from '../repair/index.ts';
import { listSlipCorrections, tryCorrections } from '../search/corrections.ts';
import { listTouchedFaults, matchesSolution, selectNeedless, type TouchedFault } from '../search/faults.ts';
import { findNamesake, listMoves } from '../search/moves.ts';
import { addReaders } from '../search/restarts.ts';
import { findLesson } from '../text/lessons.ts';
import { describeOrigin } from '../text/origins.ts';
import { findEvidence } from '../text/patterns.ts';
import { namePlace } from '../text/places.ts';
import { describeState } from '../text/states.ts';
import {
  describePartialRepair,
  describeUndoing,
  describeVerdict,
  describeWrongNamespace,
  failsNow,
  judgeEdit,
} from '../text/verdicts.ts';
import { applyEdits } from '../trial.ts';
import type { Phrase, Work, WorkStep } from '../types.ts';
import { type Necessary, type ProvenRepair, type TypedRepair, tryWithinBudget, type Verifier } from '../verifier.ts';
import { findFailureChain } from '../why/failure.ts';
import { splitWords } from '../words.ts';
import { findUnstatedAnswer } from './gaps.ts';
import { findSlip } from './slipKinds.ts';
import type { Statement } from './statement.ts';

const maxReverts = 4;

/** The command is named after the first one. */
type Sentences = readonly [Phrase, ...Phrase[]];

/** Returns the edits that undo the user's changes. A lab with steps has no record, so every change counts. */
export const listChanges = ({ task, state }: Verifier, work: Work): Difference[] =>
  listUserChanges(task, state).filter((each) => work.steps.length === 0 || findWriter(work, each));

/** Returns the changes of each command, the latest first. Scratch objects rarely do harm, so new objects come last. */
export function groupChanges(work: Work, changes: readonly Difference[]): Difference[][] {
  const groups = [...Map.groupBy(changes, (each) => findWriter(work, each) ?? each.subject)];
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

function classifyChange(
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

function explainProof(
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
      typeRepair: () =>
        typeRepair(verifier, context, { groups: [proof.edits] }) ??
        typeUndoing(verifier, work, selectNeedless(verifier.task, verifier.state, proof.edits)),
    }
  );
}

/** A failing unit keeps restarting, so it can come up after any change. */
const isSideEffect = (change: Difference, { effects }: WorkStep): boolean =>
  change.type === 'unit' && effects?.programs.some(({ argv }) => /^(systemctl|service)$/.test(argv[0] ?? '')) === false;

/** The user's value is wrong if the repair needs to replace it. Otherwise, their change has only begun the repair. */
function explainTouchedFault(
  verifier: Verifier,
  work: Work,
  fault: TouchedFault,
  changes: readonly Difference[],
): Statement | undefined {
  const { task, state } = verifier;
  const { change, edits, script } = fault;
  const proof = tryWithinBudget(() => verifier.proveGain(addReaders(state, edits)));
  const first = proof?.necessary.find((each) => failsNow(verifier, each));
  if (!proof || !first) return undefined;

  const context = { task, work, script, recreated: proof.trial.recreated };
  const type = (): TypedRepair | undefined => typeRepair(verifier, context, { groups: [proof.edits] });
  const own = proof.necessary.find(({ edit }) => !isRestart(edit) && changes.some((each) => isOwnValue(edit, each)));
  if (own) {
    const misplaced = explainWrongNamespace(verifier, work, proof, own);
    if (misplaced) return misplaced;

    const verdict = describeVerdict(judgeEdit(verifier, own, own.edit, true));
    const { unstated } = classifyChange(verifier, work, own);
    return { ...explainChange(verifier, work, own.edit, [verdict]), unstated, typeRepair: type };
  }

  const origin = traceWriter(work, change);
  const isReplaced = !isMissing(change) && proof.edits.some((edit) => isPart(edit) && isOwnValue(change, edit));
  if (!origin?.step || isSideEffect(change, origin.step) || isReplaced) return undefined;

  const rest = proof.edits.every(isRestart) ? [describeVerdict(judgeEdit(verifier, first, first.edit, false))] : [];
  return {
    kind: 'unfinished',
    key: signatureOf(first.edit),
    step: origin.step,
    subjects: [first.edit.subject],
    where: namePlace(verifier, first.edit, sectionOf(first.edit), true),
    what: [describePartialRepair(verifier, first, change, origin), ...rest],
    typeRepair: type,
  };
}

/** Another fault or guess can keep every check from showing that only a restart is left. The fault's evidence shows it. */
function explainMissingRestart(verifier: Verifier, work: Work, { fault, edits }: TouchedFault): Statement | undefined {
  const { task, state } = verifier;
  const [restart] = edits;
  if (!task.lab.incident || !restart || !edits.every(isRestart)) return undefined;

  const plan = { ...task.lab.incident, faults: [fault] };
  const isOpenAfter = (applied: readonly Difference[]): boolean =>
    findOpenFault(applyEdits(state, applied).cluster, plan, workHostOf(state).name) !== undefined;
  if (!isOpenAfter([]) || isOpenAfter(edits)) return undefined;

  return {
    kind: 'unfinished',
    key: signatureOf(restart),
    subjects: [restart.subject],
    where: namePlace(verifier, restart, [], true),
    what: [phrase('verdict.none', { state: describeState(verifier, restart) })],
    typeRepair: () => typeUndoing(verifier, work, edits),
  };
}

/** Whether an edit replaces something that the user's change has written. */
const isOwnValue = (edit: Difference, change: Difference): boolean =>
  isSameSubject(edit, change) &&
  (edit.type === 'lines' && change.type === 'lines'
    ? edit.mine.some((line) => change.mine.includes(line))
    : (isPart(edit) || !isPart(change)) && pathOf(change).every((key, i) => key === pathOf(edit)[i]));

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
  const test = (alternatives: Difference[][]): ProvenRepair | undefined =>
    tryWithinBudget(() => tryCorrections(verifier, alternatives, changes));
  const correct = (): Statement | undefined =>
    explainProof(verifier, work, test(listSlipCorrections(verifier, changes)), (necessary) => [
      describeVerdict(judgeEdit(verifier, necessary, necessary.edit, true)),
    ]);
  const undo = (alternatives: Difference[][]): Statement | undefined =>
    explainProof(verifier, work, test(alternatives), (necessary) => [
      phrase('verdict.none', { state: describeState(verifier, necessary.edit) }),
      ...describeUndoing(verifier, necessary),
    ]);
  const completeRepair = (): Statement | undefined => {
    for (const fault of verifier.mayContinue() ? listTouchedFaults(verifier.task, verifier.state, changes) : []) {
      const statement =
        explainTouchedFault(verifier, work, fault, changes) ?? explainMissingRestart(verifier, work, fault);
      if (statement) return statement;
    }
    return undefined;
  };
  // The command that has left a copy behind may also have made the right change.
  const copies = changes.filter((each) => isCopyOfEditedFile(each, changes));
  // A new object is rather a scratch object than a misplaced one, unless it replaces one that the user has deleted.
  const moves = listMoves(verifier, changes);
  const reverts = groupChanges(work, changes).slice(0, maxReverts);
  const isReplacement = changes.some((each) => findNamesake(changes, each));
  const proven =
    undo(copies.length > 0 ? [copies] : []) ??
    correct() ??
    completeRepair() ??
    undo(isReplacement ? [...moves, ...reverts] : [...reverts, ...moves]);
  if (proven || !changes.some(isPart) || (isQuick && !verifier.mayContinue())) return proven;

  const { task, state } = verifier;
  const { cause, isFromSurvey } = findFailureChain(state, task.lab, results) ?? {};
  const change = cause && changes.find((each) => endsAt(cause, each));
  if (!change || matchesSolution(task, state, change)) return undefined;

  // The command that has written this value may also have repaired the fault, so undoing all of it has not helped.
  const undone = undo([[change]]);
  if (undone) return undone;

  // A change can make an object unhealthy, and still break no check.
  if (isFromSurvey && !tryWithinBudget(() => verifier.removesFinding(addReaders(state, [change])))) return undefined;

  const verdict = phrase('verdict.traced', { state: describeState(verifier, change) });
  return {
    ...explainChange(verifier, work, change, [verdict]),
    isTraced: true,
    unstated: { edit: change, values: [] },
    typeRepair: () => typeUndoing(verifier, work, selectNeedless(task, state, [change])),
  };
}
