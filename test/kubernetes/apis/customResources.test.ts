// Tests the exact error messages for custom resources that violate their schemas.

import { describe, expect, test } from 'vitest';
import { formatFieldError } from '#kubernetes/apimachinery/fieldErrors.ts';
import {
  validateCustomResource,
  validateCustomResourceStatus,
} from '#kubernetes/apis/apiextensions/customresource/index.ts';
import { applyCustomDefaults, decodeCustomResource } from '#kubernetes/apis/apiextensions/customresource/structural.ts';
import type { Json } from '#lib/json.ts';
import { baselineRelease as release } from '#releases/index.ts';

const string = { type: 'string' };
const object = (properties: Json, more: Json = {}): Json => ({ type: 'object', properties, ...more });

const schema = object({
  spec: object(
    {
      n: { type: 'integer', minimum: 1, maximum: 5, multipleOf: 2 },
      s: { type: 'string', minLength: 2, maxLength: 4, pattern: '^[a-z]+$' },
      e: { type: 'string', enum: ['a', 'b'] },
      f: { type: 'string', format: 'date-time' },
      l: { type: 'array', items: string, minItems: 1, maxItems: 2, 'x-kubernetes-list-type': 'set' },
      m: { type: 'object', additionalProperties: { type: 'integer' }, maxProperties: 1 },
      q: { type: 'string', nullable: true },
      either: object({ a: string, b: string }, { oneOf: [{ required: ['a'] }, { required: ['b'] }] }),
      not: object({ a: string }, { not: { required: ['a'] } }),
      port: { 'x-kubernetes-int-or-string': true },
      small: { type: 'integer', format: 'int32' },
      inner: { 'x-kubernetes-embedded-resource': true, 'x-kubernetes-preserve-unknown-fields': true, type: 'object' },
      rule: { type: 'string', 'x-kubernetes-validations': [{ rule: "self != 'bad'", message: 'not that' }] },
      deep: object({ x: { type: 'string', default: 'y' } }, { default: {} }),
    },
    { required: ['n'] },
  ),
  status: object({ ok: { type: 'boolean' } }),
}) as never;

const errorMessages = (spec: Json, old?: Json) =>
  validateCustomResource(
    { spec: { n: 2, ...spec } },
    { schema, release },
    old && { spec: { n: 2, ...old } },
  ).errors.map(formatFieldError);

describe('custom resource validation', () => {
  const cases: [spec: Json, expected: string[]][] = [
    [
      { n: 'x' },
      [
        'spec.n: Invalid value: "string": spec.n in body must be of type integer: "string"',
        '<nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
      ],
    ],
    [
      { n: 7 },
      [
        'spec.n: Invalid value: 7: spec.n in body should be a multiple of 2',
        'spec.n: Invalid value: 7: spec.n in body should be less than or equal to 5',
      ],
    ],
    [{ n: 0 }, ['spec.n: Invalid value: 0: spec.n in body should be greater than or equal to 1']],
    [{ s: 'x' }, ['spec.s: Invalid value: "x": spec.s in body should be at least 2 chars long']],
    [{ s: 'XY' }, ['spec.s: Invalid value: "XY": spec.s in body should match \'^[a-z]+$\'']],
    [{ l: [] }, ['spec.l: Invalid value: 0: spec.l in body should have at least 1 items']],
    [{ l: ['a', 'a'] }, ['spec.l[1]: Duplicate value: "a"']],
    [{ q: null }, []],
    [
      { either: {} },
      [
        '<nil>: Invalid value: "": "spec.either" must validate one and only one schema (oneOf). Found none valid',
        'spec.either.a: Required value',
        '<nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
      ],
    ],
    [
      { either: { a: '1', b: '2' } },
      [
        '<nil>: Invalid value: "": "spec.either" must validate one and only one schema (oneOf). Found 2 valid alternatives',
      ],
    ],
    [{ not: { a: 'x' } }, ['<nil>: Invalid value: "": "spec.not" must not validate the schema (not)']],
    [
      { small: 3e9 },
      ['<nil>: Invalid value: "": Checked value must be of type integer with format int32 in spec.small'],
    ],
    [{ rule: 'bad' }, ['spec.rule: Invalid value: "bad": not that']],
  ];
  test.each(cases)('%j', (spec, expected) => expect(errorMessages(spec)).toEqual(expected));

  const first: [spec: Json, expected: string][] = [
    [{ s: 'abcdef' }, 'spec.s: Too long: may not be more than 4 bytes'],
    [{ e: 'c' }, 'spec.e: Unsupported value: "c": supported values: "a", "b"'],
    [{ f: 'today' }, 'spec.f: Invalid value: "today": spec.f in body must be of type date-time: "today"'],
    [{ l: ['a', 'b', 'c'] }, 'spec.l: Too many: 3: must have at most 2 items'],
    [{ m: { a: 1, b: 2 } }, 'spec.m: Too many: 2: must have at most 1 items'],
    [{ m: { a: 'x' } }, 'spec.m.a: Invalid value: "string": spec.m.a in body must be of type integer: "string"'],
    [{ s: null }, 'spec.s: Invalid value: "null": spec.s in body must be of type string: "null"'],
    [{ port: 1.5 }, 'spec.port: Invalid value: "number": spec.port in body must be of type integer,string: "number"'],
    [{ inner: { kind: 'x' } }, 'spec.inner.apiVersion: Required value'],
  ];
  test.each(first)('%j', (spec, expected) => expect(errorMessages(spec)[0]).toBe(expected));
});

describe('custom resource updates, cost limits and decoding', () => {
  test('allows invalid values that an update leaves unchanged', () =>
    expect(errorMessages({ s: 'XY', rule: 'bad' }, { s: 'XY', rule: 'bad' })).toEqual([]));
  test('enforces cost limits per rule and across all rules', () => {
    const errorMessages = (count: number, length: number): string[] => {
      const rules = Array.from({ length: count }, (_, i) => ({ rule: 'self.contains(self)', message: `rule ${i}` }));
      const spec = { type: 'string', 'x-kubernetes-validations': rules };
      return validateCustomResource(
        { spec: 'x'.repeat(length) },
        { schema: object({ spec }) as never, release },
        undefined,
      ).errors.map(formatFieldError);
    };
    expect(errorMessages(2, 10_010)).toEqual([
      `spec: Invalid value: "string": 'operation cancelled: actual cost limit exceeded': no further validation rules will be run due to call cost exceeds limit for rule: rule 0`,
    ]);
    expect(errorMessages(10, 9_990)).toEqual([]);
    expect(errorMessages(11, 9_990)).toEqual([
      'spec: Invalid value: "string": validation failed due to running out of cost budget, no further validation rules will be run',
    ]);
  });
  test('reports status errors with the status field path', () =>
    expect(
      validateCustomResourceStatus({ status: { ok: 'x' } }, { schema, release }, {}).errors.map(formatFieldError)[0],
    ).toBe('status.ok: Invalid value: "string": ok in body must be of type boolean: "string"'));
  test('applies nested defaults', () => {
    const value: Json = { spec: { n: 2 } };
    applyCustomDefaults(value, schema);
    expect(value.spec.deep).toEqual({ x: 'y' });
  });
  test('reports unknown fields', () =>
    expect(
      decodeCustomResource(
        { apiVersion: 'a/v1', kind: 'B', metadata: { nam: 'x' }, spec: { n: 2, zz: 1, inner: { zz: 1 } } },
        schema,
      ).strict,
    ).toEqual(['unknown field "metadata.nam"', 'unknown field "spec.zz"']));
});
