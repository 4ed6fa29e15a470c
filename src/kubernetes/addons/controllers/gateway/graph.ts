// Builds the graph of a GatewayClass's Gateways and their attached routes, with the status conditions of each.
import type { Json } from '#lib/json.ts';
import type { StoredObject } from '../../../apimachinery/object.ts';
import type { Namespace, Secret } from '../../../apis/types.ts';
import { type BackendResources, type ResolvedBackend, resolveBackendRef } from './backends.ts';
import { falseCondition, type GatewayCondition, trueCondition } from './conditions.ts';
import { intersectHostnames } from './hostnames.ts';
import { allowsRoutesFrom, buildListeners, type GraphListener } from './listeners.ts';

export interface GatewayResources extends BackendResources {
  gateways: readonly StoredObject[];
  routes: readonly StoredObject[];
  secrets: readonly Secret[];
  namespaces: readonly Namespace[];
}

export interface GraphGateway {
  object: StoredObject;
  listeners: readonly GraphListener[];
}

/** A parentRef of a route that refers to one of these Gateways. */
interface GraphParentRef {
  ref: Json;
  gateway: GraphGateway;
  conditions: GatewayCondition[];
  /** The listeners that the route is attached to, with the accepted hostnames for each. */
  listeners: { listener: GraphListener; hostnames: readonly string[] }[];
}

export interface GraphRoute {
  object: StoredObject;
  parents: readonly GraphParentRef[];
  /** The backends of each rule. */
  backends: readonly (readonly ResolvedBackend[])[];
  /** The RequestMirror backends of each rule. */
  mirrors: readonly (readonly ResolvedBackend[])[];
  conditions: readonly GatewayCondition[];
}

export interface GatewayGraph {
  gateways: readonly GraphGateway[];
  routes: readonly GraphRoute[];
}

const group = 'gateway.networking.k8s.io';

const notAccepted = (reason: string, message: string): GatewayCondition => falseCondition('Accepted', reason, message);

/** Attaches a route to every eligible listener that the parentRef selects. */
function attach(route: StoredObject, ref: Json, gateway: GraphGateway, routeNamespace: Namespace): GraphParentRef {
  const selected = gateway.listeners.filter(
    ({ spec }) => (ref.sectionName ?? spec.name) === spec.name && (ref.port ?? spec.port) === spec.port,
  );
  const parent = (conditions: GatewayCondition[], listeners: GraphParentRef['listeners'] = []): GraphParentRef => ({
    ref,
    gateway,
    conditions,
    listeners,
  });
  if (selected.length === 0)
    return parent([notAccepted('NoMatchingParent', 'The Listener is not found for this parent ref')]);

  const attachable = selected.filter(({ isAttachable }) => isAttachable);
  if (attachable.length === 0)
    return parent([notAccepted('InvalidListener', 'The Listener is invalid for this parent ref')]);

  const allowed = attachable.filter(
    (each) =>
      allowsRoutesFrom(each, gateway.object.metadata.namespace as string, routeNamespace) &&
      each.supportedKinds.some(({ kind }) => kind === route.kind),
  );
  if (allowed.length === 0)
    return parent([notAccepted('NotAllowedByListeners', 'The Route is not allowed by any listener')]);

  const found = allowed
    .map((listener) => ({ listener, hostnames: intersectHostnames(listener.spec.hostname, route.spec.hostnames) }))
    .filter(({ hostnames }) => hostnames.length > 0);
  if (found.length === 0)
    return parent([
      notAccepted('NoMatchingListenerHostname', 'The Listener hostname does not match the Route hostnames'),
    ]);

  for (const { listener } of found) listener.attached.add(route.metadata.uid);
  return parent(
    found.some(({ listener }) => listener.isValid)
      ? []
      : [notAccepted('InvalidListener', 'The Listener is invalid for this parent ref')],
    found,
  );
}

function buildRoute(
  object: StoredObject,
  gateways: readonly GraphGateway[],
  resources: GatewayResources,
): GraphRoute | undefined {
  const { namespace = '' } = object.metadata;
  const routeNamespace = resources.namespaces.find(({ metadata }) => metadata.name === namespace);
  const parents = ((object.spec.parentRefs ?? []) as Json[]).flatMap((ref) => {
    if ((ref.group ?? group) !== group || (ref.kind ?? 'Gateway') !== 'Gateway') return [];
    const gateway = gateways.find(
      ({ object: { metadata } }) => metadata.name === ref.name && metadata.namespace === (ref.namespace ?? namespace),
    );
    return gateway && routeNamespace ? [attach(object, ref, gateway, routeNamespace)] : [];
  });
  if (parents.length === 0) return undefined;

  const from = { kind: object.kind as 'HTTPRoute', namespace };
  const rules: Json[] = object.spec.rules ?? [];
  const backends = rules.map(({ backendRefs = [] }, i) =>
    (backendRefs as Json[]).map((ref, j) =>
      resolveBackendRef(ref, `spec.rules[${i}].backendRefs[${j}]`, from, resources),
    ),
  );
  const mirrors = rules.map(({ filters = [] }, i) =>
    (filters as Json[]).flatMap(({ type, requestMirror }, j) =>
      type === 'RequestMirror'
        ? [resolveBackendRef(requestMirror.backendRef, `spec.rules[${i}].filters[${j}].backendRef`, from, resources)]
        : [],
    ),
  );
  const conditions = [...backends, ...mirrors].flat().flatMap(({ problem }) => problem ?? []);
  return {
    object,
    parents,
    backends,
    mirrors,
    conditions: [
      trueCondition('Accepted', 'The Route is accepted'),
      trueCondition('ResolvedRefs', 'All references are resolved'),
      ...conditions,
    ],
  };
}

/** Orders by creation time, oldest first, then by namespace and name. */
const byAge = (a: StoredObject, b: StoredObject): number => {
  const sortKey = ({ metadata }: StoredObject): string =>
    `${metadata.creationTimestamp} ${metadata.namespace}/${metadata.name}`;
  const one = sortKey(a);
  const other = sortKey(b);
  return one < other ? -1 : Number(one > other);
};

export function buildGatewayGraph(resources: GatewayResources): GatewayGraph {
  const gateways = resources.gateways.map(
    (object): GraphGateway => ({ object, listeners: buildListeners(object, resources) }),
  );
  const routes = [...resources.routes].sort(byAge).flatMap((object) => buildRoute(object, gateways, resources) ?? []);
  return { gateways, routes };
}
