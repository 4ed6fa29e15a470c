// Tests how today's list changes during a day, and what counts as practice.

import { describe, expect, it } from 'vitest';
import { positionAt, type StudyGoal, saveTutorialPosition } from '#practice/progress/index.ts';
import { isPending, type PlanItem } from '#practice/progress/study/index.ts';
import { explain } from '#practice/progress/study/reasons.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { minute, Student } from './student.ts';

function studentWith(goal: StudyGoal): Student {
  const student = new Student({ weakDomain: 'storage' });
  student.progress.setGoal(goal);
  return student;
}

const listItems = ({ progress }: Student): readonly PlanItem[] => progress.plan().items;
const findRound = (student: Student): PlanItem | undefined => listItems(student).find(({ kind }) => kind === 'drill');
const nameOf = ({ kind, title }: PlanItem): string => `${kind} ${title}`;

describe.each(['new', 'some'] as const)('the round of drills of a user with the experience %s', (experience) => {
  it('stays on the list if its drills are skipped, and starts no streak', () => {
    const student = studentWith({ experience });
    const before = listItems(student);
    student.drill(findRound(student)?.id ?? '', 0);
    expect(listItems(student).filter(isPending).map(nameOf)).toEqual(before.map(nameOf));
    expect(findRound(student)?.why).toMatch(/^Skipped drills do not count\. You have solved 0 of the \d that/);
    expect(student.progress.overview().streak).toEqual({ days: 0, longest: 0, today: false });
  });

  it('is done when half of its drills are solved, and keeps its title and its position', () => {
    const student = studentWith({ experience });
    const before = listItems(student);
    const id = findRound(student)?.id ?? '';
    student.drill(id, 1);
    const cause = findRound(student)?.cause;
    expect(cause).toMatchObject({ kind: 'unfinished-drills', solved: 1 });
    expect(student.progress.overview().streak.days).toBe(1);
    student.drill(id, cause?.kind === 'unfinished-drills' ? cause.needed : 0);
    expect(findRound(student)?.reason).toBe('done');
    expect(listItems(student).map(nameOf)).toEqual(before.map(nameOf));
  });
});

it.each(['new', 'some'] as const)(
  'a finished item never changes places with another, for experience %s',
  (experience) => {
    for (const pick of ['find', 'findLast'] as const) {
      const student = studentWith({ experience }).study(2);
      for (let item = listItems(student)[pick](isPending); item; item = listItems(student)[pick](isPending)) {
        const before = listItems(student).filter((one) => nameOf(one) === nameOf(item) || !isPending(one));
        student.complete(item);
        const done = listItems(student).filter((one) => !isPending(one));
        expect(done.map(nameOf)).toEqual(before.map(nameOf));
      }
    }
  },
);

it.each(['new', 'some'] as const)(
  "tomorrow's list is as announced at every hour, for experience %s",
  { tags: ['nightly'] },
  (experience) => {
    const student = studentWith({ experience });
    for (let day = 0; day < 12; day++) {
      for (const item of listItems(student).filter(isPending))
        if (item.kind === 'drill') student.drill(item.id, day % 3);
        else student.complete(item);
      // The announcement counts the days from today, and says what cannot be started early.
      const announced = student.progress.tomorrow().items.map(({ opensAt: _, ...item }) => {
        const { cause } = item;
        return 'daysAgo' in cause ? { ...item, ...explain({ ...cause, daysAgo: cause.daysAgo + 1 }) } : item;
      });
      student.sleep();
      const morning = student.now;
      for (const hours of [-9, 14.9, 0]) {
        student.now = morning + hours * 60 * minute;
        expect(listItems(student)).toEqual(announced);
      }
    }
  },
);

it('an extra lab neither takes the place of a started tutorial nor adds drills', () => {
  const student = studentWith({ experience: 'new', minutes: 10 }).study(2);
  const before = listItems(student);
  expect(before.map(({ kind }) => kind)).toEqual(['tutorial', 'drill']);
  const tutorial = student.session.tutorial.find(before[0]?.id);
  student.store.changeProgress((draft) => saveTutorialPosition(draft, tutorial, positionAt(1)));
  student.attempt(student.progress.next().lab.id);
  expect(listItems(student).filter(isPending)).toEqual(before);
});

it('an announced mock exam stays as it comes closer', () => {
  const student = studentWith({ experience: 'exam-soon', examDate: '2026-03-22', minutes: 20 });
  const announced = student.progress.plan().mockExams.map(({ date }) => date);
  expect(announced).toEqual(['2026-03-05', '2026-03-12', '2026-03-19']);
  for (let day = 0; day < 3; day++)
    expect(
      student
        .study(1)
        .progress.plan()
        .mockExams.map(({ date }) => date),
    ).toEqual(announced);
});

it('a planned page stays done after a restart, and is not planned again the next day', () => {
  const student = new Student({}, readBuiltInCatalog());
  student.progress.setGoal({ experience: 'exam-soon', examDate: '2026-03-12' });
  const listPages = () => listItems(student).flatMap(({ kind, id, reason }) => (kind === 'page' ? [[id, reason]] : []));
  student.progress.recordPageRead('ingress');
  expect(listPages()).toEqual([['exam-technique', 'rehearse']]);
  student.progress.recordPageRead('exam-technique');
  expect(listPages()).toEqual([['exam-technique', 'done']]);
  const other = new Student();
  other.progress.imported(student.progress.exported(), 'progress.json');
  expect(other.store.readProgress().readPages).toEqual({ 'exam-technique': student.now });
  student.sleep();
  expect(listPages()).toEqual([]);
});

it('plans the exam technique early and from two days before the exam, each time until it has been read', () => {
  const student = new Student({}, readBuiltInCatalog());
  student.progress.setGoal({ experience: 'some', examDate: '2026-03-06' });
  const findCauseAfter = (days: number): string | undefined => {
    student.sleep(days);
    return listItems(student).find(({ id }) => id === 'exam-technique')?.cause.kind;
  };
  expect(findCauseAfter(0)).toBe('exam-technique');
  student.progress.recordPageRead('exam-technique');
  expect([1, 1].map(findCauseAfter)).toEqual([undefined, 'check-in']);
  student.progress.recordPageRead('exam-technique');
  expect(findCauseAfter(1)).toBeUndefined();
  student.progress.setGoal({ examDate: '2026-03-12' });
  expect([5, 1].map(findCauseAfter)).toEqual(['check-in', 'check-in']);
});

it('plans ten days with an early exam, and only a warm-up on the day of the exam', () => {
  const student = studentWith({ experience: 'some', examDate: '2026-03-12' });
  const { mockExams, time } = student.progress.plan();
  expect(mockExams.map(({ date, minutes }) => `${date} ${minutes}`)).toEqual(['2026-03-05 60', '2026-03-09 120']);
  expect(time?.enough).toBe(false);
  student.sleep(10);
  expect(listItems(student).map(({ cause }) => cause.kind)).toEqual(['warm-up']);
  expect(student.progress.snapshot().isAfterExam).toBe(false);
  student.sleep(1);
  expect(student.progress.snapshot().isAfterExam).toBe(true);
});

describe('an exam that is ended early', () => {
  /** The student solves the first `solved` tasks, and looks at the next `read` ones for five seconds. */
  function endEarly(student: Student, exam: string, solved: number, read: number): Student {
    student.takeExam(exam);
    student.store.changeProgress(({ exams }) => {
      const record = exams.at(-1);
      if (!record) return;
      for (const [i, task] of record.tasks.slice(solved).entries())
        Object.assign(task, { opened: i < read, points: 0, time: i < read ? 5000 : 0 });
      record.time = record.tasks.reduce((sum, { time }) => sum + time, 0);
      record.score = record.tasks.reduce((sum, { weight, points }) => sum + (weight * points) / 100, 0);
    });
    return student;
  }

  it.each(['placement', 'mock-a'])('leaves no result, practice time or streak if %s is only opened', (exam) => {
    const student = endEarly(studentWith({ experience: 'some' }), exam, 0, 1);
    const { gains: _, ...untouched } = new Student().progress.readiness();
    expect(student.progress.readiness()).toMatchObject(untouched);
    expect(student.progress.overview().streak.days).toBe(0);
    expect(listItems(student)[0]).toMatchObject({ id: exam, minutes: 1, cause: { kind: 'abandoned' } });
    expect(student.progress.next().lab.id).toBe(student.session.exam.report().next[0]?.id);
  });

  it('leaves a skill untested if the user then solves a task whose solution the report showed', () => {
    const student = endEarly(studentWith({ experience: 'some' }), 'placement', 0, 1);
    student.attempt(student.progress.next().lab.id, { firstPoints: 0 });
    expect(student.progress.readiness().skills.filter(({ tested }) => tested)).toEqual([]);
  });

  it('counts with the time spent, and its skipped tasks count as 0', () => {
    const student = endEarly(new Student(), 'mock-a', 6, 0);
    const minutes = Math.floor((student.store.readProgress().exams[0]?.time ?? 0) / minute);
    const { missing, skipped, unseen } = student.progress.readiness();
    expect([unseen.tasks, skipped]).toEqual([6, 11]);
    expect(missing).toContainEqual({ kind: 'exam-minutes', minutes, needed: 60, days: 21 });
  });

  it('does not raise the expected score, or keep the verdict, if the hard tasks are left unopened', () => {
    const [cautious, honest] = [0, 99].map((read) => {
      const student = new Student();
      student.takeExam('mock-a');
      expect(student.progress.readiness().verdict).toBe('ready');
      return endEarly(student, 'mock-e', 8, read).progress.readiness();
    });
    expect(cautious?.expected).toBeLessThanOrEqual(honest?.expected ?? 0);
    expect(cautious?.missing.map(({ kind }) => kind)).toContain('exam-score');
  });
});

it('the list that follows the placement test stays the same while the user works through it', () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some', minutes: 90 });
  student.takeExam('placement');
  const before = listItems(student);
  for (const item of before.filter(isPending)) {
    student.now += minute;
    if (item === before.find(({ kind }) => kind === 'lab')) student.attempt(item.id, { points: 0 });
    else student.complete(item);
    expect(listItems(student).map(nameOf)).toEqual(before.map(nameOf));
  }
  expect(listItems(student).filter(isPending)).toEqual([]);
});
