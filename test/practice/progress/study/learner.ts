// A simulated learner with a hidden ability per skill. Nothing here uses the formulas of the model: results come from a
// logistic curve, and the true score from playing many exams against the clock.

import { domainWeights, type ExamDomain } from '#practice/labs/index.ts';
import {
  createEmptyProgress,
  ensureLabRecord,
  finishTutorial,
  type LabAttempt,
  listOfferedLabs,
  recordAttempt,
  type StudyGoal,
  type TaskRecord,
} from '#practice/progress/index.ts';
import {
  buildStudyPlan,
  computeReadiness,
  finalCheckItem,
  formatDay,
  isPending,
  minEstimateTasks,
  type PlanItem,
  type Readiness,
  StudyModel,
} from '#practice/progress/study/index.ts';
import { outlineDrawnTask, type StudySources, type TaskOutline } from '#practice/progress/study/sources.ts';
import { findTest } from '#practice/progress/study/tests.ts';
import { drawPlacementTest } from '#practice/session/exams/unseen.ts';
import { listRoundDrills, readBuiltInCatalog } from './catalog.ts';

const catalog = readBuiltInCatalog();

const minute = 60_000;
const day = 24 * 60 * minute;
const studyDays = 42;

export const planFollowers = [
  'steady',
  'improving',
  'memorizing',
  'slow',
  'weak-domain',
  'checking',
  'abandoning',
  'remembering-goals',
] as const;
export const otherLearners = ['copying', 'easy-only', 'returning'] as const;
type LearnerKind = (typeof planFollowers)[number] | (typeof otherLearners)[number];

/** Mulberry32. */
function createRandom(seed: number): () => number {
  let state = Math.imul(seed, 0x9e3779b1);
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

type Task = Pick<TaskOutline, 'id' | 'skills' | 'difficulty' | 'minutes' | 'shape' | 'faults'>;

/** Tasks with the same shape or the same faults have the same answer, apart from names. */
const answerOf = ({ shape, faults }: Pick<Task, 'shape' | 'faults'>): string | undefined => shape ?? faults?.join();
const goalOf = ({ shape }: Pick<Task, 'shape'>): string | undefined => shape?.split('/', 2).join('/');
/** The memory of an answer halves in this time. */
const answerHalfLife = 7 * day;

const labsById = new Map(catalog.labs.map((lab) => [lab.id, lab]));
const examDomains = Object.keys(domainWeights) as ExamDomain[];
/** The domains of the 17 tasks of an exam. */
const examLayout = examDomains.flatMap((domain) =>
  Array<ExamDomain>(Math.round(domainWeights[domain] / 5.9)).fill(domain),
);

export class Learner {
  private now = Date.parse('2026-03-02T09:00:00Z');
  private readonly progress = createEmptyProgress();
  private random: () => number;
  /** In logits: 0 solves half of the tasks at exam level. */
  private readonly ability = new Map<string, number>();
  private readonly timesMet = new Map<string, number>();
  /** When the learner last met each answer and each goal. */
  private readonly lastMet = new Map<string | undefined, number>();
  private readonly learningRate: number;
  private readonly pace: number;
  private readonly sources: StudySources = {
    skills: () => catalog.skills,
    labs: () => listOfferedLabs(catalog.labs, catalog.exams, this.progress),
    findLab: (id) => labsById.get(id),
    drills: () => catalog.drills,
    pages: () => catalog.pages,
    tutorials: () => catalog.tutorials,
    exams: () => catalog.exams,
    incidents: () => catalog.incidents,
    readProgress: () => this.progress,
    now: () => this.now,
    day: (at) => Math.floor(at / day),
  };

  constructor(
    readonly kind: LearnerKind,
    private readonly seed: number,
  ) {
    this.random = createRandom(seed);
    const level =
      kind === 'improving'
        ? this.between(-2, 0)
        : kind === 'memorizing' || kind === 'copying'
          ? this.between(-1.5, 0.5)
          : this.between(-1, 2.8);
    const weakDomain = kind === 'weak-domain' ? this.pick(examDomains) : undefined;
    for (const { id, domain } of catalog.skills)
      this.ability.set(id, level + this.between(-1, 1) - (domain === weakDomain ? 2.5 : 0));
    this.learningRate =
      kind === 'improving' ? this.between(0.2, 0.45) : kind === 'memorizing' || kind === 'copying' ? 0 : 0.03;
    this.pace = kind === 'slow' ? this.between(1.3, 2) : this.between(0.7, 1.1);
    const experience =
      kind === 'improving' ? this.pick(['new', 'some'] as const) : this.pick(['some', 'exam-soon'] as const);
    const examDate = formatDay(this.sources.day(this.now) + studyDays);
    this.progress.goal = { experience, minutes: this.pick([30, 45, 60]), ...(this.random() < 0.8 && { examDate }) };
  }

  private between(low: number, high: number): number {
    return low + (high - low) * this.random();
  }

  private pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.random() * items.length)] as Item;
  }

  /** In logits. A repeat is much easier, and a known answer until it fades. Some learners keep half of that for a goal. */
  private recall(task: Task): number {
    const age = this.now - (this.lastMet.get(answerOf(task)) ?? Number.NEGATIVE_INFINITY);
    const knowsGoal = this.kind === 'remembering-goals' && this.lastMet.has(goalOf(task));
    const repeats = Math.max(this.timesMet.get(task.id) ?? 0, 0.5 ** (age / answerHalfLife), knowsGoal ? 0.5 : 0);
    return repeats * (this.kind === 'memorizing' ? 5 : 1.5);
  }

  /** One try without help. A task that the learner has met is also faster. */
  private perform(task: Task): { points: number; time: number } {
    const { id, skills = [], difficulty, minutes } = task;
    const abilities = [...skills.slice(0, 1), ...skills].map((skill) => this.ability.get(skill) ?? 0);
    const met = this.timesMet.get(id) ?? 0;
    const memory = this.recall(task);
    const logit =
      abilities.reduce((a, b) => a + b) / abilities.length - 0.8 * (difficulty - 2) + memory + this.between(-0.7, 0.7);
    const isSolved = this.random() < 1 / (1 + Math.exp(-logit));
    const time = minutes * this.pace * this.between(0.65, 1.35) * (met > 0 ? 0.7 : 1);
    return { points: isSolved ? 100 : this.pick([0, 0, 20, 35, 50, 70]), time: Math.round(time * minute) };
  }

  private learn(task: Pick<Task, 'id' | 'skills' | 'shape' | 'faults'>, share = 1): void {
    const { id, skills = [] } = task;
    for (const key of [answerOf(task), goalOf(task)]) if (key) this.lastMet.set(key, this.now);
    this.timesMet.set(id, (this.timesMet.get(id) ?? 0) + 1);
    for (const skill of skills) {
      const ability = this.ability.get(skill) ?? 0;
      this.ability.set(skill, ability + (share * this.learningRate * (4 - ability)) / 4);
    }
  }

  private outline(id: string): TaskOutline {
    const task = labsById.get(id) ?? outlineDrawnTask(this.sources, id);
    if (!task) throw new Error(`the plan names the unknown task ${id}`);
    return task;
  }

  /** A learner who abandons a test leaves it early, before the partial points that they would earn in the exam. */
  private takeTest(id: string): void {
    const task = this.outline(id);
    const result = this.perform(task);
    const isAbandoned = this.kind === 'abandoning' && result.points < 100;
    const { points, time } = isAbandoned ? { points: 0, time: Math.round(result.time / 3) } : result;
    const startedAt = this.now;
    this.now += time;
    ensureLabRecord(this.progress, id).attempts += 1;
    recordAttempt(this.progress, { lab: id, mode: 'test', startedAt, at: this.now, points, time, hints: 0 });
    this.learn(task, isAbandoned ? 0 : 1);
    this.now += minute;
    if (points < 100 && !isAbandoned && this.random() < 0.5) this.attempt(id);
  }

  /** A learner who is stuck checks and goes on, asks for a hint first, or reads the solution. */
  private attempt(id: string): void {
    const task = this.outline(id);
    const { points, time } = this.perform(task);
    const startedAt = this.now;
    this.now += time;
    const record = ensureLabRecord(this.progress, id);
    record.openedAt ??= startedAt;
    record.attempts += 1;
    const check = (result: Partial<LabAttempt>): void => {
      record.checks += 1;
      recordAttempt(this.progress, { lab: id, startedAt, at: this.now, points, time, hints: 0, ...result });
    };
    if (this.kind === 'checking')
      for (const share of [0, 0.3, 0.6]) check({ points: Math.round(points * share), time: Math.round(time * share) });
    const reaction =
      this.kind === 'copying'
        ? 'copy'
        : points === 100
          ? 'stop'
          : this.pick(['stop', 'fix', 'hint', 'read', 'read', 'copy']);
    if (reaction === 'copy') check({ points: 100, helped: true });
    else if (reaction === 'hint') check({ points: Math.max(points, this.perform(task).points), hints: 2 });
    else check({});
    if (reaction === 'fix' || reaction === 'read')
      check({ points: 100, time: Math.round(time * 1.3), ...(reaction === 'read' && { helped: true }) });
    this.learn(task);
  }

  private drill(name: string): void {
    const round = { name, at: this.now };
    for (const drill of listRoundDrills(this.sources, name)) {
      const time = Math.round(drill.par * this.pace * 1000);
      this.progress.drills.push({
        drill: drill.id,
        at: this.now,
        done: this.random() < 0.9,
        time,
        keys: 30,
        round,
      });
      this.now += time;
      this.learn(drill, 0.1);
    }
  }

  /** It teaches nothing, and only moves the rotation on. */
  private takeFinalCheck(): void {
    const result = { lab: finalCheckItem.id, startedAt: this.now, at: this.now, points: 100, time: 0, hints: 0 };
    this.progress.finalChecks = [...(this.progress.finalChecks ?? []), result];
  }

  private drawSkill(domain: ExamDomain): string {
    return this.pick(catalog.skills.filter((skill) => skill.domain === domain)).id;
  }

  private listExamTasks(exam: string): string[] {
    const seed = (): number => Math.floor(this.random() * 500);
    const plan =
      exam === 'placement'
        ? drawPlacementTest(new StudyModel(this.sources), seed())
        : catalog.exams.find(({ id }) => id === exam);
    if (plan) return plan.tasks.map(({ lab }) => lab);
    const model = new StudyModel(this.sources);
    const answers = new Set<string | undefined>();
    const drawTask = (domain: ExamDomain): string => {
      const accepts = (task: Task): boolean => !answers.has(answerOf(task));
      const task = findTest(model, { skill: this.drawSkill(domain), accepts });
      answers.add(task && answerOf(task));
      return task?.id ?? drawTask(domain);
    };
    return examLayout
      .map(drawTask)
      .map((id) => ({ id, order: this.random() }))
      .sort((a, b) => a.order - b.order)
      .map(({ id }) => id);
  }

  /** The task at which the time runs out earns nothing. */
  private sit(tasks: readonly Task[], minutes: number): { points: number; time: number }[] {
    let left = minutes * minute;
    return tasks.map((task) => {
      const { points, time } = this.perform(task);
      const result = time <= left ? { points, time } : { points: 0, time: left };
      left -= result.time;
      return result;
    });
  }

  private takeExam({ id: exam, title, minutes }: Pick<PlanItem, 'id' | 'title' | 'minutes'>): void {
    const labs = this.listExamTasks(exam).map((id) => this.outline(id));
    const results = this.sit(labs, minutes);
    const tasks = labs.map(({ id, title, domain, competency, minutes }, i): TaskRecord => {
      const { points = 0, time = 0 } = results[i] ?? {};
      const marks = { opened: time > 0, flagged: false, answered: false, results: [] };
      return {
        n: i + 1,
        lab: id,
        title,
        domain,
        competency,
        minutes,
        weight: 100 / labs.length,
        points,
        time,
        ...marks,
      };
    });
    const time = tasks.reduce((sum, task) => sum + task.time, 0);
    const score = tasks.reduce((sum, task) => sum + task.points, 0) / tasks.length;
    const times = { startedAt: this.now, at: this.now + time, time, duration: minutes * minute };
    this.progress.exams.push({
      exam,
      title,
      seed: 1,
      practice: false,
      ...(exam === 'placement' && { part: true }),
      ...times,
      score,
      pass: 66,
      tasks,
    });
    this.now += time;
    for (const lab of labs) this.learn(lab);
  }

  /** Stops when the daily time is spent, except for exams and pages. */
  private followPlan(): void {
    const { items, minutes } = buildStudyPlan(new StudyModel(this.sources));
    const end = this.now + minutes * minute;
    for (const item of items.filter(isPending)) {
      if (this.now >= end && item.kind !== 'exam' && item.kind !== 'page') continue;

      const tutorial = catalog.tutorials.find(({ id }) => item.kind === 'tutorial' && id === item.id);
      if (tutorial) {
        this.now += tutorial.minutes * minute;
        finishTutorial(this.progress, tutorial, this.now);
        this.learn(tutorial);
      } else if (item.kind === 'exam') this.takeExam(item);
      else if (item.kind === 'test') this.takeTest(item.id);
      else if (item.id === finalCheckItem.id) this.takeFinalCheck();
      else if (item.kind === 'drill') this.drill(item.id);
      else if (item.kind !== 'page') this.attempt(item.id);
    }
  }

  private spendDay(number: number): void {
    const labs = this.sources.labs().filter(({ difficulty }) => this.kind !== 'easy-only' || difficulty === 1);
    const isOffPlan = this.kind === 'copying' || this.kind === 'easy-only';
    if (isOffPlan) for (let i = 0; i < 6; i++) this.attempt(this.pick(labs).id);
    else if (this.kind === 'returning' && number >= 11 && number < studyDays - 1)
      for (const [skill, ability] of this.ability) this.ability.set(skill, ability - 0.025);
    // Every learner misses a day now and then.
    else if (this.random() < 0.9) this.followPlan();
    // These learners also try a mock exam, many of whose labs they know.
    if (isOffPlan && number === studyDays - 3) this.takeExam({ id: 'mock-a', title: 'Mock exam', minutes: 120 });
  }

  private sleep(): void {
    this.now = (Math.floor(this.now / day) + 1) * day + 9 * 60 * minute;
  }

  /** Follows the plan on each of the seven days before the exam. `estimateDay` is the first that ends with an estimate. */
  runLastWeek(goal: StudyGoal): { estimateDay: number | undefined; truth: number } {
    this.progress.goal = { ...goal, examDate: formatDay(this.sources.day(this.now) + 7) };
    let estimateDay: number | undefined;
    for (let number = 1; number <= 7; number++) {
      this.followPlan();
      const readiness = estimateDay ? undefined : computeReadiness(new StudyModel(this.sources));
      if (readiness && readiness.expected !== null && readiness.unseen.tasks >= minEstimateTasks) estimateDay = number;
      this.sleep();
    }
    // Every plan is measured with the same exams.
    this.random = createRandom(this.seed);
    return { estimateDay, truth: this.measureTruth() };
  }

  /** Studies for six weeks. */
  run(): { readiness: Readiness; truth: number } {
    for (let number = 0; number < studyDays; number++) {
      this.spendDay(number);
      this.sleep();
    }
    return { readiness: computeReadiness(new StudyModel(this.sources)), truth: this.measureTruth() };
  }

  /** The mean score in 200 exams of tasks that are all new. */
  private measureTruth(): number {
    const drawExam = (): Task[] =>
      examLayout
        .map((domain) => ({
          id: 'new',
          skills: [this.drawSkill(domain)],
          difficulty: this.pick([1, 2, 2, 2, 3] as const),
          minutes: 114 / 17,
          order: this.random(),
        }))
        .sort((a, b) => a.order - b.order);
    const points = Array.from({ length: 200 }, () => this.sit(drawExam(), 120)).flat();
    return points.reduce((sum, task) => sum + task.points, 0) / points.length;
  }
}
