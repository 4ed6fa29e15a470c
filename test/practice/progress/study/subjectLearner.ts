// Students who lose points by subject, and what becomes of their losses in a course.
import { fnv32 } from '#lib/sim/index.ts';
import { coreFaults, coreGoals } from '#practice/families/core.ts';
import { type LabAttempt, type StudyGoal, wasAttempted } from '#practice/progress/index.ts';
import { isSameItem } from '#practice/progress/study/dayOrder.ts';
import { formatDay, type PlanItem, StudyModel } from '#practice/progress/study/index.ts';
import type { TaskOutline } from '#practice/progress/study/sources.ts';
import { listSubjects, sharesSubject, toFaultSubject } from '#practice/progress/study/subjects.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { minute, Student } from './student.ts';

const catalog = readBuiltInCatalog();

/** Lacks a percentage of the subjects, and learns one in a lab with a chance of 60%. Finishes every second failed test at once. */
export class SubjectLearner extends Student {
  private readonly learned = new Set<string>();

  constructor(
    private readonly seed: number,
    private readonly unknown = 40,
    /** Reads an exam task that it lacks, and skips it. */
    private readonly skips = false,
  ) {
    super({}, catalog);
  }

  private chance(percent: number, key: string): boolean {
    return fnv32(`${fnv32(`${this.seed}/${key}`)}`) % 100 < percent;
  }

  knows(task: TaskOutline): boolean {
    return listSubjects(task).every((subject) => this.learned.has(subject) || !this.chance(this.unknown, subject));
  }

  protected override perform(task: TaskOutline) {
    const points = this.knows(task) ? 100 : this.chance(50, `points/${this.now}`) ? 0 : 40;
    return { points, time: task.minutes * minute };
  }

  override takeExam(exam: string): void {
    super.takeExam(exam);
    this.store.changeProgress(({ exams }) => {
      for (const task of exams.at(-1)!.tasks)
        if (this.skips && task.opened && !this.knows(this.outline(task.lab)))
          Object.assign(task, { attempted: false, points: 0, time: minute / 3 });
    });
  }

  override attempt(id: string, result: Partial<LabAttempt> = {}): void {
    const task = this.outline(id);
    const learns = !result.mode && !this.knows(task) && this.chance(60, `learn/${this.now}`);
    if (learns) for (const subject of listSubjects(task)) this.learned.add(subject);

    super.attempt(id, { ...(learns && { hints: 2 }), ...result });
    if (result.mode && !this.knows(task) && this.chance(50, `finish/${this.now}`)) this.attempt(id);
  }
}

/** Has two hours only on Saturdays and Sundays. */
export class WeekendLearner extends SubjectLearner {
  override get hasTimeForMock(): boolean {
    return [0, 6].includes(new Date(this.now).getUTCDay());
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

/** Returns what the student did on each day, until its minutes were spent. The exam is in `days`, of which the student does the first `length`. */
export function followPlan(
  student: Student,
  goal: StudyGoal,
  days: number,
  onEvening: () => unknown = () => {},
  length = days,
): PlanItem[][] {
  const { store, progress } = student;
  progress.setGoal({ ...goal, examDate: formatDay(store.day(student.now) + days) });

  return Array.from({ length }, () => {
    const items: PlanItem[] = [];
    for (const item of progress.plan().items.filter(({ kind, optional }) => !optional || kind === 'exam')) {
      const isMock = item.cause.kind === 'mock-exam';
      const isOver = progress.plan().items.some((one) => isSameItem(one, item) && one.optional);
      if (isMock ? !student.hasTimeForMock : isOver) continue;

      student.complete(item);
      items.push(item);
    }
    onEvening();
    student.sleep();
    return items;
  });
}

/** The written labs that have the same kind of fault as a core fault (model-labelled). */
const labsOfFaults: Readonly<Record<string, readonly string[]>> = {
  'node-taint': ['ts-pending-maintenance-leftovers'],
  'kubelet-stopped': ['ts-kubelet-stopped'],
  'kubelet-client-ca': ['ts-kubelet-client-ca'],
  'kubelet-server-port': ['ts-kubelet-wrong-endpoint'],
  'secret-key': ['ts-three-tier-chain'],
  'readiness-port': ['ts-readiness-no-endpoints'],
  'scheduler-kubeconfig': ['ts-scheduler-image'],
  'controller-manager-missing': ['ts-kcm-kubeconfig'],
  'apiserver-flag': ['ts-apiserver-bad-plugin'],
  'apiserver-yaml': ['ts-apiserver-manifest-yaml'],
  'apiserver-etcd-port': ['ts-apiserver-etcd-endpoint'],
  'etcd-key-path': ['ts-etcd-cert-path'],
  'memory-limit': ['ts-oomkilled-limit'],
  'requests-too-large': ['ts-rollout-no-room'],
  'disk-full': ['ts-node-disk-pressure'],
  'metrics-server-tls': ['ts-metrics-server-repair'],
  'service-selector': ['ts-service-selector'],
  'service-target-port': ['ts-service-named-port'],
  'cni-config-missing': ['ts-cni-config-missing'],
  'kube-proxy-config': ['ts-kube-proxy-config'],
};

/** Reads only the results, and not the model's own account of the losses. Those of the last week are left out. */
export function summarizeCourse({ store }: Student) {
  const model = new StudyModel(store);
  const tests = model.tasks.filter(({ kind }) => kind === 'test' || kind === 'exam');
  const skipped = model.progress.exams.flatMap(({ tasks, at }) =>
    tasks.filter((task) => !wasAttempted(task)).map(({ lab }) => `${lab} ${at}`),
  );
  const worked = model.tasks.filter(({ id, at, kind }) => kind !== 'exam' || !skipped.includes(`${id} ${at}`));
  const subjects = new Set(worked.flatMap(({ lab }) => listSubjects(lab)));
  const daysBetween = (a: { at: number }, b: { at: number }): number => store.day(b.at) - store.day(a.at);
  const losses = tests.filter(({ points, at }) => points < 100 && model.daysSince(at) > 7);
  const retested = losses.filter((loss) =>
    tests.some((one) => one.at > loss.at && daysBetween(loss, one) <= 7 && sharesSubject(one.lab, loss.lab)),
  );

  return {
    losses: losses.length,
    retested: retested.length,
    subjects: subjects.size,
    unmet: [
      ...[...model.skills.keys()].filter((id) => !worked.some(({ skills }) => skills.includes(id))),
      ...Object.keys(coreGoals).filter((goal) => !subjects.has(goal)),
    ],
    coreFaults: coreFaults.filter((id) =>
      [toFaultSubject(id), ...(labsOfFaults[id] ?? [])].some((one) => subjects.has(one)),
    ).length,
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
