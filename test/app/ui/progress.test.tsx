// Tests the Progress screen and `cka-lab progress` with the real skill model.
import { expect, it, vi } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { formatProgress } from '#app/cli/text/progressText.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { renderChart } from '#app/ui/text/chart.ts';
import { Student } from '../../practice/study/student.ts';
import { fakeMachine } from './fakes.ts';
import { createBusyStudent, openHome } from './study.ts';
import { keys } from './window.tsx';

const style = { theme: plainTheme, width: 80, translations: loadTranslations('en') };

it.each([
  [80, 24, 'en'],
  [80, 24, 'ko'],
  [160, 45, 'en'],
  [50, 12, 'en'],
])('shows readiness by skill, the chart and the dates at %dx%d in %s', async (columns, rows, language) => {
  const { frame, type } = await openHome(createBusyStudent(), columns, rows, language);
  await type('p');
  expect(frame()).toMatchSnapshot();
});

it('offers the tutorial, the drills, the labs and a test of a skill, with its next step first', async () => {
  const student = new Student();
  student.test('rbac', { points: 40 });
  const start = vi.spyOn(student.session.drills, 'start');
  const { frame, type } = await openHome(student, 80, 24);
  await type('p');
  const before = frame();
  await type('\r');
  expect(frame()).toMatchSnapshot();
  await type(keys.down, '\r');
  expect(start).toHaveBeenCalledWith('skill-rbac', expect.any(Number));
  await type(keys.escape);
  expect(frame()).toBe(before);
});

it.each([
  [false, 'open'],
  [true, 'solved'],
])('shows the open lab with solved=%s as %s', async (solved, state) => {
  const student = new Student();
  student.test('rbac', { points: 40 });
  const labs = student.session.labs().filter(({ lab }) => lab.id === 'ca-rbac-subresources');
  const { frame, type } = await openHome(student, 80, 24);
  vi.spyOn(student.session, 'labs').mockReturnValue(labs.map((one) => ({ ...one, state: 'open' })));
  vi.spyOn(student.session, 'current').mockReturnValue({ ...fakeMachine().session.start('web'), solved });
  await type('p', '\r');
  expect(/ Lab .* (\w+) +\d+ min/.exec(frame())?.[1]).toBe(state);
});

it('prints the same progress as a command', () => {
  expect(formatProgress(createBusyStudent().progress.overview(), style)).toMatchSnapshot();
});

it('draws each estimate against the pass mark, and nothing for a day without one', () => {
  const overview = new Student().progress.overview();
  const history = [null, 30, 66, 100].map((expected, i) => ({ date: `2026-02-2${i + 1}`, expected }));
  const plan = { ...overview.plan, today: '2026-02-24', examDate: '2026-03-06' };
  expect(renderChart({ ...overview, history, plan }, 4, { ...style, width: 33 }).slice(0, 5)).toEqual([
    '100 │      ▆▆',
    ' 66 │┄┄┄┄▄▄██┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄',
    '    │  ▁▁████',
    '    │  ██████',
    '  0 └───────────────────────────▲',
  ]);
});
