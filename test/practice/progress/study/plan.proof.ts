// Tests today's list, and the text of `readiness` and `plan`.
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { formatPlan, planJson } from '#app/cli/text/planText.ts';
import { formatReadiness } from '#app/cli/text/readinessText.ts';
import { loadTranslations } from '#app/content/translations.ts';
import type { DrillGroup } from '#practice/labs/index.ts';
import type { StudyGoal } from '#practice/progress/index.ts';
import {
  finalCheckItem,
  findAdvisedMinutes,
  formatDay,
  isPending,
  nameExam,
  parseDay,
} from '#practice/progress/study/index.ts';
import { StudyModel } from '#practice/progress/study/model.ts';
import { listTriedSkills } from '#practice/progress/study/unmet.ts';
import { fixedCatalog } from './catalog.ts';
import { Student } from './student.ts';

const style = { theme: plainTheme, width: 80, translations: loadTranslations('en') };

// In the lab's shell, messages name the program `cka-lab`.
beforeAll(() => void vi.stubEnv('CKA_LAB_SHELL', 'test'));
afterAll(() => void vi.unstubAllEnvs());

function studentWith(goal: StudyGoal): Student {
  const student = new Student();
  student.progress.setGoal(goal);
  return student;
}

describe('readiness', () => {
  it('gives no estimate from drills and a few labs', () => {
    const student = new Student();
    for (const group of ['pods', 'rbac', 'services', 'storage', 'queries']) student.drill(group);
    student.attempt('ts-kubelet-stopped');
    const readiness = student.progress.readiness();
    expect(readiness).toMatchObject({ expected: null, low: null, high: null, verdict: 'unknown' });
    expect(formatReadiness(readiness, style)).toMatchSnapshot();
  });

  it('says so if speed is what loses the points', () => {
    const student = new Student({ pace: 2 });
    for (const { id } of fixedCatalog.skills.filter((_, i) => i % 4 === 2)) student.test(id);
    expect(formatReadiness(student.progress.readiness(), style)).toMatchSnapshot();
    student.takeExam('mock-a');
    expect(student.session.exam.report().adviceCauses[0]).toMatchObject({ kind: 'out-of-time', other: 0 });
  });

  it('gives an estimate after a mock exam', () => {
    const student = new Student({ weakDomain: 'troubleshooting', pace: 1.1 });
    student.takeExam('mock-a');
    expect(formatReadiness(student.progress.readiness(), style)).toMatchSnapshot();
  });
});

describe("today's list", () => {
  it('starts with the tutorials for a beginner, and with the placement test for others', () => {
    const firstKinds = (['new', 'some', 'exam-soon'] as const).map(
      (experience) =>
        studentWith({ experience })
          .progress.plan()
          .items.find(({ kind }) => kind !== 'drill')?.id,
    );
    expect(firstKinds).toEqual(['first', 'placement', 'placement']);
  });

  it('leads a beginner through every tutorial in order', { tags: ['nightly'] }, () => {
    const items = studentWith({ experience: 'new' }).study(10).days.flat();
    expect(items.filter(({ kind }) => kind === 'tutorial').map(({ id }) => id)).toEqual(
      fixedCatalog.tutorials.map(({ id }) => id),
    );
  });

  it('gives a beginner only drills and labs that the tutorials have prepared for', () => {
    const { days } = studentWith({ experience: 'new' }).study(3);
    expect(days.map((items) => items.map(({ kind, id }) => `${kind} ${id}`))).toMatchSnapshot();
  });

  it("keeps a beginner's next lab to the tutorials so far, however many labs they do", () => {
    const student = studentWith({ experience: 'new' });
    const labs = Array.from({ length: 12 }, () => {
      const { lab } = student.progress.next();
      student.attempt(lab.id);
      return lab;
    });
    const tutorials = fixedCatalog.tutorials.slice(0, 2);
    const isTaught = ({ id, skills = [] }: (typeof labs)[number]): boolean =>
      tutorials.some(({ lab }) => lab === id) ||
      skills.every((skill) => tutorials.some((one) => one.skills.includes(skill)));
    expect(labs.filter((lab) => !isTaught(lab))).toEqual([]);
  });

  it.each<StudyGoal>([{ experience: 'new' }, { experience: 'some', minutes: 10 }, { examDate: '2026-03-06' }])(
    'has every lab that was solved with the solution on the next day, for %j',
    (goal) => {
      const student = studentWith(goal);
      const labs = ['ts-error-lines-to-file', 'st-default-class', 'gen-helm-2-1'];
      for (const lab of labs) student.attempt(lab, { helped: true });
      student.attempt('wl-hpa-behavior');
      expect([...labs, 'wl-hpa-behavior'].filter((lab) => student.progress.returnsTomorrow(lab))).toEqual(labs);
      student.sleep();
      for (const lab of labs) {
        expect(student.progress.plan().items.find(({ id }) => id === lab)?.cause).toEqual({
          kind: 'copied-lab',
          daysAgo: 1,
        });
        student.attempt(lab);
      }
      expect(labs.filter((lab) => student.progress.returnsTomorrow(lab))).toEqual([]);
    },
  );

  it("does not gain a mock exam from today's work", () => {
    const student = studentWith({ examDate: '2026-03-12', minutes: 90 });
    student.takeExam('placement');
    for (const { id } of student.store.labs().slice(0, 10)) student.attempt(id);
    expect(student.progress.plan().mockExams.map(({ date }) => date)).toEqual(['2026-03-05', '2026-03-09']);
  });

  it('ends when the user works through it, and its first lab is always the next lab', () => {
    const student = studentWith({ experience: 'some' }).study(3);
    const findPending = () => student.progress.plan().items.filter(isPending);
    for (let [item] = findPending(); item; [item] = findPending()) {
      if (item.kind === 'lab') expect(student.progress.next().lab.id).toBe(item.id);
      student.complete(item);
    }
    const minutes = student.progress.plan().items.reduce((sum, item) => sum + item.minutes, 0);
    expect(minutes).toBeGreaterThan(38);
    expect(minutes).toBeLessThanOrEqual(45);
  });

  it('stays the same, but becomes optional, after other labs, drills and exams', () => {
    const student = studentWith({ experience: 'some' }).study(3);
    const listPending = () => student.progress.plan().items.filter(isPending);
    const planned = listPending();
    for (const points of [40, 30]) student.attempt('ca-rbac-subresources', { points });
    student.drill('dr-uncordon');
    student.takeExam('mock-a', { 'st-default-class': 0 });
    expect(listPending()).toEqual(planned.map((item) => ({ ...item, optional: true })));
  });

  it('suggests no lookup drill after a setback, because it needs the internet', () => {
    const suggestDrills = (group: DrillGroup): string[] => {
      const student = new Student(
        {},
        { ...fixedCatalog, drills: fixedCatalog.drills.map((drill) => ({ ...drill, group, par: 1 })) },
      );
      student.progress.setGoal({ experience: 'some' });
      student.takeExam('mock-a', { 'st-default-class': 0 });
      const advice = student.session.exam.report().next.map(({ kind, id }) => `${kind} ${id}`);
      return advice.filter((item) => item.startsWith('drill'));
    };
    expect(suggestDrills('rbac')).not.toEqual([]);
    expect(suggestDrills('lookup')).toEqual([]);
  });

  it("recommends the first lab of the exam report's advice, and then the next one", () => {
    const student = new Student();
    student.takeExam('mock-a', { 'st-default-class': 50, 'sn-ingress-to-gateway': 0 });
    const advice = student.session.exam.report().next.map(({ kind, id }) => `${kind} ${id}`);
    expect(advice).toEqual([
      'lab sn-ingress-to-gateway',
      'lab st-default-class',
      'page gateway-api',
      'page storage-classes',
      'drill dr-gateway-address',
      'drill dr-storageclass-default',
    ]);
    expect(student.progress.next().lab.id).toBe('sn-ingress-to-gateway');
    student.attempt('sn-ingress-to-gateway');
    expect(student.progress.next().lab.id).toBe('st-default-class');
  });

  it('has a lab even on the shortest day of a slow user', () => {
    const student = new Student({ pace: 3 });
    student.progress.setGoal({ experience: 'some', minutes: 10 });
    student.takeExam('placement');
    student.sleep();
    expect(student.study(6).days.map((items) => items.some(({ kind }) => kind === 'lab'))).toEqual(Array(6).fill(true));
  });
});

describe('the exam date', () => {
  it('states that the time is not enough, and how much would be', () => {
    const student = studentWith({ experience: 'some', examDate: '2026-03-16', minutes: 20 });
    student.attempt('ts-top-pod-to-file');
    const plan = student.progress.plan();
    expect(formatPlan(plan, style)).toMatchSnapshot('text');
    expect(planJson(plan)).toMatchSnapshot('JSON');
    student.progress.setGoal({ minutes: plan.time?.minutesPerDay as number });
    expect(student.progress.plan()).toMatchObject({ examDate: '2026-03-16', time: { enough: true } });
  });

  it.each([
    [14, 'That would take 78 minutes a day. Run `cka-lab plan --minutes 78` to set that.'],
    [4, ''],
    [1, ''],
  ])('advises no more than 240 minutes a day: %i days left', (days, advice) => {
    const student = studentWith({
      experience: 'some',
      examDate: formatDay(parseDay('2026-03-02')! + days),
      minutes: 20,
    });
    const text = formatPlan(student.progress.plan(), { ...style, width: 300 }).split('\n')[1];
    expect(text).toBe(
      `You have not tried 60 of the 60 skills. Time is short, so the plan cannot include everything. ${advice}`.trim(),
    );
  });

  it.each([
    [4, 240, 240],
    [4, 241, undefined],
    [3, 100, undefined],
  ])(
    'advises no daily time in the last three days: %i days left, %i minutes needed',
    (daysLeft, minutesPerDay, advice) => {
      const time = { enough: false, labs: 1, needed: minutesPerDay * daysLeft, available: 10, minutesPerDay };
      expect(findAdvisedMinutes({ time, daysLeft })).toBe(advice);
      expect(findAdvisedMinutes({ time: { ...time, enough: true }, daysLeft })).toBeUndefined();
    },
  );

  it('counts the skills of attempts and of finished tutorials as tried', () => {
    const student = studentWith({ experience: 'new', examDate: '2026-03-03', minutes: 30 });
    student.attempt('ts-top-pod-to-file', { points: 0 });
    student.complete({ kind: 'tutorial', id: 'rbac' });
    const { skills } = student.progress.plan();
    const tried = listTriedSkills(new StudyModel(student.store));
    const skillsOfTutorial = (id: string) => fixedCatalog.tutorials.find((one) => one.id === id)!.skills;
    expect([...tried].sort()).toEqual(
      [...student.outline('ts-top-pod-to-file').skills!, ...skillsOfTutorial('rbac')].sort(),
    );
    expect(skills).toEqual({ tried: tried.size, total: 60 });
  });

  it('has a mock exam every week, until three days before', { tags: ['nightly'] }, () => {
    const { days } = studentWith({ examDate: '2026-03-20' }).study(18);
    const exams = days.flatMap((items, i) =>
      items.filter(({ kind }) => kind === 'exam').map(({ id }) => `${18 - i} ${id}`),
    );
    expect(exams).toEqual(['10 mock-a', '3 mock-e']);
  });

  it('is ignored once it has passed, and can be removed', () => {
    const student = studentWith({ examDate: '2026-03-02' });
    expect(student.progress.plan().daysLeft).toBe(0);
    student.sleep();
    expect(student.progress.plan()).toMatchObject({ examDate: null, daysLeft: null, time: null });
    student.progress.setGoal({ examDate: 'none' });
    expect(student.store.readProgress().goal).toEqual({});
  });

  const invalid =
    'is not a valid date. Use the format YYYY-MM-DD, such as 2026-04-01, or "none" to remove the exam date.';
  it.each<[StudyGoal, string]>([
    [{ examDate: '2026-02-30' }, `"2026-02-30" ${invalid}`],
    [{ examDate: '4/1/2026', minutes: 30 }, `"4/1/2026" ${invalid}`],
    [{ examDate: '2026-03-01' }, 'The exam date 2026-03-01 is in the past. Today is 2026-03-02.'],
    [{ minutes: 9 }, 'The minutes per day must be a whole number from 10 to 720.'],
    [{ examDate: '2026-04-01', minutes: 721 }, 'The minutes per day must be a whole number from 10 to 720.'],
  ])('rejects %j and saves nothing', (goal, message) => {
    const { progress, store } = new Student();
    expect(() => progress.setGoal(goal)).toThrow(message);
    expect(store.readProgress().goal).toBeUndefined();
  });
});

describe('a finished or open item', () => {
  it('keeps the name of a generated exam that ended early', () => {
    const student = new Student();
    student.takeExam('generated');
    const exam = student.progress.plan().items.find(({ kind }) => kind === 'exam')!;
    expect([nameExam(exam), exam.minutes < 120]).toEqual(['120-minute exam', true]);
  });

  it('is not marked as passed if it is a final check whose mistake remained', () => {
    const student = new Student();
    student.complete(finalCheckItem);
    student.store.changeProgress(({ finalChecks }) => void Object.assign(finalChecks![0]!, { points: 60 }));
    expect(student.progress.plan().items.find(({ id }) => id === finalCheckItem.id)?.reason).toBe('failed');
  });

  it('has no twin if it is an incident from the day before', () => {
    const student = new Student();
    const listIncidents = () =>
      student.progress.plan().items.flatMap(({ kind, id }) => (kind === 'incident' ? id : []));
    student.progress.setGoal({ experience: 'exam-soon', minutes: 120 });
    for (const { id } of student.store
      .labs()
      .filter(({ domain }) => domain === 'troubleshooting')
      .slice(0, 3))
      student.attempt(id);
    student.sleep();

    const [lab] = listIncidents();
    student.store.changeProgress(
      (draft) => void Object.assign(draft, { opened: { lab, startedAt: student.now, hints: 0 } }),
    );
    student.sleep();
    expect(listIncidents()).toEqual([lab]);
  });
});

it('compares the estimate only with one that Home has shown, and names the lowest skill as the weakest', () => {
  const student = new Student();
  student.takeExam('placement');
  student.sleep(2);
  for (const skill of ['rbac', 'helm', 'ingress', 'jobs', 'volumes']) student.test(skill, { points: 20 });
  student.sleep();

  const snapshot = student.progress.snapshot();
  expect([snapshot.expectedAfter(3), typeof snapshot.expectedAfter(1)]).toEqual([null, 'number']);
  const tested = snapshot.readiness.skills.filter((skill) => skill.tested);
  expect(tested.find(({ id }) => id === snapshot.readiness.weakest)?.strength).toBe(
    Math.min(...tested.map(({ strength }) => strength)),
  );
});
