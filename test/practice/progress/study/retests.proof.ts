// Follows lost points to their retest, with the built-in content. courses.proof.ts has whole courses.

import { describe, expect, it } from 'vitest';
import { formatPlan, planItemCommand } from '#app/cli/text/planText.ts';
import { formatProgress, lossFields } from '#app/cli/text/progressText.ts';
import { reportMarkdown } from '#app/cli/text/reportText.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { stripStyles } from '#app/ui/text/width.ts';
import { deepEqual } from '#lib/json.ts';
import { withoutComments } from '#practice/labs/difference.ts';
import { drawIncident } from '#practice/labs/incidents/draw.ts';
import { parseIncidentId } from '#practice/labs/index.ts';
import { drawValues } from '#practice/labs/values.ts';
import type { LabAttempt } from '#practice/progress/index.ts';
import { formatDay, isPending, isRequired, type PlanItem, StudyModel } from '#practice/progress/study/index.ts';
import { buildTask } from '#practice/progress/study/sources.ts';
import { isTestDue } from '#practice/progress/study/tests.ts';
import { chooseLabVariant, chooseTestVariant } from '#practice/session/labs/selection.ts';
import { getTask } from '../../../tasks/catalog.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';
import { followPlan, OneSkillFailer, SubjectLearner, summarizeCourse } from './subjectLearner.ts';

const catalog = readBuiltInCatalog();
const style = { width: 80, theme: createTheme(0) };
const restore = 'gen-cluster-2-42110';
const written = catalog.exams.find(({ id }) => id === 'mock-a')!.tasks.map(({ lab }) => lab);

function createStudent(minutes = 60): Student {
  const student = new Student({}, catalog);
  student.progress.setGoal({ experience: 'some', minutes });
  student.takeExam('placement');
  student.sleep();
  return student;
}

const listPending = ({ progress }: Student): PlanItem[] => progress.plan().items.filter(isPending);
const listRetests = (student: Student): PlanItem[] =>
  listPending(student).filter(({ cause }) => cause.kind === 'retest');
const listLosses = ({ progress }: Student): string[] =>
  progress.snapshot().losses.map(({ lab, next, retestDate }) => `${lab} ${retestDate ?? next}`);

/** Returns the retest that the list of skills would start. */
function loseAndFindRetest(id: string, result: Partial<LabAttempt>) {
  const student = new Student({}, catalog);
  student.test(id, result);
  student.attempt(id);
  const [loss] = student.progress.snapshot().losses;
  return { student, retest: student.outline(loss!.findTask()!.id) };
}

describe('an open loss', () => {
  it('is repaired, retested on the third day, and won back', () => {
    const student = createStudent();
    student.test(restore, { points: 40 });
    expect(listLosses(student)).toEqual([`${restore} repair`]);
    student.attempt(restore);
    expect(listLosses(student)).toEqual([`${restore} 2026-03-06`]);

    student.sleep(2);
    expect(listRetests(student)).toEqual([]);
    student.sleep();
    const [retest] = listRetests(student);
    expect([retest?.title, retest?.id === restore]).toEqual([student.outline(restore).title, false]);
    expect(student.progress.pickTest({ subject: 'etcd-backup' }).task.id).toBe(retest!.id);

    student.complete(retest!);
    expect(listLosses(student)).toEqual([]);
    expect(student.progress.changesOf({ kind: 'test', id: retest!.id }).wonBack).toBe(1);
    expect(student.progress.snapshot().todaysGains[0]).toMatchObject({
      kind: 'closedLoss',
      result: { id: retest!.id },
    });
  });

  it('opens the day with one retest, and leaves the others behind what is new', () => {
    const student = createStudent(120);
    for (const id of [restore, 'gen-packaging-2-436037']) {
      student.test(id, { points: 40 });
      student.attempt(id);
    }
    student.sleep(3);

    const isRetest = listPending(student).map(({ cause }) => cause.kind === 'retest');
    expect([isRetest.slice(0, 2), isRetest.filter(Boolean).length]).toEqual([[true, false], 2]);
  });

  it.each([
    'gen-rbac/repair',
    'gen-scheduling/pending',
    'gen-storage/repair',
    'gen-network-policy/repair',
    'gen-cluster/join-worker',
  ])('is retested with as many causes, of which one is new: %s', (goal) => {
    const { id } = getTask(goal).load(0);
    const { student, retest } = loseAndFindRetest(id, { points: 0 });
    const { causes: lost = [] } = student.outline(id);
    const { causes = [] } = retest;
    expect([causes.length, causes.some((cause) => !lost.includes(cause))]).toEqual([lost.length, true]);

    student.sleep(3);
    student.test(retest.id, { points: 100 });
    expect(listLosses(student)).toEqual([]);
  });

  it.each(['install', 'template', 'upgrade', 'rollback', 'uninstall'])(
    'is retested with another chart, version or value: %s',
    (goal) => {
      const { id } = getTask(`gen-packaging/${goal}`).load(0);
      const { student, retest } = loseAndFindRetest(id, { points: 0 });
      expect(retest.answer).not.toBe(student.outline(id).answer);
    },
  );

  it.each([436037, 436042, 436052, 436057])('is retested with other hidden values: gen-packaging-2-%i', (seed) => {
    const id = `gen-packaging-2-${seed}`;
    const { student, retest } = loseAndFindRetest(id, { points: 0 });
    const listValues = (task: string): string[] =>
      withoutComments(buildTask(student.store, task)!.solution).match(
        /pkcs11|transit|stdout|syslog|consistent|stale/g,
      )!;

    expect(listValues(retest.id).filter((value) => listValues(id).includes(value))).toEqual([]);
  });

  it('does not stop the test of another subject of its skill, which is then not repeated', () => {
    const student = createStudent(240);
    const listTests = (): PlanItem[] =>
      listPending(student).filter(({ kind, cause }) => kind === 'test' && 'skill' in cause && cause.skill === 'helm');
    for (const id of ['ca-helm-find-remove', 'ca-helm-upgrade-rollback']) student.test(id, { points: 40 });
    student.attempt('ca-helm-find-remove');
    student.sleep(3);
    const isDue = (model: StudyModel) => isTestDue(model, model.skills.get('helm')!);
    expect(isDue(new StudyModel(student.store))).toBe(true);

    student.complete(listTests()[0]!);
    student.sleep(4);
    expect(listLosses(student)).toHaveLength(2);
    expect(isDue(new StudyModel(student.store))).toBe(false);
  });

  it('keeps its skill from being proven by another goal', () => {
    const student = createStudent();
    student.test(restore, { points: 40 });
    student.attempt(restore);
    const backup = student.test('etcd-backup');

    expect(student.outline(backup).title).not.toBe(student.outline(restore).title);
    expect(student.progress.readiness().skills.find(({ id }) => id === 'etcd-backup')?.state).toBe('practiced');
    expect(listLosses(student)).toHaveLength(1);
  });

  it.each<[string, Partial<LabAttempt>, number]>([
    ['withdrawn', { points: 40, withdrawn: true }, 0],
    ['explained by a slip', { points: 40, slips: [{ kind: 'namespace', points: 60 }] }, 0],
    ['partly explained by a slip', { points: 40, slips: [{ kind: 'namespace', points: 20 }] }, 1],
    ['left undone', { points: 40, slips: [{ kind: 'omitted', points: 60 }] }, 1],
  ])('follows from points that were %s: %j gives %i', (_, result, count) => {
    const student = createStudent();
    student.test(restore, result);
    expect(listLosses(student)).toHaveLength(count);
  });

  it('is not closed by a retest that loses points to a slip', () => {
    const { student, retest } = loseAndFindRetest(restore, { points: 40 });
    student.sleep(3);
    student.test(retest.id, { points: 40, slips: [{ kind: 'name', points: 60 }] });
    expect(listLosses(student)).toEqual([`${restore} 2026-03-08`]);
  });

  it('is not retested on the day of its repair, even if that was not planned', () => {
    const student = createStudent();
    student.test(restore, { points: 40 });
    student.sleep(3);
    expect(listRetests(student)).toEqual([]);
    expect(listPending(student)).toContainEqual(expect.objectContaining({ kind: 'lab', id: restore }));

    student.sleep(2);
    expect([listRetests(student).length, listPending(student).some(({ id }) => id === restore)]).toEqual([1, false]);
    student.attempt(restore);
    expect(listRetests(student)).toEqual([]);
    expect(student.progress.tomorrow().items.find(({ cause }) => cause.kind === 'retest')?.opensAt).toBe('tomorrow');
  });

  it('is retested in the order of the lost points, however old it is', () => {
    const student = createStudent(240);
    const losses = { [written[0]!]: 90, [written[1]!]: 0, [written[2]!]: 50 };
    student.takeExam('mock-a', losses);
    for (const id of Object.keys(losses)) student.attempt(id);

    for (const days of [3, 90]) {
      student.sleep(days);
      expect(listRetests(student).map(({ id }) => id)).toEqual([written[1], written[2], written[0]]);
    }
  });
});

describe('a repair', () => {
  const twins = ['gen-packaging-2-755406', 'gen-packaging-2-108924'] as const;
  const listLabs = (student: Student): string[] =>
    listPending(student).flatMap(({ kind, id }) => (kind === 'lab' && twins.some((one) => one === id) ? id : []));

  function loseTwins(): Student {
    const student = createStudent(120);
    for (const id of twins) student.test(id, { points: 40, lostSkills: ['helm'] });
    student.sleep();
    return student;
  }

  it('removes the lab of another lost task on its subject, at once and on later days', () => {
    const student = loseTwins();
    expect(listLabs(student).sort()).toEqual(twins.toSorted());

    student.attempt(twins[0]);
    expect(listLabs(student)).toEqual([]);
    student.sleep();
    expect([listLabs(student), listLosses(student)]).toEqual([[], [`${twins[1]} 2026-03-06`]]);
  });

  it('with the solution still returns on the next day', () => {
    const student = loseTwins();
    student.attempt(twins[0], { helped: true });
    student.sleep();
    expect(listLabs(student)).toEqual([twins[0]]);
  });

  it('with the solution puts the retest after the day on which the lab returns, and keeps that date', () => {
    const student = createStudent();
    student.test(restore, { points: 40 });
    student.sleep(2);
    student.attempt(restore, { helped: true });
    expect(listLosses(student)).toEqual([`${restore} 2026-03-07`]);

    student.sleep();
    expect(listLosses(student)).toEqual([`${restore} 2026-03-07`]);
  });

  it.each<[string, Partial<LabAttempt>, boolean]>([
    ['a solve', {}, true],
    ['a failure', { points: 40 }, false],
    ['a withdrawn solve', { mode: 'test', withdrawn: true }, false],
  ])('is the same in the plan, in `progress` and in the report after %s of another task', (_, result, isRepaired) => {
    const student = createStudent(120);
    student.takeExam('mock-a', { [written[0]!]: 40 });
    student.store.changeProgress(({ exams }) => {
      const { id: lab, ...outline } = student.outline(twins[0]);
      Object.assign(exams.at(-1)!.tasks[0]!, { lab, outline });
    });
    student.sleep();
    student.attempt(twins[1], result);

    const { repairs } = student.session.reviews;
    const report = student.session.exam.report();
    expect({
      plan: !listLabs(student).includes(twins[0]),
      progress: student.progress.snapshot().losses[0]?.next !== 'repair',
      report: report.tasks[0]?.repaired,
      way: repairs.list(report.startedAt).map((lost) => [lost.isRepaired, lost.isSolved]),
    }).toEqual({ plan: isRepaired, progress: isRepaired, report: isRepaired, way: [[isRepaired, false]] });
  });
});

describe('a retest', () => {
  it.each(['gen-cluster-3-681215', 'gen-workloads-3-692089', 'gen-storage-3-327474', 'gen-network-policy-2-552090'])(
    'of %s has its goal, its level and all of its choices',
    (id) => {
      const { student, retest } = loseAndFindRetest(id, { points: 0 });
      const lost = student.outline(id);
      expect([retest.id === id, retest.difficulty]).toEqual([false, lost.difficulty]);
      expect(retest.shape!.split('/')).toEqual(expect.arrayContaining(lost.shape!.split('/')));
    },
  );

  it('has a new shape if the other items were solved', () => {
    const { store } = new Student({}, catalog);
    const listChecks = (id: string): string[] => buildTask(store, id)!.checks.map((check) => check.id);
    const id = Array.from({ length: 200 }, (_, seed) => `gen-services-2-${seed}`).find((one) =>
      ['session-affinity', 'metrics'].every((check) => listChecks(one).includes(check)),
    )!;

    const { student, retest } = loseAndFindRetest(id, { points: 80, lostChecks: ['session-affinity'] });
    expect(listChecks(retest.id)).toContain('session-affinity');
    expect(retest.shape).not.toBe(student.outline(id).shape);
  });

  it('of an incident has the fault in another setting, and its row does not name it', () => {
    const id = 'incident-1-79582';
    const { student, retest } = loseAndFindRetest(id, { points: 0 });
    const [before, after] = [id, retest.id].map((one) => drawIncident(catalog.incidents, parseIncidentId(one)!)!);
    expect(after!.faults).toEqual(before!.faults);
    expect(after!.values.ns).not.toBe(before!.values.ns);

    student.progress.setGoal({ experience: 'exam-soon', minutes: 120 });
    student.sleep(3);
    expect(listRetests(student).map(({ id, cause }) => [id, cause])).toEqual([
      [retest.id, { kind: 'retest', daysAgo: 3 }],
    ]);
    expect(retest.id).toMatch(/^incident-1-\d+$/);
  });

  it('of an incident is the same incident if the user has met every other one that the search finds', {
    tags: ['nightly'],
  }, () => {
    const id = 'incident-1-79582';
    const student = new Student({}, catalog);
    student.test(id, { points: 0 });

    const findRetestId = (): string | undefined => student.progress.snapshot().losses[0]?.findTask()?.id;
    const met: string[] = [];
    for (let next: string | undefined = id; next && !met.includes(next); next = findRetestId()) {
      student.attempt(next);
      met.push(next);
    }

    expect(met.length).toBeGreaterThan(12);
    expect(findRetestId()).toBe(id);
  });

  it('follows only the faults whose symptoms remained', () => {
    const student = new Student({}, catalog);
    const draws = Array.from({ length: 400 }, (_, seed) => drawIncident(catalog.incidents, { level: 2, seed })!);
    const seed = draws.findIndex(({ faults }) =>
      ['outage', 'metrics'].every((name) => faults.some(({ symptom }) => symptom === name)),
    );
    student.test(`incident-2-${seed}`, { points: 50, lostChecks: ['operations'] });

    const lost = new StudyModel(student.store).losses.open.map(({ fault }) => fault);
    expect(lost).toEqual([draws[seed]!.faults.find(({ symptom }) => symptom === 'metrics')!.id]);
  });

  it('of a mock exam is its written lab, with other values, and is no evidence', () => {
    const lab = catalog.labs.find(({ id, values }) => written.includes(id) && values)!;
    const student = createStudent();
    student.takeExam('mock-a', { [lab.id]: 20 });
    student.attempt(lab.id);
    expect(student.progress.pickTest({ subject: lab.id }).isPractice).toBe(true);

    const next = drawValues(lab, 1);
    student.store.changeProgress(({ exams }) => {
      exams.at(-1)!.tasks.find((task) => task.lab === lab.id)!.values = next;
    });
    expect(drawValues(lab, chooseTestVariant(student.store, lab))).not.toEqual(next);

    student.sleep(3);
    expect(listRetests(student).map(({ id }) => id)).toEqual([lab.id]);
    expect(student.progress.pickTest({ subject: lab.id })).toMatchObject({ isPractice: false, isEvidence: false });
  });

  it('is refused for the lab of a reserved exam', () => {
    const { id, tasks } = catalog.exams.find(({ reserved }) => reserved)!;
    expect(() => createStudent().progress.pickTest({ subject: tasks[0]!.lab })).toThrow(
      `is reserved for the exam ${id}`,
    );
  });
});

describe('a skipped exam task', () => {
  /** Reads every task, solves the first `solved` ones, and skips the others. */
  function skipTasks(exam: string, solved: number): Student {
    const student = createStudent(45);
    student.takeExam(exam);
    student.store.changeProgress(({ exams }) => {
      for (const task of exams.at(-1)!.tasks)
        Object.assign(task, task.n <= solved ? { attempted: true } : { attempted: false, points: 0, time: 20_000 });
    });
    return student;
  }

  it.each([
    ['mock-a', 7, 10],
    ['mock-a', 0, 0],
    ['hard', 7, 0],
  ])('in %s with %i solved tasks opens %i losses', (exam, solved, count) => {
    expect(listLosses(skipTasks(exam, solved))).toHaveLength(count);
  });

  it('counts as skipped in the estimate, whether it was read or not', () => {
    const student = skipTasks('mock-a', 7);
    student.store.changeProgress(({ exams }) => void Object.assign(exams.at(-1)!.tasks[16]!, { opened: false }));
    expect(student.progress.readiness()).toMatchObject({ untouched: 10, skipped: 1, unseen: { tasks: 21 } });
  });

  it('opens no loss if it was never displayed', () => {
    const student = skipTasks('mock-a', 7);
    student.store.changeProgress(({ exams }) => void Object.assign(exams.at(-1)!.tasks[16]!, { opened: false }));
    expect(listLosses(student)).toHaveLength(9);
  });

  it('offers its tutorial, and returns in the order of its points beside something new', () => {
    const student = skipTasks('mock-a', 7);
    const skipped = student.store.readProgress().exams.at(-1)!.tasks.slice(7);
    const weightOf = (id: string): number[] => skipped.filter(({ lab }) => lab === id).map(({ weight }) => weight);
    expect(skipped.filter(({ lab }) => student.progress.findLessonAfter('exam', lab)).length).toBeGreaterThan(6);

    student.sleep();
    const { days } = student.study(4);
    const weights = days.flat().flatMap(({ kind, id }) => (kind === 'lab' ? weightOf(id) : []));
    expect(weights.slice(0, 6)).toEqual(
      skipped
        .map(({ weight }) => weight)
        .sort((a, b) => b - a)
        .slice(0, 6),
    );
    expect(days.map((items) => items.some(({ cause }) => cause.kind === 'unmet-topic'))).toEqual(Array(4).fill(true));
  });
});

describe('a solve closes a loss', () => {
  const drain = { withBarePod: 'gen-cluster-2-5014', without: 'gen-cluster-2-755453' };

  it.each([
    ['on the day of the repair', 0, true, 1],
    ['without the lost item', 1, false, 1],
    ['on a later day with the lost item', 1, true, 0],
  ])('only if it could be its retest: %s', (_, days, hasItem, open) => {
    const { student, retest } = loseAndFindRetest(drain.withBarePod, { points: 0 });
    if (days > 0) student.sleep(days);
    student.test(hasItem ? retest.id : drain.without);
    expect(listLosses(student)).toHaveLength(open);
  });

  it('not on the day of a repair that is later than the loss', () => {
    const student = new Student({}, catalog);
    student.test(drain.withBarePod, { points: 0 });
    student.sleep(2);
    student.attempt(drain.withBarePod);
    student.test(student.progress.snapshot().losses[0]!.findTask()!.id);
    expect(listLosses(student)).toHaveLength(1);
  });

  it('not in the exam that opened it', () => {
    const student = createStudent();
    student.takeExam('mock-a', { [written[0]!]: 40 });
    student.store.changeProgress(({ exams }) => {
      const [first, second] = exams.at(-1)!.tasks;
      Object.assign(second!, { lab: first!.lab });
    });
    expect(listLosses(student)).toEqual([`${written[0]} repair`]);
    expect(new StudyModel(student.store).losses.retests).toEqual([]);
  });
});

describe('the next step of a loss', () => {
  it.each([
    [4, '2026-03-06'],
    [3, '2026-03-04'],
    [1, 'retest'],
  ])('is no retest on the day of an exam in %i days, or later', (days, expected) => {
    const student = createStudent();
    student.progress.setGoal({ examDate: formatDay(student.store.day(student.now) + days) });
    student.test(restore, { points: 40 });
    student.attempt(restore);
    expect(listLosses(student)).toEqual([`${restore} ${expected}`]);
  });

  it("continues the exam's work, in Today and in `progress`", () => {
    const student = createStudent();
    student.takeExam('mock-a', { [written[2]!]: 40 });
    student.sleep();
    student.takeExam('hard');
    student.sleep();

    const item = listPending(student).find(({ id }) => id === written[2])!;
    const [{ command }] = lossFields(student.progress.snapshot().losses) as [{ command: string }];
    expect([planItemCommand(item), command]).toEqual(Array(2).fill('cka-lab exam repair 2 --task 3'));
    expect(student.session.reviews.repairs.findWork(item.cause)).toMatchObject({ lab: written[2], task: 3 });
  });

  it("is the exam's work in the report too, unless the task was skipped", { tags: ['nightly'] }, () => {
    const student = createStudent();
    student.takeExam('mock-a', { [written[2]!]: 40, [written[3]!]: 0 });
    student.store.changeProgress(({ exams }) => void Object.assign(exams.at(-1)!.tasks[3]!, { attempted: false }));
    const listCommands = (): string[] =>
      reportMarkdown(student.session.exam.report(2), loadTranslations('en'))
        .match(/(?<=`cka-lab )(exam|start) [^`]+/g)!
        .sort();
    expect(listCommands()).toEqual(['exam repair --task 3', `start ${written[3]}`]);

    student.takeExam('hard');
    expect(listCommands()).toEqual(['exam repair 2 --task 3', `start ${written[3]}`]);
  });

  it("has the same day in a beginner's result as after the repair", () => {
    const student = new Student({}, catalog);
    student.progress.setGoal({ experience: 'new' });
    student.test('ca-helm-find-remove', { points: 0 });
    student.test('ca-helm-find-remove', { points: 40 });
    const { retestDate } = student.progress.describeTest('ca-helm-find-remove').failedRetest!;
    student.attempt('ca-helm-find-remove');
    expect([retestDate, ...listLosses(student)]).toEqual(['2026-03-09', 'ca-helm-find-remove 2026-03-09']);
  });

  it('is listed for the five largest losses, and the others are counted', () => {
    const student = createStudent();
    student.takeExam('mock-a', 40);
    const text = stripStyles(
      formatProgress(student.progress.overview(), { ...style, translations: loadTranslations('en') }),
    );
    expect(text.match(/repair next/g)).toHaveLength(5);
    expect(text).toContain('  12 more. The skills on the home screen have all of them.\n');
    expect(lossFields(student.progress.snapshot().losses)).toHaveLength(17);
  });

  it('is named by a failed retest', () => {
    const student = createStudent();
    student.test(written[0], { points: 40, lostChecks: ['a', 'b'] });
    student.sleep(3);
    student.test(written[0], { points: 60, lostChecks: ['b'] });
    expect(student.progress.describeTest(written[0]!).failedRetest).toEqual({
      isSameMistake: true,
      retestDate: '2026-03-09',
    });
  });
});

describe('a retest differs from its repair', () => {
  it('in a written lab with two variants', () => {
    const student = createStudent();
    const lab = student.store.findLab('ca-cri-shim-package')!;
    const values = drawValues(lab, chooseTestVariant(student.store, lab));
    student.test(lab.id, { points: 0, values });
    expect(drawValues(lab, chooseLabVariant(student.store, lab))).toEqual(values);

    student.attempt(lab.id, { values });
    expect(drawValues(lab, chooseTestVariant(student.store, lab))).not.toEqual(values);
  });

  it('in tasks on hosts, and in incidents on a worker', () => {
    const incidents = Array.from({ length: 400 }, (_, seed) => `incident-1-${seed}`).filter((id) =>
      ['kubelet-stopped', 'swap-enabled', 'cni-config-missing'].includes(
        drawIncident(catalog.incidents, parseIncidentId(id)!)!.faults[0]!.id,
      ),
    );
    const repeated = [...[5003, 5004, 5005, 5006, 5014].map((seed) => `gen-cluster-2-${seed}`), ...incidents].filter(
      (id) => {
        const { student, retest } = loseAndFindRetest(id, { points: 0 });
        const [lost, next] = [id, retest.id].map((one) => buildTask(student.store, one)!);
        return lost!.incident
          ? deepEqual(lost!.incident.faults[0]!.repair, next!.incident!.faults[0]!.repair)
          : lost!.solution === next!.solution;
      },
    );
    expect(incidents.length).toBeGreaterThan(3);
    expect(repeated).toEqual([]);
  });
});

describe('a lesson', () => {
  const listOffers = (student: Student): string[] =>
    listPending(student).flatMap(({ id, cause }) => (cause.kind === 'offered-tutorial' ? id : []));
  const roles = 'gen-rbac-2-755404';

  it('ends the list after a test that earned nothing, until the retest', () => {
    const student = createStudent();
    student.test(roles, { points: 0 });
    const lesson = student.progress.findLessonAfter('test', roles)!;
    student.attempt(roles);

    student.sleep(3);
    expect(listPending(student).at(-1)).toMatchObject({ id: lesson.id, optional: true });
    student.complete(listRetests(student)[0]!);
    student.sleep();
    expect(listOffers(student)).toEqual([]);
  });

  it('leads back to its lost task only until that is repaired', () => {
    const student = createStudent();
    student.test(roles, { points: 0 });
    const { id } = student.progress.findLessonAfter('test', roles)!;
    expect(student.progress.findTaskBehindLesson(id)?.id).toBe(roles);

    student.attempt(roles);
    expect(student.progress.findTaskBehindLesson(id)).toBeUndefined();
  });

  it('follows a failed retest, even if another test of its skill was solved in between', () => {
    const student = createStudent();
    student.test(restore, { points: 40 });
    student.attempt(restore);
    student.test('etcd-backup');
    student.sleep(3);

    const retest = student.test(listRetests(student)[0]!.id, { points: 40 });
    expect(student.progress.findLessonAfter('test', retest)?.id).toBe('etcd');
  });

  it.each([
    ['exam-soon', 2, ['etcd']],
    ['exam-soon', 1, []],
    ['new', 20, []],
  ] as const)('is listed for %s with %i days left: %j', (experience, days, offers) => {
    const student = createStudent();
    student.test(restore, { points: 0 });
    student.sleep();
    student.progress.setGoal({ experience, examDate: formatDay(student.store.day(student.now) + days) });
    expect(listOffers(student)).toEqual(offers);
  });

  it('is the only one of its day, and takes no time from it', () => {
    const student = createStudent();
    for (const id of [roles, restore]) student.test(id, { points: 0 });
    student.sleep();
    const required = listPending(student).filter(isRequired);
    expect(listOffers(student)).toEqual(['etcd']);
    expect(required.reduce((sum, { minutes }) => sum + minutes, 0)).toBeGreaterThan(55);

    for (const item of required) student.complete(item);
    const lines = stripStyles(formatPlan(student.progress.plan(), style)).split('\n');
    expect(lines.find((line) => line.startsWith('Today'))).toBe('Today, 2026-03-04: all done');
    expect(lines.filter((line) => line.includes('optional'))).toEqual([
      expect.stringMatching(/^ 1\. Tutorial .* optional, 15 min$/),
    ]);
  });

  it.each([
    ['apiserver-certificate-missing', 'repair'],
    ['kubelet-client-ca', 'node'],
    ['metrics-server-tls', undefined],
    ['disruption-budget', undefined],
  ])('after an incident with the fault %s is that of its symptom: %s', (fault, tutorial) => {
    const student = createStudent();
    const id = Array.from({ length: 2000 }, (_, seed) => `incident-1-${seed}`).find(
      (one) => student.outline(one).faults?.[0] === fault,
    )!;
    student.test(id, { points: 0 });
    expect(student.progress.findLessonAfter('test', id)?.id).toBe(tutorial);
  });

  it.each([
    [{ points: 65 }, 'etcd'],
    [{ points: 40, slips: [{ kind: 'namespace' as const, points: 60 }] }, undefined],
  ])('follows a test below the pass mark, unless slips explain it: %j', (result, tutorial) => {
    const student = createStudent();
    student.test(restore, result);
    expect(student.progress.findLessonAfter('test', restore)?.id).toBe(tutorial);
  });

  it('follows a solve with the solution for a week, but no passing score', () => {
    const student = createStudent();
    student.test(restore, { points: 66 });
    student.attempt('ca-rbac-subresources', { helped: true });
    expect(student.progress.findLessonAfter('test', restore)).toBeUndefined();

    student.sleep(6);
    expect(listOffers(student)).toEqual([student.progress.findLessonAfter('lab', 'ca-rbac-subresources')!.id]);
    student.sleep();
    expect(listOffers(student)).toEqual([]);
  });
});

it('calls a test one of the practice only if that had its subject', () => {
  const student = createStudent(240);
  student.attempt('ca-rbac-subresources');
  student.attempt('gen-cluster-2-42110');
  for (let seed = 0; seed < 40; seed++)
    if (student.outline(`gen-cluster-2-${seed}`).skills?.[0] === 'etcd-backup')
      student.attempt(`gen-cluster-2-${seed}`);
  student.sleep();

  const causes = listPending(student).flatMap(({ kind, cause }) =>
    kind === 'test' && 'skill' in cause ? [[cause.skill, cause.kind]] : [],
  );
  expect(Object.fromEntries(causes)).toMatchObject({ rbac: 'new-subject', 'etcd-backup': 'practiced-skill' });
});

it('retests the losses of a learner who lacks single subjects', { tags: ['nightly'] }, () => {
  const learner = new SubjectLearner(1);
  followPlan(learner, { experience: 'some', minutes: 60 }, 28, undefined, 13);

  const { losses, retested, sameDay } = summarizeCourse(learner);
  expect(losses).toBeGreaterThan(5);
  expect({ retested, sameDay }).toEqual({ retested: losses, sameDay: [] });
});

it('keeps the mark and offers the tutorial after two failed tests, although both were repaired', () => {
  const student = new OneSkillFailer('rbac');
  const isMarked = (): boolean => new StudyModel(student.store).progressOf('rbac').hasLostPoints;
  student.progress.setGoal({ experience: 'some', minutes: 60 });
  student.test('gen-rbac-2-755404');
  expect(isMarked()).toBe(false);

  student.sleep(3);
  student.complete(listRetests(student)[0]!);
  student.sleep();
  expect(isMarked()).toBe(true);
  expect(listPending(student).at(-1)).toMatchObject({ id: 'rbac', optional: true });
});
