// Students who lose points by subject, and what becomes of their losses in a course.
import { fnv32 } from '#lib/sim/index.ts';
import type { LabAttempt, StudyGoal } from '#practice/progress/index.ts';
import { formatDay, isPending, type PlanItem, StudyModel } from '#practice/progress/study/index.ts';
import type { TaskOutline } from '#practice/progress/study/sources.ts';
import { listSubjects, sharesSubject } from '#practice/progress/study/subjects.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { minute, Student } from './student.ts';

const catalog = readBuiltInCatalog();

/** Lacks 40% of the subjects, and learns one in a lab with a chance of 60%. Finishes every second failed test at once. */
export class SubjectLearner extends Student {
  private readonly learned = new Set<string>();

  constructor(private readonly seed: number) {
    super({}, catalog);
  }

  private chance(percent: number, key: string): boolean {
    return fnv32(`${fnv32(`${this.seed}/${key}`)}`) % 100 < percent;
  }

  knows(task: TaskOutline): boolean {
    return listSubjects(task).every((subject) => this.learned.has(subject) || !this.chance(40, subject));
  }

  protected override perform(task: TaskOutline) {
    const points = this.knows(task) ? 100 : this.chance(50, `points/${this.now}`) ? 0 : 40;
    return { points, time: task.minutes * minute };
  }

  override attempt(id: string, result: Partial<LabAttempt> = {}): void {
    const task = this.outline(id);
    const learns = !result.mode && !this.knows(task) && this.chance(60, `learn/${this.now}`);
    if (learns) for (const subject of listSubjects(task)) this.learned.add(subject);

    super.attempt(id, { ...(learns && { hints: 2 }), ...result });
    if (result.mode && !this.knows(task) && this.chance(50, `finish/${this.now}`)) this.attempt(id);
  }
}

/** Earns nothing in any test of one skill, and always finishes it as a lab. */
export class OneSkillFailer extends Student {
  constructor(private readonly skill: string) {
    super({}, catalog);
  }

  override attempt(id: string, result: Partial<LabAttempt> = {}): void {
    const fails = result.mode === 'test' && this.outline(id).skills?.includes(this.skill);
    super.attempt(id, { ...result, ...(fails && { points: 0, lostSkills: [this.skill] }) });
    if (fails) super.attempt(id, { hints: 2 });
  }

  override takeExam(exam: string): void {
    super.takeExam(exam);
    this.store.changeProgress(({ exams }) => {
      for (const task of exams.at(-1)!.tasks) if (this.outline(task.lab).skills?.includes(this.skill)) task.points = 0;
    });
  }
}

/** Returns each day's list. The exam is in `days`, of which the student does the first `length`. */
export function followPlan(
  student: Student,
  goal: StudyGoal,
  days: number,
  onEvening = () => {},
  length = days,
): PlanItem[][] {
  const { store, progress } = student;
  progress.setGoal({ ...goal, examDate: formatDay(store.day(student.now) + days) });

  return Array.from({ length }, () => {
    const items = progress.plan().items.filter(isPending);
    for (const item of items) student.complete(item);
    onEvening();
    student.sleep();
    return items;
  });
}

/** Reads only the results, and not the model's own account of the losses. Those of the last week are left out. */
export function summarizeCourse({ store }: Student) {
  const model = new StudyModel(store);
  const tests = model.tasks.filter(({ kind }) => kind === 'test' || kind === 'exam');
  const daysBetween = (a: { at: number }, b: { at: number }): number => store.day(b.at) - store.day(a.at);
  const losses = tests.filter(({ points, at }) => points < 100 && model.daysSince(at) > 7);
  const retested = losses.filter((loss) =>
    tests.some((one) => one.at > loss.at && daysBetween(loss, one) <= 7 && sharesSubject(one.lab, loss.lab)),
  );

  return {
    losses: losses.length,
    retested: retested.length,
    subjects: new Set(model.tasks.flatMap(({ lab }) => listSubjects(lab))).size,
    unmet: [...model.skills.values()].filter(({ tasks }) => tasks.length === 0).map(({ id }) => id),
    /** The tests that follow a lab on their subject on the same day. */
    sameDay: tests
      .filter(({ kind }) => kind === 'test')
      .filter((test) =>
        model.tasks.some(
          (one) =>
            one.kind === 'lab' && one.at < test.at && daysBetween(one, test) === 0 && sharesSubject(one.lab, test.lab),
        ),
      )
      .map(({ id }) => id),
  };
}
