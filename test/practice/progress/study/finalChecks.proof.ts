// Tests when the plan offers a final check, and which task it gets.
import { expect, it } from 'vitest';
import { planItemCommand } from '#app/cli/text/planText.ts';
import { drillGroups } from '#practice/labs/index.ts';
import { isPending, type PlanItem, StudyModel } from '#practice/progress/study/index.ts';
import { pickFinalCheckTask } from '#practice/session/finalChecks/index.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';

const catalog = readBuiltInCatalog();

const findOffer = ({ progress }: Student): PlanItem | undefined =>
  progress.plan().items.find((item) => item.id === 'final-check' && isPending(item));

const listPickedSkills = ({ store }: Student): readonly string[] =>
  new StudyModel(store).findOutline(pickFinalCheckTask(store))?.skills ?? [];

it('takes turns with a group, a lookup and a sprint, once enough subjects have been practiced', () => {
  const student = new Student({}, catalog);
  student.progress.setGoal({ experience: 'some', minutes: 90 });
  const playRounds = (...pauses: number[]): string[] =>
    pauses.map((days) => {
      student.sleep(days);
      const round = student.progress.plan().items.find(({ kind }) => kind === 'drill')!;
      student.complete(round);
      return round.id in drillGroups ? 'group' : planItemCommand(round).replace(/dr-lookup-.*/, 'LOOKUP');
    });
  expect(playRounds(1, 1, 1)).toEqual(['group', 'cka-lab drill LOOKUP', 'group']);

  for (const { id } of catalog.tutorials) student.complete({ kind: 'tutorial', id });
  const turns = ['cka-lab drill sprint', 'cka-lab start final-check', 'cka-lab drill LOOKUP', 'group'];
  expect(playRounds(1, 1, 1, 1, 4, 2, 4, 3)).toEqual([...turns, ...turns]);
});

it('follows an exam in which a finished answer lost points, once, and keeps the list in place', () => {
  const student = new Student({}, catalog);
  student.progress.setGoal({ experience: 'exam-soon', minutes: 60 });
  student.takeExam('mock-a', 50);
  student.sleep();
  expect(findOffer(student)).toBeUndefined();
  let lost = '';
  student.store.changeProgress(({ exams }) => {
    lost = Object.assign(exams[0]?.tasks.find(({ domain }) => domain === 'storage') ?? { lab: '' }, {
      changed: true,
    }).lab;
  });
  expect(findOffer(student)?.cause).toEqual({ kind: 'exam-slips' });
  expect(student.store.findLab(lost)?.skills).toContain(listPickedSkills(student)[0]);
  const listIds = (): string[] => student.progress.plan().items.map(({ id }) => id);
  const before = listIds();
  student.complete({ kind: 'drill', id: 'final-check' });
  expect([findOffer(student), listIds()]).toEqual([undefined, before]);
  student.sleep();
  expect(findOffer(student)).toBeUndefined();
});

it('prefers a practiced skill and another task than the last, unless a seed is given', () => {
  const student = new Student({}, catalog);
  const seeded = pickFinalCheckTask(student.store, 7);
  student.attempt('ca-rbac-sa-deployer');
  expect(student.store.findLab('ca-rbac-sa-deployer')?.skills).toEqual(
    expect.arrayContaining([...listPickedSkills(student)]),
  );
  const first = pickFinalCheckTask(student.store);
  student.complete({ kind: 'drill', id: 'final-check' });
  expect(pickFinalCheckTask(student.store)).not.toBe(first);
  expect(pickFinalCheckTask(student.store, 7)).toBe(seeded);
});

it('avoids the skills of the latest final checks, also if the user has practiced only those', () => {
  const student = new Student({}, catalog);
  student.attempt('ca-rbac-sa-deployer');
  const skills = Array.from({ length: 6 }, () => {
    const [main] = listPickedSkills(student);
    student.complete({ kind: 'drill', id: 'final-check' });
    return main;
  });
  expect(new Set(skills).size).toBe(6);
});
