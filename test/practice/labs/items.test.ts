// Tests how the items of a task are found, validated and marked.

import { expect, it } from 'vitest';
import { listProofs } from '#app/proofs/lab.ts';
import { createSafeguardsCheck } from '#practice/labs/checks/safeguards/spec.ts';
import { scoreFindings } from '#practice/labs/grade.ts';
import type { CheckResult } from '#practice/labs/index.ts';
import { loadOwnLab } from '#practice/labs/index.ts';
import { describeLostSkills, findUnlinkedItems, validateItems } from '#practice/labs/items/links.ts';
import { groupByItem } from '#practice/labs/items/results.ts';
import { listTaskItems } from '#practice/labs/items/text.ts';
import { toSingleFileLab } from '#practice/labs/labFiles.ts';
import { attributeResult, describeLoss } from '#practice/progress/study/losses.ts';
import type { PracticeResult } from '#practice/progress/study/results.ts';
import { listOwnHints } from '#practice/session/hints/sources/task.ts';
import { isHintOutdated } from '#practice/session/ticks/outdated.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { createProofRuns } from './learner.ts';

const task = '1. A fact.\n\n**Task**\n\n```\n1. code\n```\n\n1. One\n   - detail\n2. Two\n3. Three\n\nDo not stop.\n';

const createResult = (passed: boolean, items?: number[]): CheckResult => ({
  ...{ id: String(items), kind: 'object', title: '', weight: 10, points: passed ? 10 : 0, passed, findings: [] },
  ...(items && { items }),
});

it('finds the items outside the context and the code, or else takes the whole task', () => {
  expect(listTaskItems(task).map(({ text }) => text)).toEqual(['One\n- detail', 'Two', 'Three']);
  expect(listTaskItems('Fix it.\n\nDo not stop.\n')).toEqual([{ number: 1, text: 'Fix it.', isWholeTask: true }]);
});

it.each([
  'Create:\n\n  1. One\n  2. Two\n',
  '**Task**\n\n   1) One\n   2) Two\n',
  '~~~\n1. code\n~~~\n\n1.\tOne\n\n1.\tTwo\n\n<!--\n3. Three\n-->\n',
  'First:\n1. One\n\nThen:\n2. Two\n',
  '1) One\n\n**On the node**\n2) Two\n\nKeep port\n80. It is in use.\n',
  'It listens on this port:\n80. Keep it.\n\n1. One\n2. Two\n',
  '1. One\n2. Two\n\nKeep this many replicas:\n5. They are in use.\n',
  'Continue with these steps:\n4. One\n5. Two\n',
  'It worked until\n2025. Fix it:\r\n1. One\r\n2. Two\r\n',
])('finds the items that are displayed for %j', (markdown) => {
  expect(listTaskItems(markdown).map(({ text }) => text)).toEqual(['One', 'Two']);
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

/** Check `cN` passes if the ConfigMap `cN` exists. */
const writeLab = (...links: string[]): string =>
  [
    `task: ${JSON.stringify(task)}\nprofile: solo\nnamespace: default\nskills: [pods, helm, jobs]\nchecks:`,
    ...links.map(
      (link, i) =>
        `  - {id: c${i + 1}, kind: object, resource: cm, name: c${i + 1}, conditions: [{that: 'true', expect: it}], ${link}}`,
    ),
    '',
  ].join('\n');

const load = (text: string) => loadOwnLab('own.yaml', toSingleFileLab(text));
const fail = (ids: string) => ids.split(' ').map((id) => ({ id, findings: [{ expected: 'it', found: 'none' }] }));

const chain = writeLab(
  'items: [1], skills: [pods]',
  'items: [2], after: [1], skills: [helm]',
  'items: [3], after: [2], skills: [jobs]',
);
const cycle = writeLab('items: [1], after: [2]', 'items: [2], after: [1]', 'items: [3], kept: true', 'items: [2]');

it.each([
  ['a chain', 'c1 c2 c3', 'failed, after 1, after 2', chain],
  ['a chain', 'c1', 'failed, passed, passed', chain],
  ['a chain', 'c1 c3', 'failed, passed, failed', chain],
  ['a cycle', 'c1 c2', 'failed, failed, passed', cycle],
  ['a cycle', 'c1 c2 c4', 'after 2, failed, not scored', cycle],
])('marks %s in which %s fail as %s', (_, failed, marks, text) => {
  const rows = groupByItem(task, scoreFindings(load(text).lab, fail(failed)).results);
  expect(rows?.map(({ status, after }) => (after ? `after ${after}` : status)).join(', ')).toBe(marks);
});

it('gives a waiting item no points, and does not mark its skill', () => {
  const { lab } = load(chain);
  const score = scoreFindings(lab, fail('c1 c2'));
  const result = {
    score: 0.34,
    ...describeLoss({ points: score.points, ...describeLostSkills(lab, score) }),
  } as PracticeResult;

  expect(score.points).toBe(34);
  expect(lab.skills?.map((skill) => attributeResult(result, skill)?.score)).toEqual([0.34, undefined, 1]);
});

it('marks no skill for safeguards that hold', () => {
  const { lab } = load(chain);
  const guarded = { ...lab, checks: [...lab.checks, createSafeguardsCheck(undefined)] };
  expect(describeLostSkills(guarded, scoreFindings(guarded, fail('c3')))).toEqual({ lostSkills: ['jobs'] });
});

it('outdates the repair of a safeguard once it holds again', () => {
  const { lab } = load(chain);
  const check = createSafeguardsCheck(undefined);
  const grade = (failed: string) => ({
    score: scoreFindings({ ...lab, checks: [...lab.checks, check] }, fail(failed)),
    changes: undefined,
  });
  const shown = { hint: { text: '', checks: [check.id] }, diagnosis: undefined, keepsSecret: false };
  const harmed = grade(`c3 ${check.id}`);

  expect([harmed, grade('c3')].map((latest) => isHintOutdated(shown, harmed, latest))).toEqual([false, true]);
});

it.each([
  [1, 'must be another item that has a check'],
  [2, 'must be another item that has a check'],
  [9, 'the task has no item 9'],
])('refuses to wait for item %i', (item, message) => {
  expect(() => load(writeLab(`items: [1], after: [${item}]`))).toThrow(message);
});

it('moves the labels out of the scripts, and warns about invalid ones', () => {
  const { lab, warnings } = loadOwnLab('own', {
    'lab.yaml': `${chain}wrong: {inline: "# One.\\n#breaks 3, 1\\nls"}`,
    'solution.sh': 'ls',
    'wrong/difference.yaml': '{description: Two., breaks: [2], after: id}',
    'wrong/invalid.sh': '#breaks constraints\nls',
    'wrong/plain.sh': 'ls\n#breaks 1',
  });

  expect(lab.breaks).toEqual({ 'inline.sh': [1, 3], 'difference.sh': [2] });
  expect(lab.wrong).toEqual({
    'inline.sh': '# One.\nls',
    'difference.sh': '# Two.\nls\nid\n',
    'invalid.sh': 'ls',
    'plain.sh': 'ls\n#breaks 1',
  });
  expect(warnings.at(-1)).toBe('own: warning: wrong/invalid.sh: "constraints" in breaks must be one of 1, 2, 3');
});

it('requires exactly the crosses of a label', () => {
  const { lab } = load(
    `${chain}wrong: {exact: "#breaks 2\\nkubectl create cm c1", other: "#breaks 1 3\\nkubectl create cm c1"}`,
  );
  const runs = createProofRuns(lab);
  const results = listProofs(lab, false).flatMap((proof) => (proof.kind === 'wrong' ? [...proof.run(runs, {})] : []));

  expect(results.map(({ passed, details }) => [passed, ...details])).toMatchInlineSnapshot(`
    [
      [
        true,
      ],
      [
        false,
        "item 1: in breaks, but not crossed",
        "item 2: crossed, but not in breaks",
        "c2: Expected: ConfigMap c2 in namespace default. Found: it does not exist",
        "item 3: in breaks, but waiting for item 2",
      ],
    ]
  `);
});

/** Item 2 requires a key in the ConfigMap that item 1 creates. */
function gradeSecondItem(fields: string, commands: string, items = '[2]') {
  const check = (key: string, more: string): string =>
    `  - {kind: object, resource: cm, name: app, conditions: [{that: 'object.data.${key} == "1"', expect: '1'}], ${more}}\n`;
  const run = createProofRuns(
    load(writeLab() + check('a', 'items: [1]') + check('b', `items: ${items}, ${fields}`)).lab,
  ).fork();
  runScript(run.cluster, commands);
  return run.grade();
}

const createApp = (a: number): string => `kubectl create configmap app --from-literal=a=${a} --from-literal=b=2`;

it.each([
  ['waits for a missing object', 'after: [1]', 'true', [1]],
  ['crosses a second mistake in an object that exists', 'after: [1]', createApp(2), undefined],
  ['waits while its expression is true', 'after: [1], waitsWhile: object.data.a == "2"', createApp(2), [1]],
  [
    'stops waiting when its expression is false',
    'after: [1], waitsWhile: object.data.a == "2"',
    createApp(3),
    undefined,
  ],
])('%s', (_, fields, commands, after) => {
  expect(gradeSecondItem(fields, commands).results.map((result) => [result.passed, result.after])).toEqual([
    [false, undefined],
    [false, after],
  ]);
});

it.each([
  ['limits the score', createApp(1), 60],
  ['sets no limit while it waits', 'true', undefined],
])('a failed constraint %s', (_, commands, limit) => {
  const { results } = gradeSecondItem('after: [1]', commands, '[]');
  expect(results[1]?.findings.map(({ maxPoints }) => maxPoints)).toEqual([limit]);
});

it('limits the score while a check with maxPoints fails', () => {
  const { points, results } = gradeSecondItem('maxPoints: 20', createApp(1));
  expect([points, results[1]?.limit]).toEqual([20, 20]);
});

it.each([
  ['c1 c2 c3', false, 'All One Rest'],
  ['c3', false, 'All Rest'],
  ['c1', false, 'All One'],
  ['c2 c3', true, 'Rest'],
  ['c3', true, ''],
])('selects the hints if %s fail and hidesFault is %s', (failed, hidesFault, expected) => {
  const { lab } = load(
    `${chain}hidesFault: ${hidesFault}\nhints: [All, {items: [1], text: One}, {items: [2, 3], text: Rest}]`,
  );
  const hints = listOwnHints({ lab, results: scoreFindings(lab, fail(failed)).results });
  expect(hints.map(({ text }) => text).join(' ')).toBe(expected);
});

it('reports a hint whose item does not exist or has no check', () => {
  const write = (item: number): string => `${writeLab('items: [1]')}hints: [{items: [${item}], text: Look.}]`;

  expect(() => load(write(4))).toThrow('own.yaml:7:18: the task has no item 4');
  expect(load(write(2)).warnings).toContain(
    'own.yaml:7:17: warning: no check has these items, so the hint is never skipped',
  );
});
