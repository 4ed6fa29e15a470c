// Tests which changes count as the repair of a mismatch on its other side.
import { expect, it } from 'vitest';
import type { Difference } from '#practice/diagnosis/compare/difference.ts';
import type { FaultComparison } from '#practice/diagnosis/incident/comparison.ts';
import { adoptsWrongValue } from '#practice/diagnosis/incident/otherSide.ts';

const line = (reference: string, mine?: string): Difference => ({
  type: 'lines',
  ...{ host: 'controlplane', subject: '/etc/tool.conf', path: [], line: 0 },
  mine: mine === undefined ? [] : [mine],
  reference: [reference],
});

it.each([
  ['takes the wrong value', [line('client=2379', 'client=2380')], true],
  ['exchanges it for another', [line('client=2379', 'client=2380'), line('peer=2380', 'peer=2379')], true],
  ['adds another value too', [line('client=2379', 'client=2380'), line('peer=2380', 'peer=4001')], false],
  ['only deletes', [line('client=2379')], false],
])('judges a change that %s', (_, changes, isRepair) => {
  const fault = { remaining: [line('server=2379', 'server=2380')] } as Partial<FaultComparison> as FaultComparison;
  expect(adoptsWrongValue(changes, fault)).toBe(isRepair);
});
