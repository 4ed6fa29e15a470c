// The target of a check: one object by name or several by selector, plus the additional objects that its conditions
// use.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { findBuiltInByName } from '#kubernetes/apis/resources.ts';
import {
  buildSelectionMatcher,
  type Client,
  type ObjectSelection,
  type RecordedHistory,
} from '#kubernetes/client/index.ts';
import { isTypo } from '#lib/formats/editDistance.ts';
import { type Json, memoizeFrozen, withoutNulls } from '#lib/json.ts';
import type { LabCluster } from '../labCluster.ts';
import { getInputLog, withoutRecording } from './inputs.ts';
import type { CheckSpec, Finding, JsonSchema } from './kind.ts';

export interface CheckTarget {
  /** The full resource name, as kubectl accepts it: `pods`, `deployments.apps`. */
  resource: string;
  namespace?: string;
  name?: string;
  selector?: string;
  /** Reads the objects from the recorded history instead of the current state. */
  when?: 'start' | 'ever';
}

export const targetFields: Readonly<Record<string, JsonSchema>> = {
  resource: {
    type: 'string',
    description: 'A resource type, as kubectl accepts it: pods, deploy, deployments.apps',
    pattern: '^[A-Za-z][A-Za-z0-9]*(\\.[a-z0-9.-]+)?$',
  },
  namespace: {
    type: 'string',
    minLength: 1,
    description: "The namespace; defaults to the lab's for one named object, and to all namespaces for a list",
  },
  name: {
    type: 'string',
    minLength: 1,
    description: 'The name of a single object; without it, all objects that match the selector',
  },
  selector: { type: 'string', minLength: 1, description: 'A label selector, as for kubectl -l' },
};

export const whenField: JsonSchema = {
  type: 'string',
  enum: ['start', 'ever'],
  description:
    'Instead of the current objects: those at the start of the lab, or the last version of every object since then, even if it was deleted',
};

export const withField: JsonSchema = {
  type: 'object',
  description:
    'Further variables for the conditions: an object if a name is given (null if it does not exist), otherwise a list',
  additionalProperties: {
    type: 'object',
    properties: { ...targetFields, when: whenField },
    required: ['resource'],
    additionalProperties: false,
  },
};

/** Cached, because a check that waits reads the same frozen objects once per simulated second. */
const toConditionView = memoizeFrozen((object: KubeObject): KubeObject => Object.freeze(withoutNulls(object)));

/**
 * Lists the target's objects for conditions. A field that the server serializes as null, such as `endpoints` of an
 * empty EndpointSlice, is treated as absent.
 */
export const listTargetObjects = (client: Client, { resource, namespace, selector }: CheckTarget): KubeObject[] =>
  client.list(resource, { namespace, ...(selector ? { labelSelector: selector } : {}) }).map(toConditionView);

/** The target's named object (null if it does not exist), or the list of matching objects. */
export function lookUpTarget(client: Client, target: CheckTarget): Json {
  if (target.name === undefined) return listTargetObjects(client, target);
  const object = client.find(target.resource, target.name, target.namespace);
  return object ? toConditionView(object) : null;
}

/** The name of the CEL variable that holds the target. */
export const targetVariableName = ({ name }: CheckTarget): string => (name === undefined ? 'objects' : 'object');

/** False on a real cluster, and in an attempt that started before the lab used `when`. */
const isRecorded = ({ watched }: RecordedHistory, { resource, namespace, name, selector }: CheckTarget): boolean =>
  watched.some(
    (each) =>
      each.resource === resource && each.namespace === namespace && each.name === name && each.selector === selector,
  );

/** Reports a target that a check does not request from the API as it is written, such as one from the history. */
export const reportTarget = ({ resource, namespace, name, selector }: ObjectSelection): void =>
  getInputLog()?.add('objects', { kind: kindOfResource(resource), namespace, name, selector });

/** Like `lookUpTarget`, but honors `when`. Without a recording, it falls back to the current state. */
export function resolveTarget(world: LabCluster, target: CheckTarget): Json {
  const { past, client } = world;
  if (!target.when || !past || !isRecorded(past, target)) return lookUpTarget(client, target);
  reportTarget(target);
  const selects = buildSelectionMatcher(target);
  const versions = (target.when === 'start' ? past.begin : [...past.begin, ...past.later]).filter(
    ({ resource, object }) => selects(resource, object),
  );
  const objects = [...new Map(versions.map(({ object }) => [object.metadata.uid, object])).values()].map(
    toConditionView,
  );
  return target.name === undefined ? objects : (objects.at(-1) ?? null);
}

export function resolveWithVariables(
  world: LabCluster,
  targets: Readonly<Record<string, CheckTarget>> = {},
): Record<string, Json> {
  return Object.fromEntries(Object.entries(targets).map(([name, target]) => [name, resolveTarget(world, target)]));
}

/** The targets of a check, in `with` or its own, whose history must be recorded because they have `when`. */
export const listPastTargets = (
  spec: CheckSpec & Partial<CheckTarget> & { with?: Record<string, CheckTarget> },
): ObjectSelection[] =>
  [spec, ...Object.values(spec.with ?? {})].flatMap(({ when, resource, namespace, name, selector }) =>
    when && resource ? [{ resource, namespace, name, selector }] : [],
  );

const singular = (resource: string): string =>
  (resource.split('.')[0] as string).replace(/(?<=s)es$|ies$|s$/, (end) => (end === 'ies' ? 'y' : ''));

const addonKinds = ['Gateway', 'GatewayClass', 'HTTPRoute', 'GRPCRoute', 'ReferenceGrant', 'VerticalPodAutoscaler'];

/** The kind of a built-in resource or a well-known add-on; for other custom resources, the singular name. */
export const kindOfResource = (resource: string): string =>
  findBuiltInByName(resource)?.kind ??
  addonKinds.find((kind) => kind.toLowerCase() === singular(resource)) ??
  singular(resource);

/** Describes a target, such as `Deployment sorter in namespace freight`. */
export const describeTarget = ({ resource, namespace, name }: CheckTarget): string =>
  `${kindOfResource(resource)} ${name}${namespace ? ` in namespace ${namespace}` : ''}`;

/**
 * Whether a name is a likely typo. Names that differ in a digit are treated as distinct, and so are `web` and
 * `web-shared`.
 */
const isLikelyTypo = (found: string, wanted: string): boolean =>
  isTypo(found, wanted) && found.replace(/\D/g, '') === wanted.replace(/\D/g, '');

/**
 * The finding for a missing object. Mentions an object with that name in another namespace, or one with a similar name.
 */
export const missingObjectFinding = (client: Client, target: CheckTarget): Finding =>
  withoutRecording(() => describeMissingObject(client, target));

function describeMissingObject(client: Client, target: CheckTarget): Finding {
  const expected = describeTarget(target);
  const elsewhere =
    target.namespace === undefined
      ? []
      : client.list(target.resource, { fieldSelector: `metadata.name=${target.name}` });
  if (elsewhere[0])
    return {
      expected,
      found: `${kindOfResource(target.resource)} ${target.name} is in namespace ${elsewhere[0].metadata.namespace}`,
      slip: 'namespace',
    };
  const near = listTargetObjects(client, {
    resource: target.resource,
    ...(target.namespace ? { namespace: target.namespace } : {}),
  })
    .map(({ metadata }) => metadata.name)
    .find((name) => isLikelyTypo(name, target.name as string));
  if (!near) return { expected, found: 'it does not exist' };
  return { expected, found: `it does not exist, but there is one named ${near}`, slip: 'name' };
}
