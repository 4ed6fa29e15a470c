// Tests that the functions that catch errors do not turn a defect into an answer.
import { expect, it } from 'vitest';
import { findErrorMessage, ignoreErrors, tryOr } from '#lib/errors.ts';

const useMissingGlobal = new Function('return MissingGlobal.now()') as () => unknown;
const useMissingMethod = new Function('return Intl.missingMethod()') as () => unknown;

it('throws a defect', () => {
  expect(() => tryOr(useMissingGlobal, 0)).toThrow(ReferenceError);
  expect(() => tryOr(useMissingMethod, 0)).toThrow(TypeError);
  expect(() => findErrorMessage(useMissingMethod)).toThrow(TypeError);
  expect(() => ignoreErrors(useMissingGlobal)).toThrow(ReferenceError);
});

it('returns the fallback for bad input', () => {
  const actions = [() => JSON.parse('{'), () => new URL(''), () => new Intl.DateTimeFormat('en', { timeZone: 'Mars' })];
  expect(actions.map((action) => tryOr(action, 0))).toEqual([0, 0, 0]);
});
