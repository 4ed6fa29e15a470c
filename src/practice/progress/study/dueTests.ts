// The tests that are due today, in the order in which they get the day's time for tests.
import { incidentMinutes } from '../../labs/index.ts';
import { retentionDays } from './history.ts';
import type { StudyModel } from './model.ts';
import { isRetestDue, type OpenLoss } from './openLosses.ts';
import { findBeginnerSyllabus } from './planItems.ts';
import type { SkillStanding } from './practiceLevel.ts';
import { explain, nameSkill, type PlanExplanation } from './reasons.ts';
import { findRetest } from './retests.ts';
import { isCoreTask, type TaskOutline } from './sources.ts';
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
  /** The skills that get smaller steps instead of a test. */
  stuck: readonly SkillStanding[];
}

/** Losses that are older than `retentionDays` get at most this many retests a day, so that a backlog leaves room for new topics. */
const maxOldRetests = 1;

const isFromMockExam = ({ progress }: StudyModel, { result }: OpenLoss): boolean =>
  result.kind === 'exam' && progress.exams.some((exam) => exam.startedAt === result.startedAt && !exam.part);

/** The due losses: first those of mock exams and of core goals and faults, and then those that cost the most points. */
function groupDueLosses(model: StudyModel): Record<'recent' | 'old', OpenLoss[]> {
  const isImportant = (loss: OpenLoss): boolean =>
    isFromMockExam(model, loss) || isCoreTask(model.sources, loss.result.lab);
  const isOld = ({ result }: OpenLoss): boolean => model.daysSince(result.at) > retentionDays;

  const due = model.losses.open
    .filter((loss) => isRetestDue(model, loss))
    .sort((a, b) => Number(isImportant(b)) - Number(isImportant(a)) || b.result.cost - a.result.cost);
  return { recent: due.filter((loss) => !isOld(loss)), old: due.filter(isOld) };
}

const explainRetest = (model: StudyModel, { result }: OpenLoss): PlanExplanation =>
  explain({ kind: 'retest', daysAgo: model.daysSince(result.at) });

function* listRetests(
  model: StudyModel,
  day: PlannedDay,
  losses: readonly OpenLoss[],
  maxCount = Number.POSITIVE_INFINITY,
): Generator<DueTest> {
  let count = 0;
  for (const loss of losses) {
    // The search is slow, so it waits until a task as long as the lost one would fit. An incident can become shorter.
    const minutes = loss.fault === undefined ? loss.result.lab.minutes : incidentMinutes[1];
    if (!day.fitsTest(minutes) || day.listTasks().some((task) => hasSubject(task, loss.subject))) continue;

    const task = findRetest(model, loss);
    if (!task || !day.fitsTest(task.minutes)) continue;

    yield { task, reason: 'test', ...explainRetest(model, loss) };
    if (++count >= maxCount) return;
  }
}

/** Ends once a test does not fit. */
function* listSkillTests(model: StudyModel, day: PlannedDay): Generator<DueTest> {
  const skills = rankSkillsForTest(model).filter((skill) => isTestDue(model, skill));
  const tested = new Set<string>();
  const taken = [...model.losses.open.map(({ subject }) => subject), ...day.listTasks().flatMap(listSubjects)];
  const syllabus = skills.length > 0 ? findBeginnerSyllabus(model) : undefined;
  const accepts = (task: TaskOutline): boolean =>
    !task.skills?.some((id) => tested.has(id)) && !taken.some((subject) => hasSubject(task, subject));

  for (const skill of skills) {
    if (!day.fitsTest(0)) return;
    if (tested.has(skill.id) || day.stuck.includes(skill)) continue;

    const test = findTest(model, { skill: skill.id, accepts, syllabus, isAfterCourse: true });
    const task = test ?? (syllabus && findTest(model, { skill: skill.id, accepts }));
    if (!task || (!test && model.history.isRecent(task, model.dayStart))) continue;
    if (!day.fitsTest(task.minutes)) return;

    if (test) yield { task, reason: 'test', ...explainTest(model, skill, task) };
    else yield { task, reason: 'new', ...explain({ kind: 'untaught-test', ...nameSkill(skill) }) };
    for (const id of task.skills ?? []) tested.add(id);
  }
}

/** The retests of recent losses, which precede the other work of a day. */
export function* listLeadingRetests(model: StudyModel, day: PlannedDay): Generator<DueTest> {
  yield* listRetests(model, day, groupDueLosses(model).recent);
}

/** The retest of an old loss, and then the tests of the skills. */
export function* listDueTests(model: StudyModel, day: PlannedDay): Generator<DueTest> {
  yield* listRetests(model, day, groupDueLosses(model).old, maxOldRetests);
  yield* listSkillTests(model, day);
}
