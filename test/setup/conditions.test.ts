// Tests which conditions `npm run conditions` records.
import { expect, it } from 'vitest';
import { instrument, listConditions } from './conditions.ts';

it('records each operand that decides something, on the changed lines only', () => {
  const text = ['if (old) run("é");', 'if (a && (b || !c)) run(d ?? e);', 'const f: number = g ? h && i : j;'].join(
    '\n',
  );
  const conditions = listConditions('a.ts', text, [2, 3]);

  expect(conditions.map(({ id, start, end }) => `${id} ${text.slice(start, end)}`)).toEqual([
    'a.ts:2:5 a',
    'a.ts:2:11 b',
    'a.ts:2:16 !c',
    'a.ts:3:19 g',
    'a.ts:3:23 h',
  ]);
  expect(instrument(text, conditions).split('\n')[2]).toBe(
    'const f: number =  __condition("a.ts:3:19", g) ?  __condition("a.ts:3:23", h) && i : j;',
  );
});
