// Tests that a displayed edit locates each change, and reproduces the edited text.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { renderEditDiff, splitRow } from '#app/ui/text/editDiff.ts';
import { applyEditStrictly, diffEdit } from '#practice/walkthrough/editDiff.ts';

const pod = `kind: Pod
metadata:
  name: web
  resourceVersion: "12"
spec:
  containers:
  - image: nginx
    name: web
    resources: {}
    stdin: true
  - image: nginx
    name: reader
    resources: {}
    stdin: true
`;

it('names the field of a hunk whose context occurs twice', () => {
  const edited = pod.replace(/(reader\n.*\n)/, '$1    tty: true\n');
  expect(diffEdit(pod, edited)).toEqual([
    '@@ spec.containers[reader]',
    '     resources: {}',
    '+    tty: true',
    '     stdin: true',
  ]);
});

it('does not use a line as context that will have changed', () => {
  const edit = diffEdit(pod, pod.replace('  name: web\n  res', '  name: shop\n  res'));
  expect(edit).toEqual([' metadata:', '-  name: web', '+  name: shop']);
  expect(applyEditStrictly(pod.replace('"12"', '"13"'), edit)).toContain('name: shop\n  resourceVersion: "13"');
});

it('refuses a hunk that matches nowhere or twice', () => {
  expect(() => applyEditStrictly(pod, ['-kind: Job'])).toThrow('this hunk matches in 0 places:\n-kind: Job');
  expect(() => applyEditStrictly(pod, ['-    stdin: true'])).toThrow('this hunk matches in 2 places');
});

it('reproduces any edit', async () => {
  const line = fc.constantFrom('a:', '  b:', '  - c: 1', '    name: x', '- d', '', '  uid: 1');
  const text = fc.array(line, { maxLength: 25 }).map((lines) => lines.map((each) => `${each}\n`).join(''));
  const property = fc.property(text, text, (before, after) => {
    expect(applyEditStrictly(before, diffEdit(before, after))).toBe(after);
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

it('continues a long line in the next row, without breaking a word', () => {
  const rows = renderEditDiff([' args:', '+- --request-timeout=45s'], { width: 20, theme: plainTheme });
  expect(rows).toEqual(['│  args:', '│ +- --request-', '│ ↳ timeout=45s']);
});

it('breaks in the padding before a value', () => {
  expect(splitRow('IP:          10.244.2.7', 14)).toEqual(['IP:         ', '↳  10.244.2.7']);
});

it('keeps every character of a line that it splits', async () => {
  expect(splitRow('+deb [signed] https://pkgs.k8s.io/v1.37/deb/ /', 24)).toEqual([
    '+deb [signed]',
    '↳  https://pkgs.k8s.io/',
    '↳ v1.37/deb/ /',
  ]);
  const property = fc.property(fc.string({ size: 'medium' }), fc.integer({ min: 3, max: 30 }), (line, width) => {
    const rows = splitRow(line, width);
    expect(rows.join('\n').replaceAll('\n↳ ', '')).toBe(line);
    expect(rows.filter(({ length }) => length > width)).toEqual([]);
  });
  await fc.assert(property, { seed: 1 });
});
