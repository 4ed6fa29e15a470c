// Tests the two rules for what a typo is.
import { expect, it } from 'vitest';
import {
  countTypingErrors,
  editDistance,
  findSimilarName,
  findTypo,
  isSimilarName,
  isTypo,
} from '#lib/formats/editDistance.ts';

it('counts two swapped letters as one typing error, and as two edits for Cobra', () => {
  expect([countTypingErrors('ngnix', 'nginx'), editDistance('ngnix', 'nginx')]).toEqual([1, 2]);
  expect([countTypingErrors('', 'abc'), countTypingErrors('kitten', 'sitting')]).toEqual([3, 3]);
});

it.each([
  ['ngnix', 'nginx', true, true],
  ['Nginx', 'nginx', true, true],
  ['gte', 'get', true, true],
  ['gt', 'get', true, true],
  ['deplyomnet', 'deployment', true, true],
  ['nginx', 'nginx', false, true],
  ['vpa', 'hpa', false, true],
  ['web', 'web-shared', false, true],
  ['db', 'db-primary', false, true],
  ['silent', 'listen', false, false],
  ['cordon', 'drain', false, false],
  ['a', 'b', false, false],
  ['', 'web', false, false],
])('%j and %j: a typo %s, similar %s', (a, b, strict, loose) => {
  expect([isTypo(a, b), isTypo(b, a)]).toEqual([strict, strict]);
  expect([isSimilarName(a, b), isSimilarName(b, a)]).toEqual([loose, loose]);
});

it('suggests the closest name', () => {
  expect(findSimilarName('web', ['web', 'web-shared', 'webs'])).toBe('webs');
  expect(findTypo('podmonitors', ['pod', 'pods'])).toBeUndefined();
});
