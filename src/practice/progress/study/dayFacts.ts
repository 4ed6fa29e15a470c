// What today has changed, for the end of the day.

import type { SlipKind } from '../../labs/slips.ts';
import { listSkillChanges } from './changes.ts';
import type { StudyModel } from './model.ts';
import { countWonBack } from './openLosses.ts';
import { estimateScoreAt } from './readiness.ts';
import { isExamTaskRepaired } from './repairs.ts';
import { minEstimateTasks } from './requirements.ts';
import { findSlipChanges, listAnswers } from './slips.ts';
import { findEndOfDay } from './sources.ts';
import { findSprintRecord, listSprints } from './sprints.ts';

export type DayFact =
  | { kind: 'estimate'; before: number; after: number }
  | { kind: 'wonBack' | 'repaired' | 'firstStar' | 'thirdStar'; count: number }
  | { kind: 'slip'; slip: SlipKind }
  | { kind: 'sprint'; speed: number };

const maxFacts = 2;

function findEstimateRise(model: StudyModel, yesterday: number): DayFact[] {
  const earlier = model.evidence.filter(({ at, withdrawn }) => at <= yesterday && !withdrawn);
  if (earlier.length < minEstimateTasks || !model.evidence.some(({ at }) => at > yesterday)) return [];

  const [before, after] = [yesterday, model.now].map((at) => estimateScoreAt(model, at)?.expected);
  return before !== undefined && after !== undefined && after > before ? [{ kind: 'estimate', before, after }] : [];
}

function findWonBack(model: StudyModel, yesterday: number): DayFact[] {
  const count = countWonBack(model, ({ at }) => at > yesterday);
  return count > 0 ? [{ kind: 'wonBack', count }] : [];
}

/** A task that lost points in several exams counts once. */
function findRepairs(model: StudyModel, yesterday: number): DayFact[] {
  const { progress, sources } = model;
  const isEarlier = ({ at }: { at: number }): boolean => at <= yesterday;
  const earlier = {
    ...progress,
    attempts: progress.attempts.filter(isEarlier),
    exams: progress.exams.filter(isEarlier),
  };
  const before = { sources, progress: earlier, findOutline: (id: string) => model.findOutline(id) };
  const labs = progress.exams.flatMap((exam) =>
    exam.tasks.flatMap((task) =>
      isExamTaskRepaired(model, exam, task) && !isExamTaskRepaired(before, exam, task) ? task.lab : [],
    ),
  );
  return labs.length > 0 ? [{ kind: 'repaired', count: new Set(labs).size }] : [];
}

function findClearedSlip({ progress, sources }: StudyModel, yesterday: number): DayFact[] {
  const [slip] = findSlipChanges(listAnswers(progress, sources.day), ({ at }) => at > yesterday).cleared;
  return slip ? [{ kind: 'slip', slip }] : [];
}

function findNewRecord({ progress }: StudyModel, yesterday: number): DayFact[] {
  const sprints = listSprints(progress.drills);
  const speed = findSprintRecord(sprints);
  const before = findSprintRecord(sprints.filter(({ at }) => at <= yesterday));
  return speed !== null && speed > (before ?? 0) ? [{ kind: 'sprint', speed }] : [];
}

function findNewStars(model: StudyModel): DayFact[] {
  const skills = listSkillChanges(model, { kind: 'day' });
  const countReaching = (level: number): number =>
    skills.filter(({ stars, gain }) => stars >= level && stars - gain < level).length;
  const facts = [
    { kind: 'firstStar', count: countReaching(1) },
    { kind: 'thirdStar', count: countReaching(3) },
  ] as const;
  return facts.filter(({ count }) => count > 0);
}

/** The most important first. */
export function listDayFacts(model: StudyModel): DayFact[] {
  const yesterday = findEndOfDay(model.sources, 1);
  return [findWonBack, findEstimateRise, findRepairs, findClearedSlip, findNewRecord, findNewStars]
    .flatMap((find) => find(model, yesterday))
    .slice(0, maxFacts);
}
