// Attributes the lost points of a test or an exam task to skills, or to slips. The estimate counts them either way.

import { type SavedSlip, type SlipKind, slipDescriptions } from '../../labs/slips.ts';
import type { SavedResult } from '../attempt.ts';
import { grades } from './memory.ts';
import type { PracticeResult } from './results.ts';

export function describeLoss(
  { points, lostSkills, untestedSkills }: SavedResult & { points: number },
  slips: readonly SavedSlip[] = [],
): Pick<PracticeResult, 'loss' | 'isCareless'> {
  // A failed command, or a mistake that was only not verified, may still be a gap in knowledge.
  const careless = slips.filter(({ kind }) => kind !== 'unverified' && kind !== 'error');
  const isExplained = points < 100 && careless.reduce((sum, slip) => sum + slip.points, points) >= 100;
  const kinds = isExplained ? careless.map(({ kind }): SlipKind => kind) : [];

  // A record cannot show why work was left undone, so that always counts against its skill.
  const isCareless = isExplained && !kinds.some((kind) => slipDescriptions[kind].isOmission);
  return {
    ...(lostSkills && {
      loss: { skills: lostSkills, ...(untestedSkills && { untested: untestedSkills }), slips: kinds },
    }),
    ...(isCareless && { isCareless }),
  };
}

/** Whether the points that a result has lost, if any, count against this skill. */
export const countsAgainst = (result: PracticeResult, skill: string): boolean =>
  !result.loss || (result.loss.skills.includes(skill) && !result.isCareless);

export const isUntested = ({ loss }: PracticeResult, skill: string): boolean =>
  loss?.untested?.includes(skill) === true;

/** A skill that is not at fault has been practiced, because only full points prove it. */
export function attributeResult<Result extends PracticeResult>(result: Result, skill: string): Result | undefined {
  if (isUntested(result, skill)) return undefined;
  if (!countsAgainst(result, skill)) return { ...result, score: 1, grade: grades.hard };
  return result.loss ? { ...result, skills: result.loss.skills } : result;
}
