// The skills and core goals that the user has not met, and the tasks with which the plan introduces them.
import { domainWeights } from '../../labs/index.ts';
import { listCoreLabs } from './corePath.ts';
import type { DueTest } from './dueTests.ts';
import { findLabForSkill } from './labPicker.ts';
import type { StudyModel } from './model.ts';
import type { OpenLoss } from './openLosses.ts';
import type { SkillStanding } from './practiceLevel.ts';
import { explain, nameSkill } from './reasons.ts';
import { isRepaired } from './repairs.ts';
import { levelOf } from './skillStates.ts';
import { generatedTasksOf, type TaskOutline } from './sources.ts';
import { hasSubject, listSubjects } from './subjects.ts';
import { findBest, findTest, findWeeklySeed, listTasksOfGoal } from './tests.ts';
import type { TaskResult } from './timeline.ts';

/** A core goal with its main skill, or a skill that no such goal would introduce. */
export interface UnmetTopic {
  skill: SkillStanding;
  goal?: string;
  /** Set if the user has seen the topic in a test or an exam, but has not worked on it. */
  loss?: OpenLoss | undefined;
}

/** The share of a day that is reserved for unmet topics, at most. */
export const maxNewShare = 1 / 3;

/** The plan aims to have met every topic this many days early, which leaves room for missed days and long tasks. */
const spareDays = 4;

/** The number of unmet topics that a day should introduce. In the last days, it is all of them. */
export const countDailyTopics = (unmet: number, practiceDays: number): number =>
  Math.ceil(unmet / Math.max(1, practiceDays - spareDays));

/** The number of tasks of a goal among which one is chosen. */
const goalCandidates = 12;

/** A task that was only displayed does not make its skills or its goal met. */
const listMetSkills = (model: StudyModel, results: readonly TaskResult[] = model.tasks): Set<string> =>
  new Set(
    results.flatMap(({ skills, loss, isUntouched }) =>
      isUntouched ? [] : skills.filter((id) => !loss?.untested?.includes(id)),
    ),
  );

/** The skills that have a level, or on which the user has worked in a task. */
export function listTriedSkills(model: StudyModel): Set<string> {
  const met = listMetSkills(model);
  return new Set([...model.skills.keys()].filter((id) => met.has(id) || levelOf(model.progressOf(id)) !== 'notYet'));
}

/**
 * Core goals come before other skills, and the domains take turns by their weight, as in the Sainte-Laguë method. Topics
 * with an open loss come last, because its repair usually meets them.
 */
export function listUnmetTopics(model: StudyModel, results: readonly TaskResult[] = model.tasks): UnmetTopic[] {
  const metSkills = listMetSkills(model, results);
  const metSubjects = new Set(results.flatMap(({ lab, isUntouched }) => (isUntouched ? [] : listSubjects(lab))));
  const { open } = model.losses;

  const goals = Object.entries(generatedTasksOf(model.sources).core?.goals ?? {}).flatMap(([goal, id]) => {
    const skill = model.skills.get(id);
    return skill ? { skill, goal, loss: open.find(({ subject }) => subject === goal) } : [];
  });
  const skills = [...model.skills.values()].map((skill) => ({
    skill,
    loss: open.find(({ result }) => result.skills.includes(skill.id)),
  }));
  const unmetGoals = goals.filter(({ goal }) => !metSubjects.has(goal));
  const unmet: UnmetTopic[] = [
    ...unmetGoals.sort((a, b) => Number(metSkills.has(a.skill.id)) - Number(metSkills.has(b.skill.id))),
    ...skills.filter(({ skill }) => !metSkills.has(skill.id) && !unmetGoals.some((one) => one.skill === skill)),
  ];

  const all = [...goals, ...skills.filter(({ skill }) => !goals.some((one) => one.skill === skill))];
  const findTurn = ({ skill: { domain } }: UnmetTopic, index: number): number => {
    const count = (topics: readonly UnmetTopic[]): number => topics.filter((one) => one.skill.domain === domain).length;
    return (count(all) - count(unmet.slice(index)) + 0.5) / domainWeights[domain];
  };
  return unmet
    .map((topic, index) => ({ topic, turn: findTurn(topic, index) }))
    .sort(
      (a, b) =>
        Number(a.topic.loss !== undefined) - Number(b.topic.loss !== undefined) ||
        Number(a.topic.goal === undefined) - Number(b.topic.goal === undefined) ||
        a.turn - b.turn,
    )
    .map(({ topic }) => topic);
}

/** Whether the user's last day with a task has met a topic. `unmet` are the present ones. */
export function hasMetTopicsLately(model: StudyModel, unmet: readonly UnmetTopic[]): boolean {
  const lastDay = model.daysSince(model.tasks.at(-1)?.at ?? model.now);
  const earlier = model.tasks.filter(({ at }) => model.daysSince(at) > lastDay);
  return listUnmetTopics(model, earlier).length > unmet.length;
}

export const meetsTopic = (model: StudyModel, task: TaskOutline, { skill, goal }: UnmetTopic): boolean =>
  goal === undefined ? model.skillsOf(task).includes(skill.id) : hasSubject(task, goal);

/** Prefers the open task, then one that fits, a new shape, more unmet skills, and a short task. */
function findTaskOfGoal(
  model: StudyModel,
  goal: string,
  fits: (task: TaskOutline) => boolean,
): TaskOutline | undefined {
  const open = model.findOutline(model.progress.opened?.lab ?? '');
  if (open && hasSubject(open, goal)) return open;

  const metSkills = listMetSkills(model);
  const tasks: TaskOutline[] = [];
  for (const task of listTasksOfGoal(model, goal, 2, findWeeklySeed(model)))
    if (tasks.push(task) === goalCandidates) break;
  return findBest(tasks, (task) => [
    Number(!fits(task)),
    Math.max(0, model.history.lastMet(task)),
    -model.skillsOf(task).filter((id) => !metSkills.has(id)).length,
    task.minutes,
  ]);
}

function findCoreLab(model: StudyModel, skill: string): TaskOutline | undefined {
  const core = listCoreLabs(model);
  return findLabForSkill(model, skill, ({ id }) => core.has(id)) ?? findLabForSkill(model, skill);
}

/** A user with experience gets a test, which also counts toward the estimate. Others get a lab, which has hints. */
export function planTopic(
  model: StudyModel,
  { skill, goal, loss }: UnmetTopic,
  fits: (task: TaskOutline) => boolean,
): DueTest | undefined {
  const skipped = loss && !isRepaired(model, loss.result) && model.findSameTask(loss.result.id, loss.result.lab);
  if (skipped)
    return {
      task: skipped,
      reason: 'retry',
      ...explain({ kind: 'skipped-task', daysAgo: model.daysSince(loss.result.at) }),
    };

  const experience = model.progress.goal?.experience;
  const isTest = experience === 'some' || experience === 'exam-soon';
  const isFree = (task: TaskOutline): boolean => !model.losses.open.some(({ subject }) => hasSubject(task, subject));
  const findSkillTest = (): TaskOutline | undefined =>
    findTest(model, { skill: skill.id, accepts: (task) => isFree(task) && fits(task) }) ??
    findTest(model, { skill: skill.id, accepts: isFree });

  const drawn = goal !== undefined ? findTaskOfGoal(model, goal, fits) : isTest ? findSkillTest() : undefined;
  const task = drawn ?? findCoreLab(model, skill.id);
  const reason = isTest && drawn ? 'test' : 'new';
  return task && { task, reason, ...explain({ kind: 'unmet-topic', ...nameSkill(skill) }) };
}
