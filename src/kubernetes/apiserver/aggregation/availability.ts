// Maintains the Available condition of APIServices by checking whether their backends are reachable. Mirrors
// kube-aggregator's remote available controller.

import { deepEqual, type Json } from '#lib/json.ts';
import { isReady } from '../../apimachinery/conditions.ts';
import { formatTime, type KubeObject } from '../../apimachinery/object.ts';
import type { Client, Component, ComponentContext, ObjectChange } from '../../client/index.ts';
import { findMetricsServerFlags } from '../../client/metricsServerFlags.ts';
import { isAuthenticationConfigMap, isProxyClientRejected } from './requestHeader.ts';

const resource = 'apiservices.apiregistration.k8s.io';
const serviceLabel = 'kubernetes.io/service-name';

interface AvailabilityResult {
  status: 'True' | 'False';
  reason: string;
  message: string;
}

const unavailable = (reason: string, message: string): AvailabilityResult => ({ status: 'False', reason, message });

/** Returns the ready endpoints of an EndpointSlice. */
const readyEndpointsOf = (slice: KubeObject): Json[] =>
  (slice.endpoints ?? []).filter((endpoint: Json) => endpoint.conditions?.ready !== false);

const runsMetricsServer = ({ spec }: KubeObject): boolean => findMetricsServerFlags(spec) !== undefined;

/** Lists the ready endpoints of these EndpointSlices at whose port a metrics-server Pod listens. */
const listMetricsServers = (slices: readonly KubeObject[], portName: string, client: Client): KubeObject[] =>
  slices.flatMap((slice) => {
    const { port } = slice.ports.find((each: Json) => (each.name ?? '') === portName);
    return readyEndpointsOf(slice)
      .flatMap(({ targetRef }) =>
        targetRef?.kind === 'Pod' ? (client.find('pods', targetRef.name, targetRef.namespace) ?? []) : [],
      )
      .filter(({ spec }) => findMetricsServerFlags(spec)?.port === port);
  });

function checkAvailability({ spec }: KubeObject, context: ComponentContext): AvailabilityResult {
  const { client } = context;
  const { name, namespace, port = 443 } = spec.service;
  const service = client.find('services', name, namespace);
  const where = `service/${name} in ${JSON.stringify(namespace)}`;
  if (!service) return unavailable('ServiceNotFound', `${where} is not present`);

  const listening = service.spec.ports?.find((each: Json) => each.port === port);
  if (!listening) return unavailable('ServicePortError', `${where} is not listening on port ${port}`);

  const slices = client.list('endpointslices.discovery.k8s.io', {
    namespace,
    labelSelector: `${serviceLabel}=${name}`,
  });
  if (slices.length === 0) return unavailable('EndpointsNotFound', `cannot find endpointslices for ${where}`);

  const named = slices.filter((slice) =>
    (slice.ports ?? []).some((each: Json) => (each.name ?? '') === (listening.name ?? '')),
  );
  if (!named.some((slice) => readyEndpointsOf(slice).length > 0))
    return unavailable(
      'MissingEndpoints',
      `endpointslices for ${where} have no addresses with port name ${JSON.stringify(listening.name ?? '')}`,
    );

  const servers = spec.group === 'metrics.k8s.io' ? listMetricsServers(named, listening.name ?? '', client) : [];
  // An EndpointSlice lists a Pod that is not ready while its controller is not working.
  const probe = (): number | undefined => {
    if (servers.length === 0) return undefined;
    if (isProxyClientRejected(context)) return 401;
    return servers.some(isReady) ? 200 : 500;
  };
  const code = probe();
  if (code === 200) return { status: 'True', reason: 'Passed', message: 'all checks passed' };

  const address = `${service.spec.clusterIP}:${port}`;
  const url = `https://${address}/apis/${spec.group}/${spec.version}`;
  const error = code
    ? `bad status from ${url}: ${code}`
    : `Get "${url}": dial tcp ${address}: connect: connection refused`;
  return unavailable('FailedDiscoveryCheck', `failing or missing response from ${url}: ${error}`);
}

const listRemoteApiServices = (client: Client): string[] =>
  client.list(resource).flatMap(({ metadata, spec }) => (spec.service ? [metadata.name] : []));

const findApiServicesForService = (client: Client, namespace: string | undefined, name: string | undefined): string[] =>
  client
    .list(resource)
    .flatMap(({ metadata, spec }) =>
      spec.service?.name === name && spec.service?.namespace === namespace ? [metadata.name] : [],
    );

export const apiServiceAvailabilityController: Component = {
  name: 'remote-available-controller',
  credential: { kind: 'component', user: 'system:apiserver', groups: ['system:masters'] },
  watches: [
    { resource },
    {
      resource: 'configmaps',
      keys: ({ object }: ObjectChange, { client }: ComponentContext) =>
        isAuthenticationConfigMap(object) ? listRemoteApiServices(client) : [],
    },
    {
      resource: 'pods',
      keys: ({ object }: ObjectChange, { client }: ComponentContext) =>
        runsMetricsServer(object) ? listRemoteApiServices(client) : [],
    },
    {
      resource: 'services',
      keys: ({ object }: ObjectChange, { client }: ComponentContext) =>
        findApiServicesForService(client, object.metadata.namespace, object.metadata.name),
    },
    {
      resource: 'endpointslices.discovery.k8s.io',
      keys: ({ object }: ObjectChange, { client }: ComponentContext) =>
        findApiServicesForService(client, object.metadata.namespace, object.metadata.labels?.[serviceLabel]),
    },
  ],
  reconcile(name, context) {
    const { client, now } = context;
    const service = client.find(resource, name);
    if (!service?.spec.service) return undefined;

    const verdict = checkAvailability(service, context);
    const before = (service.status?.conditions ?? []).find((c: Json) => c.type === 'Available');
    const lastTransitionTime = before?.status === verdict.status ? before.lastTransitionTime : formatTime(now);
    const condition = {
      lastTransitionTime,
      message: verdict.message,
      reason: verdict.reason,
      status: verdict.status,
      type: 'Available',
    };
    if (deepEqual(condition, before)) return undefined;

    client.updateStatus(resource, service, (draft) => {
      draft.status = {
        ...draft.status,
        conditions: [...(draft.status?.conditions ?? []).filter((c: Json) => c.type !== 'Available'), condition],
      };
    });

    return undefined;
  },
};
