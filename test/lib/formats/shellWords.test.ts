// Tests the splitting and quoting of command lines.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { splitCommandLine, splitShellWords, unquoteWord } from '#lib/formats/shellWords.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';

it('reads back the words that were quoted', async () => {
  const words = fc.array(fc.string({ unit: fc.constantFrom(...'a \'"\\$\n', '--flag=') }));
  await fc.assert(
    fc.property(words, (given) => {
      expect(splitShellWords(given.map(quoteWord).join(' ')).map(unquoteWord)).toEqual(given);
    }),
    { seed: 1 },
  );
});

it('removes escapes as a shell does', () => {
  expect(splitShellWords(String.raw`a\ b "c \" \d" 'e\'`).map(unquoteWord)).toEqual(['a b', 'c " \\d', 'e\\']);
});

it('keeps the backslashes in the setup of a lab', () => {
  expect(splitCommandLine(String.raw`{.a\.b} "C:\" x='y "z' ''`)).toEqual(['{.a\\.b}', 'C:\\', 'x=y "z', '']);
  expect(() => splitCommandLine('echo "a')).toThrow('unterminated quote: echo "a');
});
