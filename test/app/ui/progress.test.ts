// Tests `cka-lab progress` with the real skill model.
import { expect, it } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { formatProgress } from '#app/cli/text/progressText.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { renderChart } from '#app/ui/text/chart.ts';
import { Student } from '../../practice/progress/study/student.ts';
import { createBusyStudent } from './study.ts';

const style = { theme: plainTheme, width: 80, translations: loadTranslations('en') };

it('prints the estimate, the chart and the skills', () => {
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
