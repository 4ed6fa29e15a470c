// Tests which pauses between the events of an attempt count as work.
import { expect, it } from 'vitest';
import { listAbsences } from '#practice/review/absences.ts';
import type { AttemptEvent } from '#practice/review/record.ts';

const minute = 60_000;
const key = (at: number): AttemptEvent => ({ type: 'key', at: at * minute });
const edit = (from: number, to: number): AttemptEvent[] => [
  { type: 'start', step: 'a', kind: 'command', line: 'vim a', at: from * minute },
  { type: 'editor', step: 'a', from: from * minute, at: to * minute },
  { type: 'end', step: 'a', status: 0, at: to * minute },
];

it.each<[string, AttemptEvent[], number, number]>([
  ['a key every three minutes', [key(3), key(6), key(9), key(12)], 13, 0],
  ['a pause after the last key', [key(3), key(20)], 21, 17],
  ['twelve minutes in an editor', edit(1, 13), 14, 0],
  ['an editor that was left open', edit(1, 61), 62, 60],
  ['a pause before an editor', edit(12, 13), 14, 12],
  ['a pause after an editor', [...edit(1, 2), key(14)], 15, 12],
  ['a key after quitting the lab', [{ type: 'pause', at: minute }, key(2), { type: 'resume', at: 5 * minute }], 6, 4],
])('counts the minutes away for %s', (_, events, end, away) => {
  const absences = listAbsences(events, 0, end * minute);
  expect(absences.reduce((sum, { from, to }) => sum + to - from, 0) / minute).toBe(away);
});
