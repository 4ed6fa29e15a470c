// The time that the plan keeps for what is new, with the built-in content. courses.proof.ts has whole courses.
import { describe, expect, it } from 'vitest';
import { hidesFault } from '#practice/diagnosis/hidden.ts';
import { coreFaults, hasCoreFault } from '#practice/families/core.ts';
import { formatDay, isCoreTask, isPending, type PlanItem, StudyModel } from '#practice/progress/study/index.ts';
import { buildTask } from '#practice/progress/study/sources.ts';
import { listUnmetTopics } from '#practice/progress/study/unmet.ts';
import { planExam } from '#practice/session/exams/plan.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';
import { followPlan, SubjectLearner, summarizeCourse } from './subjectLearner.ts';

const catalog = readBuiltInCatalog();

const listPending = ({ progress }: Student): PlanItem[] => progress.plan().items.filter(isPending);
const dateIn = ({ store, now }: Student, days: number): string => formatDay(store.day(now) + days);

describe('the share of what is new', () => {
  it('meets every skill and core goal of a learner who lacks three of four subjects', { tags: ['nightly'] }, () => {
    const learner = new SubjectLearner(1, 75);
    followPlan(learner, { experience: 'some', minutes: 90 }, 14);
    expect(summarizeCourse(learner).unmet).toEqual([]);
  });

  it.each([
    [undefined, 2],
    [60, 1],
    [2, 3],
    [0, 0],
  ])('begins the day, and takes at most a third of the day: %s days left, %i tasks', (days, count) => {
    const student = new Student({}, catalog);
    student.takeExam('mock-a', 40);
    student.sleep();
    student.progress.setGoal({
      experience: 'some',
      minutes: 60,
      examDate: days === undefined ? 'none' : dateIn(student, days),
    });

    const items = listPending(student);
    const reserved = items.filter(({ cause }) => cause.kind === 'unmet-topic').slice(0, count || undefined);
    expect(reserved.map(({ kind }) => kind)).toEqual(Array(count).fill('test'));
    expect(reserved.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThanOrEqual(20);
    expect(items[0]?.cause.kind).toBe(days === 0 ? 'warm-up' : 'unmet-topic');
  });

  it('goes to the core goals before the other skills', () => {
    const isGoal = listUnmetTopics(new StudyModel(new Student({}, catalog).store)).map(
      ({ goal }) => goal !== undefined,
    );
    expect(isGoal.indexOf(false)).toBe(isGoal.lastIndexOf(true) + 1);
  });

  it('does not count a task that was only displayed', () => {
    const student = new Student({}, catalog);
    const countUnmet = (): number => listUnmetTopics(new StudyModel(student.store)).length;
    const before = countUnmet();
    student.takeExam('generated', 0);
    expect(countUnmet()).toBeLessThan(before - 10);

    student.store.changeProgress(({ exams }) => {
      for (const task of exams[0]!.tasks) task.attempted = task.n === 1;
    });
    expect(countUnmet()).toBeGreaterThan(before - 4);
  });
});

describe('a beginner', () => {
  it.each([
    [28, [10, 3]],
    [42, [24, 17, 10, 3]],
    [10, [3]],
  ])('with %i days has no exam before the end of the tutorials, except the last', (days, leads) => {
    const student = new Student({}, catalog);
    student.progress.setGoal({ experience: 'new', minutes: 60, examDate: dateIn(student, days) });
    expect(student.progress.plan().mockExams.map(({ date }) => date)).toEqual(
      leads.map((lead) => dateIn(student, days - lead)),
    );
  });

  it('is retested after the tutorial of the skill, or else after a week', () => {
    const student = new Student({}, catalog);
    const findRetestDate = () => student.progress.snapshot().losses[0]?.retestDate;
    student.progress.setGoal({ experience: 'new', minutes: 60 });
    student.test('ca-helm-find-remove', { points: 0 });
    student.attempt('ca-helm-find-remove');
    expect(findRetestDate()).toBe(dateIn(student, 7));

    student.sleep(4);
    student.complete({ kind: 'tutorial', id: 'helm' });
    expect(findRetestDate()).toBe(dateIn(student, 1));
  });
});

it('names no skill in the reason for a task with a hidden fault', () => {
  const student = new Student({}, catalog);
  student.progress.setGoal({ minutes: 720 });
  for (const { id } of catalog.tutorials) student.complete({ kind: 'tutorial', id });
  student.takeExam('placement');
  student.sleep();

  const named = listPending(student).filter(({ kind, cause }) => kind === 'lab' && 'skill' in cause);
  const listReasons = (isHidden: boolean): string[] =>
    named.filter(({ id }) => hidesFault(buildTask(student.store, id)!) === isHidden).map(({ why }) => why);
  expect(listReasons(true).length).toBeGreaterThan(5);
  expect(new Set(listReasons(true))).toEqual(
    new Set(['As in the exam, you have to find the cause without knowing the topic.']),
  );
  expect(listReasons(false).filter((why) => !why.includes('"'))).toEqual([]);
});

describe('the core faults', () => {
  it('exist, and cover every symptom', () => {
    const faults = catalog.incidents.faults.filter(({ id }) => coreFaults.includes(id));
    const listSymptoms = (own: typeof faults) => new Set(own.map(({ symptom }) => symptom));
    expect(faults).toHaveLength(30);
    expect(listSymptoms(faults)).toEqual(listSymptoms([...catalog.incidents.faults]));
  });

  it('are in the first exam of any week, with core goals in the other domains', { tags: ['nightly'] }, () => {
    const student = new Student({}, catalog);
    const skills = new Set<string | undefined>();
    for (let week = 0; week < 12; week++, student.sleep(7)) {
      const tasks = planExam(student.store, 'placement', 0, { preferUnseen: true }).tasks.map(({ lab }) =>
        student.outline(lab),
      );
      const incidents = tasks.filter(({ faults }) => faults);
      expect(tasks.map((task) => isCoreTask(student.store, task))).toEqual(Array(5).fill(true));
      expect(incidents.map(({ domain }) => domain)).toEqual(['troubleshooting']);
      skills.add(incidents[0]?.skills?.[0]);
    }
    expect(skills.size).toBeGreaterThan(3);
  });

  it.each([1, 2, 3, 4])('are in every second incident of a generated exam without a seed: draw %i', (seed) => {
    const student = new Student({}, catalog);
    const { tasks } = planExam(student.store, 'generated', seed, { preferUnseen: true });
    const incidents = tasks
      .flatMap(({ lab }) => [student.outline(lab).faults ?? []])
      .filter(({ length }) => length > 0);
    expect(incidents.filter(hasCoreFault).length).toBeGreaterThanOrEqual(incidents.length / 2);
  });
});
