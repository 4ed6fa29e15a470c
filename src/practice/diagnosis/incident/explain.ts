// Diagnoses an incident: a harmful guess, a slip, a wrong or partial value at a fault's place, or a missing restart. It
// quotes only what the user wrote, and repairs a fault only once they have touched it, so that the others stay hidden.
import { traceReconfiguration, traceWriter } from '../blame/index.ts';
import { type Difference, isRestart, isSameSubject, sectionOf, signatureOf } from '../compare/difference.ts';
import { classifyChange, explainChange, explainProof, explainSlip, testRepairs } from '../explain/ownChanges.ts';
import type { Statement } from '../explain/statement.ts';
import { phrase } from '../phrases.ts';
import { createTypist, typeRepair, typeUndoing } from '../repair/index.ts';
import { findNamesake, listMoves } from '../search/moves.ts';
import { findLesson } from '../text/lessons.ts';
import { describeOrigin } from '../text/origins.ts';
import { namePlace } from '../text/places.ts';
import { describeState, maxEditedLines } from '../text/states.ts';
import { describeHarm, describePartialRepair, describeVerdict, judgeEdit } from '../text/verdicts.ts';
import { applyEdits } from '../trial.ts';
import type { Work } from '../types.ts';
import { type TypedRepair, type TypedUndoing, tryWithinBudget, type Verifier } from '../verifier.ts';
import { compareWithSolution, type FaultComparison, type SolutionComparison } from './comparison.ts';
import { findHarm, type Harm } from './guesses.ts';
import { describeChanges } from './standingChanges.ts';

interface IncidentContext {
  verifier: Verifier;
  work: Work;
  comparison: SolutionComparison;
}

/** A repair that recreates storage needs a grade, which shows that no data is lost. */
function typeEdits(
  { verifier, work, comparison: { solution } }: IncidentContext,
  edits: readonly Difference[],
  isRepair: boolean,
): TypedUndoing | TypedRepair | undefined {
  const typed = typeUndoing(verifier, work, edits, solution, { isRepair });
  if (typed || !edits.some(({ subject }) => subject.startsWith('PersistentVolume'))) return typed;

  const { recreated } = applyEdits(verifier.state, edits);
  return typeRepair(verifier, { task: verifier.task, work, script: undefined, recreated }, { groups: [edits] });
}

const typeRest = (context: IncidentContext, { remaining, restarts }: FaultComparison): ReturnType<typeof typeEdits> =>
  typeEdits(context, [...remaining, ...restarts], true);

function explainGuess(context: IncidentContext, { edits, necessary, fault }: Harm): Statement {
  const { verifier, work } = context;
  const { edit } = necessary;
  const origin = traceWriter(work, edit);
  const lesson = origin && findLesson(edit, origin);
  return {
    kind: 'mistake',
    key: edits.map(signatureOf).join(),
    isGuess: true,
    step: origin?.step,
    subjects: [...new Set(edits.map(({ subject }) => subject))],
    where: namePlace(verifier, edit, sectionOf(edit), true),
    what: [...describeChanges(verifier, work, edits), describeHarm(necessary), ...(lesson ? [lesson] : [])],
    typeRepair: () => (fault ? typeRest(context, fault) : typeEdits(context, edits, false)),
  };
}

function explainWrongValue(context: IncidentContext, { necessary }: Harm, fault: FaultComparison): Statement {
  const { verifier, work } = context;
  const verdict = describeVerdict(judgeEdit(verifier, necessary, necessary.edit, true));
  return {
    ...explainChange(verifier, work, necessary.edit, [verdict]),
    unstated: classifyChange(verifier, work, necessary).unstated,
    typeRepair: () => typeRest(context, fault),
  };
}

function explainPartialRepair(
  context: IncidentContext,
  { necessary }: Harm,
  fault: FaultComparison,
): Statement | undefined {
  const { verifier, work } = context;
  const { edit } = necessary;
  const origin = fault.change && traceWriter(work, fault.change);
  if (!fault.change || !origin?.step) return undefined;

  return {
    kind: 'unfinished',
    key: signatureOf(edit),
    step: origin.step,
    subjects: [edit.subject],
    where: namePlace(verifier, edit, sectionOf(edit), true),
    what: [describePartialRepair(verifier, necessary, fault.change, origin)],
    typeRepair: () => typeRest(context, fault),
  };
}

function explainHarm(context: IncidentContext, harm: Harm): Statement | undefined {
  const { kind, fault, edits } = harm;
  if (fault && kind === 'rest') return explainPartialRepair(context, harm, fault);

  // Several values have only been tested together, so none of them is called wrong alone.
  const isOneValue = edits.length === 1 && edits[0]?.type !== 'unit';
  return fault && isOneValue ? explainWrongValue(context, harm, fault) : explainGuess(context, harm);
}

/** A program in a Pod may read its configuration again by itself, so that restart needs a trial. */
function explainMissingRestart(context: IncidentContext, fault: FaultComparison): Statement | undefined {
  const { verifier, work } = context;
  const [restart] = fault.restarts.filter(isRestart);
  if (!restart || fault.remaining.length > 0) return undefined;
  if (restart.method !== 'unit' && !tryWithinBudget(() => verifier.removesFinding(fault.restarts))) return undefined;

  const origin = traceReconfiguration({ task: verifier.task, work }, restart);
  return {
    kind: 'unfinished',
    key: signatureOf(restart),
    step: origin?.step,
    subjects: [restart.subject],
    where: namePlace(verifier, restart, [], true),
    what: [
      phrase('verdict.none', { state: describeState(verifier, restart) }),
      ...(origin ? describeOrigin(verifier, origin, restart) : []),
    ],
    typeRepair: () => typeRest(context, fault),
  };
}

/** The user has created an object in another namespace than that in which it is missing. */
function explainMove({ verifier, work, comparison }: IncidentContext): Statement | undefined {
  const { changes, needless, faults } = comparison;
  const differences = [...needless, ...faults.flatMap(({ remaining }) => remaining)];
  const missing = differences.filter((each) => findNamesake(changes, each));
  if (missing.length === 0) return undefined;

  const proof = testRepairs(verifier, [missing, ...listMoves(verifier, changes)], changes);
  return explainProof(verifier, work, proof, ({ edit }) => [
    phrase('verdict.none', { state: describeState(verifier, edit) }),
  ]);
}

/** What the solution writes too is no slip, and correcting a test Pod repairs nothing. */
function listStrayChanges({ changes, needless, faults }: SolutionComparison): Difference[] {
  const strays = [...needless, ...faults.flatMap(({ own }) => own)];
  return changes.filter(
    (change) => !change.subject.startsWith('Pod/') && strays.some((each) => isSameSubject(each, change)),
  );
}

/** A wrong namespace and a slip are corrected where they are. That need not lead to the solution, so it needs a gain. */
export function explainIncident(verifier: Verifier, work: Work): Statement | undefined {
  const comparison = compareWithSolution(verifier.task, work);
  const context = { verifier, work, comparison };
  const moved = explainMove(context);
  if (moved) return moved;

  const harm = findHarm(verifier, work, comparison);
  if (harm?.kind === 'guess') {
    // In a file that was replaced as a whole, one setting may be all that is wrong.
    const isRewritten = harm.edits.flatMap((edit) => (edit.type === 'lines' ? edit.mine : [])).length > maxEditedLines;
    const corrected = isRewritten && explainSlip(createTypist(verifier), work, harm.edits);
    return corrected || explainGuess(context, harm);
  }

  const statement = explainSlip(verifier, work, listStrayChanges(comparison)) ?? (harm && explainHarm(context, harm));
  return comparison.faults.reduce((found, fault) => found ?? explainMissingRestart(context, fault), statement);
}
