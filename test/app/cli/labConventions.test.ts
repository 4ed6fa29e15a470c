// Tests the warnings about a lab's text.
import { expect, it } from 'vitest';
import { findConventionWarnings } from '#app/cli/text/labConventions.ts';
import { createLabTemplate, type Lab, loadLab } from '#practice/labs/index.ts';

const example = loadLab('storage/st-example', createLabTemplate('st-example', 'storage'));

const checkWith = (why: string): Lab['checks'] =>
  example.checks.slice(0, 1).map((check) => ({ ...check, id: 'a', why }));

const whyWarning = 'check a should have a "why" of at most 130 characters that ends with a period';

it('a new lab has no warnings', () => {
  expect(findConventionWarnings(example)).toEqual([]);
});

it.each<[string, Partial<Lab>]>([
  ['the title should not contain a placeholder', { title: 'Scale to __COUNT__' }],
  ['the task should have a **Task** heading, preceded only by an optional **Context** section', { task: 'Scale it.' }],
  [
    'the task should not mention ssh or the working directory, because its header names the host',
    { task: '**Task**\n\nRun `ssh node01`.' },
  ],
  ['the task should fit in 18 rows of 80 columns', { task: `**Task**\n\n${'Scale it.\n\n'.repeat(10)}` }],
  [whyWarning, { checks: checkWith('No period') }],
  [whyWarning, { checks: checkWith(`${'x'.repeat(130)}.`) }],
  ['the solution connects to node02, so add that host to "hosts"', { solution: 'ssh node02 true' }],
  ['docs should link to at least one page', { docs: [] }],
  ['the exam does not allow https://example.com/', { docs: [{ title: 'Blog', url: 'https://example.com/' }] }],
  ['replace "folder" with the term that kubernetes.io uses', { hints: ['Look in the\nfolder.'] }],
])('warns: %s', (warning, changes) => {
  expect(findConventionWarnings({ ...example, ...changes })).toEqual([warning]);
});
