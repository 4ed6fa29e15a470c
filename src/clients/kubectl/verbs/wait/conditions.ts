// Parses the --for flag of kubectl wait. Mirrors conditionFuncFor in kubectl's cmd/wait.

import { type JsonPath, parseJsonPath, relaxedJsonPath } from '#kubernetes/apimachinery/jsonpath.ts';
import { goQuote, goValue } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError } from '../../errors.ts';

/** `create`: the object exists. `delete`: the object is gone. `met`: a predicate on the object is true. */
export type WaitCondition = { kind: 'create' } | { kind: 'delete' } | { kind: 'met'; met(object: Json): boolean };

/** True if the condition was observed for an older generation of the object, in which case it is ignored. */
function isStale(object: Json, condition: Json): boolean {
  const generation = object.metadata?.generation;
  const observed = condition.observedGeneration ?? object.status?.observedGeneration;
  return generation !== undefined && observed !== undefined && observed < generation;
}

function namedCondition(text: string): WaitCondition {
  const equals = text.indexOf('=');
  const name = equals < 0 ? text : text.slice(0, equals);
  const expected = equals < 0 ? 'true' : text.slice(equals + 1);
  const met = (object: Json): boolean => {
    const condition = (object.status?.conditions ?? []).find((one: Json) => String(one?.type).toLowerCase() === name);
    return (
      condition !== undefined && !isStale(object, condition) && String(condition.status).toLowerCase() === expected
    );
  };
  return { kind: 'met', met };
}

/** Splits at each single `=`; `==` is part of an expression. */
function splitAtEquals(text: string): string[] {
  return text.split(/(==)|=/).reduce<string[]>(
    (parts, piece, i) => {
      if (i % 2 === 0) parts[parts.length - 1] += piece;
      else if (piece === undefined) parts.push('');
      else parts[parts.length - 1] += piece;
      return parts;
    },
    [''],
  );
}

function valueAt(path: JsonPath, object: Json): { found: boolean; value?: Json } {
  const lists = path.findResults(object);
  if (!lists[0] || lists[0].length === 0) return { found: false };
  if (lists.length > 1) throw new CommandError('given jsonpath expression matches more than one list');
  if (lists[0].length > 1) throw new CommandError('given jsonpath expression matches more than one value');
  return { found: true, value: lists[0][0] };
}

function jsonPathCondition(text: string): WaitCondition {
  const parts = splitAtEquals(text);
  const [expression = '', given] = parts;
  const format = "--for=jsonpath='{.status.readyReplicas}'=3";
  if (parts.length > 2)
    throw new CommandError(`jsonpath wait format must be ${format} or --for=jsonpath='{.status.readyReplicas}'`);

  const relaxed = relaxedJsonPath(expression);
  const expected = given?.replace(/^['"]+|['"]+$/g, '');
  if (expected === '') throw new CommandError(`jsonpath wait has to have a value after equal sign, like ${format}`);
  if (relaxed === '') throw new CommandError('jsonpath expression cannot be empty');

  const path = parseJsonPath(relaxed, { allowMissingKeys: true });
  const met = (object: Json): boolean => {
    const { found, value } = valueAt(path, object);
    if (!found || expected === undefined) return found;
    if (value !== null && typeof value === 'object')
      throw new CommandError('jsonpath leads to a nested object or list which is not supported');
    return goValue(value).trim() === expected.trim();
  };
  return { kind: 'met', met };
}

export function parseCondition(text: string): WaitCondition {
  const lower = text.toLowerCase();
  if (lower === 'create' || lower === 'delete') return { kind: lower };
  if (text.startsWith('condition=')) return namedCondition(lower.slice('condition='.length));
  if (text.startsWith('jsonpath=')) return jsonPathCondition(text.slice('jsonpath='.length));
  throw new CommandError(`unrecognized condition: ${goQuote(text)}`);
}
