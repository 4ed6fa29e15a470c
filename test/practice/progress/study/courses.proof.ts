// Proves the promises of the plan, as src/practice/progress/study/README.md states them, for whole courses with the built-in content.
// @module-tag nightly
import { expect, it } from 'vitest';
import { findFollowUp } from '#practice/families/followUp.ts';
import { drillGroups, type Lab, Syllabus, type Tutorial } from '#practice/labs/index.ts';
import type { StudyGoal } from '#practice/progress/index.ts';
import {
  computeReadiness,
  formatDay,
  isPending,
  isRequired,
  levelOf,
  type PlanItem,
  StudyModel,
  skillLevels,
} from '#practice/progress/study/index.ts';
import { buildTask, outlineDrawnTask } from '#practice/progress/study/sources.ts';
import { hasSubject, parseSubject } from '#practice/progress/study/subjects.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';
import { followPlan, OneSkillFailer, SubjectLearner, summarizeCourse, WeekendLearner } from './subjectLearner.ts';

const catalog = readBuiltInCatalog();

const attendance = {
  'every day': () => true,
  'on weekdays': (day: number) => day % 7 < 5,
  'with a week off': (day: number) => day < 10 || day >= 17,
};

type Course = [
  experience: NonNullable<StudyGoal['experience']>,
  minutes: number,
  days: number,
  pattern: keyof typeof attendance,
];

const sumLevels = (model: StudyModel): number =>
  computeReadiness(model).skills.reduce((sum, skill) => sum + skillLevels.indexOf(levelOf(skill)), 0);

function followCourse(...[experience, minutes, length, pattern]: Course) {
  const student = new Student({ missesOneIn: 7, pace: 1 }, catalog);
  const { store, progress } = student;
  progress.setGoal({ experience, minutes, examDate: formatDay(store.day(student.now) + length) });

  const days = Array.from({ length }, (_, number) => {
    const plan = attendance[pattern](number) ? progress.plan() : undefined;
    const items = plan?.items.filter(isPending) ?? [];
    for (const item of items) student.complete(item);

    const model = new StudyModel(store);
    const levels = sumLevels(model);
    student.sleep();
    return { day: model.today, time: plan?.time, items, levels };
  });
  return { store, days, items: days.flatMap(({ items }) => items) };
}

type CourseLog = ReturnType<typeof followCourse>;

/** A short time excuses only groups of drills. Missed days cannot be foreseen, so a later warning is then enough. */
function listUnmet({ store, days }: CourseLog): string[] {
  const budgets = (days.every(({ time }) => time) ? days.slice(0, 1) : days.slice(0, -2)).flatMap(
    ({ time }) => time ?? [],
  );

  const { skills, progress } = new StudyModel(store);
  const played = catalog.drills.filter(({ id }) => progress.drills.some(({ drill }) => drill === id));
  const groups = Object.keys(drillGroups).filter((name) => !played.some(({ group }) => group === name));
  const unmet = [...skills.values()].filter(({ results }) => results.every(({ kind }) => kind === 'drill'));
  return [...(budgets.some(({ mayOmitDrills }) => mayOmitDrills) ? [] : groups), ...unmet.map(({ id }) => id)];
}

/** After a longer absence, the limit is the first day back that has no exam. */
function listLateDrills({ store, days }: CourseLog): string[] {
  const { drills } = store.readProgress();
  const free = days
    .filter(({ time, items }) => time && items.every(({ kind }) => kind !== 'exam'))
    .map(({ day }) => day);

  return drills.flatMap(({ drill, at, firstTry }) => {
    const firstChance = free.find((day) => day >= store.day(at) + 3);
    if (firstTry || firstChance === undefined) return [];

    const limit = Math.max(firstChance, store.day(at) + 7);
    return drills.some((run) => run.drill === drill && run.at > at && store.day(run.at) <= limit) ? [] : drill;
  });
}

function listUntaught({ store, items }: CourseLog): string[] {
  const tutorials: Tutorial[] = [];
  const labs: Lab[] = [];
  const tested = new Set<string>();

  return items.flatMap(({ kind, id }) => {
    if (kind === 'tutorial') tutorials.push(...catalog.tutorials.filter((one) => one.id === id));
    if (kind === 'lab' || kind === 'incident') labs.push(buildTask(store, id)!);
    if (kind !== 'test') return [];

    const task = buildTask(store, id)!;
    const untested = outlineDrawnTask(store, id)!.skills!.filter((skill) => !tested.has(skill));
    for (const skill of untested) tested.add(skill);
    return untested.length > 0 ? new Syllabus(tutorials, labs).findLabGaps(task).map((gap) => `${id}: ${gap}`) : [];
  });
}

function printCourse({ store, days }: CourseLog): void {
  const format = ({ kind, id, minutes }: PlanItem): string => `${kind} ${id} ${minutes}`;
  const played = new Set(store.readProgress().drills.map(({ drill }) => drill));
  const groups = Object.keys(drillGroups).map((name) => {
    const own = catalog.drills.filter(({ group }) => group === name);
    return `${name} ${own.filter(({ id }) => played.has(id)).length}/${own.length}`;
  });

  console.log(
    [...days.map(({ items }, i) => `${i + 1}: ${items.map(format).join(', ')}`), groups.join(', ')].join('\n'),
  );
}

it.each<Course>([
  ['new', 45, 59, 'every day'],
  ['new', 30, 90, 'on weekdays'],
  ['new', 90, 30, 'every day'],
  ['new', 120, 14, 'every day'],
  ['new', 120, 42, 'with a week off'],
  ['some', 30, 60, 'every day'],
  ['some', 45, 35, 'every day'],
  ['some', 60, 45, 'on weekdays'],
  ['some', 120, 14, 'every day'],
  ['exam-soon', 30, 14, 'every day'],
  ['exam-soon', 60, 14, 'every day'],
  ['exam-soon', 90, 28, 'with a week off'],
])('keeps its promises: %s, %i minutes for %i days, %s', (...course) => {
  const log = followCourse(...course);
  const { items, days } = log;
  if (process.env.CKA_LAB_PRINT_FIGURES) printCourse(log);

  const firstMockExam = items.findIndex(({ cause }) => cause.kind === 'mock-exam');
  expect({
    unmet: listUnmet(log),
    lateDrills: listLateDrills(log),
    untaught: course[0] === 'new' ? listUntaught(log) : [],
    withoutRound: items
      .filter(({ kind, id }, i) => kind === 'tutorial' && items[i + 1]?.id !== `tutorial-${id}`)
      .map(({ id }) => id),
    falls: days.filter(({ levels }, i) => levels < (days[i - 1]?.levels ?? 0)),
    hasReadTechnique: items.slice(0, firstMockExam).some(({ id }) => id === 'exam-technique'),
  }).toEqual({ unmet: [], lateDrills: [], untaught: [], withoutRound: [], falls: [], hasReadTechnique: true });
});

it.each([
  [35, 45],
  [28, 60],
  [56, 30],
])('practices each tutorial at once, and tests it within a week: %i days of %i minutes', (length, minutes) => {
  const log = followCourse('new', minutes, length, 'every day');
  const { store, days } = log;
  if (process.env.CKA_LAB_PRINT_FIGURES) printCourse(log);

  const findDay = (matches: (item: PlanItem) => boolean): number => days.findIndex(({ items }) => items.some(matches));
  const unusedTests = new Set(log.items.filter(({ kind }) => kind === 'test'));
  const faults = catalog.tutorials.flatMap((tutorial) => {
    const day = findDay(({ kind, id }) => kind === 'tutorial' && id === tutorial.id);
    const lab = findFollowUp(store, tutorial);
    const labDay = findDay(({ kind, id }) => kind !== 'test' && id === lab?.id);
    const isOnTopic = (item: PlanItem): boolean =>
      unusedTests.has(item) &&
      tutorial.test.some((name) => hasSubject(outlineDrawnTask(store, item.id)!, parseSubject(name)));
    const test = days
      .slice(day + 3, day + 8)
      .flatMap(({ items }) => items)
      .find(isOnTopic);
    if (test) unusedTests.delete(test);

    return [
      ...(day < 0 || labDay < 0 || labDay > day + 1 ? [`${tutorial.id}: lab`] : []),
      ...(!test ? [`${tutorial.id}: test`] : []),
    ];
  });
  const { tasks } = new StudyModel(store);
  const unmet = catalog.skills.filter(({ id }) => !tasks.some(({ skills }) => skills.includes(id))).map(({ id }) => id);
  if (process.env.CKA_LAB_PRINT_FIGURES) console.log(`Skills met in no task: ${unmet.join(', ')}`);
  expect({ faults, unmet, untaught: listUntaught(log) }).toEqual({ faults: [], unmet: [], untaught: [] });
});

it.each([
  [1, 'some', 28],
  [2, 'some', 42],
  [3, 'exam-soon', 28],
  [4, 'new', 59],
] as const)(
  'retests 85 percent of the losses within a week, and meets every skill: seed %i, %s, %i days',
  (seed, experience, days) => {
    const learner = new SubjectLearner(seed);
    followPlan(learner, { experience, minutes: 60 }, days);

    const { losses, retested, unmet, sameDay, subjects } = summarizeCourse(learner);
    if (process.env.CKA_LAB_PRINT_FIGURES)
      console.log(`${retested} of ${losses} losses retested, ${subjects} subjects met`);
    expect(losses).toBeGreaterThan(15);
    expect(retested / losses).toBeGreaterThanOrEqual(0.85);
    expect({ unmet, sameDay }).toEqual({ unmet: [], sameDay: [] });
  },
);

it.each(
  [40, 75].flatMap((unknown) =>
    [
      [28, 60],
      [14, 90],
      [42, 30],
    ].flatMap(([days, minutes]) => [false, true].map((skips) => ({ days: days!, minutes: minutes!, unknown, skips }))),
  ),
)(
  'meets every skill and core goal: $days days, $minutes minutes, $unknown% unknown, skips $skips',
  ({ days, minutes, unknown, skips }) => {
    const learner = new SubjectLearner(skips ? 2 : 1, unknown, skips);
    followPlan(learner, { experience: 'some', minutes }, days);

    const { unmet, losses, retested, coreFaults } = summarizeCourse(learner);
    if (process.env.CKA_LAB_PRINT_FIGURES) console.log(`${retested} of ${losses} retested, ${coreFaults} core faults`);
    expect(unmet).toEqual([]);
    if (minutes === 60 && unknown === 40) expect(retested / losses).toBeGreaterThanOrEqual(0.85);
  },
);

it.each([1, 2, 3])(
  'leaves at most one skill unmet if the learner does the first half of each list: seed %i',
  (seed) => {
    const learner = new SubjectLearner(seed);
    const { store, progress } = learner;
    progress.setGoal({ experience: 'some', minutes: 60, examDate: formatDay(store.day(learner.now) + 28) });

    for (let day = 0; day < 28; day++) {
      const items = progress.plan().items.filter(isRequired);
      for (const item of items.slice(0, Math.ceil(items.length / 2))) learner.complete(item);
      learner.sleep();
    }

    const skills = summarizeCourse(learner).unmet.filter((id) => !id.includes('/'));
    if (process.env.CKA_LAB_PRINT_FIGURES) console.log(`Half of each list leaves unmet: ${skills.length}`);
    expect(skills.slice(1)).toEqual([]);
  },
);

it('gives mock exams to a learner who has time for them only on weekends, and meets every skill', () => {
  const learner = new WeekendLearner(1);
  const items = followPlan(learner, { experience: 'some', minutes: 60 }, 28).flat();

  expect(items.filter(({ cause }) => cause.kind === 'mock-exam').length).toBeGreaterThanOrEqual(3);
  expect(summarizeCourse(learner).unmet).toEqual([]);
});

it('meets 26 of the 30 core faults in four weeks, if the learner never fails', () => {
  const learner = new SubjectLearner(1, 0);
  followPlan(learner, { experience: 'some', minutes: 60 }, 28);

  const { coreFaults } = summarizeCourse(learner);
  if (process.env.CKA_LAB_PRINT_FIGURES) console.log(`${coreFaults} core faults`);
  expect(coreFaults).toBeGreaterThanOrEqual(26);
});

it.each([1, 2, 3])('finishes the tutorials of a weak beginner by day 18 of 28, before any exam: seed %i', (seed) => {
  const days = followPlan(new SubjectLearner(seed, 90), { experience: 'new', minutes: 60 }, 28, undefined, 19);
  const lastTutorial = days.findLastIndex((items) => items.some(({ cause }) => cause.kind === 'tutorial')) + 1;

  expect(days.flat().filter(({ kind }) => kind === 'tutorial')).toHaveLength(catalog.tutorials.length);
  expect(lastTutorial).toBeLessThanOrEqual(18);
  expect(days.findIndex((items) => items.some(({ kind }) => kind === 'exam')) + 1).toBe(19);
});

it('keeps marking a skill whose tests all fail, although each is repaired', () => {
  const student = new OneSkillFailer('rbac');
  const evenings: { failed: number; state: string; isMarked: boolean }[] = [];
  followPlan(student, { experience: 'some', minutes: 60 }, 28, () => {
    const { failedTests, state, hasLostPoints } = new StudyModel(student.store).progressOf('rbac');
    evenings.push({ failed: failedTests, state, isMarked: hasLostPoints });
  });

  const afterSecond = evenings.filter(({ failed }) => failed > 1);
  expect(evenings.at(-1)!.failed).toBeGreaterThan(4);
  expect(afterSecond.filter(({ state, isMarked }) => state === 'proven' || !isMarked)).toEqual([]);
  expect(summarizeCourse(student).unmet).toEqual([]);
});
