// Tests the states of a skill, its next step, and the choice of a test from the real task families.
import { describe, expect, it } from 'vitest';
import { readinessFields } from '#app/cli/text/readinessText.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { renderSkillTable } from '#app/ui/text/progress.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { stripStyles } from '#app/ui/text/width.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { outlineGeneratedTask } from '#practice/families/index.ts';
import { domainWeights, nominalMinutesOf } from '#practice/labs/index.ts';
import { isPending } from '#practice/progress/study/index.ts';
import { fixedCatalog } from './catalog.ts';
import { Student } from './student.ts';

it('a skill whose tasks were not solved is tried, which `--json` reports in a field of its own', () => {
  const student = new Student();
  student.test('helm', { points: 40 });
  const readiness = student.progress.readiness();
  const findHelm = ({ id }: { id: string }): boolean => id === 'helm';
  expect(readiness.skills.find(findHelm)).toMatchObject({ state: 'tried' });
  expect(readinessFields(readiness).skills.find(findHelm)).toMatchObject({ state: 'not-started', tried: true });
});

it('a skill goes from its tutorial to a lab and a test, is due again, and loses its proof with points', () => {
  const student = new Student();
  const describeSkill = (): string =>
    `${student.progress.readiness().skills.find(({ id }) => id === 'deployments')?.state} ${student.progress.snapshot().describeSkill('deployments').step?.kind}`;
  const takeStep = (): void =>
    student.complete(student.progress.snapshot().describeSkill('deployments').step ?? { kind: 'page', id: '' });
  const steps: [() => unknown, string][] = [
    [() => student.drill('deployments'), 'not-started tutorial'],
    [takeStep, 'learned lab'],
    [
      () => student.attempt(student.progress.snapshot().describeSkill('deployments').step?.id ?? '', { helped: true }),
      'learned lab',
    ],
    [
      () => student.attempt(student.progress.snapshot().describeSkill('deployments').step?.id ?? '', { hints: 2 }),
      'learned test',
    ],
    [takeStep, 'proven test'],
    [() => student.sleep(13), 'proven test'],
    [() => student.sleep(), 'due test'],
    [() => student.test('deployments', { points: 99 }), 'practiced lab'],
    [takeStep, 'practiced test'],
  ];
  const states = steps.map(([act]) => {
    act();
    return describeSkill();
  });
  expect(states).toEqual(steps.map(([, state]) => state));
});

describe('the choice of a test', () => {
  const { generatedTasks: _, ...catalog } = fixedCatalog;
  const createStudent = (): Student => new Student({}, catalog);
  const outlineOf = (id: string) => {
    const options = parseGeneratedId(id);
    return options && outlineGeneratedTask(options);
  };

  it('has a new task for every skill and every domain', () => {
    const { progress } = createStudent();
    for (const { id } of catalog.skills)
      expect(progress.pickTest({ subject: id }), id).toMatchObject({
        isEvidence: true,
        task: { skills: expect.arrayContaining([id]) },
      });
    for (const domain of Object.keys(domainWeights))
      expect(progress.pickTest({ subject: domain }).task.domain).toBe(domain);
  });

  it('goes through the goals of a family before it repeats one, at exam level and in new shapes', () => {
    const student = createStudent();
    const tasks = Array.from({ length: 8 }, () => outlineOf(student.test('gen-rbac')));
    expect(new Set(tasks.slice(0, 6).map((task) => task?.goal)).size).toBe(6);
    expect(new Set(tasks.map((task) => task?.difficulty))).toEqual(new Set([2]));
    expect(student.progress.readiness().unseen.tasks).toBe(8);
  });

  it('takes the shape that was met longest ago when no new one is left, with other names', () => {
    const student = createStudent();
    const ids: string[] = [];
    while (student.progress.pickTest({ subject: 'high-availability' }).isEvidence)
      ids.push(student.test('high-availability'));
    const { task, isPractice } = student.progress.pickTest({ subject: 'high-availability' });
    expect([outlineOf(task.id)?.shape, ids.includes(task.id), isPractice]).toEqual([
      outlineOf(ids[0] ?? '')?.shape,
      false,
      false,
    ]);
    student.sleep(15);
    expect(student.progress.pickTest({ subject: 'high-availability' }).isEvidence).toBe(true);
  });

  it.each([undefined, 'gen-rbac', 'helm', 'kubelet', 'storage'])(
    'draws the same task for a seed and %s, as practice once it is seen',
    (subject) => {
      const student = createStudent();
      const { task, topic, isPractice } = student.progress.pickTest({ subject, seed: 7 });
      expect(isPractice).toBe(false);
      student.attempt(task.id);
      expect(student.progress.pickTest({ subject, seed: 7 })).toEqual({
        task,
        topic,
        isEvidence: false,
        isPractice: true,
        isRetest: false,
      });
    },
  );

  it('is by default what the estimate lacks, which also leads the list', () => {
    const student = createStudent();
    student.progress.setGoal({ experience: 'some', minutes: 10 });
    for (const domain of Object.keys(domainWeights)) if (domain !== 'storage') student.test(domain);
    student.sleep();
    const { task, item } = student.progress.pickTest();
    expect([task.domain, item?.why]).toEqual(['storage', 'Your estimate needs a test in Storage.']);
    expect(student.progress.plan().items.find(isPending)).toEqual(item);
    expect(catalog.labs.map(({ id }) => id)).toContain(student.progress.next().lab.id);
  });

  it.each(['rbca', 'ca-rbac-subresource', 'gen-rbac-4-1', ''])('rejects the subject %j', (subject) => {
    expect(() => createStudent().progress.pickTest({ subject })).toThrow(
      `No topic, family or lab is named "${subject}".`,
    );
  });

  it.each([0, 1, 2, 3])('fits the placement test with seed %d in its 25 minutes, one task for each domain', (seed) => {
    const { tasks, remaining } = createStudent().session.exam.start('placement', { seed });
    expect(tasks.map(({ lab }) => lab.domain).sort()).toEqual(Object.keys(domainWeights).sort());
    expect(remaining).toBe(25 * 60_000);
    // The symptom of the incident can add to this.
    expect(tasks.reduce((sum, { lab }) => sum + nominalMinutesOf(lab), 0)).toBeLessThanOrEqual(25);
  });
});

it('keeps the mark of a secondary skill whose own checks passed', () => {
  const student = new Student();
  const { id, skills: [main = '', secondary = ''] = [] } = student.store
    .labs()
    .find(({ skills = [] }) => skills.length > 1)!;
  student.attempt(id, { mode: 'test', points: 60, lostSkills: [main] });

  const { skills } = student.progress.readiness();
  const marks = [main, secondary]
    .map((skill) => skills.find((one) => one.id === skill))
    .map((skill) => [skill?.state, skill?.hasLostPoints]);
  expect(marks).toEqual([
    ['tried', true],
    ['practiced', undefined],
  ]);
});

it('shows no percentage beside a proven skill, and does not call it the weakest', () => {
  const student = new Student();
  student.test('gen-helm-2-1', { points: 0 });
  student.sleep(3);
  student.test('gen-helm-2-9');

  const readiness = student.progress.readiness();
  const rows = renderSkillTable(readiness, { theme: createTheme(0), translations: loadTranslations('en'), width: 50 });
  expect(readiness.skills.find(({ id }) => id === 'helm')).toMatchObject({ state: 'proven', strength: 0 });
  expect([
    rows
      .map(stripStyles)
      .find((row) => row.includes('Helm'))
      ?.trim()
      .replace(/ +/g, ' '),
    readiness.weakest,
  ]).toEqual(['Helm ■ proven', null]);
});

it.each([
  [90, true],
  [100, false],
])('after an exam with %i points, an easy lab on a skill that it has proven is offered: %s', (score, isOffered) => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some', minutes: 720 });
  student.takeExam('mock-a', 100);
  student.store.changeProgress(({ exams }) => void Object.assign(exams[0]!, { score }));
  student.sleep();

  const proven = student.progress.readiness().skills.flatMap(({ id, state }) => (state === 'proven' ? id : []));
  const labs = student.progress.plan().items.flatMap(({ kind, id }) => (kind === 'lab' ? student.outline(id) : []));
  expect(labs.some(({ difficulty, skills }) => difficulty === 1 && skills?.some((id) => proven.includes(id)))).toBe(
    isOffered,
  );
});
