// Chooses the experiments that find a repair: differences first, and the solution's commands where those fail.
import { deepEqual, isObject } from '#lib/json.ts';
import { createAgain } from './redo.ts';
import { listCorrections } from './corrections.ts';
import { isRestart, listStateDifferences, objectsOf, readObject, signatureOf } from './differences.ts';
import { isAnswerFile, isFileCheck } from './files.ts';
import { summarizeRelease } from './objects.ts';
import { baseNameOf, findWriter, findWritingLine, isSubstitute } from './origins.ts';
import { recordReference, type ScriptRun, type ScriptStep } from './scripts.ts';
import {
  type Comparison,
  compareWith,
  type EditRepair,
  type SearchGoal,
  searchEdits,
  tryEdits,
  tryWithinBudget,
} from './search.ts';
import { searchSteps } from './steps.ts';
import { applyDifferences, listStaticReaders, passesChecks } from './trial.ts';
import type { DiagnosedTask, Difference } from './types.ts';

export interface Repair {
  /** `partial` repairs only the first failed check, and `none` has only a difference that the checks read. */
  proof: 'edit' | 'steps' | 'partial' | 'none';
  /** No trial has shown that `differences` are what the checks reject. */
  isGuess?: boolean | undefined;
  comparison: Comparison;
  differences: readonly Difference[];
  recreated: readonly string[];
  /** The commands that make the repair, after the differences in `undone`. Empty if the user edits the places. */
  steps: readonly ScriptStep[];
  undone: readonly Difference[];
  /** The repair with the solution's values, if `differences` correct the user's own instead. */
  replaced?: readonly Difference[] | undefined;
}

/** What these programs write must not be edited by hand, even if that passes the checks. */
const tools =
  /\b(helm (install|upgrade|rollback|uninstall|template)|kubeadm(?!-)|apt(-get|-mark)?|dpkg|etcd[uc]tl|openssl|apply -k|kustomize|rollout undo)\b/;

function isWrittenByTool(task: DiagnosedTask, reference: ScriptRun, difference: Difference): boolean {
  const { type, host, subject } = difference;
  if (type === 'release' || type === 'package') return true;
  if (type === 'lines' && /client-(certificate|key)-data: /.test(difference.reference.join())) return true;
  if (type === 'pods') return reference.steps.some((step) => step.loadBefore() && /\bkubectl drain\b/.test(step.line));
  if (isRestart(difference) || isAnswerFile(task, host, subject)) return false;
  const line = findWritingLine(reference, difference);
  return tools.test(line.split('\n')[0] ?? '') && !(type !== 'file' && line.includes(subject));
}

/** Whether a repair replaces the user's approach, so that a smaller one may exist on the user's own route. */
function isCoarse({ differences }: EditRepair, { isPending }: Comparison): boolean {
  const hasTwin = ({ subject }: Difference): boolean =>
    differences.some(
      (other) => other.type === 'object' && !other.mine && baseNameOf(other.subject) === baseNameOf(subject),
    );
  const own = differences.filter(
    (each) => !isPending(each) && (each.type === 'field' || (each.type === 'object' && !hasTwin(each))),
  );
  const removesPart = ({ mine, line }: Difference): boolean => line === undefined && [mine].flat().some(isObject);
  const isPaired = own.some(({ counterpart, path }) => counterpart !== undefined && path[0] === 'roleRef');
  return (
    differences.filter((each) => !isRestart(each)).length > 1 && (own.length > 2 || isPaired || own.some(removesPart))
  );
}

/** Whether a repair adds to an entry of a list what the user wrote as an entry of its own. */
const repeatsEntry = ({ differences }: EditRepair, { read }: Comparison): boolean =>
  differences.some(({ subject, path, reference }) =>
    read.some(
      (extra) =>
        extra.subject === subject &&
        deepEqual([extra.path.slice(0, -1), extra.mine], [path.slice(0, -2), { [String(path.at(-1))]: reference }]),
    ),
  );

const measureRepair = ({ differences }: EditRepair): number =>
  differences.reduce((size, each) => size + JSON.stringify([each.mine, each.reference]).length, 0);

const maxOtherRoutes = 3;

/** Tries to correct what the user wrote, instead of replacing it with the solution's way. */
function correctOwnWork(goal: SearchGoal, comparison: Comparison, edits: EditRepair | undefined): Repair | undefined {
  const written = [...new Set([...(edits?.differences ?? []), ...comparison.read])].filter(
    (each) => !comparison.isPending(each),
  );
  const restarts = edits?.differences.filter(isRestart) ?? [];
  const found = tryWithinBudget(() => tryEdits(goal, listCorrections(goal.task, goal.state, written), restarts));
  return found && { proof: 'edit', comparison, ...found, steps: [], undone: [], replaced: edits?.differences };
}

/** Adds the removal of a field with which the user tried to do the same as the repair, if the task passes without it. */
function addSubstitute(goal: SearchGoal, { differences, isPending }: Comparison, edits: EditRepair): EditRepair {
  const missing = edits.differences.filter(isPending);
  const substitutes = differences.filter(
    (extra) =>
      !isPending(extra) && !edits.differences.includes(extra) && missing.some((each) => isSubstitute(each, extra)),
  );
  return tryWithinBudget(() => tryEdits(goal, substitutes.slice(0, 1), edits.differences, true)) ?? edits;
}

/** Looks for a smaller repair in the differences from the other correct scripts. */
function searchOtherRoutes(
  goal: SearchGoal,
  first: Comparison,
  edits: EditRepair | undefined,
): [Comparison, EditRepair | undefined] {
  let best: [Comparison, EditRepair | undefined] = [first, edits];
  for (const script of Object.values(goal.task.lab.also)
    .filter((text) => !text.includes('# Proof only:'))
    .slice(0, maxOtherRoutes)) {
    if (goal.budget.isSpent || (best[1] && !isCoarse(best[1], best[0]))) break;
    const comparison = compareWith(goal, recordReference(goal.task, script));
    if (edits && comparison.differences.length >= first.differences.length) continue;
    const found = tryWithinBudget(() => searchEdits(goal, comparison));
    if (found && (!best[1] || measureRepair(found) < measureRepair(best[1]))) best = [comparison, found];
  }
  return best;
}

/** Commands never undo extra work, so that is removed first if they fail alone. */
function repairWithSteps(goal: SearchGoal, comparison: Comparison, edits: EditRepair | undefined): Repair | undefined {
  const { task } = goal;
  const { reference, isPending } = comparison;
  const manual = (edits?.differences ?? comparison.differences).filter(
    (each) => !isPending(each) && !isWrittenByTool(task, reference, each),
  );
  // `helm install` fails if the release exists.
  const installed = comparison.differences
    .filter((each) => each.type === 'release' && each.mine && !summarizeRelease(objectsOf(task.start), each.subject))
    .map((each) => ({ ...each, reference: undefined }));
  const search = (undone: readonly Difference[]) =>
    undone.length > 0 ? searchSteps(goal, comparison, undone) : undefined;
  const found = search(installed) ?? searchSteps(goal, comparison) ?? search(manual);
  if (!found) return undefined;
  const { steps, undone } = found;
  const remaining = new Set(listStateDifferences(task, found.state, reference.state).map(signatureOf));
  const removed = comparison.differences.filter((each) => !remaining.has(signatureOf(each)));
  const releases = removed.filter(({ type }) => type === 'release');
  // An answer can depend on the time, so it is compared with the one that has passed.
  const answers = listStateDifferences(task, goal.state, found.state).filter(({ host, subject }) =>
    isAnswerFile(task, host, subject),
  );
  // A mistake comes first, and then the work that is next.
  const rankOf = (each: Difference): number => (isPending(each) ? (findWriter(reference, each) ?? 0) : -1);
  const read = removed.filter((each) => comparison.read.includes(each) && !isAnswerFile(task, each.host, each.subject));
  const candidates = [
    // A search that ran out of budget can keep needless commands, whose objects are not missing.
    ...(goal.budget.isSpent && goal.failed.every(isFileCheck) ? answers : []),
    ...read.filter((each) => !isRestart(each)).sort((a, b) => rankOf(a) - rankOf(b)),
    ...answers,
    ...read,
    ...removed.filter((each) => !isRestart(each)),
  ];
  const differences = [
    ...releases,
    ...(edits?.differences.filter(({ type }) => type !== 'pods') ?? candidates.slice(0, 1)),
  ];
  return { proof: 'steps', comparison, differences, recreated: [], steps, undone };
}

/** Corrects these differences, and then runs the commands that could not have their effect before. */
function redoAfter(goal: SearchGoal, comparison: Comparison, undone: readonly Difference[]): Repair | undefined {
  if (undone.length === 0) return undefined;
  const steps = tryWithinBudget(() => searchSteps(goal, comparison, undone, true))?.steps;
  const base = { comparison, differences: undone, recreated: [], undone };
  if (steps) return { proof: 'steps', ...base, steps };
  return goal.budget.isSpent ? { proof: 'partial', ...base, steps: [] } : undefined;
}

/** Commands that ran with a wrong configuration file may have to be repeated, so its edit repairs only the first check. */
function repairConfiguration(goal: SearchGoal, comparison: Comparison): Repair | undefined {
  const own = comparison.read.filter(
    (each) => !comparison.isPending(each) && listStaticReaders(goal.state, each).length > 0,
  );
  if (own.length === 0 || goal.failed.length < 2) return undefined;
  const found = tryEdits({ ...goal, failed: goal.failed.slice(0, 1), passing: [] }, own.slice(0, 2), []);
  return found && !tryEdits(goal, found.differences, []) ? redoAfter(goal, comparison, found.differences) : undefined;
}

const maxProbableDifferences = 5;

/** Without a repair for all checks, one for the first of them still shows a mistake. */
function repairPartly(goal: SearchGoal, comparison: Comparison): Repair | undefined {
  const base = { comparison, steps: [], undone: [] };
  const partial =
    goal.failed.length > 1 || goal.passing.length > 0
      ? searchEdits({ ...goal, failed: goal.failed.slice(0, 1), passing: [] }, comparison)
      : undefined;
  if (partial?.differences.length) return { proof: 'partial', ...base, ...partial };
  const [first] = comparison.read;
  if (!first || comparison.read.length > maxProbableDifferences || comparison.isPending(first)) return undefined;
  // A value that the solution has generated, such as a key, is no better than the user's.
  const { lab, start } = goal.task;
  const known = `${lab.task} ${lab.solution} ${JSON.stringify(readObject(start, first))}`;
  if (typeof first.mine === 'string' && typeof first.reference === 'string' && !known.includes(first.reference))
    return undefined;
  // An object can be missing for many reasons, such as the restore of another snapshot.
  if (first.type === 'object' && !first.mine) return undefined;
  // The solution of a user's own lab may be wrong.
  if (!passesChecks(goal.task, applyDifferences(comparison.reference.state, goal.state, []).cluster, goal.failed, true))
    return undefined;
  return { proof: 'none', isGuess: true, ...base, differences: [first], recreated: [] };
}

/** A partial repair names the mistake better than the deletion of a whole object does. */
function repairWithoutEdits(goal: SearchGoal, comparison: Comparison): Repair | undefined {
  const partial = repairPartly(goal, comparison);
  const redone = tryWithinBudget(() => createAgain(goal, comparison));
  if (!redone) return partial;
  const { steps, undone } = redone;
  return { comparison, differences: [], ...partial, proof: 'steps', recreated: [], steps, undone };
}

/** A join or a rollback cannot be repeated, and keeps no record of the fields that it wrote, so an edit is as good. */
function mayEdit({ reference }: Comparison, difference: Difference): boolean {
  const line = findWritingLine(reference, difference);
  return difference.type === 'field' && (difference.subject.startsWith('Node/') || /\brollout undo\b/.test(line));
}

/** Throws `BudgetSpent`. The repair has no differences and no steps if the checks pass after a short wait. */
export function findRepair(goal: SearchGoal, solution: ScriptRun): Repair | undefined {
  const first = compareWith(goal, solution);
  const reset = redoAfter(
    goal,
    first,
    first.differences.filter(({ type }) => type === 'bootstrap'),
  );
  if (reset) return reset;
  // Trials with the many files and objects of a release or a package are slow, and no repair for the user.
  const isToolWork = first.differences.some(
    (each) => each.type === 'release' || (each.type === 'package' && first.isPending(each)),
  );
  const withTools = isToolWork ? repairWithSteps(goal, first, undefined) : repairConfiguration(goal, first);
  if (withTools) return withTools;
  const smallest = searchEdits(goal, first);
  const direct = smallest && addSubstitute(goal, first, smallest);
  const needsTool = (comparison: Comparison, edits: EditRepair | undefined): boolean =>
    edits?.differences.some((each) => isWrittenByTool(goal.task, comparison.reference, each)) ?? true;
  const mayBeSmaller = direct !== undefined && !needsTool(first, direct) && isCoarse(direct, first);
  const corrected = (mayBeSmaller || !direct || repeatsEntry(direct, first)) && correctOwnWork(goal, first, direct);
  if (corrected) return corrected;
  const [comparison, edits] = mayBeSmaller ? searchOtherRoutes(goal, first, direct) : [first, direct];
  if (edits && !needsTool(comparison, edits)) return { proof: 'edit', comparison, ...edits, steps: [], undone: [] };
  const withSteps = direct
    ? tryWithinBudget(() => repairWithSteps(goal, first, direct))
    : !isToolWork && repairWithSteps(goal, first, direct);
  if (withSteps) return withSteps;
  const [other, found] = direct ? [first, direct] : searchOtherRoutes(goal, first, undefined);
  if (!found) return repairWithoutEdits(goal, first);
  const base = { comparison: other, ...found, steps: [], undone: [] };
  if (!needsTool(other, found) || (!goal.budget.isSpent && found.differences.every((each) => mayEdit(other, each))))
    return { proof: 'edit', ...base };
  const writers = new Set(found.differences.map((each) => findWriter(other.reference, each)));
  const steps = other.reference.steps.filter((_, i) => writers.has(i + 1));
  return { proof: steps.length > 0 ? 'partial' : 'edit', ...base, steps };
}
