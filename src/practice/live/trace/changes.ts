// Computes the field-by-field diff of an API write.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isObject, type Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { TraceStep } from './steps.ts';

/** Omits managedFields and resourceVersion, which are server bookkeeping and change with every write. */
const omitBookkeeping = ({
  metadata: { managedFields: _, resourceVersion: __, ...metadata },
  ...object
}: KubeObject): Json => ({
  ...object,
  metadata,
});

const formatValue = (value: Json): string => (typeof value === 'string' ? value : JSON.stringify(value));

/**
 * Yields the path of each changed field, such as `spec.nodeName`, with its old and new value. List items are matched by
 * `name` or `type` if they all have one.
 */
function* diffFields(path: string, before: Json, after: Json): Generator<[path: string, before: Json, after: Json]> {
  if (formatValue(before) === formatValue(after)) return;
  const named = (list: Json): Json => Object.fromEntries(list.map((item: Json) => [item.name ?? item.type, item]));
  const areNamed = [before, after].every(
    (list) =>
      Array.isArray(list) && list.every((item) => isObject(item) && typeof (item.name ?? item.type) === 'string'),
  );
  if (areNamed) yield* diffFields(path, named(before), named(after));
  else if (isObject(before) && isObject(after)) {
    for (const key of new Set([...Object.keys(before), ...Object.keys(after)]))
      yield* diffFields(path === '' ? key : `${path}.${key}`, before[key], after[key]);
  } else yield [path, before, after];
}

/** Returns the diff lines of a step and the whole object as YAML lines. */
export function diffTraceStep({ change: { type, object, old } }: TraceStep): { changes: string[]; whole: string[] } {
  const whole = toYaml(omitBookkeeping(object)).trimEnd().split('\n');
  if (type !== 'MODIFIED' || !old) return { changes: [], whole };
  const changes = [...diffFields('', omitBookkeeping(old), omitBookkeeping(object))].flatMap(
    ([path, before, after]) => [
      ...(before === undefined ? [] : [`- ${path}: ${formatValue(before)}`.trimEnd()]),
      ...(after === undefined ? [] : [`+ ${path}: ${formatValue(after)}`.trimEnd()]),
    ],
  );
  return { changes, whole };
}
