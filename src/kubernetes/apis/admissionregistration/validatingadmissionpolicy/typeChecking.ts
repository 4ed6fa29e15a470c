// Type-checks a policy's expressions against the kinds it matches. Problems are only warnings, because the kinds can
// change.

import type { Json } from '#lib/json.ts';
import { compileCel } from '../../../apimachinery/cel/cel.ts';
import { type CelSchema, celTypeOf } from '../../../apimachinery/cel/celSchema.ts';
import { type CelType, dynType } from '../../../apimachinery/cel/celTypes.ts';
import { builtInResources, formatGroupVersion, type ResourceDefinition } from '../../resources.ts';
import { type OpenApiSchema, resolveSchemaRef } from '../../schema.ts';
import { createAdmissionScope, withVariables } from '../expressions.ts';

const maxKindsToCheck = 10;

const dereference = (schema: CelSchema): CelSchema => resolveSchemaRef(schema as OpenApiSchema).schema as CelSchema;

const typeOfKind = ({ schema, kind }: ResourceDefinition): CelType | undefined =>
  celTypeOf(schema as CelSchema, kind, true, dereference);

const named = (list: readonly string[] | undefined, wild: string): string[] =>
  (list ?? []).some((text) => text.includes(wild)) ? [] : [...(list ?? [])].sort();

/** Returns the kinds that the rules name explicitly. Wildcards are ignored. */
function kindsOf(spec: Json): ResourceDefinition[] {
  const found = new Map<string, ResourceDefinition>();
  for (const rule of spec.matchConstraints?.resourceRules ?? []) {
    const groups = named(rule.apiGroups, '*');
    const versions = named(rule.apiVersions, '*');
    const resources: string[] = (rule.resources ?? []).filter((text: string) => !/[*/]/.test(text));
    for (const info of builtInResources) {
      if (groups.includes(info.group) && versions.includes(info.version) && resources.includes(info.resource))
        found.set(`${info.group} ${info.version} ${info.kind}`, info);
    }
  }
  return [...found.entries()]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .slice(0, maxKindsToCheck)
    .map(([, info]) => info);
}

function paramsType({ paramKind }: Json): CelType | undefined {
  if (!paramKind) return undefined;
  const info = builtInResources.find(
    (one) => one.kind === paramKind.kind && formatGroupVersion(one) === paramKind.apiVersion,
  );
  return (info && typeOfKind(info)) ?? dynType;
}

function warningOf(expression: string, spec: Json, kinds: readonly ResourceDefinition[]): string {
  const texts = kinds.flatMap((info) => {
    const scope = withVariables(
      createAdmissionScope({ object: typeOfKind(info) ?? dynType, params: paramsType(spec) }),
      spec.variables,
    );
    const { fault } = compileCel(expression, scope);
    return fault ? [`${formatGroupVersion(info)}, Kind=${info.kind}: ${fault}\n`] : [];
  });
  return texts.join('\n');
}

export function typeCheckPolicy(spec: Json): Json[] {
  const kinds = kindsOf(spec);
  return (spec.validations ?? []).flatMap((validation: Json, i: number) =>
    ['expression', 'messageExpression'].flatMap((field) => {
      const warning = validation[field] ? warningOf(validation[field], spec, kinds) : '';
      return warning ? [{ fieldRef: `spec.validations[${i}].${field}`, warning }] : [];
    }),
  );
}
