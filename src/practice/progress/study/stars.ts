// Stars measure practice. They are derived from the results, so only withdrawing a result removes one.
import type { StudyModel } from './model.ts';
import { type SkillResult, sumOf } from './practiceLevel.ts';
import { isFailure, scoreTutorial, undatedAge } from './results.ts';

export const maxStars = 5;

/** A solved test or exam task lifts its skills to this, so that an experienced user need not repeat what they know. */
const starsAfterTest = 3;

/** The stars that one result has added to one skill. */
export interface StarGain {
  result: SkillResult;
  stars: number;
}

/** A tutorial has one result, with the date of its latest run, but it earned its star in the first. Testing out earns none. */
export const listFirstTutorialRuns = ({ sources, tutorialResults, progress, now }: StudyModel): SkillResult[] =>
  sources.tutorials().flatMap((tutorial) => {
    const at = progress.tutorials?.[tutorial.id]?.firstFinishedAt;
    if (at === undefined) return tutorialResults.filter(({ id, isTestedOut }) => id === tutorial.id && !isTestedOut);
    return { ...scoreTutorial(tutorial, Math.min(at, now)), skills: tutorial.skills };
  });

function listGainsOfSkill(successes: readonly SkillResult[]): StarGain[] {
  const counted = new Set<string>();
  let earned = 0;
  let limit = maxStars - 1;

  return successes.flatMap((result) => {
    const { kind, id } = result;
    const before = Math.min(earned, limit);
    const key = kind === 'tutorial' ? `tutorial ${id}` : id;
    if (!counted.has(key)) earned += 1;
    counted.add(key);

    if (kind === 'test' || kind === 'exam') {
      earned = Math.max(earned, starsAfterTest);
      limit = maxStars;
    }
    const stars = Math.min(earned, limit) - before;
    return stars > 0 ? { result, stars } : [];
  });
}

/** By skill, oldest first. A tutorial, or a task with full points and without its solution, counts once. */
export function listStarGains(model: StudyModel): Map<string, StarGain[]> {
  const solved = model.tasks.filter((task) => !isFailure(task));
  // The assumed date of an undated result moves every day, and must not change the order.
  const timeOf = ({ at }: SkillResult): number => (at === model.dayStart - undatedAge ? 0 : at);

  const bySkill = new Map([...model.skills.keys()].map((skill): [string, SkillResult[]] => [skill, []]));
  for (const result of [...listFirstTutorialRuns(model), ...solved].sort((a, b) => timeOf(a) - timeOf(b)))
    for (const skill of result.skills) bySkill.get(skill)?.push(result);

  return new Map([...bySkill].map(([skill, successes]) => [skill, listGainsOfSkill(successes)]));
}

export const sumStars = (items: readonly { stars: number }[] = []): number => sumOf(items, ({ stars }) => stars);
