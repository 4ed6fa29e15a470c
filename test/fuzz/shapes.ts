// Changes the shape of a valid document in one place, as a missing value, dash or indentation does in YAML.

import type { Json } from '#lib/json.ts';
import { fnv32 } from '#lib/sim/index.ts';
import { fixedSeed } from './words.ts';

const shapes: Json[] = [null, 'text', 7, true, [], [null], ['text'], [{ a: 'b' }], {}, { a: null }, { a: { b: 'c' } }];

export interface ShapeChange {
  /** Such as `spec.containers.0 = null`. */
  name: string;
  value: Json;
}

/** Yields every path in a value. */
export function* walkPaths(value: Json, path: (string | number)[] = []): Generator<(string | number)[]> {
  yield path;
  if (typeof value !== 'object' || value === null) return;
  for (const key of Object.keys(value))
    yield* walkPaths(value[key], [...path, Array.isArray(value) ? Number(key) : key]);
}

function replaceAt(value: Json, [step, ...rest]: (string | number)[], shape: Json): Json {
  if (step === undefined) return shape;
  const changed = { [step]: replaceAt(value[step], rest, shape) };
  return Object.assign(Array.isArray(value) ? [...value] : { ...value }, changed);
}

/** Lists every shape at every path, in a seeded order. */
export function listShapeChanges(document: Json, count: number, seed = fixedSeed): ShapeChange[] {
  return [...walkPaths(document)]
    .flatMap((path) => shapes.map((shape) => ({ path, shape, name: `${path.join('.')} = ${JSON.stringify(shape)}` })))
    .map((change) => ({ ...change, rank: fnv32(`${change.name} ${seed}`) }))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, count)
    .map(({ name, path, shape }) => ({ name, value: replaceAt(document, path, shape) }));
}

const javaScriptError =
  /.{0,60}(\[object Object\]|\bundefined\b(?! (variable|template|function))|Cannot (read|set|create|destructure|convert|use) |is not (a function|iterable)|Maximum call stack|argument must be).{0,60}/;

/** Runs a reader on each change, and lists those for which it prints or throws a message of JavaScript. */
export function listLeakedErrors(changes: readonly ShapeChange[], read: (value: Json) => unknown): string[] {
  return changes.flatMap(({ name, value }) => {
    let output: string;
    try {
      output = String(read(value) ?? '');
    } catch (error) {
      if (error instanceof TypeError || error instanceof RangeError)
        return `${name}: ${error.stack?.split('\n', 2).join()}`;
      output = String(error);
    }
    const leaked = javaScriptError.exec(output)?.[0];
    return leaked ? `${name}: ${leaked}` : [];
  });
}
