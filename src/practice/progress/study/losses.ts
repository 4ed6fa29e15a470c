// Attributes the lost points of a test or an exam task to skills, or to slips. The estimate counts them either way.

import type { SavedSlip, SlipKind } from '../../labs/slips.ts';
import type { SavedResult } from '../attempt.ts';
import { grades } from './memory.ts';
import type { PracticeResult } from './results.ts';

export function describeLoss(
  { points, lostSkills, untestedSkills }: SavedResult & { points: number },
  slips: readonly SavedSlip[] = [],
): Pick<PracticeResult, 'loss'> {
  if (!lostSkills) return {};
  // A failed command, or a mistake that was only not verified, may still be a gap in knowledge.
  const careless = slips.filter(({ kind }) => kind !== 'unverified' && kind !== 'error');
  const isExplained = careless.reduce((sum, slip) => sum + slip.points, points) >= 100;
  return {
    loss: {
      skills: lostSkills,
      ...(untestedSkills && { untested: untestedSkills }),
      slips: isExplained ? careless.map(({ kind }): SlipKind => kind) : [],
    },
  };
}

export const isCarelessLoss = ({ loss }: PracticeResult): boolean => Boolean(loss?.slips.length);

/** Whether the points that a result has lost, if any, count against this skill. */
export const countsAgainst = (result: PracticeResult, skill: string): boolean =>
  !result.loss || (result.loss.skills.includes(skill) && !isCarelessLoss(result));

export const isUntested = ({ loss }: PracticeResult, skill: string): boolean =>
  loss?.untested?.includes(skill) === true;

const isOmissionOf = ({ loss }: PracticeResult, skill: string): boolean =>
  loss?.slips.includes('omitted') === true && loss.skills.includes(skill);

/** A skill that is not at fault has been practiced, because only full points prove it. An omitted item shows nothing. */
export function attributeResult<Result extends PracticeResult>(result: Result, skill: string): Result | undefined {
  if (isOmissionOf(result, skill) || isUntested(result, skill)) return undefined;
  if (!countsAgainst(result, skill)) return { ...result, score: 1, grade: grades.hard };
  return result.loss ? { ...result, skills: result.loss.skills } : result;
}
