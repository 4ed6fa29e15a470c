// What to start for one skill, or for `cka-lab test`.
import { type LabOutline, parseIncidentId, type Syllabus, type Topic } from '../../labs/index.ts';
import { findSolutionExpiry } from '../index.ts';
import { findLabForSkill } from './labPicker.ts';
import type { StudyModel } from './model.ts';
import { isRetestDue } from './openLosses.ts';
import { buildStudyPlan } from './plan.ts';
import { findBeginnerSyllabus, isPending, isTakingCourse, type PlanItem } from './planItems.ts';
import { listLackingDomains } from './requirements.ts';
import { findRetest } from './retests.ts';
import { isDrawn, type TaskOutline } from './sources.ts';
import { hasSubject, sharesSubject } from './subjects.ts';
import {
  findTest,
  findTestAmong,
  findTestInDomain,
  rankSkillsForTest,
  shuffleSkills,
  type TestSearch,
} from './tests.ts';
import { createDistanceMeasure, distances } from './topicTasks.ts';
import { listAvailableTutorials } from './vimLessons.ts';

export type SkillStep = Pick<PlanItem, 'kind' | 'id' | 'title' | 'minutes'>;

/** A task whose main skill it is, if there is one. During the course, a beginner gets only what the tutorials have covered. */
export function findSkillTest(model: StudyModel, skill: string): TaskOutline | undefined {
  const isAfterCourse = !isTakingCourse(model);
  const search = { skill, prefersGenerated: true, syllabus: findBeginnerSyllabus(model), isAfterCourse };
  const accepts = (task: TaskOutline): boolean => task.skills?.[0] === skill && !parseIncidentId(task.id);
  const taught = findTest(model, { ...search, accepts }) ?? findTest(model, search);

  return taught ?? (isAfterCourse && search.syllabus ? findTest(model, { skill, prefersGenerated: true }) : undefined);
}

/** The exercise that takes a skill to its next state. A user with experience starts with a lab, not with the tutorial. */
export function findNextStep(model: StudyModel, skill: string): SkillStep | undefined {
  const { nextStep } = model.progressOf(skill);
  const needsTutorial = nextStep === 'tutorial' && (model.progress.goal?.experience ?? 'new') === 'new';
  const toStep = (kind: SkillStep['kind'], found?: Omit<SkillStep, 'kind'>): SkillStep | undefined =>
    found && { kind, id: found.id, title: found.title, minutes: found.minutes };
  const tutorial = needsTutorial
    ? listAvailableTutorials(model.sources).find(({ skills }) => skills.includes(skill))
    : undefined;
  if (tutorial) return toStep('tutorial', tutorial);

  const loss = model.losses.open.find(({ skills }) => skills.includes(skill));
  if (loss) return loss.next === 'repair' ? toStep('lab', loss.result.lab) : toStep('test', findRetest(model, loss));

  const test = nextStep === 'test' ? findSkillTest(model, skill) : undefined;
  return toStep('test', test) ?? toStep('lab', findLabForSkill(model, skill));
}

export interface TestRequest {
  /** The ID of a family, a lab, a generated task or an incident, or else the words of `topic`. */
  subject?: string | undefined;
  topic?: Topic | undefined;
  seed?: number | undefined;
}

export interface TestChoice {
  task: LabOutline;
  /** False if the user has met the task in the last two weeks. A test of it can still prove its skills. */
  isEvidence: boolean;
  /** The user has asked for a particular task that they have just seen. */
  isPractice: boolean;
  /** The task has the subject of an open loss. */
  isRetest: boolean;
  /** Set if the test is on today's list. */
  item?: PlanItem;
}

/** The skills that need a test come first, and the tasks that are closest to the words of the topic. */
function findTopicTest(model: StudyModel, topic: Topic, search: TestSearch): TaskOutline | undefined {
  const ranked = search.seed === undefined ? rankSkillsForTest(model) : shuffleSkills(model, search.seed);
  const skills = ranked.filter(({ id }) => topic.skills.some((skill) => skill.id === id));
  const measureDistance = createDistanceMeasure(model, topic);

  for (const distance of Object.values(distances)) {
    const accepts = (task: TaskOutline): boolean => measureDistance(task) <= distance;
    const find = (own: TestSearch): TaskOutline | undefined =>
      topic.domain
        ? findTestInDomain(model, topic.domain, { ...own, accepts })
        : findTestAmong(model, skills, { ...own, accepts, prefersGenerated: true });
    const task = find(search) ?? (search.syllabus && find({ ...search, syllabus: undefined }));
    if (task) return task;
  }
  return undefined;
}

function findRequestedTest(model: StudyModel, request: TestRequest, syllabus?: Syllabus): TaskOutline | undefined {
  const { subject, topic, seed } = request;
  const search = { seed, syllabus, isAfterCourse: !isTakingCourse(model) };
  if (topic) return findTopicTest(model, topic, search);
  if (subject === undefined) {
    const [lacking] = seed === undefined ? listLackingDomains(model) : [];
    const ranked = seed === undefined ? rankSkillsForTest(model) : shuffleSkills(model, seed);
    const skills = ranked.filter(({ id }) => !syllabus || model.progressOf(id).state !== 'not-started');
    return (lacking && findTestInDomain(model, lacking, search, skills)) ?? findTestAmong(model, skills, search);
  }
  return findTest(model, { ...search, family: subject });
}

/** A beginner who asks for a test gets one that the tutorials have covered, if there is one. A seed draws the same for all. */
function drawTest(model: StudyModel, request: TestRequest): TaskOutline | undefined {
  const syllabus = request.seed === undefined ? findBeginnerSyllabus(model) : undefined;
  return (syllabus && findRequestedTest(model, request, syllabus)) ?? findRequestedTest(model, request);
}

/** The first test on today's list, or else the one with this ID. It is not the task that is open, unless that is to be retested. */
function findPlannedTest(model: StudyModel, id: string | undefined): PlanItem | undefined {
  const { opened } = model.progress;
  const isOpen = (item: PlanItem): boolean =>
    item.id === opened?.lab && (opened.mode === 'test' || item.cause.kind !== 'retest');
  return buildStudyPlan(model).items.find(
    (item) => item.kind === 'test' && isPending(item) && item.id === (id ?? item.id) && !isOpen(item),
  );
}

/** The retest that is due for a skill that the user has named. A seed draws the same for all users. */
function findDueRetest(model: StudyModel, { topic, seed }: TestRequest): TaskOutline | undefined {
  const skills = topic && !topic.domain && topic.focus === undefined ? topic.skills : [];
  const loss = model.losses.open.find(
    (one) => skills.some(({ id }) => one.skills.includes(id)) && isRetestDue(model, one),
  );
  return loss && seed === undefined ? findRetest(model, loss) : undefined;
}

/** A written lab, or another task on a lost subject, can be a test although it is not new, but not on a day of its practice. */
function canRepeatAsTest(model: StudyModel, task: TaskOutline, isRetest: boolean): boolean {
  const isPracticedToday = model.tasks.some((one) => model.wasDoneToday(one) && sharesSubject(one.lab, task));
  const isSolutionFresh = findSolutionExpiry(model.progress, task.id) > model.now;
  const isOtherTask = !isDrawn(task) || (isRetest && !model.history.hasMet(task.id));
  return isOtherTask && !isPracticedToday && !isSolutionFresh;
}

/** Without a subject or a seed, it is the first test on today's list. Undefined if nothing tests the subject. */
export function chooseTest(model: StudyModel, request: TestRequest): TestChoice | undefined {
  const { subject, seed } = request;
  const named = subject === undefined ? undefined : model.findOutline(subject);
  const item = named || (subject ?? seed) === undefined ? findPlannedTest(model, subject) : undefined;
  const task = item ? model.findOutline(item.id) : (named ?? findDueRetest(model, request) ?? drawTest(model, request));
  if (!task) return undefined;

  const isEvidence = !model.history.isRecent(task, model.now) && task.id !== model.progress.opened?.lab;
  const isRetest = model.losses.open.some((loss) => hasSubject(task, loss.subject));
  const isRequested = !item && (named ?? seed) !== undefined;
  const isPractice = !isEvidence && isRequested && !canRepeatAsTest(model, task, isRetest);
  return { task, isEvidence, isPractice, isRetest, ...(item && { item }) };
}
