// Chooses the tasks of a topic that the user has named.
import { seededInt } from '#lib/sim/index.ts';
import { createLabMatcher, type Lab, type Topic } from '../../labs/index.ts';
import { never } from './history.ts';
import { listHeldLabs } from './mockExams.ts';
import type { StudyModel } from './model.ts';
import { buildTask, generatedTasksOf, type TaskOutline } from './sources.ts';
import { listSubjects } from './subjects.ts';
import { listIncidentsOfFault, listTasksOfGoal, sortByRanks } from './tests.ts';

/** How far a task is from the words of a topic: its title or its shape has them, only its text does, or nothing does. */
export const distances = { inTitle: 0, inText: 1, none: 2 };

const agreeingTasks = 4;

/** Whether the term starts a word of the title, the shape or the faults. It can span words, as `priorityclass` does. */
function hasInOutline({ title, shape = '', faults = [] }: TaskOutline, term: string): boolean {
  const text = [title, shape, ...faults].join(' ').replace(/(?<=[a-z])(?=[A-Z])/g, ' ');
  const words = text.toLowerCase().split(/[^a-z\d]+/);
  return words.some((_, i) => words.slice(i).join('').startsWith(term));
}

export function createDistanceMeasure(
  { sources }: StudyModel,
  { focus, domain }: Topic,
): (task: TaskOutline) => number {
  if (focus === undefined) return () => distances.inTitle;

  // Half of a domain's name, such as `scheduling`, can be that of a family.
  if (domain)
    return ({ shape = '' }) =>
      /^gen-(\w+)\//.exec(shape)?.[1]?.startsWith(focus) ? distances.inTitle : distances.none;

  const terms = focus.split(' ');
  const matchers = terms.map(createLabMatcher);
  const readByGoal = new Map<string, number[]>();

  // Building a task takes milliseconds, so the first few of a goal stand for the others if they agree.
  const measureText = (task: TaskOutline): number => {
    const read = readByGoal.getOrInsert(listSubjects(task).join(), []);
    if (read.length >= agreeingTasks && new Set(read).size === 1) return Math.min(...read);

    const lab = buildTask(sources, task.id);
    const distance = lab && matchers.every((matches) => matches(lab)) ? distances.inText : distances.none;
    read.push(distance);
    return distance;
  };

  const known = new Map<string, number>();
  return (task) =>
    known.getOrInsertComputed(task.shape ?? task.faults?.join() ?? task.id, () =>
      terms.every((term) => hasInOutline(task, term)) ? distances.inTitle : measureText(task),
    );
}

/** A goal is not on the topic if none of its first `probe` tasks is. Otherwise, up to `perTask` are drawn for each wanted one. */
const searchLength = { probe: 16, perTask: 10, least: 60 };

/** The turn of the written labs, and of the incidents outside troubleshooting: after each goal has had two tasks. */
const lateTurn = 2;

interface Candidate {
  task: TaskOutline;
  /** The tasks with the lowest turn are taken first, so that goals alternate. */
  turn: number;
}

const isOnTopic = ({ skills }: Topic, skill: string | undefined): boolean => skills.some(({ id }) => id === skill);

/** One task for each shape of the goal, until `count` of them are new. */
function listShapes(model: StudyModel, topic: Topic, goal: string, seed: number, count: number): TaskOutline[] {
  const shapes = new Map<string | undefined, TaskOutline>();
  const tasks = listTasksOfGoal(model, goal, 2, seed).take(Math.max(searchLength.least, count * searchLength.perTask));
  let drawn = 0;
  let unseen = 0;

  for (const task of tasks) {
    if (!shapes.has(task.shape) && isOnTopic(topic, task.topic ?? task.skills?.[0])) {
      shapes.set(task.shape, task);
      unseen += Number(model.isUnseen(task));
    }
    drawn += 1;
    // A narrower word can be in only some shapes.
    const isEnough = unseen >= (topic.focus === undefined ? count : Math.max(count, searchLength.probe));
    if (isEnough || (drawn === searchLength.probe && shapes.size === 0)) break;
  }
  return [...shapes.values()];
}

function listGenerated(model: StudyModel, topic: Topic, seed: number, count: number): TaskOutline[][] {
  return generatedTasksOf(model.sources)
    .families.filter(({ skills }) => skills.some((skill) => isOnTopic(topic, skill)))
    .flatMap(({ id, goals = [] }) => goals.map((goal) => listShapes(model, topic, `${id}/${goal.id}`, seed, count)));
}

function listIncidents(model: StudyModel, topic: Topic, seed: number): Candidate[] {
  return model.sources.incidents().faults.flatMap(({ id, skills: [skill = ''] }) => {
    const [task] = isOnTopic(topic, skill) ? listIncidentsOfFault(model, id, seed) : [];
    return task ? { task, turn: model.skills.get(skill)?.domain === 'troubleshooting' ? 0 : lateTurn } : [];
  });
}

interface TopicSearch {
  seed: number;
  /** The number of tasks that the caller needs. */
  count: number;
  /** The written labs to choose from. */
  labs: readonly Lab[];
}

/**
 * One task for each shape, fault and written lab whose main skill is in the topic, in the order in which to take them: by
 * their distance from its words, new ones first, and goals in turn. The labs of the planned mock exam are left out.
 */
export function listTopicTasks(model: StudyModel, topic: Topic, { seed, count, labs }: TopicSearch): TaskOutline[] {
  const { history } = model;
  const measureDistance = createDistanceMeasure(model, topic);
  const rankTask = (task: TaskOutline): number[] => [measureDistance(task), Number(!model.isUnseen(task))];
  const held = listHeldLabs(model);

  const candidates: Candidate[] = [
    ...listGenerated(model, topic, seed, count).flatMap((shapes) =>
      sortByRanks(shapes, rankTask).map((task, turn) => ({ task, turn })),
    ),
    ...listIncidents(model, topic, seed),
    ...labs
      .filter((lab) => !lab.steps && !held.has(lab.id) && isOnTopic(topic, model.skillsOf(lab)[0]))
      .map((task) => ({ task, turn: lateTurn })),
  ];
  return sortByRanks(candidates, ({ task, turn }) => [
    ...rankTask(task),
    turn,
    history.lastMet(task) === never ? history.countGoal(task) : history.lastMet(task),
    seededInt(2 ** 30, seed, task.id),
  ]).map(({ task }) => task);
}

/** Among the tasks that are closest to the words, the easiest written lab that is not solved, or else a new task. */
export function findTopicLab(model: StudyModel, topic: Topic, seed: number): TaskOutline | undefined {
  const labs = model.sources.labs();
  const tasks = listTopicTasks(model, topic, { seed, count: 1, labs });
  const measureDistance = createDistanceMeasure(model, topic);
  const isOpen = ({ id }: TaskOutline): boolean =>
    labs.some((lab) => lab.id === id) && model.progress.labs[id]?.best !== 100;

  return sortByRanks(tasks, (task) => [measureDistance(task), ...(isOpen(task) ? [0, task.difficulty] : [1, 0])])[0];
}
