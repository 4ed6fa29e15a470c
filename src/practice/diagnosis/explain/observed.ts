// Without a repair, a diagnosis only observes: the failed check, the user's changes to what it reads, and failed commands.

import { listStoredObjects } from '#cluster/storedObjects.ts';
import type { ObjectTarget, ProgramRun } from '#lib/effects.ts';
import { printable } from '#lib/formats/printable.ts';
import { shortenText } from '../../labs/checks/differences.ts';
import { coversObject } from '../../labs/checks/inputs.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import { protects } from '../../labs/grade.ts';
import { type CheckResult, isQuickCheck } from '../../labs/index.ts';
import { findUnparsedManifest, isAttemptAt, wouldWrite } from '../blame/failures.ts';
import { type BlameContext, traceOrigin, traceWriter } from '../blame/index.ts';
import { isMissing, signatureOf } from '../compare/difference.ts';
import { isAnswerFile } from '../files.ts';
import { hidesCauseOf } from '../hidden.ts';
import { listReadObjects, readsSubject } from '../inputs.ts';
import { locateSlip } from '../ownSteps.ts';
import { phrase } from '../phrases.ts';
import { forkCluster } from '../scripts.ts';
import { findBreakingStep } from '../search/irreversible.ts';
import { describeFailure, describeOrigin, nameStep, narrowToWriter } from '../text/origins.ts';
import { namePlace } from '../text/places.ts';
import { citeRequirement, nameRequirement } from '../text/requirements.ts';
import { describeState } from '../text/states.ts';
import { describeWrongNamespace } from '../text/verdicts.ts';
import { listFailures } from '../trial.ts';
import type { Phrase, Work, WorkStep } from '../types.ts';
import { describeMisplacement } from './slipKinds.ts';
import type { Statement } from './statement.ts';

interface Observation {
  step: WorkStep;
  what: Phrase[];
}

/** A check that has failed since this step. */
interface Violation {
  result: CheckResult;
  step: WorkStep;
}

const maxObservations = 3;
const maxFindingLength = 200;

/** Keeps one observation for each step, oldest first. */
const sortObservations = ({ steps }: Work, all: readonly Observation[]): Observation[] =>
  steps.flatMap((step) => all.find((each) => each.step === step) ?? []).slice(0, maxObservations);

/** Only the failures that would have written what the check reads. If it reads no difference itself, any may be its cause. */
function observeFailures(context: BlameContext, results: readonly CheckResult[]): Observation[] {
  const { task, work, attempts, comparison } = context;
  const read = comparison.differences.filter((each) => readsSubject({ task, state: work.state, results }, each));
  const places = read.length > 0 ? read : comparison.differences;
  const isRelated = (step: WorkStep): boolean => places.some((edit) => wouldWrite(context, step, edit));

  return attempts
    .listRelevantFailures(true)
    .filter(isRelated)
    .map((step) => ({ step, what: [describeFailure(step)] }));
}

export function describeFinding({ findings: [finding] }: CheckResult): Phrase {
  const quote = (text = ''): string =>
    shortenText(printable(text).replace(/\s+/g, ' '), maxFindingLength).replace(/\.$/, '');
  return phrase('observed.finding', { expected: quote(finding?.expected), found: quote(finding?.found) });
}

function observeChanges({ task, work, comparison }: BlameContext, results: readonly CheckResult[]): Observation[] {
  const view = { task, state: work.state, results };
  return comparison.differences.flatMap((change) => {
    // Without a proof, the mode or the binary content of a file says nothing.
    if (change.type === 'file' && change.mine && change.reference && !isAnswerFile(task, change)) return [];
    const origin = readsSubject(view, change) && !comparison.isPending(change) ? traceWriter(work, change) : undefined;
    if (!origin?.step) return [];
    const state = phrase('verdict.none', { state: describeState(view, change) });
    return { step: origin.step, what: [state, ...describeOrigin(view, origin, change)] };
  });
}

/** Finds a failed check that passes at the start and after each command of the solution. */
function findViolation(
  { task, work, comparison }: BlameContext,
  results: readonly CheckResult[],
): Violation | undefined {
  const states = [...new Set([task.start, ...comparison.reference.steps.map(({ after }) => after)])];
  const check = task.lab.checks
    .filter(
      (spec) =>
        (isQuickCheck(spec) || (spec.kind === 'host' && protects(spec))) && results.some(({ id }) => id === spec.id),
    )
    .find((spec) => states.every((state) => listFailures(task, forkCluster(state), [spec]).length === 0));
  const step = check && findBreakingStep(task, work, check);
  const result = results.find(({ id }) => id === check?.id);
  return step && result && { result, step };
}

function describeViolation(context: BlameContext, { result, step }: Violation, isNamed = false): Phrase {
  const isRead = (target: ObjectTarget): boolean =>
    listReadObjects([result]).some((input) => coversObject({ ...input, selector: undefined }, target));
  const mayWrite = ({ objectsWritten, verb }: ProgramRun) =>
    objectsWritten?.some(isRead) || verb === 'delete' || verb === 'drain';
  // A deletion or a change on a host also affects objects for which it makes no request.
  const writer = step.effects?.filesWritten.length ? step : narrowToWriter(step, mayWrite);
  const params = { step: nameStep(writer) };
  return isNamed ? phrase('observed.sameSince', params) : citeRequirement(context.task, 'since', result, params);
}

/** States only what the user has broken, which needs no search and reveals no hidden fault. */
export function observeHarm(context: BlameContext, results: readonly CheckResult[]): Statement | undefined {
  const violation = findViolation(context, results);
  if (!violation) return undefined;
  const { result, step } = violation;
  const what = [describeViolation(context, violation), describeFinding(result)];
  const where = nameRequirement(context.task, result);
  return { kind: 'probable', key: `observed ${result.id}`, step, where, what, isPermanent: true };
}

function hasLostVolume({ task, work }: BlameContext): boolean {
  const uids = listStoredObjects(work.state, 'PersistentVolume').map(({ metadata }) => metadata.uid);
  return listStoredObjects(task.start, 'PersistentVolume').some(({ metadata }) => !uids.includes(metadata.uid));
}

/** A check that finds its object in another namespace needs no repair as proof. The user has named that object, so it is no secret. */
export function observeWrongNamespace(context: BlameContext, results: readonly CheckResult[]): Statement | undefined {
  const { task, work, comparison } = context;
  const view = { task, state: work.state, results };
  const absent = comparison.differences.filter((each) => each.type === 'object' && isMissing(each));

  for (const result of results.filter(({ findings }) => findings.some(({ slip }) => slip === 'namespace')))
    for (const edit of absent.filter((each) => readsSubject({ ...view, results: [result] }, each))) {
      const origin = traceOrigin(context, edit, false);
      const verdict = origin.kind === 'misplaced' && describeWrongNamespace(edit, origin.actual);
      if (!verdict) continue;

      const { step, actual, writer } = origin;
      const sentence = describeMisplacement(view, edit, actual);
      return {
        kind: 'mistake',
        key: `${signatureOf(edit)} true`,
        step,
        subjects: [edit.subject],
        slip: { kind: 'namespace', sentence, ...locateSlip(work, step), check: result.id },
        where: namePlace(view, edit, [], true),
        what: [verdict, ...describeOrigin(view, writer, actual)],
      };
    }
  return undefined;
}

export function observe(context: BlameContext, results: readonly [CheckResult, ...CheckResult[]]): Statement {
  const misplaced = observeWrongNamespace(context, results);
  if (misplaced) return misplaced;

  const isHidden = hidesCauseOf(context.task.lab, results);
  const harm = isHidden && observeHarm(context, results);
  if (harm) return harm;

  const [first] = results;
  const unparsed = findUnparsedManifest(context, context.comparison.differences);
  if (unparsed) {
    const what = [describeFailure(unparsed)];
    return { kind: 'probable', key: `unparsed ${unparsed.line}`, step: unparsed, where: nameStep(unparsed), what };
  }

  const violation = findViolation(context, results);
  const isNamed = violation?.result === first;
  const observations = sortObservations(context.work, [
    ...observeFailures(context, [first]),
    ...(violation ? [{ step: violation.step, what: [describeViolation(context, violation, isNamed)] }] : []),
    ...observeChanges(context, results),
  ]);
  return {
    kind: 'probable',
    key: `observed ${(violation?.result ?? first).id}`,
    isHidden,
    isPermanent: violation !== undefined || first.kind === 'history' || hasLostVolume(context),
    step: observations[0]?.step,
    where: nameRequirement(context.task, first),
    what: [
      citeRequirement(context.task, 'check', first),
      describeFinding(first),
      ...observations.flatMap(({ what }) => what),
    ],
  };
}

/** `lost` is about the past, so no repair can restore it. */
export function explainIrreversible(
  context: BlameContext,
  lost: CheckSpec,
  results: readonly CheckResult[],
): Statement {
  const { task, work, attempts, comparison } = context;
  const step = findBreakingStep(task, work, lost);
  // A failed attempt at the task may be why the user took the harmful step.
  const earlier = attempts
    .listRelevantFailures(true)
    .filter((each) => step !== undefined && work.steps.indexOf(each) < work.steps.indexOf(step))
    .filter((each) => comparison.reference.steps.some((command) => isAttemptAt(context, each, command)))
    .slice(0, 1);
  return {
    kind: 'irreversible',
    isPermanent: true,
    key: `lost ${lost.id}`,
    step: earlier[0] ?? step,
    where: nameRequirement(context.task, results.find(({ id }) => id === lost.id) ?? lost),
    what: [
      ...earlier.map(describeFailure),
      ...results
        .filter(({ id }) => id === lost.id)
        .flatMap((result) => [
          step ? describeViolation(context, { result, step }) : citeRequirement(context.task, 'check', result),
          describeFinding(result),
        ]),
      phrase('observed.permanent'),
    ],
  };
}
