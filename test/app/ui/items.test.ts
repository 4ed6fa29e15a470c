// Tests the marks of a checked task, and the items of a result.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { renderItems } from '#app/ui/screens/lab/help.ts';
import { renderBriefScore } from '#app/ui/screens/pager/failures.ts';
import { joinParts } from '#app/ui/screens/work/fit.ts';
import { renderTaskLines } from '#app/ui/screens/work/help.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { stripStyles } from '#app/ui/text/width.ts';
import { groupByItem } from '#practice/labs/items/results.ts';

const style = { width: 60, theme: createTheme(0), translations: loadTranslations('en') };
const task =
  '1. Create a Gateway named `web` that has one listener for each of the two hosts.\n2. Delete the Ingress.\n\nDo not modify the Pods.\n';
const results = [[1], [2], []].map((items, i) => ({
  ...{ id: `check-${i}`, kind: 'object', title: 'The title', items, weight: 30, points: i === 1 ? 0 : 30 },
  ...{ passed: i !== 1, findings: i === 1 ? [{ expected: 'no Ingress', found: 'it exists' }] : [] },
}));
const rows = groupByItem(task, results) ?? [];

it('marks the items in the task, except one without checks', () => {
  const marks = rows.map((row, i) => ({ ...row, isGraded: i === 0 }));

  expect(renderTaskLines('', task, style, marks).body.map(stripStyles)).toEqual([
    '✓ 1. Create a Gateway named web that has one listener for',
    '     each of the two hosts.',
    '  2. Delete the Ingress.',
    '',
    'Do not modify the Pods.',
  ]);
});

it.each([
  ['a test', { total: 100 }],
  ['an exam task', { total: 7 }],
  ['a hidden fault', { total: 100, concealed: { 'check-1': 'count' } }],
] as const)('lists the items of %s', (_, options) => {
  expect(
    stripStyles(joinParts(renderItems(rows, { ...options, isDiagnosed: false }, style)).join('\n')),
  ).toMatchSnapshot();
});

const stopped = { expected: 'a working API server', found: 'the API server is not reachable' };
const failures = results.map((result) => ({ ...result, passed: false, findings: [stopped], why: 'It matters.' }));

it('prints one line for each item, and the findings of the first crossed one', () => {
  const waiting = failures.map((result, i) => (i === 0 ? { ...result, after: [2] } : result));

  expect(renderBriefScore({ results: waiting }, task, style).map(stripStyles)).toEqual([
    '· 1. Create a Gateway named web that has one… (after item 2)',
    '× 2. Delete the Ingress.',
    '     Expected  a working API server',
    '     Found     the API server is not reachable',
    '× Constraints',
  ]);
});

it('prints one line for the checks that fail for the same reason', () => {
  expect(renderBriefScore({ results: failures }, undefined, style).map(stripStyles)).toEqual([
    '× The title',
    '  Expected  a working API server',
    '  Found     the API server is not reachable',
    '× 2 more fail for the same reason',
  ]);
});
