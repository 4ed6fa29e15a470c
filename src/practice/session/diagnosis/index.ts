// Diagnoses failed checks: compares the user's state with the solution's, finds on a copy the smallest repair that passes,
// and traces it to the user's command, or to its absence.
import { groupBy } from '#lib/groupBy.ts';
import { fnv32, runCancelable, WorkBudget } from '#lib/sim/index.ts';
import { printable } from '#lib/formats/printable.ts';
import { isManualJob } from './redo.ts';
import { type CheckResult, checkStatusOf } from '../../labs/index.ts';
import { narrowAnswer } from './answers.ts';
import { findConcept, findConceptOfCommand } from './concepts.ts';
import { describeDifference, describeOrigin, findEvidence, nameCommand } from './describe.ts';
import { isRestart, listStateDifferences, signatureOf } from './differences.ts';
import { hidesFault } from './hidden.ts';
import { addFallback, adviseRetry, listInstructions } from './instructions.ts';
import { listStoredObjects } from './objects.ts';
import { findFailedAttempt, findLastFailure, isMistake, traceOrigin } from './origins.ts';
import { asCode, phrase } from './phrases.ts';
import { isSameSection, namePlace, sectionOf } from './places.ts';
import { findBreakingStep, findLostData, findViolatedCheck, listLostChecks } from './losses.ts';
import { findRepair, type Repair } from './repair.ts';
import { recordReference, type ScriptRun } from './scripts.ts';
import { describeSpecialCase } from './specialCases.ts';
import { BudgetSpent, type SearchGoal } from './search.ts';
import type { DiagnosedTask, Diagnosis, DiagnosisResult, Difference, Phrase, TracedDifference, Work } from './types.ts';

export interface DiagnosisOptions {
  /** In the units of `spendWork`. */
  maxWork: number;
  /** The run of the solution, if the caller has one. */
  solution?: ScriptRun;
  /** Receives the repair, for proofs. */
  onRepair?(repair: Repair): void;
}

/** A tool's own record explains more than the fields that it wrote, and a wrong value more than a missing or an extra one. */
function precedenceOf(difference: TracedDifference): number {
  const { origin, type, line, mine, reference } = difference;
  const isWrongValue = line === undefined ? mine !== undefined && reference !== undefined : mine.length > 0;
  // A wrong answer can follow from another mistake.
  const isOwnChange = !isRestart(difference) && !(type === 'file' && mine && reference);
  const signs = [
    'actual' in origin,
    type === 'release',
    isWrongValue && isOwnChange,
    isOwnChange,
    !isRestart(difference),
    true,
  ];
  return (isMistake(origin) ? 0 : signs.length) + signs.indexOf(true);
}

/** Returns the differences of each mistake, and then those of each piece of remaining work. */
function groupDifferences(traced: readonly TracedDifference[], repair: Repair): TracedDifference[][] {
  const actual = new Set(traced.flatMap(({ origin }) => ('actual' in origin ? signatureOf(origin.actual) : [])));
  const sorted = traced.toSorted((a, b) => precedenceOf(a) - precedenceOf(b));
  const keyOf = (each: TracedDifference): string => {
    const owner =
      sorted.find(
        ({ origin }) =>
          actual.has(signatureOf(each)) && 'actual' in origin && signatureOf(origin.actual) === signatureOf(each),
      ) ?? each;
    // One command of a tool writes many places, and one command that failed leaves many undone.
    const isOneCommand = repair.steps.length > 0 || ['refused', 'dryRun'].includes(owner.origin.kind);
    // One calculation gives the requests and limits of all containers.
    const section = /^resources,(requests|limits)$/.test(owner.path.slice(-3, -1).join())
      ? ['resources']
      : sectionOf(owner);
    return isOneCommand ? `command ${owner.origin.command}` : [owner.host, owner.subject, ...section].join();
  };
  return [...groupBy(sorted, keyOf).values()];
}

function describeGroup(
  task: DiagnosedTask,
  work: Work,
  repair: Repair,
  [first, ...rest]: readonly TracedDifference[],
): Phrase[] {
  const tool = /\b(kubeadm|helm|etcd[uc]tl|openssl)\b/.exec(repair.steps.map(({ line }) => line).join('\n'))?.[1];
  const job = repair.undone.find(({ mine }) => mine?.kind === 'Job' && isManualJob(mine));
  if (!first && job) return [phrase('staleJob', { subject: namePlace(work.state, job) })];
  if (!first) return [tool ? phrase('missingTool', { tool: asCode(tool) }) : phrase('missingStep')];
  if (tool && first.type === 'lines' && first.origin.kind === 'untouched')
    return [phrase('toolFile', { subject: namePlace(work.state, first), tool: asCode(tool) })];
  // Two sentences about the lines of one file, or about the output of one tool, say no more than one.
  const second =
    first.origin.kind === 'wrote' && first.line === undefined && repair.steps.length === 0 ? rest[0] : undefined;
  // The line that the user should have changed instead, unless finding it is the task.
  const intended =
    first.type === 'lines' && first.origin.kind === 'wrote' && repair.steps.length === 0 && !hidesFault(task.lab)
      ? rest.filter(({ origin }) => origin.kind === 'untouched').slice(0, 1)
      : [];
  return [
    describeDifference(task, work.state, first),
    ...(second && second.path.join() !== first.path.join() ? [describeDifference(task, work.state, second, true)] : []),
    ...describeOrigin(work, first),
    ...intended.map((each) => describeDifference(task, work.state, each, true)),
  ];
}

function explainRepair(goal: SearchGoal, work: Work, repair: Repair): Diagnosis {
  const { task, results } = goal;
  const { differences, isPending, reference } = repair.comparison;
  const context = { task, work, solution: reference.steps, differences, isPending, repaired: repair.differences };
  const listGroups = (repaired: readonly Difference[]): TracedDifference[][] =>
    groupDifferences(
      repaired.map((each) => ({ ...each, origin: traceOrigin({ ...context, repaired }, each) })),
      repair,
    );
  const [group = [], ...others] = listGroups(repair.differences);
  const shown = group.map((each) => narrowAnswer(task, work, each));
  const [first] = shown;
  const isUntouched = (first?.origin.kind ?? 'untouched') === 'untouched';
  const failure = isUntouched && repair.steps[0] ? findFailedAttempt(context, repair.steps[0]) : undefined;
  const isWrong = failure !== undefined || (first !== undefined && isMistake(first.origin));
  const title = printable(results[0]?.title ?? '');
  // A failed attempt to change the faulty object does not show that the user knows the faulty field.
  const isNextToFault = first?.origin.kind === 'misplaced' && isSameSection(first, first.origin.actual);
  const isHidden =
    hidesFault(task.lab) && !isNextToFault && !['wrote', 'notRestarted'].includes(first?.origin.kind ?? '');
  const lastFailure = isUntouched ? findLastFailure(context) : undefined;
  const special = first && describeSpecialCase(task, work, repair, [first, ...shown.slice(1)]);
  const what = [
    ...(isUntouched && !isHidden ? [phrase('next', { title })] : []),
    ...(special ? [...special, ...describeOrigin(work, first)] : describeGroup(task, work, repair, shown)),
    ...(lastFailure ? [phrase('lastFailed', { command: nameCommand(work, lastFailure) })] : []),
  ];
  const place = first?.origin.kind === 'substituted' ? first.origin.actual : first;
  const [compared = group] = listGroups(repair.replaced ?? []);
  const command = failure ?? first?.origin.command;
  const instructions = listInstructions(task, work.state, repair, shown);
  return {
    kind: !isWrong ? 'unfinished' : repair.isGuess ? 'probable' : 'mistake',
    key: String(fnv32(`${first ? signatureOf(first) : repair.steps.map(({ line }) => line).join()} ${isWrong}`)),
    checks: results.map(({ id }) => id),
    isHidden,
    where: place ? namePlace(work.state, place, sectionOf(place)) : phrase('subject.requirement', { title }),
    what: failure === undefined ? what : [phrase('failedStep', { command: nameCommand(work, failure) })],
    command,
    others: others.filter(([each]) => each && isMistake(each.origin)).length,
    concept: special || repair.isGuess ? undefined : findConcept(goal, work, repair, compared),
    repair: isWrong && command ? addFallback(task, repair, instructions, command) : instructions,
    evidence: first && findEvidence(work.state, first),
  };
}

function explainLoss(
  task: DiagnosedTask,
  work: Work,
  lost: CheckResult,
  results: readonly CheckResult[],
  command: number | undefined,
  data?: Phrase,
): Diagnosis {
  const named = nameCommand(work, command);
  const title = printable(lost.title);
  const line = work.steps[(command ?? 0) - 1]?.line;
  return {
    kind: 'irreversible',
    key: `lost ${lost.id}`,
    checks: results.map(({ id }) => id),
    isHidden: false,
    where: phrase('subject.requirement', { title }),
    what: data
      ? [data, phrase('origin.wrote', { command: named }), phrase('permanent')]
      : [phrase('irreversible', { title, command: named })],
    command,
    others: 0,
    concept: line === undefined || data ? undefined : findConceptOfCommand(task, line, lost.id),
    repair: [adviseRetry(command)],
    evidence: undefined,
  };
}

/** Without a repair, the command that broke a check which the solution never breaks is still worth knowing. */
function explainViolation(
  { task, results, budget }: SearchGoal,
  work: Work,
  solution: ScriptRun,
): Diagnosis | undefined {
  const broken = findViolatedCheck(task, solution, results);
  const command = broken && findBreakingStep(task, work, broken, budget);
  if (!broken || command === undefined) return undefined;
  const what = [phrase('violated', { title: printable(broken.title), command: nameCommand(work, command) })];
  return { ...explainLoss(task, work, broken, results, command), kind: 'probable', what };
}

function diagnoseFailures(
  task: DiagnosedTask,
  work: Work,
  results: readonly CheckResult[],
  budget: WorkBudget,
  options: DiagnosisOptions,
): Diagnosis | undefined {
  const { lab } = task;
  const [lost] = listLostChecks(task, work.state, results);
  if (lost) return explainLoss(task, work, lost, results, findBreakingStep(task, work, lost, budget));
  const solution = options.solution ?? recordReference(task, lab.solution);
  const data = findLostData(task, work, solution.state, results);
  if (data && results[0]) return explainLoss(task, work, results[0], results, data.command, data.what);
  const failed = lab.checks.filter(({ id }) => results.some((result) => result.id === id));
  const goal = {
    task,
    state: work.state,
    failed,
    results,
    passing: lab.checks.filter((spec) => !failed.includes(spec)),
    budget,
    trials: new Map(),
  };
  const repair = findRepair(goal, solution);
  if (!repair) return explainViolation(goal, work, solution);
  if (repair.differences.length + repair.steps.length === 0) return undefined;
  options.onRepair?.(repair);
  return explainRepair(goal, work, repair);
}

/** Terminating objects are not compared, so removing a finalizer leaves no difference. Pods disappear by themselves. */
function hasCompletedDeletion({ start }: DiagnosedTask, { state }: Work): boolean {
  const uids = new Set(listStoredObjects(state).map(({ metadata }) => metadata.uid));
  return listStoredObjects(start).some(
    ({ metadata }) => metadata.deletionTimestamp && metadata.finalizers?.length && !uids.has(metadata.uid),
  );
}

/** `results` are those of the user's present state. */
export function diagnose(
  task: DiagnosedTask,
  work: Work,
  results: readonly CheckResult[],
  options: DiagnosisOptions,
): DiagnosisResult {
  const failed = results.filter((result) => checkStatusOf(result) === 'failed');
  const budget = new WorkBudget(options.maxWork);
  try {
    const diagnosis =
      failed.length > 0 ? runCancelable(() => diagnoseFailures(task, work, failed, budget, options)) : undefined;
    const isIdle =
      diagnosis === undefined ||
      (diagnosis.kind === 'unfinished' && diagnosis.what.every(({ key }) => !/^(origin\.|lastFailed)/.test(key)));
    const hasStarted =
      !isIdle ||
      hasCompletedDeletion(task, work) ||
      listStateDifferences(task, work.state, task.start).some((each) => !isRestart(each));
    return { diagnosis: hasStarted ? diagnosis : undefined, hasStarted, isComplete: !budget.isSpent };
  } catch (error) {
    if (error instanceof BudgetSpent) return { diagnosis: undefined, hasStarted: true, isComplete: false };
    throw error;
  }
}
