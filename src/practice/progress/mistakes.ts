// Classifies the mistakes in a lab or exam task into categories shared by all labs, so that recurring mistakes can be
// identified.
import type { MistakeKind } from '../labs/checks/kind.ts';
import type { LabAttempt } from './attempt.ts';
import { type CheckResult, checkStatusOf } from '../labs/score.ts';

/** A recognized kind of mistake or, for any other failure, the kind of the failed check, such as `check/probe`. */
export type MistakeCategory = MistakeKind | `check/${string}`;

const isWrongAction = (fault: string): boolean => !fault.startsWith('check/') && fault !== 'unwritten';

/**
 * The mistakes in a set of results. If no check passed, a missing file only means that the user has not written it yet.
 */
export function classifyMistakes(results: readonly CheckResult[]): MistakeCategory[] {
  const anyPassed = results.some(({ passed }) => passed);
  const faults = results
    .filter((result) => checkStatusOf(result) === 'failed')
    .flatMap(({ kind, findings }): MistakeCategory[] => {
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
