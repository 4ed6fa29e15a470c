// A simulated student who follows the plan over a catalog. Results are recorded directly, without a cluster.

import { fnv32 } from '#lib/sim/index.ts';
import type { ExamDomain, ExamPlan, LabOutline } from '#practice/labs/index.ts';
import {
  ensureLabRecord,
  finishTutorial,
  type LabAttempt,
  recordAttempt,
  type TaskRecord,
} from '#practice/progress/index.ts';
import { finalCheckItem, isPending, type PlanItem, StudyModel } from '#practice/progress/study/index.ts';
import { outlineDrawnTask, type TaskOutline } from '#practice/progress/study/sources.ts';
import { findTest } from '#practice/progress/study/tests.ts';
import { drawPlacementTest } from '#practice/session/exams/unseen.ts';
import { pickFinalCheckTask } from '#practice/session/finalChecks/index.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore, type MemorySessionStore } from '#practice/session/memoryStore.ts';
import { fixedCatalog, listRoundDrills, type StudyCatalog } from './catalog.ts';

export const minute = 60_000;
const day = 24 * 60 * minute;

export interface Traits {
  /** The time used divided by the target time. */
  pace?: number;
  /** The student fails four of five tasks in this domain. */
  weakDomain?: ExamDomain;
  seed?: number;
  /** The student misses one of this many drills. */
  missesOneIn?: number;
}

function refuseCluster(): never {
  throw new Error('the student has no cluster');
}

export class Student {
  /** A Monday. */
  now = Date.parse('2026-03-02T09:00:00Z');
  readonly store: MemorySessionStore;
  readonly session: Session;
  readonly progress: Session['progress'];
  /** The items that the student did, by day. */
  readonly days: PlanItem[][] = [];

  constructor(
    private readonly traits: Traits = {},
    private readonly catalog: StudyCatalog = fixedCatalog,
  ) {
    this.store = createMemorySessionStore(catalog.labs, refuseCluster, () => this.now, catalog);
    this.session = new Session(this.store);
    this.progress = this.session.progress;
  }

  get hasTimeForMock(): boolean {
    return true;
  }

  /** Moves the clock to the morning of a later day. */
  sleep(days = 1): void {
    this.now = (Math.floor(this.now / day) + days) * day + 9 * 60 * minute;
  }

  study(days: number): this {
    for (let i = 0; i < days; i++) {
      const items = this.progress.plan().items.filter(isPending);
      for (const item of items) this.complete(item);
      this.days.push(items);
      this.sleep();
    }
    return this;
  }

  complete({ kind, id }: Pick<PlanItem, 'kind' | 'id'>): void {
    if (kind === 'lab' || kind === 'incident') this.attempt(id);
    else if (kind === 'test') this.test(id);
    else if (id === finalCheckItem.id) this.takeFinalCheck();
    else if (kind === 'drill') this.drill(id);
    else if (kind === 'exam') this.takeExam(id);
    else if (kind === 'page') this.progress.recordPageRead(id);
    else if (kind === 'tutorial')
      this.store.changeProgress((draft) => finishTutorial(draft, this.session.tutorial.find(id), this.now));
  }

  private takeFinalCheck(): void {
    const { id: lab, ...outline } = this.outline(pickFinalCheckTask(this.store));
    const startedAt = this.now;
    const time = finalCheckItem.minutes * minute;
    this.now += time;
    const result = { lab, outline, startedAt, at: this.now, time, points: 100, hints: 0 };
    this.store.changeProgress((draft) => {
      draft.finalChecks = [...(draft.finalChecks ?? []), result];
    });
  }

  protected perform({ id, domain, minutes }: LabOutline): { points: number; time: number } {
    const { pace = 0.8, weakDomain, seed = 1 } = this.traits;
    const fails = domain === weakDomain && fnv32(`${seed}/${this.now}/${id}`) % 5 > 0;
    return { points: fails ? 30 : 100, time: Math.round(minutes * pace * minute) };
  }

  outline(id: string): TaskOutline {
    const task = this.store.findLab(id) ?? outlineDrawnTask(this.store, id);
    if (!task) throw new Error(`there is no task ${id}`);
    return task;
  }

  /** Any other exam has the layout of the first mock exam, with new tasks as far as there are any. */
  private planExam(exam: string): Pick<ExamPlan, 'minutes' | 'tasks'> {
    if (exam === 'placement') return drawPlacementTest(new StudyModel(this.store), 1, true);
    const bundled = this.catalog.exams.find(({ id }) => id === exam);
    const model = new StudyModel(this.store);
    const tasks = (this.catalog.exams[0]?.tasks ?? []).map((task) => {
      const [skill = ''] = this.outline(task.lab).skills ?? [];
      const drawn = bundled ? undefined : findTest(model, { skill });
      return drawn ? { ...task, lab: drawn.id, minutes: drawn.minutes } : task;
    });
    return bundled ?? { minutes: 120, tasks };
  }

  attempt(lab: string, result: Partial<LabAttempt> = {}): void {
    const attempt = { lab, startedAt: this.now, hints: 0, ...this.perform(this.outline(lab)), ...result };
    this.now += attempt.time;
    this.store.changeProgress((draft) => {
      const record = ensureLabRecord(draft, lab);
      Object.assign(record, {
        best: Math.max(record.best, attempt.points),
        attempts: record.attempts + 1,
        checks: record.checks + 1,
      });
      recordAttempt(draft, { ...attempt, at: this.now });
    });
  }

  /** `subject` is a skill, a family, a domain or the ID of a task. Returns the ID of the task. */
  test(subject?: string, result: Partial<LabAttempt> = {}): string {
    const id =
      (this.store.findLab(subject ?? '') ?? outlineDrawnTask(this.store, subject ?? ''))?.id ??
      this.progress.pickTest({ subject }).task.id;
    this.attempt(id, { mode: 'test', ...result });
    return id;
  }

  /** Solves the first `solved` drills of the round, and skips the others. */
  drill(name: string, solved = Number.POSITIVE_INFINITY): void {
    const { missesOneIn } = this.traits;
    const round = { name, at: this.now };
    const drills = listRoundDrills(this.store, name);
    for (const [i, { id, par }] of drills.entries()) {
      const run = {
        drill: id,
        at: this.now,
        done: i < solved,
        round,
        time: Math.round(par * (this.traits.pace ?? 0.8) * 1000),
        keys: 30,
        ...(name === 'sprint' && { par }),
        ...(missesOneIn && { firstTry: fnv32(`${id}/${this.now}`) % missesOneIn > 0 }),
      };
      this.store.changeProgress((draft) => void draft.drills.push(run));
      this.now += run.time;
    }
  }

  /** `points` overrides the scores of all tasks, or by lab. */
  takeExam(exam: string, points: number | Readonly<Record<string, number>> = {}): void {
    const plan = this.planExam(exam);
    const startedAt = this.now;
    const duration = plan.minutes * minute;
    const tasks = plan.tasks.map(({ n, lab: id, weight, minutes }): TaskRecord => {
      const lab = this.outline(id);
      const opened = this.now < startedAt + duration;
      const result = opened ? this.perform(lab) : { points: 0, time: 0 };
      this.now += result.time;
      const { title, domain, competency } = lab;
      const marks = { opened, flagged: false, answered: false, results: [] };
      return {
        n,
        lab: id,
        title,
        domain,
        competency,
        weight,
        minutes,
        ...marks,
        ...result,
        points: typeof points === 'number' ? points : (points[id] ?? result.points),
      };
    });
    const score = tasks.reduce((sum, task) => sum + (task.weight * task.points) / 100, 0);
    const times = { startedAt, at: this.now, time: this.now - startedAt, duration };
    this.store.changeProgress(
      (draft) =>
        void draft.exams.push({
          exam,
          title: exam,
          seed: 1,
          practice: false,
          ...(['placement', 'hard', 'topic'].includes(exam) && { part: true }),
          ...times,
          score,
          pass: 66,
          tasks,
        }),
    );
  }
}
