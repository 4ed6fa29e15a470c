// Proposes the fewest commands of the solution that make the failed checks pass, for work that no edit can do.
import { listStoredObjects } from '#cluster/storedObjects.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import type { BlameContext } from '../blame/index.ts';
import { isTarget, listScriptWriters } from '../blame/writers.ts';
import { needsEncodedValue } from '../compare/credentials.ts';
import { type Difference, isExtra, isPart, isRestart, isSameSubject, pathOf } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import {
  identifyObject,
  isReleaseRecord,
  objectsOf,
  parseObjectId,
  summarizeRelease,
  toWritten,
} from '../compare/objects.ts';
import { subtract } from '../compare/values.ts';
import { isAnswerFile } from '../files.ts';
import { isWait } from '../lines.ts';
import type { ScriptStep } from '../scripts.ts';
import { type Necessary, type ProvenRepair, tryWithinBudget, type Verifier } from '../verifier.ts';
import { addPreparation, listActions } from './preparation.ts';

export interface Repair {
  proof: ProvenRepair;
  /** The commands of the solution that follow the edits, without their preparation. */
  commands: readonly ScriptStep[];
}

/** What these programs write must not be edited by hand, even if that passes the checks. */
const tools = /^(helm|kubeadm|apt|apt-get|apt-mark|dpkg|etcd[uc]tl|openssl|kustomize)$/;

export function isWrittenByTool({ task, comparison }: BlameContext, edit: Difference): boolean {
  const { reference } = comparison;
  if (edit.type === 'release' || edit.type === 'package') return true;
  if (isRestart(edit))
    return !edit.host && reference.steps.some(({ effects }) => effects?.kubectl.some(({ verb }) => verb === 'drain'));
  if (isAnswerFile(task, edit)) return false;
  if (needsEncodedValue(edit) || pathOf(edit).at(-1) === 'helm.sh/chart') return true;
  const { programs = [], kubectl = [] } = listScriptWriters(reference, edit).at(-1)?.effects ?? {};
  return (
    programs.some(({ argv }) => tools.test(argv[0] ?? '')) ||
    kubectl.some(({ verb, options }) => ['rollout undo', 'kustomize'].includes(verb) || options.includes('kustomize'))
  );
}

/** Includes the waits that follow the last command. */
export function listLines(
  { task, comparison: { reference } }: BlameContext,
  commands: readonly ScriptStep[],
): string[] {
  const later = reference.steps.slice(reference.steps.findLastIndex((step) => commands.includes(step)) + 1);
  const next = later.find(({ line, effects }) => effects || isWait(line));
  const wait = next && /^sleep \d+$/.test(next.line) ? [next] : [];
  return [...addPreparation(task, reference, commands), ...wait].map(({ line }) => line);
}

/** The work probably has to continue at the first command that the user has not run, or whose effect is missing. */
function listCandidates({ task, attempts, comparison }: BlameContext, edits: readonly Difference[]): ScriptStep[][] {
  const { reference, differences } = comparison;
  const actions = listActions(task, reference);
  const omitted = actions.filter((step) => !attempts.hasRun(step));
  const missing = [
    ...subtract(differences, edits).filter(
      (each) => !isRestart(each) && (!isExtra(each) || comparison.isPending(each)),
    ),
    ...subtract(edits, differences),
  ];
  const writers = missing.flatMap((each) => listScriptWriters(reference, each));
  const [firstOmitted = -1, next = -1] = [omitted, writers].map((steps) =>
    actions.findIndex((step) => steps.includes(step)),
  );
  const from = (index: number): ScriptStep[] => (index < 0 ? [] : actions.slice(index));
  const isOnRoute = omitted.length < actions.length && edits.length === 0;
  return [
    ...(isOnRoute ? [from(firstOmitted), omitted] : []),
    ...[next, next - 1, firstOmitted, actions.length - 1, actions.length - 2, 0].map(from),
    actions.filter((step) => writers.includes(step)),
  ].filter(({ length }) => length > 0);
}

/** Returns commands that solve the task after these edits. Some of them may be needless. */
export const findCommands = (
  verifier: Verifier,
  context: BlameContext,
  edits: readonly Difference[] = [],
): ScriptStep[] | undefined =>
  listCandidates(context, edits).find((commands) => verifier.solves(edits, listLines(context, commands)));

/** Needless commands accuse nothing, so dropping them gets only this much work. */
const maxReductionWork = 100_000;

export function searchCommands(
  verifier: Verifier,
  context: BlameContext,
  edits: readonly Difference[] = [],
): Repair | undefined {
  let commands = findCommands(verifier, context, edits);
  if (!commands) return undefined;
  const budget = new WorkBudget(maxReductionWork);
  const repeated = commands.filter((step) => context.attempts.hasRun(step));
  for (const dropped of [repeated, ...commands.map((step) => [step])]) {
    const fewer: ScriptStep[] = subtract(commands, dropped);
    if (fewer.length > 0 && !budget.isSpent && tryWithinBudget(() => verifier.solves(edits, listLines(context, fewer))))
      commands = fewer;
  }
  const proof = verifier.prove(edits, listLines(context, commands));
  return proof && { proof, commands };
}

const toDeletion = (object: KubeObject): Difference => ({
  type: 'object',
  subject: identifyObject(object),
  mine: toWritten(object),
  reference: undefined,
});

/** Commands never undo work. These are ever larger sets of edits after which the solution's commands may work again. */
export function listUndoings(context: BlameContext): Difference[][] {
  const { task, work, comparison } = context;
  const { reference, differences, read, isPending } = comparison;
  const resets = differences.filter(({ type }) => type === 'bootstrap');
  if (resets.length > 0) return [resets];

  // `helm install` fails if the release exists.
  const releases = differences
    .filter((each) => each.type === 'release')
    .filter(({ mine, subject }) => mine && !summarizeRelease(objectsOf(task.start), subject))
    .map((each) => ({ ...each, reference: undefined, records: [] }));
  const own = differences.filter(
    (each) =>
      !isPending(each) &&
      (isPart(each) || read.includes(each)) &&
      !isAnswerFile(task, each) &&
      !isWrittenByTool(context, each),
  );
  const given = new Set(listStoredObjects(task.start).map(({ metadata }) => metadata.uid));
  const creations = reference.steps.flatMap(
    ({ effects }) => effects?.writes.filter(({ verb }) => verb === 'create') ?? [],
  );
  const deletions = listStoredObjects(work.state)
    .filter((object) => !given.has(object.metadata.uid) && object.kind !== 'Namespace' && !isReleaseRecord(object))
    .map(toDeletion)
    .filter((deletion) => creations.some((write) => isTarget(write, deletion)));

  // An object with an owner is not compared. It keeps the template that its owner had.
  const owned = deletions.filter(({ subject }) => !objectsOf(work.state).has(subject));
  const others = own.filter((each) => !deletions.some((deletion) => isSameSubject(deletion, each)));
  const sets = [
    [...own, ...owned],
    [...others, ...deletions],
  ].filter(({ length }) => length > 0);
  if (releases.length > 0) return [releases, []];

  // The solution's commands would overwrite the user's object, where an edit keeps its valid lines.
  return sets.toSpliced(own.some((each) => !each.host && isPart(each) && read.includes(each)) ? 1 : 0, 0, []);
}

const maxUndoTrials = 4;

/** Returns the places that the commands of a repair change, and whose present values fail a check. */
export function listNecessaryChanges(
  verifier: Verifier,
  { task, comparison }: BlameContext,
  { proof }: Repair,
): Necessary[] {
  const { state } = proof.trial.cluster;
  const { differences, isPending } = comparison;
  const isSamePlace = (a: Difference, b: Difference): boolean =>
    a.type === b.type && isSameSubject(a, b) && pathOf(a).join() === pathOf(b).join();
  const changes = listStateDifferences(task, verifier.state, state);
  const reversed = listStateDifferences(task, state, verifier.state);

  // A tool's own record comes first, then the user's changes, and then the work that is next in the solution.
  const rankOf = (edit: Difference): number => {
    if (edit.type === 'release') return -2;
    if (!isPending(edit) && !isAnswerFile(task, edit)) return -1;
    const isLikely = edit.type === 'package' || comparison.read.includes(edit);
    return (isLikely && listScriptWriters(comparison.reference, edit).at(-1)?.at) || Number.MAX_SAFE_INTEGER;
  };
  const ranks = new Map(differences.map((edit) => [edit, rankOf(edit)]));
  const candidates = subtract(differences, proof.edits)
    .filter((each) => !isRestart(each))
    .sort(
      (a, b) =>
        (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0) || Number(b.type === 'package') - Number(a.type === 'package'),
    )
    // An answer can depend on the time, so it is compared with the one that has passed.
    .flatMap((each) =>
      changes
        .filter((change) => isSamePlace(change, each))
        .slice(0, 1)
        .map((change) => (isAnswerFile(task, each) ? change : each)),
    );
  const listUndo = (edit: Difference): Difference[] =>
    reversed.filter((each) => {
      if (edit.type === 'release')
        return !each.host && parseObjectId(each.subject).namespace === parseObjectId(edit.subject).namespace;
      if (edit.type === 'lines' && each.type === 'lines' && each.reference.join() !== edit.mine.join()) return false;
      return isSamePlace(each, edit);
    });
  for (const edit of candidates.slice(0, maxUndoTrials)) {
    const found = tryWithinBudget(() => verifier.proveByUndoing(proof, edit, listUndo(edit)));
    if (found) return [found];
  }

  return [];
}
