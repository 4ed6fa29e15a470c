// Values that differ between attempts, and the texts that depend on where a task is shown.
import { describe, expect, it } from 'vitest';
import {
  allLabVariants,
  drawValues,
  LabError,
  loadLab,
  taskHosts,
  withLocalPaths,
  withValues,
} from '#practice/labs/index.ts';

const load = (more: string, task = 'Send __STABLE__ and __CANARY__ to __NAME__.') =>
  loadLab('labs/storage/demo', {
    'lab.yaml': `id: demo
title: A lab
domain: storage
competency: Any
difficulty: 1
minutes: 3
task: ${task}
hints: [Think.]
explanation: Done.
checks:
  - {id: answer, kind: file, title: The answer, weight: 100, path: answer.txt, as: word, conditions: [{that: value == "x", expect: x}]}
${more}`,
    'files/base/app.yaml': '',
    'solution.sh': 'true\n',
    'wrong/a.sh': '',
    'wrong/b.sh': '',
  });

function errorsOf(more: string): readonly string[] {
  try {
    load(more);
    return [];
  } catch (error) {
    if (error instanceof LabError) return error.faults.map((fault) => fault.replace('labs/storage/demo/lab.yaml:', ''));
    throw error;
  }
}

describe('values', () => {
  const lab = load('values: {split: [{stable: 90, canary: 10}, {stable: 80, canary: 20}], name: [a, b, c]}');

  it('keeps the values of a record together', () => {
    for (let attempt = 0; attempt < 12; attempt++) {
      const { stable, canary } = drawValues(lab, attempt);
      expect(Number(stable) + Number(canary)).toBe(100);
    }
  });

  it('gives users exactly the variants that are verified, and uses every entry', () => {
    const proved = allLabVariants(lab).map(({ task }) => task);
    const drawn = Array.from({ length: 100 }, (_, attempt) => withValues(lab, drawValues(lab, attempt)).task);
    expect(new Set(drawn)).toEqual(new Set(proved));
    expect(new Set(proved.join(' ').match(/\d+|\b[abc]\b/g))).toEqual(new Set(['90', '10', '80', '20', 'a', 'b', 'c']));
  });

  it('keeps saved values, and completes them from the matching record', () => {
    expect(withValues(lab, { stable: 90, canary: 20, name: 'c' }).task).toBe('Send 90 and 20 to c.');
    expect(withValues(lab, { canary: 20 }).task).toBe('Send 80 and 20 to a.');
  });

  it.each([
    [
      'values: {split: [{stable: 9, canary: 1}, {stable: 8}], name: [a, b]}',
      '12:42: must have the same keys as the first entry: canary, stable',
    ],
    [
      'values: {split: [{stable: 9, canary: 1}, {stable: 8, canary: [2]}], name: [a, b]}',
      '12:62: must be a string or a number',
    ],
    [
      'values: {stable: [9, {a: 1}], canary: [1, 2], name: [a, b]}',
      '12:22: must be a string or a number, like the first entry',
    ],
    [
      'values: {split: [{stable: 9, canary: 1}, {stable: 8, canary: 2}], name: [a, b], canary: [1, 2]}',
      '12:81: __CANARY__ is defined twice',
    ],
  ])('rejects %s', (values, error) => expect(errorsOf(values)).toEqual([error]));
});

describe('the task', () => {
  it('shows only answer files and given files relative to the working directory', () => {
    const lab = load('given: [base/app.yaml]', 'Do it.');
    expect(
      withLocalPaths(
        'Write `~/answer.txt`. Edit ~/base/app.yaml, ~/.kube/config, ~/answer.txt.bak and node01:~/answer.txt. Keep ~/base.',
        lab,
      ),
    ).toBe(
      'Write `./answer.txt`. Edit ./base/app.yaml, ~/.kube/config, ~/answer.txt.bak and node01:~/answer.txt. Keep ./base.',
    );
  });

  it('lists each host once, including those that only the text names', () => {
    expect(taskHosts(load('host: controlplane\nhosts: [node01, controlplane]', 'Use `ssh node02`.'))).toEqual([
      'controlplane',
      'node01',
      'node02',
    ]);
  });

  it('rejects a documentation link that is not a web address', () => {
    expect(errorsOf('docs: [{title: Pods, url: "file:///etc/passwd"}]')).toEqual([
      '12:27: must match ^https?://[!-~]+$ (An http or https URL)',
    ]);
  });
});
