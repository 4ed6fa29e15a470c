// Tests which exam tasks count as attempted, what the others cost, and when an exam can be canceled.
import { expect, it } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { formatExamReport } from '#app/cli/text/reportText.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { ranOutOfTime, StudyModel } from '#practice/progress/study/index.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewExam, reviewLabs } from './reviewLab.ts';

/** Types the lines for task `n`, whose host replaces `HOST`. */
async function work(n: number, ...lines: string[]) {
  const fixture = new AttemptFixture(reviewLabs.map((lab) => ({ ...lab, skills: ['configmaps'] })));
  const { exam } = fixture.session;
  exam.start('mock-x');

  const [host = ''] = exam.open(n).hosts;
  await fixture.type(...lines.map((line) => line.replace('HOST', host)));
  fixture.wait(120);
  return { fixture, exam };
}

it.each([
  ['reading', [], false],
  ['logging in and out', ['ssh HOST', 'clear', 'exit'], false],
  ['notes on the base host', ['ls', 'echo later > notes.txt'], false],
  ['investigating', ['ssh HOST', 'k get cm -n shop'], true],
  ['a remote command', ['ssh HOST ls /etc'], true],
  ['a failed command', ['ssh HOST', 'k create nothing'], true],
  ['an answer file on the base host', ['echo done > answer.txt'], true],
])('decides whether a task was attempted: %s', async (_, lines, isAttempted) => {
  const { exam } = await work(1, ...lines);

  expect(exam.listAttempted()).toEqual(isAttempted ? [1] : []);
  if (isAttempted) expect(() => exam.cancel()).toThrow('Run `cka-lab exam finish` to finish it.');
  expect(exam.finish().tasks.map(({ attempted }) => attempted)).toEqual([isAttempted, false]);
});

it('counts a task that was only read as 0, in one line, and as a loss', async () => {
  const { fixture, exam } = await work(2, 'ssh HOST', 'k create cm offers -n shop', 'echo done > answer.txt');
  exam.display(1);
  fixture.wait(300);
  const report = exam.finish();
  const model = new StudyModel(fixture.store);

  expect(model.evidence.map(({ examScore }) => examScore)).toEqual([0, 1]);
  expect(model.skills.get('configmaps')?.results.map(({ score }) => score)).toEqual([0, 1]);
  expect(model.losses.open.map(({ subject }) => subject)).toEqual(['wl-offers']);
  expect(report.next[0]).toMatchObject({ id: 'wl-offers', why: '50 points, not attempted' });
  expect(
    [...formatExamReport(report, { theme: plainTheme, width: 100, translations: loadTranslations('en') })].join(''),
  ).toMatch(/\nTask 2: [\s\S]+\nTask 1: .* {2}0 of 50 points, not attempted\n\nAnalysis/);
});

it.each(['cancel', 'finish'] as const)('keeps the undisplayed tasks new after `exam %s`', async (action) => {
  const { fixture, exam } = await work(1);
  exam[action]();
  expect([exam.reports().length, fixture.store.attempts?.ids().length]).toEqual(action === 'cancel' ? [0, 0] : [1, 1]);

  fixture.wait(60);
  exam.start('mock-x');
  expect(exam.finish().tasks.map(({ seen }) => seen)).toEqual([true, false]);
});

it('counts a task as seen once its solution was displayed', async () => {
  const { fixture, exam } = await work(1);
  const { solutions } = fixture.session;
  const task = exam.finish().tasks[1]!;
  const hasMet = (): boolean => new StudyModel(fixture.store).history.hasMet(task.lab);
  expect(hasMet()).toBe(false);

  fixture.wait(60);
  solutions.recordSeen(solutions.ofExamTask(task, undefined)!);
  expect([hasMet(), exam.report().tasks[1]?.seen]).toEqual([true, false]);
});

it('does not count the time after the user has left as work on the displayed task', async () => {
  const fixture = new AttemptFixture(reviewLabs, { ...reviewExam, minutes: 120 });
  const { exam } = fixture.session;
  exam.start('mock-x');
  await fixture.type(`ssh ${exam.open(1).hosts[0]}`, 'k create cm offers -n shop');
  fixture.wait(3 * 3600);

  const report = exam.finish();
  expect(report.tasks[0]!.time).toBeLessThan(60_000);
  expect(ranOutOfTime(fixture.store.readProgress().exams[0]!)).toBe(false);
});
