// The start of a beginner's day: one retest, the tests of earlier units, and then units in teaching order.
import type { Tutorial } from '../../labs/index.ts';
import { dailyMinutesOf } from './calendar.ts';
import { type CourseUnit, findOpenLab, isCurrentUnit, listUnits, listUnitsToTest } from './course.ts';
import type { DayList } from './dayList.ts';
import { listSkippedRounds, planMissedRound, planTutorialRound } from './drillRounds.ts';
import { listDueRetests } from './dueTests.ts';
import type { StudyModel } from './model.ts';
import { hasDueRetest } from './openLosses.ts';
import { isOutgrown } from './outgrownLabs.ts';
import { findBeginnerSyllabus, listNeededTutorials, planTutorial } from './planItems.ts';
import { explain, nameSkill } from './reasons.ts';
import type { TaskOutline } from './sources.ts';
import { hasSubject, sharesSubject } from './subjects.ts';
import { listCopiedLabs } from './timeline.ts';
import { findUnitTest } from './unitTests.ts';

function addRetest(model: StudyModel, list: DayList): void {
  const [retest] = listDueRetests(model, { listTasks: () => list.listTasks(), fitsTest: () => true });
  if (retest) list.addTask(retest.task, retest.reason, retest);
}

/** The first test is planned even if it is longer than the day. */
function addUnitTests(model: StudyModel, list: DayList, units: readonly CourseUnit[]): void {
  const due = listUnitsToTest(model, units);
  const syllabus = due.length > 0 ? findBeginnerSyllabus(model) : undefined;
  if (!syllabus) return;

  const isFree = (task: TaskOutline): boolean =>
    !model.losses.open.some(({ subject }) => hasSubject(task, subject)) &&
    !list.listTasks().some((other) => sharesSubject(other, task));

  for (const unit of due) {
    const { tutorial, at, isSkipped } = unit;
    const task = findUnitTest(model, unit, syllabus, isFree);
    const skill = model.skills.get(task?.skills?.find((id) => tutorial.skills.includes(id)) ?? '');
    if (!task || !skill) continue;
    if (!list.fits(task) && list.minutesOf('test') > 0) return;

    const cause = { kind: 'unit-test', daysAgo: model.daysSince(at), ...nameSkill(skill) } as const;
    list.addTask(task, 'test', explain({ ...cause, ...(isSkipped && { isSkipped }) }));
  }
}

/** A subject whose retest is due is not practiced on the same day, and a copied lab returns by its own rule. */
function findUnitLab(model: StudyModel, tutorial: Tutorial, since?: number): TaskOutline | undefined {
  const lab = findOpenLab(model, tutorial, since);
  const task = lab && model.findOutline(lab.id);
  if (!task || hasDueRetest(model, task) || isOutgrown(model, task)) return undefined;

  return listCopiedLabs(model).some(({ id }) => id === task.id) ? undefined : task;
}

/** Adds the labs that earlier days have left, each after its drills if those are left too. Returns false if one does not fit. */
function addLeftLabs(model: StudyModel, list: DayList, units: readonly CourseUnit[]): boolean {
  for (const { tutorial, at } of units) {
    const lab = findUnitLab(model, tutorial, at);
    if (!lab) continue;
    if (!list.fits(lab) && list.minutesOf('lab') > 0) return false;

    list.addRound(listSkippedRounds(model, [tutorial])[0]);
    list.addLab(lab);
  }
  return true;
}

/** `reserved` minutes of the day stay free. */
function addNewUnits(model: StudyModel, list: DayList, reserved: number): void {
  const leftLabMinutes = list.minutesOf('lab');
  const fits = (minutes: number): boolean => minutes <= list.minutesLeft - reserved;

  for (const [i, tutorial] of listNeededTutorials(model).entries()) {
    const round = planTutorialRound(model, tutorial);
    // Tests never stop the course. Only a day that is too short for both has either a lab or a tutorial.
    const isForced = i === 0 && (leftLabMinutes === 0 || leftLabMinutes + tutorial.minutes <= dailyMinutesOf(model));
    // Tests and retests would otherwise cost a tutorial for the sake of a few minutes, so its drills may then run over.
    const needed = tutorial.minutes + (list.minutesOf('test') > 0 ? 0 : round.minutes);
    if (!isForced && !fits(needed)) return;

    list.items.push(planTutorial(tutorial));
    list.addRound(round);

    const lab = findUnitLab(model, tutorial);
    if (!lab) continue;
    if (!fits(model.minutesFor(lab.minutes))) return;
    list.addLab(lab);
  }
}

/** Call first. The units of the last tutorials continue after the course. */
export function planCourseDay(model: StudyModel, list: DayList): void {
  const units = listUnits(model);
  const current = units.filter((unit) => isCurrentUnit(model, unit));
  const hasTutorials = listNeededTutorials(model).length > 0;
  if (current.length === 0 && !hasTutorials) return;

  addRetest(model, list);
  addUnitTests(model, list, units);

  // A whole group would have drills that the user has not been taught, so this round has no limit.
  const missed = hasTutorials ? planMissedRound(model, Number.POSITIVE_INFINITY) : undefined;
  if (addLeftLabs(model, list, current)) addNewUnits(model, list, missed?.minutes ?? 0);
  list.addRound(missed);
  list.keepToCourse();
}
