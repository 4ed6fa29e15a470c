// The tests that are due today, in the order in which they get the day's time for tests.
import { incidentMinutes } from '../../labs/index.ts';
import { retentionDays } from './history.ts';
import type { StudyModel } from './model.ts';
import { isRetestDue, type OpenLoss } from './openLosses.ts';
import { findBeginnerSyllabus } from './planItems.ts';
import type { SkillStanding } from './practiceLevel.ts';
import { explain, nameSkill, type PlanExplanation } from './reasons.ts';
import { findRetest } from './retests.ts';
import { generatedTasksOf, type TaskOutline } from './sources.ts';
import { hasSubject } from './subjects.ts';
import { awaitsFirstCoreTest, explainTest, findTest, isTestDue, rankSkillsForTest } from './tests.ts';

export interface DueTest extends PlanExplanation {
  task: TaskOutline;
  /** `new` makes it a lab, for a beginner who has not been taught what the test needs. */
  reason: 'test' | 'new';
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

/** The due losses, oldest first: the recent ones of mock exams and core goals, the other recent ones, and the old ones. */
function groupDueLosses(model: StudyModel): Record<'urgent' | 'recent' | 'old', OpenLoss[]> {
  const { core } = generatedTasksOf(model.sources);
  const isImportant = (loss: OpenLoss): boolean =>
    isFromMockExam(model, loss) || core?.hasTask(loss.result.lab) === true;
  const isOld = ({ result }: OpenLoss): boolean => model.daysSince(result.at) > retentionDays;

  const due = model.losses.open.filter((loss) => isRetestDue(model, loss));
  return {
    urgent: due.filter((loss) => !isOld(loss) && isImportant(loss)),
    recent: due.filter((loss) => !isOld(loss) && !isImportant(loss)),
    old: due.filter(isOld).sort((a, b) => Number(isImportant(b)) - Number(isImportant(a))),
  };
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

/** Returns false once a test does not fit. `tested` collects the skills of the yielded tasks. */
function* listSkillTests(
  model: StudyModel,
  day: PlannedDay,
  skills: readonly SkillStanding[],
  tested: Set<string>,
): Generator<DueTest, boolean> {
  const syllabus = skills.length > 0 ? findBeginnerSyllabus(model) : undefined;
  const accepts = (task: TaskOutline): boolean =>
    !task.skills?.some((id) => tested.has(id)) && !model.losses.open.some(({ subject }) => hasSubject(task, subject));

  for (const skill of skills) {
    if (!day.fitsTest(0)) return false;
    if (tested.has(skill.id) || day.stuck.includes(skill)) continue;

    const test = findTest(model, { skill: skill.id, accepts, syllabus, isAfterCourse: true });
    const task = test ?? (syllabus && findTest(model, { skill: skill.id, accepts }));
    if (!task || (!test && model.history.isRecent(task, model.dayStart))) continue;
    if (!day.fitsTest(task.minutes)) return false;

    if (test) yield { task, reason: 'test', ...explainTest(model, skill, task) };
    else yield { task, reason: 'new', ...explain({ kind: 'untaught-test', ...nameSkill(skill) }) };
    for (const id of task.skills ?? []) tested.add(id);
  }
  return true;
}

/** The retests that need not wait for the first test of a core goal. `canTest` says whether a skill can get one today. */
export function* listLeadingRetests(
  model: StudyModel,
  day: PlannedDay,
  canTest: (skill: SkillStanding) => boolean,
): Generator<DueTest> {
  const { urgent, recent } = groupDueLosses(model);
  const mustWait = [...model.skills.values()].some((skill) => awaitsFirstCoreTest(model, skill) && canTest(skill));
  yield* listRetests(model, day, mustWait ? urgent : [...urgent, ...recent]);
}

/** The urgent retests, the first tests of core goals, the other retests, and then the tests of the remaining skills. */
export function* listDueTests(model: StudyModel, day: PlannedDay): Generator<DueTest> {
  const { urgent, recent, old } = groupDueLosses(model);
  const skills = rankSkillsForTest(model).filter((skill) => isTestDue(model, skill));
  const coreSkills = skills.filter((skill) => awaitsFirstCoreTest(model, skill));
  const otherSkills = skills.filter((skill) => !coreSkills.includes(skill));
  const tested = new Set<string>();

  yield* listRetests(model, day, urgent);
  const hasRoom = yield* listSkillTests(model, day, coreSkills, tested);
  yield* listRetests(model, day, recent);
  yield* listRetests(model, day, old, maxOldRetests);
  if (hasRoom) yield* listSkillTests(model, day, otherSkills, tested);
}
