// Walks a CRD schema to validate its use of OpenAPI features and its CEL rules.

import { isObject, type Json } from '#lib/json.ts';
import { celTypeOf } from '../../../apimachinery/cel/celSchema.ts';
import { sizeBoundsOf } from '../../../apimachinery/cel/celSizes.ts';
import { dynType } from '../../../apimachinery/cel/celTypes.ts';
import {
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  notSupported,
} from '../../../apimachinery/fieldErrors.ts';
import { topologyErrors } from './lists.ts';
import {
  type CelRuleTarget,
  formatBudgetExceeded,
  type RuleCostObserver,
  ruleCompileErrors,
  ruleFormErrors,
} from './rules.ts';

const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const identity = new Set(['metadata', 'kind', 'apiVersion']);
const unsupported = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'];

/** The state at the current position of the schema walk. */
interface Context {
  isRoot: boolean;
  insideMeta: boolean;
  /** The reason why defaults are forbidden here, if they are. */
  forbidsDefaults?: string;
  uncorrelatable?: FieldPath | undefined;
  /** Whether to compile CEL rules here: only where they will be evaluated, and only if the schema is structural. */
  compiles: boolean;
  /** The maximum number of occurrences of this value in an object; undefined if a parent schema is unbounded. */
  times: number | undefined;
  observe: RuleCostObserver;
}

interface Errors {
  schema: FieldError[];
  cel: FieldError[];
}

function ownErrors(at: FieldPath, schema: Json, context: Context): FieldError[] {
  const errors: FieldError[] = [];
  if (schema.type && !types.includes(schema.type)) errors.push(notSupported(at.child('type'), schema.type, types));
  if (schema.default !== undefined && context.forbidsDefaults !== undefined)
    errors.push(forbiddenField(at.child('default'), `must not be set ${context.forbidsDefaults}`));
  for (const field of unsupported) {
    const empty =
      schema[field] === undefined ||
      (isObject(schema[field]) && Object.keys(schema[field]).length === 0 && field !== 'dependencies');
    if (!empty) errors.push(forbiddenField(at.child(field), `${field} is not supported`));
  }

  if (schema.type === 'null')
    errors.push(forbiddenField(at.child('type'), 'type cannot be set to null, use nullable as an alternative'));
  if (Array.isArray(schema.items))
    errors.push(forbiddenField(at.child('items'), 'items must be a schema object and not an array'));
  if (context.insideMeta && schema['x-kubernetes-embedded-resource'])
    errors.push(forbiddenField(at.child('x-kubernetes-embedded-resource'), 'must not be used inside of resource meta'));
  if (schema.uniqueItems)
    errors.push(
      forbiddenField(
        at.child('uniqueItems'),
        'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
      ),
    );

  if (
    schema.additionalProperties !== undefined &&
    Object.keys(schema.properties ?? {}).length > 0 &&
    schema.additionalProperties !== true
  ) {
    errors.push(
      forbiddenField(at.child('additionalProperties'), 'additionalProperties and properties are mutual exclusive'),
    );
  }

  return errors;
}

function childCardinality(
  { type, additionalProperties, maxProperties, maxItems }: Json,
  times: number | undefined,
): number | undefined {
  const most =
    type === 'array' ? maxItems : type === 'object' && additionalProperties !== undefined ? maxProperties : 1;
  return times === undefined || most === undefined ? undefined : times * Math.max(0, most);
}

/** Returns the subschemas in the order in which the API server visits them. */
function listSubschemas(at: FieldPath, schema: Json, context: Context): [FieldPath, Json, Context][] {
  const inner = { ...context, isRoot: false, times: childCardinality(schema, context.times) };
  const found: [FieldPath, Json, Context][] = [];
  const { additionalProperties, properties = {} } = schema;
  if (additionalProperties !== undefined) {
    found.push([
      at.child('additionalProperties'),
      additionalProperties,
      context.insideMeta
        ? { ...inner, forbidsDefaults: 'inside additionalProperties applying to object metadata' }
        : inner,
    ]);
  }

  const atomicMap = schema['x-kubernetes-map-type'] === 'atomic';
  for (const name of Object.keys(properties).sort()) {
    const own: Context = { ...inner, ...(atomicMap ? { uncorrelatable: context.uncorrelatable ?? at } : {}) };
    if ((context.isRoot || schema['x-kubernetes-embedded-resource']) && identity.has(name)) {
      own.insideMeta = true;
      if (context.isRoot) own.forbidsDefaults = `in top-level ${name}`;
    }
    found.push([at.child('properties').key(name), properties[name], own]);
  }

  const silent = { ...inner, compiles: false };
  found.push([at.child('not'), schema.not, silent]);
  for (const field of ['allOf', 'oneOf', 'anyOf'])
    (schema[field] ?? []).forEach((one: Json, i: number) => found.push([at.child(field).index(i), one, silent]));
  if (isObject(schema.items)) {
    const isMap = schema['x-kubernetes-list-type'] === 'map';
    found.push([
      at.child('items'),
      schema.items,
      isMap ? inner : { ...inner, uncorrelatable: context.uncorrelatable ?? at },
    ]);
  }

  return found;
}

function walk(at: FieldPath, schema: Json, context: Context): Errors {
  if (!isObject(schema)) return { schema: [], cel: [] };
  const errors: Errors = { schema: ownErrors(at, schema, context), cel: [] };
  for (const [partAt, part, partContext] of listSubschemas(at, schema, context)) {
    const inner = walk(partAt, part, partContext);
    errors.schema.push(...inner.schema);
    errors.cel.push(...inner.cel);
  }
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    errors.schema.push(
      invalidValue(at.child('x-kubernetes-preserve-unknown-fields'), false, 'must be true or undefined'),
    );
  errors.schema.push(...topologyErrors(at, schema), ...ruleFormErrors(at, schema));
  if (context.compiles && errors.schema.length === 0 && schema['x-kubernetes-validations'])
    errors.cel.push(...ruleCompileErrors(at, schema, subjectOf(schema, context), context.observe));
  return errors;
}

/** Describes `self` for the rules of a schema. The type name is internal to the API server. */
const subjectOf = (schema: Json, { isRoot, times, uncorrelatable }: Context): CelRuleTarget => ({
  self: celTypeOf(schema, 'selfType', isRoot) ?? dynType,
  size: sizeBoundsOf(schema, isRoot),
  times,
  uncorrelatable,
});

/** The cost limit for all rules of a schema. Rules that cost less than 1% of it are not listed as contributors. */
const maxSchemaCost = 100_000_000;
const maxReportedRules = 4;

/** Validates everything but the structure of a schema. Rules are compiled only if it is structural. */
export function openApiErrors(at: FieldPath, schema: Json, isStructural: boolean): FieldError[] {
  const costs: { at: FieldPath; cost: number }[] = [];
  const observe: RuleCostObserver = (where, cost) => void costs.push({ at: where, cost });
  const errors = walk(at, schema, { isRoot: true, insideMeta: false, compiles: isStructural, times: 1, observe });
  const total = formatBudgetExceeded(
    'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema',
    costs.reduce((sum, { cost }) => sum + cost, 0),
    maxSchemaCost,
  );
  const mostExpensive = costs.filter(({ cost }) => cost >= maxSchemaCost / 100).sort((a, b) => b.cost - a.cost);
  const named = mostExpensive
    .slice(0, maxReportedRules)
    .map((each) =>
      forbiddenField(
        each.at,
        'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema',
      ),
    );
  return [...errors.schema, ...errors.cel, ...(total ? [...named, forbiddenField(at, total)] : [])];
}
