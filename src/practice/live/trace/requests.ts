// Describes recorded network requests: the client Pod, the Service and its kube-proxy rule, the NetworkPolicies that
// apply, and the response.

import type { Cluster } from '#cluster/index.ts';
import { listServedObjects } from '#cluster/storedObjects.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { findSelectingPolicies } from '#kubernetes/network/index.ts';
import type { DnsMessage, DnsQuery } from '#lib/wire/dns.ts';
import type { FlowExchange, NetworkFlow } from '#lib/wire/flow.ts';
import { serviceChainNamesOf } from '#node/commands/iptables/rules.ts';
import type { MessageParams, Translations } from '../../i18n/index.ts';
import { abbreviateObjectName } from './steps.ts';

export interface TracedRequest {
  client: string;
  /** The destination as the client addressed it: `web.default:80`, `10.244.1.7:8080`. */
  asked: string;
  /** The backend that responded, or would have. */
  server: string | undefined;
  /**
   * The kube-proxy rule that the request passed through, and the NetworkPolicies that select the client or the server.
   */
  rule: string | undefined;
  policies: readonly string[];
  /** A summary of the request: `GET /`, `A web.default.svc.cluster.local.` */
  said: string;
  /** A summary of the response: `200`, `NXDOMAIN`, `timeout`. */
  answer: string;
  isAnswered: boolean;
  /** Selects the message `parts.request.KIND`. */
  kind: string;
}

interface ClusterLookup {
  pods: ReadonlyMap<string, KubeObject>;
  services: readonly KubeObject[];
  policies: readonly KubeObject[];
  hostNames: ReadonlyMap<string, string>;
}

const buildLookup = (cluster: Cluster): ClusterLookup => ({
  pods: new Map(
    listServedObjects(cluster.server, 'pods').flatMap((pod) =>
      pod.status?.podIP && !pod.spec.hostNetwork ? [[pod.status.podIP, pod]] : [],
    ),
  ),
  services: listServedObjects(cluster.server, 'services'),
  policies: listServedObjects(cluster.server, 'networkpolicies.networking.k8s.io'),
  hostNames: new Map([cluster.state.base, ...cluster.state.hosts].map(({ name, facts }) => [facts.address, name])),
});

interface ServiceTarget {
  service: KubeObject;
  /** The Service port as kube-proxy names it: `default/web:http`. */
  port: string;
}

function findServiceTarget(
  { services, hostNames }: ClusterLookup,
  { destination: { ip, port }, protocol }: NetworkFlow,
): ServiceTarget | undefined {
  for (const service of services) {
    const { clusterIP, externalIPs = [], ports = [] } = service.spec;
    const isOwn = [clusterIP, ...externalIPs].includes(ip);
    for (const each of ports) {
      const matchesPort = (isOwn && each.port === port) || (hostNames.has(ip) && each.nodePort === port);
      if (matchesPort && (each.protocol ?? 'TCP') === protocol)
        return {
          service,
          port: `${service.metadata.namespace}/${service.metadata.name}${each.name ? `:${each.name}` : ''}`,
        };
    }
  }
  return undefined;
}

/** Summarizes the request and response of a connection's last exchange. */
function summarizeExchange(exchange: FlowExchange | undefined): { said: string; answer: string | undefined } {
  if (!exchange) return { said: '', answer: undefined };
  const { request, answer } = exchange;
  if (request.method !== 'dns')
    return { said: `${request.method} ${request.path}`.trim(), answer: answer && String(answer.status) };
  const { name, types } = JSON.parse(request.body || '{}') as DnsQuery;
  const [message] = JSON.parse(answer?.body || '[]') as DnsMessage[];
  const data = message?.answers.at(-1)?.data;
  return { said: `${types?.[0] ?? ''} ${name ?? ''}`.trim(), answer: message && (data ?? message.status) };
}

function classifyRequest(
  { stoppedBy, outcome, destination: asked, protocol }: NetworkFlow,
  service: ServiceTarget | undefined,
  server: KubeObject | undefined,
): string {
  if (stoppedBy === 'Service') return 'nobody';
  if (stoppedBy) return stoppedBy === 'Egress' ? 'egress' : 'ingress';
  if (outcome === 'refused') return 'refused';
  if (outcome !== 'open') return 'lost';
  if (asked.port === 53 || protocol === 'UDP') return 'name';
  return service ? 'service' : server ? 'direct' : 'outside';
}

function toTracedRequest(lookup: ClusterLookup, flow: NetworkFlow): TracedRequest {
  const nameOf = (ip: string): string => {
    const pod = lookup.pods.get(ip);
    return pod ? abbreviateObjectName(pod) : (lookup.hostNames.get(ip) ?? ip);
  };
  const service = findServiceTarget(lookup, flow);
  const to = flow.server ?? (service ? undefined : flow.destination);
  const from = lookup.pods.get(flow.client);
  const server = to && lookup.pods.get(to.ip);
  const policies = [
    ...(from ? findSelectingPolicies(lookup.policies, 'Egress', from) : []),
    ...(server ? findSelectingPolicies(lookup.policies, 'Ingress', server) : []),
  ];
  const { said, answer } = summarizeExchange(flow.exchanges.at(-1));
  const protocol = flow.protocol.toLowerCase() as 'tcp' | 'udp';
  return {
    client: nameOf(flow.client),
    asked: `${service ? `${service.service.metadata.name}.${service.service.metadata.namespace}` : nameOf(flow.destination.ip)}${flow.destination.port > 0 ? `:${flow.destination.port}` : ''}`,
    server: to && `${nameOf(to.ip)}${to.port > 0 ? `:${to.port}` : ''}`,
    rule: service && serviceChainNamesOf({ name: service.port, protocol }).service,
    policies: policies.map(({ metadata }) => metadata.name),
    said: said || flow.protocol,
    answer: answer ?? (flow.outcome === 'open' ? '✓' : flow.outcome),
    isAnswered: flow.outcome === 'open',
    kind: classifyRequest(flow, service, server),
  };
}

/** Detects kubelet probes, which are hidden because they recur every few seconds and involve no other component. */
const isProbe = ({ hostNames }: ClusterLookup, { client, destination: asked, server }: NetworkFlow): boolean =>
  hostNames.has(client) && server === undefined && !hostNames.has(asked.ip);

export function listTracedRequests(cluster: Cluster): TracedRequest[] {
  const { flows = [] } = cluster.state.trafficLog ?? {};
  if (flows.length === 0) return [];
  const lookup = buildLookup(cluster);
  return flows
    .filter((flow) => !isProbe(lookup, flow))
    .sort((a, b) => a.at - b.at)
    .map((flow) => toTracedRequest(lookup, flow));
}

export const describeRequestOutcome = (
  { kind, client, asked, server = '', rule = '', policies }: TracedRequest,
  translations: Translations,
): string => {
  const params: MessageParams = { client, asked, server, rule, policies: policies.join(', ') };
  return translations.format(`parts.request.${kind}`, params);
};
