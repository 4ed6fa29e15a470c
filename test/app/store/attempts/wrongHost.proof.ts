// Tests what an exam reports about work on another task's host, and how it counts the time of the displayed task.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { describeWrongHost } from '#app/ui/text/wrongHost.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewLabs } from './reviewLab.ts';

const task = 'Create the ConfigMaps `offers` and `menu` in namespace `cafe`. Write to `~/menu.txt` and `~/answer.txt`.';
const labs = reviewLabs.map((lab, i) => (i === 0 ? lab : { ...lab, task }));

/** Logs in to the host of task 1, and displays task 2. */
async function readAhead(practice = false, ...earlierLines: string[]) {
  const fixture = new AttemptFixture(labs);
  const { exam } = fixture.session;
  const [first, second] = exam.start('mock-x', { practice }).tasks.map(({ hosts }) => hosts[0]);
  exam.open(1);
  await fixture.type(`ssh ${first}`, ...earlierLines);
  fixture.wait(60);
  exam.display(2);
  return { fixture, exam, first, second };
}

it('reports the writes that only the displayed task names, which earn nothing', async () => {
  const { fixture, exam, first, second } = await readAhead();
  await fixture.type(
    'k create ns cafe',
    'k create cm offers -n cafe',
    'k label cm offers -n cafe a=b',
    'ls > menu.txt',
  );
  expect(exam.takeWrongHostWarning()).toBeUndefined();
  fixture.wait(180);
  const { tasks, faults } = exam.finish();
  expect(tasks.map((one) => describeWrongHost(one, loadTranslations('en')))).toEqual([
    '',
    `You created Namespace cafe, ConfigMap offers on ${first}, the host of task 1. ` +
      `You changed /home/candidate/menu.txt on ${first}, the host of task 1. The host of this task is ${second}.`,
  ]);
  expect(tasks.map(({ opened, points, time }) => [opened, points, Math.floor(time / 60_000)])).toEqual([
    [true, 0, 1],
    [true, 0, 3],
  ]);
  expect(faults).toContainEqual(expect.objectContaining({ fault: 'machine', tasks: [2] }));
});

it("dates a task's commands on the clock that gives its time in the report", async () => {
  const { fixture, exam } = await readAhead();
  fixture.wait(180);
  exam.display(1);
  await fixture.type('k create cm offers');
  const { startedAt, tasks } = exam.finish();
  const { reviews } = fixture.session;
  const { commands, time } = reviews.open(reviews.findExamTask(startedAt, 1) ?? 0).read();
  expect([commands.at(-1)?.at, time.total, tasks[0]?.time].map((each = 0) => Math.floor(each / 60_000))).toEqual([
    1, 1, 1,
  ]);
});

it('does not report finishing the earlier task, or a write that had no effect', async () => {
  const { fixture, exam } = await readAhead(true, 'k create cm menu');
  await fixture.type(
    'k create cm offers -n shop; echo done > answer.txt',
    'k create cm menu -n shop; k create sa menu',
    'k create cm menu -n cafe; k create ns cafe --dry-run=server',
  );
  expect(exam.takeWrongHostWarning()).toBeUndefined();
  expect(exam.finish().tasks.map(({ points, wrongHost }) => [points, wrongHost])).toEqual([
    [100, undefined],
    [0, undefined],
  ]);
});

it('warns once for each task in an exam that allows pausing', async () => {
  const { fixture, exam, first } = await readAhead(true);
  await fixture.type('k create cm menu');
  expect(exam.takeWrongHostWarning()).toEqual([
    { action: 'created', target: 'ConfigMap menu', host: first, task: 1, command: 'k create cm menu' },
  ]);
  await fixture.type('k create ns cafe');
  expect(exam.takeWrongHostWarning()).toBeUndefined();
});

it('also warns in the placement test', async () => {
  const { fixture, exam } = await readAhead();
  fixture.store.changeExam((running) => running && { ...running, exam: 'placement' });
  await fixture.type('k create cm menu');

  expect(exam.takeWrongHostWarning()).toMatchObject([{ target: 'ConfigMap menu' }]);
});
