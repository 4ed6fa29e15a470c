// Simulated students follow the plan for 30 days, with an injected clock. Exact results use the fixed catalog.
import { beforeAll, describe, expect, it } from 'vitest';
import { domainWeights, type ExamDomain } from '#practice/labs/index.ts';
import type { PlanItem } from '#practice/progress/study/index.ts';
import { readBuiltInCatalog, type StudyCatalog } from './catalog.ts';
import { Student, type Traits } from './student.ts';

const sumMinutes = (items: readonly PlanItem[]): number => items.reduce((sum, { minutes }) => sum + minutes, 0);

/** The domain's percentage of the time that went to labs and incidents. */
function shareOf({ days }: Student, domain: ExamDomain): number {
  const tasks = days.flat().filter((item) => item.domain);
  return (100 * sumMinutes(tasks.filter((item) => item.domain === domain))) / sumMinutes(tasks);
}

const expectedScore = ({ progress }: Student): number => progress.readiness().expected as number;

function studyForAMonth(traits: Traits, catalog?: StudyCatalog): Student {
  const student = new Student(traits, catalog);
  student.progress.setGoal({ experience: 'some' });
  return student.study(30);
}

let flawless: Student;
let slow: Student;
let weak: Student;
let withBuiltInContent: Student;

beforeAll(() => {
  flawless = studyForAMonth({});
  slow = studyForAMonth({ pace: 1.8 });
  weak = studyForAMonth({ weakDomain: 'services-networking', seed: 7 });
  withBuiltInContent = studyForAMonth({}, readBuiltInCatalog());
});

describe.each([
  ['flawless', () => flawless],
  ['slow', () => slow],
  ['weak in one domain', () => weak],
  ['taught from the built-in content', () => withBuiltInContent],
])('a student who is %s', (_, getStudent) => {
  it('meets all five domains within the first 20 labs', () => {
    const labs = getStudent().days.flatMap((items) => items.filter(({ kind }) => kind === 'lab'));
    expect(new Set(labs.slice(0, 20).map(({ domain }) => domain))).toEqual(new Set(Object.keys(domainWeights)));
  });

  it('repeats for at most a third of a day while there are new labs', () => {
    const days = getStudent().days.filter((items) => items.some(({ reason }) => reason === 'new'));
    const examTasks = getStudent()
      .store.readProgress()
      .exams.flatMap(({ tasks }) => tasks);
    const isRepeat = ({ id, reason }: PlanItem): boolean =>
      reason === 'exam' ? examTasks.some(({ lab, opened }) => lab === id && opened) : /^(due|retry)$/.test(reason);
    // The new labs may run out during the last of these days.
    const repeated = days.slice(0, -1).map((items) => items.filter(isRepeat));
    // The built-in content is so large that a student who makes no mistakes may repeat nothing for a month.
    if (getStudent() !== withBuiltInContent) expect(Math.max(...repeated.map(sumMinutes))).toBeGreaterThan(0);
    expect(Math.max(...repeated.map(sumMinutes))).toBeLessThanOrEqual(15);
  });

  it('gets a mix of exercises that fits the day, apart from mock exams', () => {
    const { days } = getStudent();
    expect(days.flat().map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(['drill', 'lab', 'incident', 'test', 'exam']),
    );
    const exercises = days.map((items) =>
      items.filter(({ optional, cause }) => !optional && cause.kind !== 'mock-exam'),
    );
    expect(exercises.filter((items) => sumMinutes(items) > 45)).toEqual([]);
  });
});

it('a flawless student spends time in proportion to the weights, tests every skill, and becomes ready', () => {
  for (const [domain, weight] of Object.entries(domainWeights))
    expect(Math.abs(shareOf(flawless, domain as ExamDomain) - weight), domain).toBeLessThan(4);
  expect(flawless.progress.readiness()).toMatchObject({ verdict: 'ready', untested: [], reached: 100 });
});

it('a month with the built-in content makes a flawless student ready', () => {
  expect(withBuiltInContent.progress.readiness()).toMatchObject({ verdict: 'ready', reached: 100 });
});

it('the weak domain gets more time, and has the skills with the most to gain', () => {
  expect(shareOf(weak, 'services-networking')).toBeGreaterThan(shareOf(flawless, 'services-networking') + 7);
  const { gains, skills } = weak.progress.readiness();
  expect(gains.map(({ skill }) => skills.find(({ id }) => id === skill)?.domain)).toEqual(
    Array(3).fill('services-networking'),
  );
  expect(expectedScore(weak)).toBeLessThan(expectedScore(flawless) - 8);
});

it('slowness lowers readiness, although every task is solved', () => {
  expect(expectedScore(slow)).toBeLessThan(66);
  expect(Math.abs(slow.progress.readiness().reached - (100 * 120) / (114 * 1.8))).toBeLessThan(2);
});

it('a month of absence lowers readiness, and practice restores it', { tags: ['nightly'] }, () => {
  const student = new Student().study(15);
  const before = expectedScore(student);
  student.sleep(30);
  const after = expectedScore(student);
  expect(after).toBeLessThanOrEqual(before - 10);
  // The results from before the absence keep some weight, and stay faded.
  expect(expectedScore(student.study(15))).toBeGreaterThanOrEqual(before - 3);
});

it('a student who only follows `next` meets the domains in proportion to their weights', () => {
  const student = new Student();
  const counts: Partial<Record<ExamDomain, number>> = {};
  for (let i = 1; i <= 20; i++) {
    const { id, domain } = student.progress.next().lab;
    counts[domain] = (counts[domain] ?? 0) + 1;
    student.attempt(id);
    if (i % 5 === 0) student.sleep();
  }
  for (const [domain, weight] of Object.entries(domainWeights))
    expect(Math.abs((counts[domain as ExamDomain] ?? 0) - weight / 5), domain).toBeLessThanOrEqual(1);
});
