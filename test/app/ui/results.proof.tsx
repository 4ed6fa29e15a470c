// Tests the results of a round, a tutorial and an exam with the real skill model.
import { expect, it, vi } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { resultsScreen } from '#app/ui/screens/results/exam.tsx';
import { roundResultScreen } from '#app/ui/screens/results/round.tsx';
import { finishTutorial } from '#app/ui/screens/results/tutorial.tsx';
import { renderTaskChecks } from '#app/ui/text/report.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import type { CheckResult, Lab } from '#practice/labs/index.ts';
import { isPending } from '#practice/progress/study/index.ts';
import { computeRoundTotals } from '#practice/session/drills/rounds.ts';
import type { DrillResult, DrillRound } from '#practice/session/index.ts';
import { listScriptSteps } from '#practice/walkthrough/derive.ts';
import { sampleDiagnosis } from '../../practice/diagnosis/sample.ts';
import { readBuiltInCatalog } from '../../practice/progress/study/catalog.ts';
import { Student } from '../../practice/progress/study/student.ts';
import { openHome } from './study.ts';
import { keys, waitForStableFrame } from './window.tsx';

const refuse = (id: unknown): never => {
  throw new Error(`opens ${id}`);
};

function createDrillResult(title: string, seconds: number, more: Partial<DrillResult> = {}): DrillResult {
  const times = { time: seconds * 1000, par: 20, inPar: seconds <= 20, isBest: false };
  return { drill: title, title, done: true, missed: false, keys: 32, fewestKeys: 30, ...times, ...more };
}

const createRound = (results: DrillResult[], earlier: DrillRound['earlier'] = []): DrillRound => ({
  ...{ name: 'services', title: 'Services', results, earlier, totals: computeRoundTotals(results) },
  missed: results.filter(({ missed }) => missed).map(({ drill }) => drill),
  unplayed: 0,
});

const solution = [{ text: 'k expose deploy lens --type=NodePort --port=80', marks: [] }];

it('compares a round with the best complete one, and shows a shorter command for the worst drill', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'new' });
  const start = vi.spyOn(student.session.drills, 'start').mockImplementation(refuse);
  const { app, frame, type } = await openHome(student, 80, 24);
  const results = [
    createDrillResult('patch svc', 14),
    createDrillResult('expose', 26, { keys: 51, solution, isShorter: true }),
  ];
  const earlier = [
    { attempted: 2, done: 1, inPar: 1, time: 9000 },
    { attempted: 2, done: 2, inPar: 0, time: 48_000 },
  ];
  app.show(roundResultScreen(app, createRound(results, earlier)));
  await waitForStableFrame();
  expect(frame()).toMatchSnapshot();
  await type('r');
  expect(start).toHaveBeenCalledWith('services', expect.any(Number));
});

it('keeps the missed drills of a long round in view, and offers to repeat them', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'new' });
  const retry = vi.spyOn(student.session.drills, 'retry').mockImplementation(({ name }) => refuse(name));
  const { app, frame, type } = await openHome(student, 80, 24);
  const solved = Array.from({ length: 15 }, (_, i) => createDrillResult(`drill ${i + 1}`, 5 + i));
  const round = createRound([
    ...solved,
    createDrillResult('expose', 3, { done: false, missed: true, inPar: false, solution }),
  ]);
  app.show(roundResultScreen(app, round));
  await waitForStableFrame();
  expect(frame()).toMatchSnapshot();
  await type(`${keys.down}\r`);
  expect(retry.mock.calls).toEqual([[round]]);
});

it('shows the cells that a tutorial has filled, but not when it is repeated', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'new' });
  const { tutorial } = student.session;
  const current = tutorial.current();
  vi.spyOn(tutorial, 'current').mockReturnValue(current);
  vi.spyOn(tutorial, 'finish').mockImplementation(() => {
    student.complete({ kind: 'tutorial', id: current.lab.id });
    return false;
  });
  const { app, frame } = await openHome(student, 80, 24);
  app.show(finishTutorial(app, { time: 552_000 }));
  await waitForStableFrame();
  expect(frame()).toMatchSnapshot();
  student.sleep();
  app.show(finishTutorial(app));
  await waitForStableFrame();
  expect(frame()).not.toMatch(/Now practiced|Finished in/);
});

it('leads from a tutorial back to the lost task that has offered it', async () => {
  const student = new Student({}, readBuiltInCatalog());
  student.progress.setGoal({ experience: 'some' });
  const id = 'gen-cluster-2-42110';
  student.test(id, { points: 40 });
  const { tutorial } = student.session;
  const lab = tutorial.find(student.progress.findLessonAfter('test', id)!.id);
  vi.spyOn(tutorial, 'current').mockReturnValue({ ...tutorial.current(), lab });
  vi.spyOn(tutorial, 'finish').mockImplementation(() => {
    student.complete({ kind: 'tutorial', id: lab.id });
    return false;
  });

  const { app, frame } = await openHome(student, 80, 24);
  app.show(finishTutorial(app));
  await waitForStableFrame();
  expect(/ Next ─.*\n ▌ (\S+) +(.*?) +\d+ min\n/.exec(frame())?.slice(1)).toEqual(['Lab', student.outline(id).title]);
});

const failedCheck: CheckResult = {
  ...{ id: 'bound', kind: 'object', title: 'The PVC is bound', weight: 70, points: 0, passed: false },
  findings: [{ expected: 'status Bound', found: 'Pending' }],
  why: 'A PVC binds only if `storageClassName` matches.',
};

async function openReport(columns: number, rows: number, language = 'en') {
  const student = new Student({ weakDomain: 'storage' });
  student.takeExam('placement');
  student.sleep();
  student.takeExam('mock-a');
  student.store.changeProgress(({ exams }) => {
    Object.assign(exams[1] ?? {}, { notes: ["The available labs fill only 90 of the exam's 120 minutes."] });
    for (const task of exams[1]?.tasks ?? [])
      if (task.points < 100) Object.assign(task, { results: [failedCheck], time: 2 * task.time });
  });
  const window = await openHome(student, columns, rows, language);
  const report = student.session.exam.report();
  const [lost] = report.tasks.toSorted((a, b) => b.weight - b.earned - (a.weight - a.earned));
  const staged = student.session.reviews.openExamDiagnoses(report);
  const found = { key: '', diagnosis: sampleDiagnosis, hasStarted: true, isComplete: true };
  const read = () => new Map([[lost?.n ?? 0, found]]);
  vi.spyOn(student.session.reviews, 'openExamDiagnoses').mockReturnValue({ ...staged, read });
  window.app.show(resultsScreen(window.app, report));
  await waitForStableFrame();
  return { ...window, student, lost };
}

it.each([
  [80, 24, 'en'],
  [160, 45, 'en'],
  [160, 45, 'ko'],
])('reports an exam at %dx%d in %s', async (columns, rows, language) => {
  const { frame, type } = await openReport(columns, rows, language);
  expect(frame()).toMatchSnapshot();
  await type('\t');
  if (language === 'ko') expect(frame()).toContain('시험 시간 120분 중 90분 분량뿐입니다.');
});

it('styles the code in the reason for a check, but not backticks in what it found', () => {
  const theme = createTheme(1);
  const results = [{ ...failedCheck, findings: [{ expected: 'a date', found: '`date`' }] }];
  const style = { theme, width: 80, translations: loadTranslations('en') };
  expect(renderTaskChecks({ results }, style).slice(2)).toEqual([
    `  ${theme.quiet('Found    ')} \`date\``,
    `  ${theme.quiet('Why      ')} A PVC binds only if ${theme.code('storageClassName')} matches.`,
  ]);
});

it('selects the task that lost most: its repair, its solution, its dispute, and as a lab', {
  tags: ['nightly'],
}, async () => {
  const { frame, type, student, lost } = await openReport(80, 24);
  const start = vi.spyOn(student.session.reviews.repairs, 'open').mockImplementation(refuse);
  const lab = student.store.labs().find(({ id }) => id === lost?.lab) as Lab;
  const worked = {
    lab,
    steps: listScriptSteps({ ...lab, solution: '# Look\nls\n\n# Verify\nls\n' }),
    explanation: '',
    investigationSteps: 1,
  };
  vi.spyOn(student.session.solutions, 'ofExamTask').mockReturnValue(worked);
  await type(keys.f3);
  const report = frame();
  expect(report).toMatchSnapshot();
  await type(keys.f4);
  expect(frame()).toMatch(/\n 1\/\d {2}\S/);
  await type(keys.escape);
  expect(frame()).toBe(report);
  await type('!', '\r');
  expect(
    student.session.exam
      .report()
      .tasks.filter(({ withdrawn }) => withdrawn)
      .map(({ n }) => n),
  ).toEqual([lost?.n]);
  expect(frame()).toContain('(withdrawn)');
  await type('>');
  expect(frame()).toContain('Saved the report to /home/me/report.md.');
  await type('\r');
  expect(start.mock.calls.map(([{ lab }]) => lab)).toEqual([lost?.lab]);
});

it("gives the first exam no verdict, and continues with today's list", async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some', minutes: 90 });
  student.takeExam('placement', 10);
  const next = student.progress.plan().items.find(isPending);
  const start = vi.spyOn(student.session, 'startTest').mockImplementation(refuse);
  const { app, frame, type } = await openHome(student, 80, 24);
  app.show(resultsScreen(app, student.session.exam.report()));
  await waitForStableFrame();
  expect(frame()).toMatchSnapshot();
  await type(keys.f7, '\r');
  expect(start.mock.calls.map(([id]) => id)).toEqual([next?.id]);
});
