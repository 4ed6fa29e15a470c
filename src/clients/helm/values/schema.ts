// Validates values against a chart's values.schema.json, with the messages of santhosh-tekuri/jsonschema, which Helm
// uses.
import { byCodePoint } from '#lib/go/goFormat.ts';
import { goRegexp } from '#lib/go/goRegexp.ts';
import { deepEqual, getOwn, type Json } from '#lib/json.ts';
import { validateFormat } from './formats.ts';
import { formatSchemaNumber, formatSchemaValue, quoteSchemaString } from './schemaMessages.ts';

interface SchemaError {
  /** The path to the invalid value. */
  at: readonly string[];
  message: string;
  causes: readonly SchemaError[];
  /** The error only groups its causes and has no meaningful message. */
  isGroup?: boolean;
  /** The error wraps the errors of a `$ref` target. */
  isReference?: boolean;
}

type Schema = Record<string, Json>;

const typeOf = (value: Json): string => {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return typeof value === 'bigint' ? 'number' : typeof value;
};
const typeOrder = ['null', 'boolean', 'number', 'integer', 'string', 'array', 'object'];
const isObject = (value: Json): value is Record<string, Json> => typeOf(value) === 'object';
const isNumber = (value: Json): value is number | bigint => typeof value === 'number' || typeof value === 'bigint';

/** Returns the draft number or year from `$schema`, or the latest draft if none is given. */
function draftOf(schema: Json): number {
  const named = /draft(?:-0|\/)(\d+)/.exec(isObject(schema) ? String(schema.$schema ?? '') : '');
  return named ? Number(named[1]) : 2020;
}

function* subschemas(schema: Json): Generator<Schema> {
  if (Array.isArray(schema)) for (const each of schema) yield* subschemas(each);
  if (!isObject(schema)) return;
  yield schema;
  for (const value of Object.values(schema)) yield* subschemas(value);
}

class Validator {
  private readonly draft: number;

  constructor(private readonly root: Json) {
    this.draft = draftOf(root);
  }

  /** Validates a value. `known` collects the names of evaluated properties, for `unevaluatedProperties`. */
  fault(schema: Json, value: Json, at: readonly string[], known = new Set<string>()): SchemaError | undefined {
    const fail = (message: string, causes: readonly SchemaError[] = []): SchemaError => ({ at, message, causes });
    if (schema === false) return fail('false schema');
    if (!isObject(schema)) return undefined;

    const first = this.basic(schema, value);
    if (first !== undefined) return fail(first);

    const errors: SchemaError[] = [];
    if (typeof schema.$ref === 'string') {
      const found = this.reference(schema.$ref, value, at, known);
      if (this.draft < 2019) return found;
      if (found) errors.push(found);
    }

    const add = (message: string | undefined, causes?: readonly SchemaError[]): void =>
      void (message !== undefined && errors.push(fail(message, causes)));
    if (isObject(value)) errors.push(...this.object(schema, value, at, known, add));
    else if (Array.isArray(value)) errors.push(...this.list(schema, value, at, add));
    else if (typeof value === 'string') validateString(schema, value).forEach((message) => add(message));
    else if (isNumber(value)) validateNumber(schema, value).forEach((message) => add(message));

    errors.push(...this.combined(schema, value, at, known, add));
    if (isObject(value) && schema.unevaluatedProperties !== undefined) {
      for (const key of Object.keys(value).filter((each) => !known.has(each)))
        pushIfDefined(errors, this.fault(schema.unevaluatedProperties, value[key], [...at, key]));
    }

    return errors.length > 1 ? { at, message: 'validation failed', causes: errors, isGroup: true } : errors[0];
  }

  /** Checks `type`, `const`, `enum` and `format`. A failure here skips all other keywords. */
  private basic(schema: Schema, value: Json): string | undefined {
    const types = schema.type === undefined ? [] : [schema.type].flat();
    const found = typeOf(value);
    const fits =
      types.length === 0 ||
      types.includes(found) ||
      (types.includes('integer') && isNumber(value) && Number.isInteger(Number(value)));
    if (!fits) return `got ${found}, want ${typeOrder.filter((type) => types.includes(type)).join(' or ')}`;
    if ('const' in schema && !deepEqual(value, schema.const))
      return typeof schema.const === 'object' && schema.const !== null
        ? "'const' failed"
        : `value must be ${formatSchemaValue(schema.const)}`;

    if (Array.isArray(schema.enum) && !schema.enum.some((each) => deepEqual(each, value))) {
      if (schema.enum.some((each) => typeof each === 'object' && each !== null)) return "'enum' failed";
      return `value must be ${schema.enum.length > 1 ? 'one of ' : ''}${schema.enum.map(formatSchemaValue).join(', ')}`;
    }

    if (this.draft >= 2019 || typeof schema.format !== 'string' || typeof value !== 'string') return undefined;
    const wrong = validateFormat(schema.format, value);
    return wrong && `${formatSchemaValue(value)} is not valid ${schema.format}: ${wrong}`;
  }

  private reference(address: string, value: Json, at: readonly string[], known: Set<string>): SchemaError | undefined {
    const found = this.fault(this.resolve(address), value, at, known);
    return (
      found && { at, message: 'validation failed', causes: found.isGroup ? found.causes : [found], isReference: true }
    );
  }

  /** Resolves a `$ref` within the schema. External references are not fetched and accept any value. */
  private resolve(address: string): Json {
    const [document, fragment = ''] = address.split('#');
    const named = document
      ? [...subschemas(this.root)].find(
          (each) => each.$id === document || String(each.$id ?? '').endsWith(`/${document}`),
        )
      : this.root;
    if (named === undefined || fragment === '') return named ?? true;
    if (!fragment.startsWith('/'))
      return [...subschemas(named)].find((each) => each.$anchor === fragment || each.$id === `#${fragment}`) ?? true;
    const keys = decodeURIComponent(fragment)
      .slice(1)
      .split('/')
      .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
    return keys.reduce((schema: Json, key) => schema?.[key], named) ?? true;
  }

  private object(
    schema: Schema,
    value: Record<string, Json>,
    at: readonly string[],
    known: Set<string>,
    add: (message: string | undefined, causes?: readonly SchemaError[]) => void,
  ): SchemaError[] {
    const names = Object.keys(value).sort(byCodePoint);
    const errors: SchemaError[] = [];
    const missingOf = (expected: Json): string[] =>
      Array.isArray(expected) ? expected.filter((name) => typeof name === 'string' && !Object.hasOwn(value, name)) : [];
    if (names.length < schema.minProperties) add(`minProperties: got ${names.length}, want ${schema.minProperties}`);
    if (names.length > schema.maxProperties) add(`maxProperties: got ${names.length}, want ${schema.maxProperties}`);

    const missing = missingOf(schema.required);
    if (missing.length > 0)
      add(`missing ${missing.length > 1 ? 'properties' : 'property'} ${missing.map(quoteSchemaString).join(', ')}`);
    for (const [name, expected] of Object.entries({
      ...schema.dependencies,
      ...schema.dependentRequired,
      ...schema.dependentSchemas,
    })) {
      if (!Object.hasOwn(value, name)) continue;
      const others = missingOf(expected);
      if (others.length > 0)
        add(`properties ${others.map(quoteSchemaString).join(', ')} required, if ${quoteSchemaString(name)} exists`);
      else if (!Array.isArray(expected)) pushIfDefined(errors, this.fault(expected, value, at, known));
    }

    errors.push(...this.properties(schema, value, names, at, known, add));
    if (schema.propertyNames === undefined) return errors;

    for (const name of names) {
      const wrong = this.fault(schema.propertyNames, name, []);
      if (wrong)
        errors.push({
          at: [],
          message: `invalid propertyName ${quoteSchemaString(name)}`,
          causes: wrong.isGroup ? wrong.causes : [wrong],
        });
    }

    return errors;
  }

  private properties(
    schema: Schema,
    value: Record<string, Json>,
    names: readonly string[],
    at: readonly string[],
    known: Set<string>,
    add: (message: string) => void,
  ): SchemaError[] {
    const errors: SchemaError[] = [];
    const others: string[] = [];
    const patterns = Object.entries(schema.patternProperties ?? {});
    for (const name of names) {
      const own = Object.hasOwn(schema.properties ?? {}, name) ? [schema.properties[name]] : [];
      const expected = [
        ...own,
        ...patterns.filter(([pattern]) => goRegexp(pattern).test(name)).map(([, each]) => each),
      ];
      if (expected.length > 0 || schema.additionalProperties !== undefined) known.add(name);
      if (expected.length === 0 && schema.additionalProperties === false) others.push(name);
      else
        for (const each of expected.length > 0 ? expected : [schema.additionalProperties])
          pushIfDefined(errors, this.fault(each, getOwn(value, name), [...at, name]));
    }
    if (others.length > 0) add(`additional properties ${others.map(quoteSchemaString).join(', ')} not allowed`);
    return errors;
  }

  private list(
    schema: Schema,
    items: readonly Json[],
    at: readonly string[],
    add: (message: string | undefined, causes?: readonly SchemaError[]) => void,
  ): SchemaError[] {
    if (items.length < schema.minItems) add(`minItems: got ${items.length}, want ${schema.minItems}`);
    if (items.length > schema.maxItems) add(`maxItems: got ${items.length}, want ${schema.maxItems}`);
    if (schema.uniqueItems) add(checkUniqueItems(items));

    const first: readonly Json[] = schema.prefixItems ?? (Array.isArray(schema.items) ? schema.items : []);
    const rest = Array.isArray(schema.items) ? schema.additionalItems : schema.items;
    const errors: SchemaError[] = [];
    if (rest === false && Array.isArray(schema.items) && items.length > first.length)
      add(`last ${items.length - first.length} additionalItem(s) not allowed`);
    else
      items.forEach((item, i) =>
        pushIfDefined(errors, this.fault(i < first.length ? first[i] : rest, item, [...at, String(i)])),
      );

    if (schema.contains === undefined) return errors;
    const found = items.map((item, i) => this.fault(schema.contains, item, [...at, String(i)]));
    const fitting = found.flatMap((fault, i) => (fault ? [] : [i]));
    const least = schema.minContains ?? 1;
    if (fitting.length < least)
      add(
        formatContainsError('min', least, fitting, schema.minContains === undefined),
        found.filter((fault) => fault !== undefined),
      );

    if (fitting.length > schema.maxContains) add(formatContainsError('max', schema.maxContains, fitting, false));
    return errors;
  }

  private combined(
    schema: Schema,
    value: Json,
    at: readonly string[],
    known: Set<string>,
    add: (message: string | undefined, causes?: readonly SchemaError[]) => void,
  ): SchemaError[] {
    const among = (schemas: Json): (SchemaError | undefined)[] =>
      Array.isArray(schemas) ? schemas.map((each) => this.fault(each, value, at, known)) : [];
    const wrongIn = (found: readonly (SchemaError | undefined)[]): SchemaError[] =>
      found.filter((fault) => fault !== undefined);
    if (schema.not !== undefined && !this.fault(schema.not, value, at)) add("'not' failed");

    const all = among(schema.allOf);
    const any = among(schema.anyOf);
    const one = among(schema.oneOf);
    if (wrongIn(all).length > 0) add("'allOf' failed", wrongIn(all));
    if (any.length > 0 && wrongIn(any).length === any.length) add("'anyOf' failed", wrongIn(any));

    const fitting = one.flatMap((fault, i) => (fault ? [] : [i]));
    if (one.length > 0 && fitting.length === 0) add("'oneOf' failed, none matched", wrongIn(one));
    if (fitting.length > 1) add(`'oneOf' failed, subschemas ${fitting[0]}, ${fitting[1]} matched`);
    if (schema.if === undefined) return [];

    const found = this.fault(this.fault(schema.if, value, at, known) ? schema.else : schema.then, value, at, known);
    return found ? [found] : [];
  }
}

function pushIfDefined(errors: SchemaError[], fault: SchemaError | undefined): void {
  if (fault) errors.push(fault);
}

function checkUniqueItems(items: readonly Json[]): string | undefined {
  for (let j = 1; j < items.length; j++)
    for (let i = 0; i < j; i++) if (deepEqual(items[i], items[j])) return `items at ${i} and ${j} are equal`;
  return undefined;
}

function formatContainsError(
  bound: 'min' | 'max',
  expected: number,
  fitting: readonly number[],
  isPlain: boolean,
): string {
  if (isPlain) return 'no items match contains schema';
  const found = fitting.length === 0 ? 'none matched' : `matched ${fitting.length} items at ${fitting.join(' ')}`;
  return `${bound} ${expected} items required to match contains schema, but ${found}`;
}

function validateString(schema: Schema, text: string): string[] {
  const { length } = [...text];
  return [
    ...(length < schema.minLength ? [`minLength: got ${length}, want ${schema.minLength}`] : []),
    ...(length > schema.maxLength ? [`maxLength: got ${length}, want ${schema.maxLength}`] : []),
    ...(typeof schema.pattern === 'string' && !goRegexp(schema.pattern).test(text)
      ? [`${quoteSchemaString(text)} does not match pattern ${quoteSchemaString(schema.pattern)}`]
      : []),
  ];
}

/**
 * Checks the numeric keywords. In draft 4, boolean `exclusiveMinimum` and `exclusiveMaximum` make the bounds exclusive.
 */
function validateNumber(schema: Schema, given: number | bigint): string[] {
  const value = Number(given);
  const checkLimit = (name: string, expected: Json, isWrong: (limit: number) => boolean): string[] =>
    typeof expected === 'number' && isWrong(expected)
      ? [`${name}: got ${formatSchemaNumber(value)}, want ${formatSchemaNumber(expected)}`]
      : [];
  const above = schema.exclusiveMinimum;
  const below = schema.exclusiveMaximum;
  return [
    ...(above === true ? [] : checkLimit('minimum', schema.minimum, (limit) => value < limit)),
    ...(below === true ? [] : checkLimit('maximum', schema.maximum, (limit) => value > limit)),
    ...checkLimit('exclusiveMinimum', above === true ? schema.minimum : above, (limit) => value <= limit),
    ...checkLimit('exclusiveMaximum', below === true ? schema.maximum : below, (limit) => value >= limit),
    ...checkLimit('multipleOf', schema.multipleOf, (step) => !isMultiple(value, step)),
  ];
}

/** Checks `multipleOf` with a tolerance for floating-point rounding. */
function isMultiple(value: number, step: number): boolean {
  const quotient = value / step;
  return Math.abs(quotient - Math.round(quotient)) < 1e-9 * Math.max(1, Math.abs(quotient));
}

function* formatErrorLines({ at, message, causes, isReference }: SchemaError, depth: number): Generator<string> {
  const isSilent = isReference && causes.length === 1;
  const path = at.map((key) => `/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
  if (!isSilent) yield `${'  '.repeat(depth)}- at ${quoteSchemaString(path)}: ${message}`;
  for (const cause of causes) yield* formatErrorLines(cause, isSilent ? depth : depth + 1);
}

/** Returns the validation errors, one per line, or undefined if the values are valid. */
export function validateJsonSchema(schema: Json, values: Json): string | undefined {
  const fault = new Validator(schema).fault(schema, values, []);
  if (!fault) return undefined;
  const errors = fault.isGroup ? fault.causes : [fault];
  return errors.flatMap((each) => [...formatErrorLines(each, 0)]).join('\n');
}
