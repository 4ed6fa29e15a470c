// How far a beginner has come with each tutorial: learned, practiced and proven. It builds no task, because Home shows it.
import type { Tutorial } from '../../labs/index.ts';
import { type CourseUnit, findLastTestDay, findTestDay, isCurrentUnit, listUnits, matchUnitTests } from './course.ts';
import type { StudyModel } from './model.ts';
import { isFailure, isTestResult } from './results.ts';
import { hasSubject, parseSubject, sharesSubject } from './subjects.ts';
import type { TaskResult } from './timeline.ts';
import { listAvailableTutorials } from './vimLessons.ts';

/** `day` is the first day for the test, and never before today. */
type UnitProof = { kind: 'won' } | { kind: 'lost'; points: number } | { kind: 'planned'; day: number };

export interface TutorialStanding {
  tutorial: Tutorial;
  /** Undefined until the tutorial is finished or skipped. */
  learned: 'finished' | 'skipped' | undefined;
  /** The best lab on the subject of the tutorial's lab. */
  practiced: TaskResult['solved'];
  /** Undefined if the unit has had no test, and none is planned. */
  proof: UnitProof | undefined;
}

function findBestLab({ tasks }: StudyModel, tutorial: Tutorial): TaskResult['solved'] {
  const subject = parseSubject(tutorial.lab);
  const solves = tasks.filter(({ kind, solved, lab }) => kind === 'lab' && solved && hasSubject(lab, subject));
  return (solves.find(({ solved }) => solved === 'alone') ?? solves[0])?.solved;
}

/** The latest test on the subject of the unit's test decides. A solve that has left its loss open does not. */
function describeTest({ tasks, losses }: StudyModel, test: TaskResult): UnitProof {
  const isUndecided = (one: TaskResult): boolean =>
    !isFailure(one) && losses.retests.some(({ result, hasClosed }) => result === one && !hasClosed);
  const latest =
    tasks.findLast(
      (one) => one.at > test.at && isTestResult(one) && sharesSubject(one.lab, test.lab) && !isUndecided(one),
    ) ?? test;
  return isFailure(latest) ? { kind: 'lost', points: latest.points } : { kind: 'won' };
}

/** In teaching order. */
export function listTutorialStandings(model: StudyModel): TutorialStanding[] {
  const units = listUnits(model);
  const tests = matchUnitTests(model, units);
  const lastTestDay = findLastTestDay(model);
  const findProof = (unit: CourseUnit): UnitProof | undefined => {
    const test = tests.get(unit);
    if (test) return describeTest(model, test);

    const day = Math.max(model.today, findTestDay(model, unit));
    return isCurrentUnit(model, unit) && day <= lastTestDay ? { kind: 'planned', day } : undefined;
  };

  return listAvailableTutorials(model.sources).map((tutorial, i) => {
    const result = model.tutorialResults.find(({ id }) => id === tutorial.id);
    return {
      tutorial,
      learned: result && (result.isTestedOut ? 'skipped' : 'finished'),
      practiced: findBestLab(model, tutorial),
      proof: units[i] && findProof(units[i]),
    };
  });
}
