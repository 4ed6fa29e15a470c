// The `object` check: conditions on one object, or on a list of objects.
import { isCelTrue, toCelVariables } from '../cel.ts';
import type { LabCluster } from '../labCluster.ts';
import { ifExistsField, keptField } from './client.ts';
import { type CheckCondition, conditionsField, evaluateConditions, expressionsOf } from './condition.ts';
import type { CheckKind, CheckSpec, Finding } from './kind.ts';
import {
  type CheckTarget,
  missingObjectFinding,
  resolveTarget,
  resolveWithVariables,
  targetFields,
  targetVariableName,
  whenField,
  withField,
} from './target.ts';

export interface ObjectCheckSpec extends CheckSpec, CheckTarget {
  with?: Record<string, CheckTarget>;
  conditions: CheckCondition[];
  kept?: boolean;
  ifExists?: boolean;
  waitsWhile?: string;
}

export const isObjectCheck = (spec: CheckSpec): spec is ObjectCheckSpec => spec.kind === 'object';

/** Reads the variables of the conditions. Returns undefined if the target is one object that does not exist. */
export function readObjectVariables(spec: ObjectCheckSpec, world: LabCluster): Record<string, unknown> | undefined {
  const found = resolveTarget(world, spec);
  if (found === null) return undefined;
  return toCelVariables({ ...resolveWithVariables(world, spec.with), [targetVariableName(spec)]: found });
}

/** Whether the items in `after` have provided what the check needs, which by default is only its target. */
function hasStoppedWaiting({ after, waitsWhile }: ObjectCheckSpec, variables: Record<string, unknown>): boolean {
  if (!after || (Array.isArray(variables.objects) && variables.objects.length === 0)) return false;
  return waitsWhile === undefined || !isCelTrue(waitsWhile, variables);
}

function evaluateObjectCheck(spec: ObjectCheckSpec, world: LabCluster): Finding[] {
  const variables = readObjectVariables(spec, world);
  if (!variables) return spec.ifExists ? [] : [missingObjectFinding(world.client, spec)];

  // A status can be the effect of a mistake in another item.
  return evaluateConditions(spec.conditions, variables).map((finding) =>
    !finding.awaited && hasStoppedWaiting(spec, variables) ? { ...finding, isIndependent: true } : finding,
  );
}

export const objectFields = {
  ...targetFields,
  when: whenField,
  with: withField,
  conditions: conditionsField,
  kept: keptField,
};

export const object: CheckKind<ObjectCheckSpec> = {
  kind: 'object',
  description: 'One object (by name) or several (by selector) that must meet the conditions',
  protects: ({ kept }) => kept === true,
  fields: {
    ...objectFields,
    ifExists: ifExistsField,
    waitsWhile: {
      type: 'string',
      minLength: 1,
      description: 'CEL: while this is true, `after` also applies to an object that exists',
    },
  },
  required: ['resource', 'conditions'],
  expressions: ({ conditions, waitsWhile }) => [...expressionsOf(conditions), ...(waitsWhile ? [waitsWhile] : [])],
  variables: (spec) => [targetVariableName(spec)],
  anywhere: () => true,
  run: (spec, { world }) => evaluateObjectCheck(spec, world),
};
