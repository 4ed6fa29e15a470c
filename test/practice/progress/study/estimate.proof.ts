// Tests which results the estimate rests on, and what the verdict `ready` needs.
import { describe, expect, it } from 'vitest';
import { domainWeights } from '#practice/labs/index.ts';
import type { LabAttempt } from '#practice/progress/index.ts';
import { fixedCatalog } from './catalog.ts';
import { minute, Student } from './student.ts';

function attemptAll(student: Student, result: Partial<LabAttempt> = {}): Student {
  for (const { id } of student.store.labs()) student.attempt(id, result);
  return student;
}

const gapsOf = ({ progress }: Student): string[] => progress.readiness().missing.map(({ kind }) => kind);

const domains = Object.keys(domainWeights);

function testEachDomain(student: Student, result: Partial<LabAttempt> = {}): Student {
  for (const domain of domains) student.test(domain, result);
  return student;
}

function scoreOf({ progress }: Student) {
  const { expected, low, high, pace, unseen, untested, skills } = progress.readiness();
  return { expected, low, high, pace, unseen, untested, strengths: skills.map(({ strength }) => strength) };
}

describe('the first estimate', () => {
  it('needs one test in each domain, and has a wide range', () => {
    const student = new Student();
    for (const [i, domain] of domains.entries()) {
      expect(student.progress.readiness().missing[0]).toEqual({ kind: 'domains', domains: domains.slice(i) });
      student.test(domain);
    }
    expect(student.progress.readiness()).toMatchObject({ expected: 80, low: 60, high: 100, verdict: 'borderline' });
  });

  it.each([0.8, 1.6, 2.5])('follows the placement test at a pace of %d, even if the time runs out', (pace) => {
    const student = new Student({ pace });
    student.takeExam('placement');
    const { expected, low, high, reached } = student.progress.readiness();
    expect(student.session.exam.report().estimate).toEqual({ expected, low, high });
    expect(reached).toBe(Math.min(100, Math.round(12000 / (114 * pace))));
  });
});

it('has the figures of the examples in docs/readiness.md and the README of the model', () => {
  const afterTests = (pace: number): Student =>
    testEachDomain(testEachDomain(new Student({ pace }), { points: 80 }), { points: 80 });
  const student = afterTests(1);
  expect(scoreOf(student)).toMatchObject({ expected: 68, low: 50, high: 87 });
  expect(scoreOf(afterTests(1.5)).expected).toBe(48);
  student.takeExam('generated', 90);
  expect(student.progress.readiness()).toMatchObject({ expected: 81, low: 69, high: 94, verdict: 'ready' });
});

it('practice neither gives an estimate nor moves one', () => {
  expect(scoreOf(attemptAll(new Student()))).toEqual(scoreOf(new Student()));
  const student = testEachDomain(new Student(), { points: 70 });
  const before = scoreOf(student);
  for (const result of [{ points: 0, time: 20 * minute }, { helped: true as const }, {}]) attemptAll(student, result);
  student.drill('rbac');
  student.complete({ kind: 'tutorial', id: 'first' });
  expect(scoreOf(student)).toEqual(before);
});

it('a failed hard exam proves skills, but is neither evidence nor the recent exam', () => {
  const student = testEachDomain(testEachDomain(new Student()));
  const countProven = (): number =>
    student.progress.readiness().skills.filter(({ state }) => state === 'proven').length;
  const before = { score: scoreOf(student), gaps: gapsOf(student), proven: countProven() };
  expect(before.gaps).toContain('exam-minutes');

  student.takeExam('hard', 100);
  student.store.changeProgress((draft) => Object.assign(draft.exams[0]!, { score: 60 }));

  expect({ score: scoreOf(student), gaps: gapsOf(student) }).toEqual({ score: before.score, gaps: before.gaps });
  expect(countProven()).toBeGreaterThan(before.proven);
  expect(student.session.exam.report().estimate).toBeUndefined();
});

describe('a test', () => {
  const countEvidence = ({ progress }: Student): number => progress.readiness().unseen.tasks;

  it('of a known shape is evidence only after 14 days, but always proves its skill', () => {
    const student = new Student();
    student.attempt('gen-rbac-2-1');
    student.sleep(13);
    student.test('gen-rbac-2-9');
    expect(student.progress.describeTest('gen-rbac-2-9')).toEqual({ isEvidence: false });
    student.sleep(15);
    student.test('gen-rbac-2-17', { points: 50 });
    expect(student.progress.describeTest('gen-rbac-2-17')).toEqual({ isEvidence: true });
    expect(student.progress.readiness().unseen).toEqual({ tasks: 1, average: 50 });
  });

  it('is not evidence if its shape was opened as practice and left unchecked', () => {
    const student = new Student();
    const { id: _, ...outline } = student.progress.pickTest({ subject: 'gen-rbac-2-1' }).task;
    const record = { best: 0, attempts: 1, checks: 0, hints: 0, solutionSeen: false, lastOpenedAt: student.now };
    student.store.changeProgress((draft) => void Object.assign(draft.labs, { 'gen-rbac-2-1': { ...record, outline } }));
    student.now += minute;
    student.test('gen-rbac-2-9');
    expect(countEvidence(student)).toBe(0);
  });

  it('of an incident is evidence only with a new fault', () => {
    const student = new Student();
    for (let seed = 0; seed < 40; seed++) student.test(`incident-1-dns-${seed}`);
    expect(countEvidence(student)).toBe(fixedCatalog.incidents.faults.filter(({ layer }) => layer === 'dns').length);
  });

  it('counts with its saved outline, not with what its ID draws today', () => {
    const student = new Student();
    const outline = {
      title: '',
      domain: 'storage',
      competency: '',
      difficulty: 2,
      minutes: 8,
      skills: ['volumes'],
    } as const;
    student.test('gen-rbac-2-1', { outline, time: 4 * minute });
    const { skills, pace } = student.progress.readiness();
    expect([pace, ...skills.filter(({ tested }) => tested).map(({ id }) => id)]).toEqual([0.5, 'volumes']);
  });
});

describe('the pace', () => {
  it('is the measured one, however fast or slow', () => {
    for (const pace of [0.1, 4]) expect(testEachDomain(new Student({ pace })).progress.readiness().pace).toBe(pace);
  });

  it('leaves out a resumed test, one that was given up early, and an implausible older time', () => {
    const student = testEachDomain(new Student());
    student.test('rbac', { untimed: true, time: 15 * minute });
    student.test('helm', { points: 0, time: minute });
    const night = { points: 100, time: 840 * minute };
    student.attempt('wl-hpa-behavior', { ...night, legacy: { score: 1, at: student.now, ...night } });
    expect(student.progress.readiness()).toMatchObject({ pace: 0.8, timed: 5, unseen: { tasks: 8 } });
  });
});

describe('a withdrawn result', () => {
  it('leaves the estimate, and neither proves a skill nor takes it back', () => {
    const student = testEachDomain(new Student());
    student.test('rbac');
    const before = student.progress.readiness();
    student.test('rbac', { points: 0, withdrawn: true });
    student.test('helm', { withdrawn: true });
    expect(student.progress.readiness()).toEqual({
      ...before,
      withdrawn: 2,
      expectedWithWithdrawn: expect.toSatisfy((score) => score < Number(before.expected)),
      domains: before.domains.map((one) => ({ ...one, withdrawn: one.domain === 'cluster-architecture' ? 2 : 0 })),
    });
  });

  it('still counts against the verdict `ready`', () => {
    const student = new Student();
    student.takeExam('mock-a');
    const { expected, verdict } = student.progress.readiness();
    expect(verdict).toBe('ready');
    for (let i = 0; i < 4; i++) testEachDomain(student, { points: 0, withdrawn: true });
    expect(student.progress.readiness()).toMatchObject({
      expected,
      verdict: 'borderline',
      missing: [{ kind: 'withdrawn' }],
    });
  });
});

it('skipped tasks are in the average that explains the estimate', () => {
  const student = new Student();
  student.takeExam('mock-a');
  const count = student.progress.readiness().unseen.tasks;
  student.store.changeProgress(({ exams }) => {
    for (const task of exams[0]?.tasks.slice(-3) ?? []) Object.assign(task, { opened: false, time: 0, points: 0 });
  });
  expect(student.progress.readiness()).toMatchObject({
    skipped: 3,
    withdrawn: 0,
    unseen: { tasks: count - 3, average: Math.round((100 * (count - 3)) / count) },
  });
});

it('a task that was changed in an abandoned exam is evidence, and one that was only read is not', () => {
  const student = new Student();
  student.takeExam('mock-a', 0);
  student.store.changeProgress(({ exams }) => {
    for (const [i, task] of (exams[0]?.tasks ?? []).entries())
      Object.assign(task, { opened: i < 2, time: i < 2 ? 5000 : 0 }, i === 0 && { changed: true });
  });
  expect(student.progress.readiness().unseen).toEqual({ tasks: 1, average: 0 });
  expect(student.progress.plan().items.find(({ kind }) => kind === 'exam')?.reason).toBe('done');
});

describe('a learner who failed every lab at first sight, and then repeated each twice', () => {
  function memorize(): Student {
    const student = attemptAll(new Student(), { points: 30, helped: true });
    for (let i = 0; i < 2; i++) {
      student.sleep(14);
      attemptAll(student);
    }
    return student;
  }

  it('is not ready, even after full points in an exam of those labs', () => {
    const student = memorize();
    student.takeExam('mock-a');
    expect(student.progress.readiness()).toMatchObject({ verdict: 'unknown' });
    expect(gapsOf(student)).toEqual(['domains', 'exam-minutes']);
    expect(student.session.exam.report().unseen).toEqual({ tasks: 0, score: null });
  });

  it.each([44, 90])('is estimated near %d after that score in the unseen exam', (score) => {
    const student = memorize();
    student.takeExam('mock-e', score);
    expect(Math.abs((student.progress.readiness().expected ?? 0) - score)).toBeLessThanOrEqual(score === 44 ? 5 : 10);
  });
});

describe('the verdict `ready`', () => {
  const solveAll = (): Student => {
    const student = attemptAll(new Student());
    for (const { id } of fixedCatalog.skills) student.test(id);
    return student;
  };

  it('needs a timed exam of mostly unseen tasks in the last three weeks', { tags: ['nightly'] }, () => {
    const student = solveAll();
    student.takeExam('mock-a');
    expect(student.progress.readiness()).toMatchObject({
      verdict: 'borderline',
      missing: [{ kind: 'exam-minutes', minutes: 0, needed: 60, days: 21 }],
    });
    student.takeExam('mock-e');
    student.sleep(21);
    expect(student.progress.readiness()).toMatchObject({ verdict: 'ready', missing: [] });
    student.sleep();
    expect(gapsOf(student)).toEqual(['exam-minutes']);
  });

  it('is not given for an exam that can be paused, or a short one', { tags: ['nightly'] }, () => {
    for (const change of [{ practice: true }, { duration: 59 * minute }]) {
      const student = solveAll();
      student.takeExam('mock-e');
      student.store.changeProgress((draft) => void Object.assign(draft.exams[0] ?? {}, change));
      expect(gapsOf(student)).toEqual(['exam-minutes']);
    }
  });

  it('is not given for an exam of one domain', { tags: ['nightly'] }, () => {
    const student = solveAll();
    student.takeExam('mock-e');
    student.store.changeProgress(({ exams }) => {
      for (const task of exams[0]?.tasks ?? []) task.domain = 'storage';
    });
    expect(gapsOf(student)).toEqual(['exam-minutes']);
  });

  it('needs a pass, for which the built-in pages are free', { tags: ['nightly'] }, () => {
    const missingAfter = (points: number) => {
      const student = solveAll();
      student.takeExam('mock-e', points);
      student.store.changeProgress((draft) => {
        for (const task of draft.exams[0]?.tasks ?? []) task.pages = ['rbac'];
      });
      return student.progress.readiness().missing;
    };
    expect([70, 60].map(missingAfter)).toEqual([[], [{ kind: 'exam-score', score: 60, needed: 66 }]]);
  });
});

it('easy labs from an earlier release keep their value, but give no estimate', () => {
  const student = new Student();
  for (const { id, difficulty } of student.store.labs())
    if (difficulty === 1) student.attempt(id, { legacy: { score: 0.8, at: student.now, points: 100, time: minute } });
  const { verdict, unseen } = student.progress.readiness();
  expect([verdict, unseen.average, ...gapsOf(student)]).toEqual(['unknown', 80, 'exam-level-tasks', 'exam-minutes']);
  expect(student.progress.tomorrow().items[0]?.cause.kind).toBe('missing-domain');
});

it('tasks that are skipped with time to spare count as 0, unless the exam is abandoned at its start', () => {
  function expectedAfterOpening(count: number): number | null {
    const student = new Student();
    student.takeExam('mock-a');
    student.takeExam('mock-e');
    student.store.changeProgress((draft) => {
      for (const task of draft.exams[1]?.tasks.slice(count) ?? [])
        Object.assign(task, { opened: false, points: 0, time: 0 });
    });
    return student.progress.readiness().expected;
  }
  expect(expectedAfterOpening(8)).toBeLessThan(75);
  expect(expectedAfterOpening(1)).toBeGreaterThan(85);
});

it('the chart has the estimate of each earlier day', () => {
  const student = new Student();
  student.drill('rbac');
  student.sleep();
  student.takeExam('mock-a');
  const first = student.progress.readiness().expected;
  student.sleep(2);
  student.test('rbac', { points: 0 });
  const { history, readiness } = student.progress.overview();
  expect(history.map(({ expected }) => expected)).toEqual([null, first, first, readiness.expected]);
  expect(readiness.expected).toBeLessThan(first ?? 0);
});

it('names a weakest skill only if it has lost points, and puts it first among the gains', () => {
  const student = testEachDomain(new Student());
  expect(student.progress.readiness().weakest).toBeNull();
  student.test('etcd-backup', { points: 90 });
  const { weakest, gains } = student.progress.readiness();
  expect([weakest, gains[0]?.skill]).toEqual(['etcd-backup', 'etcd-backup']);
});

it('does not change when a lost exam task is repaired', () => {
  const student = new Student();
  student.takeExam('mock-a', 40);
  const before = scoreOf(student);
  student.attempt(student.store.readProgress().exams[0]!.tasks[0]!.lab, { untimed: true, hints: 1 });

  expect(before.expected).toBeGreaterThan(0);
  expect(scoreOf(student)).toEqual(before);
});
