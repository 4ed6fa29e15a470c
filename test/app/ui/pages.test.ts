// Tests pages with long text in narrow windows: text to read or retype is never truncated, and numbers are aligned.
import { expect, it } from 'vitest';
import type { ProgressView } from '#practice/session/labs/index.ts';
import { progressPage } from '#app/ui/screens/progress/page.ts';
import { createTheme } from '#app/ui/text/theme.ts';

const theme = createTheme(0);
const bare = (lines: readonly string[]): string[] => lines.map((line) => line.replace(/\x1b\[[\d;]*m/g, '').trimEnd());

const tally = { labs: 12, tried: 3, solved: 1, mastery: 23, attempts: 2, hints: 1, time: 540_000 };
const view: ProgressView = {
  total: { ...tally, labs: 69, solved: 13 },
  domains: [
    {
      ...{ domain: 'workloads-scheduling', title: 'Workloads & Scheduling', weight: 15, ...tally },
      competencies: [
        {
          competency: 'Understand application deployments and how to perform rolling update and rollbacks',
          ...tally,
          labs: 3,
        },
        { competency: 'Configure workload autoscaling', ...tally, labs: 2, solved: 2, mastery: 100 },
      ],
    },
  ],
  streak: { days: 0, longest: 1, today: false },
  bests: [
    { lab: 'a', best: 100, fastest: 125_000 },
    { lab: 'b', best: 100, fastest: 3_725_000 },
    { lab: 'c', best: 60 },
  ],
  attempts: [
    { lab: 'a', startedAt: 0, at: 43_200_000, points: 100, time: 3_725_000, hints: 1 },
    { lab: 'b', startedAt: 0, at: 43_200_000, points: 60, time: 125_000, hints: 0 },
  ],
  exams: [],
  drills: [
    { drill: 'dr-1', par: 8, runs: 1, done: 1, best: 7200 },
    { drill: 'dr-2', par: 15, runs: 1, done: 1, best: 72_000 },
  ],
  incidents: { tried: 0, solved: 0 },
  due: [],
};

it('progress', () => {
  const titles = new Map([
    ['a', 'Not the last one, the one before'],
    ['b', 'Scale up fast, scale down calmly'],
    ['dr-1', 'Make the Service arcade-svc one of type NodePort. Its cluster IP stays as it is.'],
    ['dr-2', 'Scale the Deployment arcade.'],
  ]);
  expect(bare(progressPage(view, titles, theme).lines(78))).toEqual([
    '',
    'All labs                                     13 of 69 solved  ━━────────   23%',
    'Longest streak: 1 day. Time spent: 9:00. Hints used: 1.',
    '',
    'Workloads & Scheduling (15%)                  1 of 12 solved  ━━────────   23%',
    '  Understand application deployments and       1 of 3 solved  ━━────────   23%',
    '    how to perform rolling update and',
    '    rollbacks',
    '  Configure workload autoscaling               2 of 2 solved  ━━━━━━━━━━  100%',
    '',
    'Best lab times',
    '',
    'Not the last one, the one before                                          2:05',
    'Scale up fast, scale down calmly                                       1:02:05',
    '',
    'Best drill times (and targets)',
    '',
    'Make the Service arcade-svc one of type NodePort. Its cluster I…  7.2 s /  8 s',
    'Scale the Deployment arcade.                                       1:12 / 15 s',
    '',
    'Recent attempts',
    '',
    '1970-01-01  Not the last one, the one before       1 hint  100 of 100  1:02:05',
    '1970-01-01  Scale up fast, scale down calmly                60 of 100     2:05',
  ]);
});
