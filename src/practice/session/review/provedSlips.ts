// Proves the slips in the last state of a recorded attempt, from its diagnosis and the findings of its checks.
import { toSlipSentence } from '../../diagnosis/phrases.ts';
import type { Diagnosis } from '../../diagnosis/types.ts';
import { type CheckResult, checkStatusOf } from '../../labs/index.ts';
import type { TaskItem } from '../../labs/items/text.ts';
import { computeScore } from '../../labs/score.ts';
import { mergeSlips, type SlipKind, type SlipSentence, slipSentence } from '../../labs/slips.ts';
import { divideCostOfLimit, sumPointsLostTo } from '../../progress/index.ts';
import type { SavedDiagnosis } from '../../review/record.ts';
import { toSavedSlip } from '../../review/savedSlips.ts';
import { findUnverifiedCommand, slipKindOf } from '../../review/slips.ts';
import { mayBeGap } from '../../review/struggles.ts';
import type { TimelineStep } from '../../review/timeline.ts';
import type { RecordedAttempt } from './grading.ts';
import { createMaskOfStates } from './userChanges.ts';

interface ProvedSlip {
  kind: SlipKind;
  /** Numbered from 1, and 0 if no command has caused it. */
  command: number;
  sentence: SlipSentence | undefined;
  points: number;
}

/** Finds the command after which a check reports the kind. Undefined if the task started with it, or a state is missing. */
function findCausingCommand(attempt: RecordedAttempt, check: string, kind: SlipKind): number | undefined {
  const hasFinding = (index: number): boolean | undefined => {
    const grade = attempt.computeGrade({ index });
    if (grade) attempt.setGrade({ index }, grade);
    return grade?.checks.some(
      ({ id, findings }) => id === check && findings.some((finding) => slipKindOf(finding, attempt.lab.task) === kind),
    );
  };
  let before = 0;
  let after = attempt.checkpoints.length - 1;
  if (after === 0 || hasFinding(before) !== false) return undefined;
  while (after - before > 1) {
    const middle = (before + after) >> 1;
    const isThere = hasFinding(middle);
    if (isThere === undefined) return undefined;
    if (isThere) after = middle;
    else before = middle;
  }
  return attempt.timeline.steps[after - 1]?.hasBackgroundJobs ? undefined : after;
}

/** A file that is missing may only be unfinished work, so the diagnosis decides that kind. */
function listCheckedSlips(attempt: RecordedAttempt, results: readonly CheckResult[], known?: SlipKind): ProvedSlip[] {
  const seen = new Set([known, 'unwritten']);
  return results.flatMap(({ id, findings }) =>
    findings.flatMap((finding) => {
      const kind = slipKindOf(finding, attempt.lab.task);
      if (!kind || seen.has(kind)) return [];
      seen.add(kind);
      const { expected, found } = finding;
      const command = findCausingCommand(attempt, id, kind);
      // The finding of a reboot can name the fault that a task hides.
      const sentence = kind === 'reboot' ? undefined : slipSentence('finding', { expected, found });
      return command === undefined ? [] : { kind, command, sentence, points: sumPointsLostTo([kind], results) };
    }),
  );
}

const isCertainGap = (diagnosis: Diagnosis | undefined): boolean =>
  diagnosis?.gap !== undefined && !diagnosis.gap.mayBeOmission;

/** The constraints state what has to stay as it is, even if the same command also shows a gap in knowledge. */
const isPartOfGap = ({ kind, command }: ProvedSlip, diagnosis: Diagnosis | undefined): boolean =>
  isCertainGap(diagnosis) && command === diagnosis?.command && kind !== 'changed' && kind !== 'anew';

const describeMistake = ({ kind, what, slip }: Diagnosis): SlipSentence | undefined => {
  const verdict = kind === 'mistake' ? what.find(({ role }) => role !== 'heading') : undefined;
  return slip?.sentence ?? (verdict && toSlipSentence(verdict));
};

/** If the attempt was graded only once, any other proved mistake would have been found by looking at the result. */
function findDiagnosedSlip(
  { timeline }: RecordedAttempt,
  diagnosis: Diagnosis,
  results: readonly CheckResult[],
  isGradedOnce: boolean,
): ProvedSlip | undefined {
  const { slip, kind, command, gain = 0 } = diagnosis;
  if (isCertainGap(diagnosis) || slip?.isInherited) return undefined;

  if (slip && slip.kind !== 'error') return { ...slip, points: Math.max(0, gain) };

  // The other two kinds explain no loss, so they cost their check even if another mistake fails it too.
  const failed = results.filter((result) => checkStatusOf(result) === 'failed');
  const { weight = 0 } = failed.find(({ id }) => id === slip?.check) ?? failed[0] ?? {};
  const points = gain > 0 ? gain : weight;
  if (slip) return { ...slip, points };
  const isUnverified = isGradedOnce && kind === 'mistake' && findUnverifiedCommand(timeline.steps) !== undefined;
  return isUnverified && command !== undefined
    ? { kind: 'unverified', command, sentence: describeMistake(diagnosis), points }
    : undefined;
}

const describeOmission = ({ number, text }: TaskItem, results: readonly CheckResult[]): ProvedSlip => ({
  kind: 'omitted',
  command: 0,
  sentence: slipSentence('omitted', { number, item: text.replace(/\s+/g, ' ') }),
  points: results.reduce((sum, { weight }) => sum + weight, 0) - computeScore(results).points,
});

/** The trial of `slipGain` does not correct these kinds. */
const unmeasuredKinds: readonly SlipKind[] = ['reboot', 'allowed', 'error', 'unverified'];

/** Divides `slipGain` among the slips. Those of the checks get at most their points, and the diagnosed one the rest. */
function sharePoints(slips: readonly ProvedSlip[], { slipGain, slip: own }: Diagnosis): ProvedSlip[] {
  const measured = slips.filter(({ kind }) => slipGain !== undefined && !unmeasuredKinds.includes(kind));
  const diagnosed = measured.find(({ command }) => command === own?.command);
  const shares = new Map<ProvedSlip, number>();

  let left = slipGain ?? 0;
  for (const slip of measured.filter((one) => one !== diagnosed)) {
    shares.set(slip, Math.min(slip.points, left));
    left -= Math.min(slip.points, left);
  }
  if (diagnosed) shares.set(diagnosed, left);

  return slips.map((slip) => ({ ...slip, points: shares.get(slip) ?? slip.points }));
}

/** A save belongs to the command that opened the editor. */
function findTypedStep(steps: readonly TimelineStep[], command: number): TimelineStep | undefined {
  const step = steps[command - 1];
  if (step?.kind !== 'save') return step?.kind === 'command' ? step : undefined;
  return steps.findLast(
    ({ kind, startedAt, end }) => kind === 'command' && startedAt <= step.at && (end?.at ?? step.at) >= step.at,
  );
}

/** One command has one slip. A check names a wrong value more exactly than the diagnosis, which finds places better. */
export function proveSlips(
  attempt: RecordedAttempt,
  found: Diagnosis | undefined,
  results: readonly CheckResult[],
  isGradedOnce: boolean,
  omitted: TaskItem | undefined,
): Pick<SavedDiagnosis, 'slips' | 'slipCommands'> {
  const diagnosis = found?.isHidden ? undefined : found;
  // The user has seen a command fail in the wrong namespace, so that slip reveals no hidden fault.
  const isSeen = found?.slip?.kind === 'namespace' && found.what.some(({ role }) => role === 'failure');
  const own = found && (diagnosis || isSeen) ? findDiagnosedSlip(attempt, found, results, isGradedOnce) : undefined;
  const checked = listCheckedSlips(attempt, results, own?.kind)
    .filter((slip) => !isPartOfGap(slip, found))
    .map((slip) =>
      slip.command === diagnosis?.command ? { ...slip, points: Math.max(slip.points, diagnosis.gain ?? 0) } : slip,
    );
  const isGeneral = own?.kind === 'value' || own?.kind === 'unverified';
  const made = (isGeneral ? [...checked, own] : [own, ...checked])
    .flatMap((slip) => slip ?? [])
    .filter((slip, i, all) => all.findIndex(({ command }) => command === slip.command) === i);
  const certain = made.filter((slip) => !mayBeGap(attempt.timeline, slip));
  // Any other slip describes an undone item more exactly.
  const isLeftOut = omitted && !isCertainGap(found) && certain.every(({ kind }) => kind === 'unverified');
  const proved = isLeftOut ? [describeOmission(omitted, results)] : found ? sharePoints(certain, found) : certain;

  if (proved.length === 0) return { slips: [] };

  const { checkpoints, timeline, lab } = attempt;
  const mask = createMaskOfStates([checkpoints[0], checkpoints.at(-1)].map((one) => one && attempt.loadState(one)));
  const failed = lab.checks.filter((check) => results.some(({ id, passed }) => id === check.id && !passed));
  const isAboutSecret =
    failed.some((check) => 'resource' in check && check.resource === 'secrets') ||
    diagnosis?.subjects.some((subject) => subject.startsWith('Secret/')) === true;
  const slips = divideCostOfLimit(proved, results).map(({ command, ...slip }) => {
    const { line, effects } = findTypedStep(timeline.steps, command) ?? {};
    return toSavedSlip({ ...slip, line, effects, isAboutSecret }, mask);
  });
  const slipCommands = Object.fromEntries(proved.toReversed().map(({ kind, command }) => [kind, command]));
  return { slips: mergeSlips(slips), slipCommands };
}
