// Tests the functions that extract one side of a separator.
import { expect, it } from 'vitest';
import { textAfterLast, textBefore } from '#lib/strings.ts';

it.each([
  ['a/b/c', '/', 'a', 'c'],
  ['abc', '/', 'abc', 'abc'],
  ['/a/', '/', '', ''],
  ['', '/', '', ''],
  ['a::b::c', '::', 'a', 'c'],
])('splits %j at %j', (text, separator, before, after) => {
  expect([textBefore(text, separator), textAfterLast(text, separator)]).toEqual([before, after]);
});
