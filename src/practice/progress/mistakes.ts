// Classifies the mistakes in a lab or exam task into categories shared by all labs, so that recurring mistakes can be
// identified.

import { type CheckResult, computeScore, isCrossed } from '../labs/score.ts';
import {
  isSlipKind,
  mergeSlips,
  type SavedSlip,
  type SlipKind,
  slipDescriptions,
  slipSentence,
} from '../labs/slips.ts';
import type { LabAttempt } from './attempt.ts';
import { type TaskRecord, wasAttempted } from './examRecord.ts';

/** A recognized kind of mistake or, for any other failure, the kind of the failed check, such as `check/probe`. */
export type MistakeCategory = SlipKind | `check/${string}`;

const isWrongAction = (fault: string): boolean => !fault.startsWith('check/') && fault !== 'unwritten';

/**
 * The mistakes in a set of results. If no check passed, a missing file only means that the user has not written it yet.
 */
export function classifyMistakes(results: readonly CheckResult[]): MistakeCategory[] {
  const anyPassed = results.some(({ passed }) => passed);
  const faults = results.filter(isCrossed).flatMap(({ kind, findings }): MistakeCategory[] => {
    const slips = findings.flatMap(({ slip }) => (slip && (anyPassed || isWrongAction(slip)) ? [slip] : []));
    return slips.length > 0 || findings.length === 0 ? slips : [`check/${kind}`];
  });
  return [...new Set(faults)];
}

/**
 * Merges the mistakes of an attempt that is checked again. Wrong actions remain on record; omissions are replaced by
 * the current ones.
 */
export const mergeMistakes = ({ faults = [] }: Pick<LabAttempt, 'faults'>, now: readonly string[]): string[] => [
  ...new Set([...faults.filter(isWrongAction), ...now]),
];

/** Without a diagnosis, only a wrong action is certain. */
const listWrongActions = (faults: readonly string[]): SlipKind[] =>
  faults.filter(isSlipKind).filter((kind) => !slipDescriptions[kind].isOmission);

/** What the score would gain if the checks that report these kinds passed, which also lifts their limits. */
export function sumPointsLostTo(kinds: readonly SlipKind[], results: readonly CheckResult[]): number {
  const corrected = results.map((result) =>
    result.findings.some(({ slip }) => slip && kinds.includes(slip))
      ? { ...result, points: result.weight, findings: [] }
      : result,
  );
  return Math.round(computeScore(corrected).points - computeScore(results).points);
}

/** If several slips limit the score, correcting only one gains nothing. They divide what correcting all would gain. */
export function divideCostOfLimit<Slip extends Pick<SavedSlip, 'kind' | 'points'>>(
  slips: readonly Slip[],
  results: readonly CheckResult[],
): readonly Slip[] {
  const limits = results.flatMap(({ findings }) => findings).filter(({ maxPoints }) => maxPoints !== undefined);
  const limiting = slips.filter(({ kind }) => limits.some(({ slip }) => slip === kind));
  if (limiting.length < 2) return slips;

  const total = sumPointsLostTo(
    limiting.map(({ kind }) => kind),
    results,
  );
  return slips.map((slip) => {
    const index = limiting.indexOf(slip);
    return index < 0 ? slip : { ...slip, points: Math.floor((total + index) / limiting.length) };
  });
}

/** An attempt that has not been diagnosed, as in earlier releases, has only the kinds that its checks recognized. */
export const listAttemptSlips = ({ slips, faults = [] }: LabAttempt): readonly SavedSlip[] =>
  slips ?? listWrongActions(faults).map((kind) => ({ kind, points: 0 }));

/** A task from before release 1.5 never gets a diagnosis, so it keeps the omissions that its report listed. */
function listRecognizedSlips({ results, attempted }: TaskRecord): readonly SavedSlip[] {
  const mistakes = classifyMistakes(results);
  const kinds = attempted === undefined ? mistakes.filter(isSlipKind) : listWrongActions(mistakes);
  const slips = kinds.map((kind) => ({ kind, points: sumPointsLostTo([kind], results) }));
  return divideCostOfLimit(slips, results);
}

/** Like `listAttemptSlips`. Work on the host of another task counts only if it was not repeated on the right one. */
export function listExamTaskSlips(record: TaskRecord): readonly SavedSlip[] {
  const { slips, points, wrongHost = [] } = record;
  if (points === 100 || !wasAttempted(record)) return [];

  const elsewhere = wrongHost.map(
    ({ target, host, task, command }): SavedSlip => ({
      kind: 'machine',
      ...(command !== undefined && { command }),
      sentence: slipSentence('otherTask', { target, host, task }),
      points: 100 - points,
    }),
  );
  return mergeSlips(elsewhere, slips ?? listRecognizedSlips(record));
}
