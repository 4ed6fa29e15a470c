// Diagnoses failed checks. `search/` proposes repairs, the verifier tests them on copies, `blame/` finds the commands in
// the record, and `explain/` states what has been proved. The repair that is displayed is typed on a copy first.

import { listStoredObjects } from '#cluster/storedObjects.ts';
import { fnv32, runCancelable, WorkBudget } from '#lib/sim/index.ts';
import { type CheckResult, checkStatusOf, sortFailures } from '../labs/index.ts';
import { pauseClientLoops } from '../runner/clientLoops.ts';
import { Attempts, isAttempt } from './blame/attempts.ts';
import type { BlameContext } from './blame/index.ts';
import { listScriptWriters } from './blame/writers.ts';
import { listStateDifferences, listUserChanges } from './compare/index.ts';
import { explainMissingNamespace } from './explain/namespace.ts';
import {
  describeFinding,
  explainIrreversible,
  observe,
  observeHarm,
  observeWrongNamespace,
} from './explain/observed.ts';
import { explainOwnChanges } from './explain/ownChanges.ts';
import { explainRepair, typeProvenRepair } from './explain/proven.ts';
import { measureSlipGain } from './explain/slipGain.ts';
import type { Statement } from './explain/statement.ts';
import { explainUnapplied } from './explain/unapplied.ts';
import { parseDocuments } from './files.ts';
import { explainIncident } from './incident/explain.ts';
import { findStepNumber } from './ownSteps.ts';
import { phrase } from './phrases.ts';
import { createTypist, listRepairSteps } from './repair/index.ts';
import { adviseRetry } from './repair/retry.ts';
import { recordReference, type ScriptRun } from './scripts.ts';
import { compareWith } from './search/comparison.ts';
import { RepairSearch } from './search/index.ts';
import { findIrreversibleCheck } from './search/irreversible.ts';
import { prepares } from './search/preparation.ts';
import { nameRequirement } from './text/requirements.ts';
import { type TaskDocs, teach } from './text/teaching.ts';
import { withInputs } from './trial.ts';
import type { DiagnosedTask, Diagnosis, DiagnosisResult, RepairStep, Work } from './types.ts';
import { waitFor } from './typing.ts';
import { type TypedRepair, tryWithinBudget, Verifier, waits } from './verifier.ts';

export interface DiagnosisOptions {
  /** In the units of `spendWork`. */
  maxWork: number;
  /** For a check, which shows no repair, and rather says nothing than less than a longer search would. */
  isQuick?: boolean;
  /** Diagnoses a task in which the user has changed nothing, too. */
  includesStart?: boolean;
  /** The run of the solution, if the caller has one. */
  solution?: ScriptRun;
  /** Without them, the diagnosis names no passage. */
  docs?: TaskDocs;
}

type Failures = readonly [CheckResult, ...CheckResult[]];

function typeCommands(verifier: Verifier, context: BlameContext, results: Failures): TypedRepair | undefined {
  const searcher = verifier.hasStoppedEarly ? createTypist(verifier) : verifier;
  const repair = tryWithinBudget(() => new RepairSearch(searcher, context, results).withCommands());
  return repair && typeProvenRepair(verifier, context, repair);
}

function searchMistake(
  verifier: Verifier,
  context: BlameContext,
  results: Failures,
  isQuick: boolean,
): Statement | undefined {
  const search = new RepairSearch(verifier, context, results);
  const repair = tryWithinBudget(() => search.find());
  if (isQuick && !repair?.proof.necessary.length && !verifier.mayContinue())
    return observeWrongNamespace(context, results) ?? observeHarm(context, results);

  // Narrowing down a large manifest can spend the budget before the solution's commands are tried.
  if (!repair && verifier.hasStoppedEarly)
    return { ...observe(context, results), typeRepair: () => typeCommands(verifier, context, results) };
  if (!repair) return observe(context, results);
  if (repair.proof.edits.length + repair.commands.length === 0) {
    return {
      kind: 'unfinished',
      key: 'wait',
      where: nameRequirement(verifier.task, results[0]),
      what: [phrase('waiting')],
      typeRepair: () => createTypist(verifier).proveTyped([waitFor(waits.long)]),
    };
  }

  const proven = explainRepair(verifier, { ...context, comparison: repair.comparison }, repair);
  // The user's own slip comes before a hidden fault, and the same repair corrects both.
  const misplaced = proven.isHidden ? observeWrongNamespace(context, results) : undefined;
  const statement = misplaced ? { ...misplaced, typeRepair: () => proven.typeRepair?.() } : proven;
  // A user cannot type every edit, such as that of a certificate.
  const typeRepair = () =>
    statement.typeRepair?.() ?? (repair.commands.length === 0 ? typeCommands(verifier, context, results) : undefined);
  const what = statement.subjects?.length
    ? statement.what
    : statement.what.toSpliced(1, 0, describeFinding(results[0]));
  return { ...statement, what, typeRepair };
}

/** The oldest mistake comes first, unless it is in the input of the later one, or correcting that repairs everything. */
function isEarlierMistake({ steps }: Work, found: Statement | undefined, { step, unexplained }: Statement): boolean {
  if (found?.kind !== 'mistake' || !found.step || !step || !unexplained) return false;
  return steps.indexOf(found.step) < steps.indexOf(step) && !prepares(found.step, [step]);
}

function explainFailures(
  verifier: Verifier,
  context: BlameContext,
  results: Failures,
  isQuick = false,
): Statement | undefined {
  const lost = findIrreversibleCheck(verifier.task, verifier.state, results);
  if (lost) return explainIrreversible(context, lost, results);

  const unapplied = tryWithinBudget(() =>
    explainUnapplied(verifier, context.work, context.comparison.reference, isQuick),
  );
  if (unapplied) return unapplied;

  const found = searchMistake(verifier, context, results, isQuick);

  // The search compares states, in which a command in the wrong namespace can look like any other mistake.
  const prover = isQuick ? verifier : createTypist(verifier);
  const unscoped = tryWithinBudget(() => explainMissingNamespace(prover, context));
  if (!unscoped || isEarlierMistake(context.work, found, unscoped)) return found;
  if (found?.slip?.kind === 'namespace')
    return {
      ...found,
      correction: { ...found.correction, gain: Math.max(unscoped.gain ?? 0, found.correction?.gain ?? 0) },
    };

  // The corrected line can end in a command that fails, such as a `grep` without a match.
  return { ...unscoped, typeRepair: () => unscoped.typeRepair?.() ?? found?.typeRepair?.() };
}

function createBlameContext(
  { task }: Verifier,
  work: Work,
  results: Failures,
  options: DiagnosisOptions,
): BlameContext {
  const solution = options.solution ?? recordReference(task, task.lab.solution);
  const comparison = compareWith(task, work.state, results, solution);
  return { task, work, comparison, attempts: new Attempts(task, work, solution) };
}

/** A lab with steps has no record to go back in. */
function typeRepairOrRetry(task: DiagnosedTask, work: Work, statement: Statement, solution?: ScriptRun): RepairStep[] {
  const { isPermanent, step, typeRepair } = statement;
  const typed = typeRepair?.();
  return listRepairSteps(typed || task.lab.steps || !isPermanent ? typed : adviseRetry(task, work, step, solution));
}

const findSolutionLine = ({ commands = [], edit }: Statement, solution: ScriptRun): string | undefined =>
  (commands[0] ?? (edit && listScriptWriters(solution, edit)[0]))?.line;

function hasChanges(task: DiagnosedTask, { state }: Work): boolean {
  const uids = new Set(listStoredObjects(state).map(({ metadata }) => metadata.uid));
  // Terminating objects are not compared, so removing a finalizer leaves no difference.
  const hasCompletedDeletion = listStoredObjects(task.start).some(
    ({ metadata }) => metadata.deletionTimestamp && metadata.finalizers?.length && !uids.has(metadata.uid),
  );
  return hasCompletedDeletion || listUserChanges(task, state).length > 0;
}

/** A scratch file can be a manifest that was not applied, or a file that a check expects elsewhere. */
function mayHaveDraft(task: DiagnosedTask, { state }: Work, results: Failures): boolean {
  const expectsFile = results.some(({ inputs }) => inputs?.files.length);
  return listStateDifferences(task, state, task.start).some(
    (each) => each.type === 'file' && (expectsFile || parseDocuments(each.mine?.text ?? '').length > 0),
  );
}

/** `results` are those of the user's present state. */
export function diagnose(
  task: DiagnosedTask,
  work: Work,
  results: readonly CheckResult[],
  options: DiagnosisOptions,
): DiagnosisResult {
  const { lab } = task;
  const failed = results.filter((result) => checkStatusOf(result) === 'failed');
  const [first, ...rest] = withInputs(task, work.state, sortFailures(failed));
  if (!first) return { diagnosis: undefined, hasStarted: true, isComplete: true };

  const isChanged = options.includesStart || hasChanges(task, work);
  if (!isChanged && !work.steps.some(isAttempt) && !mayHaveDraft(task, work, [first, ...rest]))
    return { diagnosis: undefined, hasStarted: false, isComplete: true };

  const failures: Failures = [first, ...rest];
  const checks = failed.map(({ id }) => id);
  const verifier = Verifier.of(
    task,
    lab.incident ? pauseClientLoops(work.state) : work.state,
    new WorkBudget(options.maxWork),
    failures,
  );
  return runCancelable(() => {
    const usesSolution = !lab.incident && !lab.steps && lab.solution.trim() !== '';
    const context = usesSolution ? createBlameContext(verifier, work, failures, options) : undefined;
    const comparison = context?.comparison;
    const statement = context
      ? explainFailures(verifier, context, failures, options.isQuick)
      : (tryWithinBudget(() => explainUnapplied(verifier, work)) ??
        (lab.incident
          ? explainIncident(verifier, work)
          : explainOwnChanges(verifier, work, failures, options.isQuick)));
    const isComplete = !verifier.hasStoppedEarly;
    const hasTried = (statement?.step ?? statement?.slip ?? context?.attempts.listRelevantFailures()[0]) !== undefined;
    const hasStarted = isChanged || hasTried;
    if (!statement || !hasStarted) return { diagnosis: undefined, hasStarted, isComplete };

    const { kind, key, where, what, step, isHidden = false, subjects = [], others = 0, concept, evidence } = statement;
    const correction = options.isQuick ? undefined : statement.typeCorrection?.();
    const typeSteps = (): RepairStep[] =>
      correction ? listRepairSteps(correction) : typeRepairOrRetry(task, work, statement, comparison?.reference);
    const repair = options.isQuick ? [] : typeSteps();
    const needsSolution = comparison && !options.isQuick && repair.length === 0;
    const solutionLine = needsSolution && findSolutionLine(statement, comparison.reference);
    const diagnosis: Diagnosis = {
      kind,
      checks,
      where,
      what,
      isHidden,
      subjects,
      others,
      concept,
      evidence,
      ...(statement.unexplained && { unexplained: statement.unexplained }),
      key: String(fnv32(key)),
      ...(statement.isGuess && { isGuess: true }),
      ...(statement.isTraced && { isTraced: true }),
      ...(statement.lacksOnlyAnswers && { lacksOnlyAnswers: true }),
      ...(statement.slip && { slip: statement.slip }),
      ...(statement.gain && { gain: statement.gain }),
      command: findStepNumber(work, step),
      repair,
      ...(solutionLine && { solutionLine }),
      ...(statement.typeCorrection && !correction && { needsWay: true }),
      ...teach({ task, state: work.state, results: failures, docs: options.docs, comparison }, statement),
    };
    const slipGain = context && measureSlipGain(context, results, statement);
    return { diagnosis: { ...diagnosis, ...(slipGain !== undefined && { slipGain }) }, hasStarted, isComplete };
  });
}
