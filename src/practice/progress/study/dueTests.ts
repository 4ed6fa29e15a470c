// The tests that are due today, in the order in which they get the day's time for tests.

import { incidentMinutes } from '../../labs/index.ts';
import { listAwaitedSubjects } from './course.ts';
import type { StudyModel } from './model.ts';
import { isRetestDue, type OpenLoss } from './openLosses.ts';
import { findBeginnerSyllabus } from './planItems.ts';
import { explain, nameSkill, type PlanExplanation } from './reasons.ts';
import { findRetest } from './retests.ts';
import type { TaskOutline } from './sources.ts';
import { hasSubject, listSubjects } from './subjects.ts';
import { explainTest, findTest, isTestDue, rankSkillsForTest } from './tests.ts';

export interface DueTest extends PlanExplanation {
  task: TaskOutline;
  /** Any other reason makes it a lab, as for a beginner who has not been taught what the test needs. */
  reason: 'test' | 'new' | 'retry';
}

/** What the day's list has so far. It grows while the tests are yielded. */
interface PlannedDay {
  listTasks(): readonly TaskOutline[];
  /** Whether a test with this target time fits in the rest of the time for tests. */
  fitsTest(minutes: number): boolean;
}

const explainRetest = (model: StudyModel, { result }: OpenLoss): PlanExplanation =>
  explain({ kind: 'retest', daysAgo: model.daysSince(result.at) });

/** The losses that cost the most points come first. */
export function* listDueRetests(model: StudyModel, day: PlannedDay): Generator<DueTest> {
  const due = model.losses.open.filter((loss) => isRetestDue(model, loss));
  for (const loss of due.sort((a, b) => b.result.cost - a.result.cost)) {
    // The search is slow, so it waits until a task as long as the lost one would fit. An incident can become shorter.
    const minutes = loss.fault === undefined ? loss.result.lab.minutes : incidentMinutes[1];
    if (!day.fitsTest(minutes) || day.listTasks().some((task) => hasSubject(task, loss.subject))) continue;

    const task = findRetest(model, loss);
    if (task && day.fitsTest(task.minutes)) yield { task, reason: 'test', ...explainRetest(model, loss) };
  }
}

/** The tests of the skills. Ends once one does not fit. */
export function* listDueTests(model: StudyModel, day: PlannedDay): Generator<DueTest> {
  const skills = rankSkillsForTest(model).filter((skill) => isTestDue(model, skill));
  const tested = new Set<string>();
  const taken = [
    ...model.losses.open.map(({ subject }) => subject),
    ...day.listTasks().flatMap(listSubjects),
    ...listAwaitedSubjects(model),
  ];
  const syllabus = skills.length > 0 ? findBeginnerSyllabus(model) : undefined;
  const accepts = (task: TaskOutline): boolean =>
    !task.skills?.some((id) => tested.has(id)) && !taken.some((subject) => hasSubject(task, subject));

  for (const skill of skills) {
    if (!day.fitsTest(0)) return;
    if (tested.has(skill.id)) continue;

    const test = findTest(model, { skill: skill.id, accepts, syllabus, isAfterCourse: true });
    const task = test ?? (syllabus && findTest(model, { skill: skill.id, accepts }));
    if (!task || (!test && model.history.isRecent(task, model.dayStart))) continue;
    if (!day.fitsTest(task.minutes)) return;

    if (test) yield { task, reason: 'test', ...explainTest(model, skill, task) };
    else yield { task, reason: 'new', ...explain({ kind: 'untaught-test', ...nameSkill(skill) }) };
    for (const id of task.skills ?? []) tested.add(id);
  }
}
