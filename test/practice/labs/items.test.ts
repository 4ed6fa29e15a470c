// Tests how the items of a task are found, validated and marked.
import { expect, it } from 'vitest';
import type { CheckResult } from '#practice/labs/index.ts';
import { findUnlinkedItems, validateItems } from '#practice/labs/items/links.ts';
import { groupByItem } from '#practice/labs/items/results.ts';
import { listTaskItems } from '#practice/labs/items/text.ts';

const task = '1. A fact.\n\n**Task**\n\n```\n1. code\n```\n\n1. One\n   - detail\n2. Two\n3. Three\n\nDo not stop.\n';

const createResult = (passed: boolean, items?: number[]): CheckResult => ({
  ...{ id: String(items), kind: 'object', title: '', weight: 10, points: passed ? 10 : 0, passed, findings: [] },
  ...(items && { items }),
});

it('finds the items outside the context and the code, or else takes the whole task', () => {
  expect(listTaskItems(task).map(({ text }) => text)).toEqual(['One\n- detail', 'Two', 'Three']);
  expect(listTaskItems('Fix it.\n\nDo not stop.\n')).toEqual([{ number: 1, text: 'Fix it.', isWholeTask: true }]);
});

it('puts a shared check under its last item, and spares the items whose own checks pass', () => {
  const rows = groupByItem(task, [createResult(true, [1]), createResult(false, [1, 2, 3]), createResult(true, [])]);
  expect(rows?.map(({ item, status, results }) => `${item?.number} ${status} ${results.length}`)).toEqual([
    '1 passed 1',
    '2 failed 0',
    '3 failed 1',
    'undefined passed 1',
  ]);
  expect(groupByItem(task, [createResult(true)])).toBeUndefined();
});

it('reports wrong and missing links', () => {
  const lab = {
    task,
    ungradedItems: [1],
    checks: [{ ...createResult(true, [2, 4]), skills: ['helm'] }, createResult(true)],
  };
  expect([...validateItems(lab), ...findUnlinkedItems(lab)].map(({ message }) => message)).toEqual([
    'the task has no item 4',
    'the lab has no skill "helm"',
    'items is missing; a constraint has []',
    'item 3 has no check, and is not in ungradedItems',
  ]);
});
