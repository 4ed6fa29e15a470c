// The schema and validation of `values`, shared by labs and drills.
import type { JsonSchema } from './checks/kind.ts';
import type { ValueLists } from './lab.ts';
import type { SchemaValuePath, SchemaViolation } from './validate.ts';
import { isRecord } from './values.ts';

export const valuesField: JsonSchema = {
  type: 'object',
  description:
    'Values that differ between attempts. A list of strings or numbers called `name` defines __NAME__; a list of records defines one placeholder for each key',
  additionalProperties: { type: 'array', minItems: 2, description: 'Each attempt uses one entry' },
};

/** The placeholders that `values` defines, each with the path of its definition. */
export const definedPlaceholders = (values: ValueLists = {}): { name: string; path: SchemaValuePath }[] =>
  Object.entries(values).flatMap(([list, [first]]) =>
    isRecord(first)
      ? Object.keys(first).map((name) => ({ name, path: [list, 0, name] }))
      : [{ name: list, path: [list] }],
  );

const keysOf = (entry: unknown): string => (isRecord(entry) ? Object.keys(entry).sort().join(', ') : '');

function validateEntries(list: ValueLists[string], path: SchemaValuePath): SchemaViolation[] {
  const keys = keysOf(list[0]);
  return list.flatMap((entry, i): SchemaViolation[] => {
    if (keysOf(entry) !== keys)
      return [
        {
          path: [...path, i],
          message:
            keys === ''
              ? 'must be a string or a number, like the first entry'
              : `must have the same keys as the first entry: ${keys}`,
        },
      ];
    const nested = isRecord(entry) ? Object.keys(entry).filter((key) => typeof entry[key] === 'object') : [];
    return nested.map((key) => ({ path: [...path, i, key], message: 'must be a string or a number' }));
  });
}

/** `used` has the placeholders that occur in the lab or drill; `path` leads to its `values`. */
export function validateValues(
  values: ValueLists = {},
  used: ReadonlySet<string>,
  path: SchemaValuePath,
): SchemaViolation[] {
  const defined = definedPlaceholders(values);
  const problemWith = (name: string, i: number): string | undefined => {
    if (!/^[a-z][a-z0-9_]*$/.test(name)) return 'the name of a value must consist of lowercase letters, digits and _';
    if (defined.findIndex((other) => other.name === name) !== i) return `__${name.toUpperCase()}__ is defined twice`;
    return used.has(name) ? undefined : `__${name.toUpperCase()}__ is never used`;
  };
  return [
    ...Object.entries(values).flatMap(([name, list]) => validateEntries(list, [...path, name])),
    ...defined.flatMap(({ name, path: inside }, i): SchemaViolation[] => {
      const message = problemWith(name, i);
      return message === undefined ? [] : [{ path: [...path, ...inside], message, key: true }];
    }),
  ];
}
