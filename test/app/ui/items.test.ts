// Tests the marks of a checked task, and the items of a result.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { renderItems } from '#app/ui/screens/lab/help.ts';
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

it.each([false, true])('marks the items in the task, stale: %s', (isStale) => {
  expect(stripStyles(renderTaskLines('', task, style, { rows, isStale }).body.join('\n'))).toMatchSnapshot();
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
