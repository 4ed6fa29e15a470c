// Predicates that apply to objects of any kind: conditions, owners and fields.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isObject, type Json } from '#lib/json.ts';

interface StatusCondition {
  type: string;
  status: string;
  reason?: string;
}

/** An object, or a part of a status that has its own conditions, such as the parent of a route. */
interface ConditionHolder {
  status?: { conditions?: StatusCondition[] };
  conditions?: StatusCondition[];
}

export const listConditions = (holder: ConditionHolder): StatusCondition[] =>
  holder.status?.conditions ?? holder.conditions ?? [];

export const hasCondition = (holder: ConditionHolder, type: string): boolean =>
  listConditions(holder).some((condition) => condition.type === type && condition.status === 'True');

export function describeCondition(holder: ConditionHolder, type: string): string {
  const condition = listConditions(holder).find((each) => each.type === type);
  if (!condition) return `no ${type} condition`;
  return `${type}=${condition.status}${condition.reason ? ` (${condition.reason})` : ''}`;
}

/** The keys of a ConfigMap or a Secret, for a finding about one that it lacks. */
export function describeKeys({ data = {} }: { data?: object }): string {
  const keys = Object.keys(data);

  return keys.length === 0 ? 'no keys' : `only the key${keys.length > 1 ? 's' : ''} ${keys.join(', ')}`;
}

export const isOwnedBy = ({ metadata }: KubeObject, kind: string, name?: string): boolean =>
  (metadata.ownerReferences ?? []).some((owner) => owner.kind === kind && owner.name === (name ?? owner.name));

function listFields(value: Json, path: string): [string, string][] {
  if (Array.isArray(value)) return value.flatMap((item, i) => listFields(item, `${path}[${i}]`));
  if (!isObject(value)) return [[path, String(value)]];
  return Object.entries(value).flatMap(([key, item]) => listFields(item, path === '' ? key : `${path}.${key}`));
}

/** The scalar fields as strings, by a path such as `spec.ports[0].port`. */
export const flattenFields = (object: Json): Record<string, string> => Object.fromEntries(listFields(object, ''));
