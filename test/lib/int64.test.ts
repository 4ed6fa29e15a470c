// Tests that JSON keeps 64-bit integers exact.
import { expect, it } from 'vitest';
import { parseJson, stringifyJson } from '#lib/go/int64.ts';

it('keeps a long integer, and leaves long strings and fractions alone', () => {
  const text = '{"a":[9223372036854775807,-9007199254740993],"b":"9223372036854775807","c":0.1234567890123456}';
  expect(stringifyJson(parseJson(text))).toBe(text);
});

it.each(['[0000000000000001]', '{9007199254740993: 1}'])('rejects %s', (text) => {
  expect(() => parseJson(text)).toThrow(SyntaxError);
});
