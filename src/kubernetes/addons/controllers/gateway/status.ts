// Writes the status of GatewayClasses, Gateways and routes as NGINX Gateway Fabric does.
import { deepEqual, type Json } from '#lib/json.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';
import type { Service } from '../../../apis/types.ts';
import type { Client } from '../../../client/index.ts';
import {
  falseCondition,
  type GatewayCondition,
  notAcceptedConditions,
  toStatusConditions,
  trueCondition,
} from './conditions.ts';
import type { GraphGateway, GraphRoute } from './graph.ts';

const features =
  `BackendTLSPolicy GRPCRoute Gateway GatewayAddressEmpty GatewayBackendClientCertificate GatewayFrontendClientCertificateValidation
  GatewayFrontendClientCertificateValidationInsecureFallback GatewayHTTPListenerIsolation GatewayHTTPSListenerDetectMisdirectedRequests GatewayInfrastructurePropagation GatewayPort8080
  GatewayStaticAddresses HTTPRoute HTTPRoute303RedirectStatusCode HTTPRoute307RedirectStatusCode HTTPRoute308RedirectStatusCode HTTPRouteBackendProtocolH2C HTTPRouteBackendProtocolWebSocket
  HTTPRouteCORS HTTPRouteDestinationPortMatching HTTPRouteHostRewrite HTTPRouteMethodMatching HTTPRouteParentRefPort HTTPRoutePathRedirect HTTPRoutePathRewrite HTTPRoutePortRedirect
  HTTPRouteQueryParamMatching HTTPRouteRequestMirror HTTPRouteRequestMultipleMirrors HTTPRouteRequestPercentageMirror HTTPRouteResponseHeaderModification HTTPRouteSchemeRedirect ListenerSet
  ReferenceGrant TCPRoute TLSRoute TLSRouteModeMixed TLSRouteModeTerminate UDPRoute`.split(/\s+/);

/** Strips lastTransitionTime, which should change only when the rest of the status does. */
const withoutTransitionTimes = (status: Json): Json =>
  JSON.parse(JSON.stringify(status ?? {}, (name, value) => (name === 'lastTransitionTime' ? undefined : value)));

/** Updates the status only if it has changed. */
function updateStatusIfChanged(client: Client, resource: string, object: KubeObject, status: Json): void {
  if (deepEqual(withoutTransitionTimes(object.status), withoutTransitionTimes(status))) return;
  client.updateStatus(resource, object, (draft) => Object.assign(draft, { status }));
}

export function updateGatewayClassStatus(client: Client, object: KubeObject, isOurs: boolean, now: number): void {
  const conditions = isOurs
    ? [
        trueCondition('Accepted', 'The GatewayClass is accepted'),
        trueCondition('SupportedVersion', 'The Gateway API CRD versions are supported'),
        ...(object.spec.parametersRef ? [trueCondition('ResolvedRefs', 'The ParametersRef resource is resolved')] : []),
      ]
    : [
        falseCondition(
          'Accepted',
          'GatewayClassConflict',
          'The resource is ignored due to a conflicting GatewayClass resource',
        ),
      ];
  updateStatusIfChanged(client, 'gatewayclasses.gateway.networking.k8s.io', object, {
    conditions: toStatusConditions(conditions, object.metadata.generation, now),
    supportedFeatures: features.map((name) => ({ name })),
  });
}

function conditionsOf({ listeners }: GraphGateway): GatewayCondition[] {
  const valid = listeners.filter(({ isValid }) => isValid).length;
  const defaults = [
    trueCondition('Accepted', 'The Gateway is accepted'),
    trueCondition('Programmed', 'The Gateway is programmed'),
  ];
  if (valid === 0)
    return [...defaults, ...notAcceptedConditions('ListenersNotValid', 'The Gateway has no valid listeners')];
  return valid < listeners.length
    ? [...defaults, trueCondition('Accepted', 'The Gateway has at least one valid listener', 'ListenersNotValid')]
    : defaults;
}

/** Returns the addresses of a Gateway's Service: its load balancer IPs, or the cluster IP for other Service types. */
const addressesOf = (service: Service | undefined): string[] =>
  service?.spec.type === 'LoadBalancer'
    ? (service.status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? [])
    : service
      ? [service.spec.clusterIP!]
      : [];

export function updateGatewayStatus(
  client: Client,
  gateway: GraphGateway,
  service: Service | undefined,
  now: number,
): void {
  const { object, listeners } = gateway;
  const { generation } = object.metadata;
  const addresses = addressesOf(service).map((value) => ({ type: 'IPAddress', value }));
  updateStatusIfChanged(client, 'gateways.gateway.networking.k8s.io', object, {
    ...(addresses.length > 0 ? { addresses } : {}),
    conditions: toStatusConditions(conditionsOf(gateway), generation, now),
    listeners: listeners.map(({ spec, supportedKinds, attached, conditions }) => ({
      name: spec.name,
      supportedKinds,
      attachedRoutes: attached.size,
      conditions: toStatusConditions(conditions, generation, now),
    })),
  });
}

/** Updates a route's status, preserving the entries of other controllers. */
export function updateRouteStatus(
  client: Client,
  resource: string,
  { object, parents, conditions }: GraphRoute,
  controllerName: string,
  now: number,
): void {
  const { generation, namespace } = object.metadata;
  const own = parents.map((parent) => ({
    parentRef: {
      group: 'gateway.networking.k8s.io',
      kind: 'Gateway',
      namespace: parent.ref.namespace ?? namespace,
      name: parent.ref.name,
      ...(parent.ref.sectionName ? { sectionName: parent.ref.sectionName } : {}),
    },
    controllerName,
    conditions: toStatusConditions([...conditions, ...parent.conditions], generation, now),
  }));
  const others = ((object.status?.parents ?? []) as Json[]).filter((each) => each.controllerName !== controllerName);
  updateStatusIfChanged(client, resource, object, { parents: [...others, ...own] });
}

/** Removes this controller's status entries from a route that has no parent among its Gateways. */
export function clearRouteStatus(client: Client, resource: string, object: KubeObject, controllerName: string): void {
  const parents: Json[] = object.status?.parents ?? [];
  const others = parents.filter((each) => each.controllerName !== controllerName);
  if (others.length < parents.length) updateStatusIfChanged(client, resource, object, { parents: others });
}
