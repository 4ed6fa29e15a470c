// Tests the excerpts of output that a walkthrough shows.
import { expect, it } from 'vitest';
import { selectOutput } from '#practice/walkthrough/output.ts';

const select = (lines: readonly string[], pattern: string): string[] => selectOutput(lines.join('\n'), [pattern]).lines;

it('marks a gap that hides the parent of a line, but not one between siblings', () => {
  const yaml = [
    'spec:',
    '  minReadySeconds: 3',
    '  paused: true',
    '  replicas: 2',
    '  strategy:',
    '    type: Recreate',
  ];
  expect(select(yaml, 'minReady|replicas|type')).toEqual([
    'minReadySeconds: 3',
    'replicas: 2',
    '  …',
    '  type: Recreate',
  ]);
});

it('selects the columns of a table that helm separates with tabs', () => {
  const table = ['NAME           \tNAMESPACE\tSTATUS  \tAPP VERSION', 'tickets\tcomet    \tdeployed\t1.2'];
  expect(select(table, '(STATUS)')).toEqual(['NAME      STATUS     …', 'tickets   deployed']);
});

it('shows the whole sentence of a long Event', () => {
  const sentence = "0/3 nodes are available: 1 node(s) didn't match Pod's node affinity/selector, 2 Insufficient cpu.";
  const event = `  Warning  FailedScheduling  10m   default-scheduler  ${sentence} preemption: 0/3 nodes are available.`;
  expect(select([event], 'Insufficient')).toEqual([`… ${sentence} …`]);
});
