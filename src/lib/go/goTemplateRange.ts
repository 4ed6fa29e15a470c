// The values that the `range` action of a Go template iterates over.
import type { Json } from '../json.ts';
import { byCodePoint } from './goFormat.ts';
import { goText } from './goPrintf.ts';
import { checkTemplateIterations } from './goTemplateErrors.ts';
import { GoInt, goIntegerOf, goTypeOf, isList, isMap } from './goValues.ts';

/** Returns the key and value of each iteration, or Go's error message. `variables` is the number of loop variables. */
export function listRangeEntries(value: Json, variables: number): [key: Json, value: Json][] | string {
  if (value === undefined) return [];
  if (isList(value)) return Array.from(value, (item, i) => [new GoInt(i), item]);
  if (isMap(value))
    return Object.keys(value)
      .sort(byCodePoint)
      .map((key) => [key, value[key]]);

  const count = goIntegerOf(value);
  if (count === undefined) return `range can't iterate over ${goText(value)}`;
  if (variables > 1) return `can't use ${goText(value)} to iterate over more than one variable`;

  checkTemplateIterations(Number(count));
  const type = goTypeOf(value);
  return Array.from({ length: Math.max(Number(count), 0) }, (_, i) => [
    undefined,
    type === 'int64' ? BigInt(i) : new GoInt(i, type),
  ]);
}
