// Tests the sets of changed fields, which objects with the same fields share.
import { expect, test } from 'vitest';
import { referenceTo } from '#kubernetes/apis/schema.ts';
import { changedFields, type FieldSet, filterExistingFields } from '#kubernetes/apiserver/fieldSets.ts';
import type { Json } from '#lib/json.ts';
import { baselineRelease } from '#releases/index.ts';

const schema = referenceTo('io.k8s.api.core.v1.PodSpec', baselineRelease);
const spec = (...containers: Json[]): Json => ({ containers });
const changed = (value: Json, old: Json = {}): FieldSet | undefined => changedFields(value, old, schema);

test('objects with the same fields share one frozen set, whatever their values', () => {
  const set = changed(spec({ name: 'a', image: 'nginx' }));
  expect(set).toEqual({ 'f:containers': { 'k:{"name":"a"}': { '.': {}, 'f:image': {}, 'f:name': {} } } });
  expect(changed(spec({ name: 'a', image: 'httpd' }))).toBe(set);
  expect(Object.isFrozen(set?.['f:containers']?.['k:{"name":"a"}'])).toBe(true);
});

test('another list key, another field or another old value gives another set', () => {
  const container = { name: 'a', image: 'nginx' };
  const items = (value: Json, old?: Json): Json => changed(value, old)?.['f:containers'];
  expect(Object.keys(items(spec({ ...container, name: 'b' }, container)))).toEqual([
    'k:{"name":"a"}',
    'k:{"name":"b"}',
  ]);
  expect(items(spec({ name: 'a', tty: true }))).toEqual({ 'k:{"name":"a"}': { '.': {}, 'f:name': {}, 'f:tty': {} } });
  expect(items(spec(container), spec({ name: 'a', image: 'httpd' }))).toEqual({ 'k:{"name":"a"}': { 'f:image': {} } });
  expect(changed(spec(container), spec(container))).toBeUndefined();
});

test('sets stay correct after the shared ones have been discarded', () => {
  const before = changed({ hostname: 'a' });
  const nodeSelector = Object.fromEntries(Array.from({ length: 21_000 }, (_, i) => [`key${i}`, 'x']));
  expect(Object.keys(changedFields(nodeSelector, {}, {}) ?? {})).toHaveLength(21_000);
  const after = changed({ hostname: 'a' });
  expect(after).not.toBe(before);
  expect(after).toEqual({ 'f:hostname': {} });
});

test('removing a field leaves a shared set unchanged', () => {
  const old = spec({ name: 'a', image: 'nginx' }, { name: 'b' });
  const set = changed(old) ?? {};
  const text = JSON.stringify(set);
  expect(filterExistingFields(set, spec({ name: 'a' }), schema, old)).toEqual({
    'f:containers': { 'k:{"name":"a"}': { '.': {}, 'f:name': {} } },
  });
  expect(filterExistingFields(set, {}, schema, old)).toBeUndefined();
  expect(JSON.stringify(set)).toBe(text);
});
