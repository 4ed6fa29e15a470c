// Explains an HTTP error from ingress-nginx or from a Gateway's nginx, by routing the request as the proxy does.

import { buildGatewayProxyConfiguration } from '#kubernetes/addons/controllers/gateway/configuration.ts';
import { hostnamesOverlap } from '#kubernetes/addons/controllers/gateway/hostnames.ts';
import { gatewayLabel } from '#kubernetes/addons/controllers/gateway/provisioning.ts';
import { listIngressPaths } from '#kubernetes/addons/controllers/ingressnginx/classes.ts';
import { buildIngressProxyConfiguration } from '#kubernetes/addons/controllers/ingressnginx/configuration.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Ingress, Pod } from '#kubernetes/apis/types.ts';
import { isSimilarName } from '#lib/formats/editDistance.ts';
import { parseIpAddress } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import type { FlowExchange, NetworkFlow } from '#lib/wire/flow.ts';
import type { WebRequest } from '#lib/wire/index.ts';
import type { ProxyConfiguration, ProxyRoute } from '#lib/wire/proxy.ts';
import { getRequestHost, matchesRoute, selectVirtualServer } from '#node/containers/images/proxy/routeMatching.ts';
import { describeStep, withSteps } from '../objects.ts';
import { kubectlCommand, locate, sentence, step } from '../steps.ts';
import type { Answer, Question, WhyContext } from '../types.ts';
import { buildGraph, explainAttachment, explainRouteBackends, listGatewayObjects } from './gateway.ts';
import { explainBackend, explainIngressClass, listIngressBackends, listIngressHosts } from './ingress.ts';
import { findOnly, formatList, locateInClient } from './peers.ts';
import { showResponse } from './responses.ts';

interface ProxiedRequest {
  request: WebRequest;
  port: number;
  /** The failure of the proxy's own connection to a backend. */
  upstream: Question | undefined;
}

const findRoute = (proxy: ProxyConfiguration, { port, request }: ProxiedRequest): ProxyRoute | undefined =>
  selectVirtualServer(proxy, port, getRequestHost(request))?.routes.find((route) => matchesRoute(route, request));

/** An Ingress or a route, with what it matches. */
interface Candidate {
  object: KubeObject;
  hosts: readonly string[];
  paths: readonly string[];
  hasHost: boolean;
}

function explainNoMatch(
  request: WebRequest,
  candidates: readonly Candidate[],
  fields: { host: string; path: string },
): Answer {
  const host = getRequestHost(request);
  const withHost = candidates.filter(({ hasHost }) => hasHost);
  const isNear = (name: string): boolean => isSimilarName(name, host) || name.split('.')[0] === host.split('.')[0];
  const similar = candidates.filter(({ hosts }) => hosts.some(isNear));
  const near = [withHost, similar, candidates].find((list) => list.length > 0) ?? [];
  const [first] = near;
  if (!first) return { steps: [] };

  const { kind } = first.object;
  const part = withHost.length > 0 ? 'path' : 'host';
  const params = {
    kind,
    host,
    path: request.path,
    names: formatList(near.map(({ object }) => object.metadata.name)),
    values: formatList(near.flatMap(({ hosts, paths }) => (part === 'path' ? paths : hosts))),
  };
  const only = findOnly(near)?.object;
  const command = only ? kubectlCommand('describe', only) : `kubectl describe ${kind.toLowerCase()} -A`;
  return {
    steps: [step(sentence(`routes.${part}s`, params), command, first.object.metadata.name)],
    cause: {
      text: sentence(`routes.${part}Differs`, params),
      where: [...near.slice(0, 3).map(({ object }) => locate(object, fields[part])), locateInClient('clientRequest')],
    },
  };
}

/** A proxy connects to the Pods of a Service directly. */
function followUpstream(
  owner: KubeObject,
  { name, namespace = owner.metadata.namespace }: { name: string; namespace?: string | undefined },
  { upstream }: ProxiedRequest,
  { client }: WhyContext,
): Answer {
  const params = { kind: owner.kind, owner: owner.metadata.name, name };
  return {
    steps: [describeStep(sentence('routes.forwards', params), owner, name)],
    next:
      upstream?.about === 'connection' ? { ...upstream, service: client.find('services', name, namespace) } : upstream,
  };
}

function explainIngressRequest(proxied: ProxiedRequest, context: WhyContext): Answer {
  const all = context.client.list('ingresses.networking.k8s.io');
  const route = (ingresses: readonly Ingress[]): ProxyRoute | undefined =>
    findRoute(
      buildIngressProxyConfiguration({
        ingresses,
        services: [],
        slices: [],
        secrets: [],
        settings: {},
        fakeCertificate: '',
      }),
      { ...proxied, port: 443 },
    );
  const handled = all.filter((ingress) => !explainIngressClass(ingress, context));
  const upstream = route(handled)?.upstreams?.[0]?.name;
  const backend = handled
    .flatMap(listIngressBackends)
    .find(({ namespace, name, port }) => `${namespace}-${name}-${port}` === upstream);
  if (backend) return explainBackend(backend, context) ?? followUpstream(backend.owner, backend, proxied, context);

  const ignored = all.find((ingress) => !handled.includes(ingress) && route([ingress]));
  if (ignored) return explainIngressClass(ignored, context) ?? { steps: [] };

  const host = getRequestHost(proxied.request);
  const candidates = all.map((ingress) => ({
    object: ingress,
    hosts: listIngressHosts(ingress),
    paths: listIngressPaths(ingress).map(({ path, pathType }) => `${path} (${pathType})`),
    hasHost: listIngressHosts(ingress).some((each) => each === '_' || hostnamesOverlap(each, host)),
  }));
  return explainNoMatch(proxied.request, candidates, { host: 'spec.rules[].host', path: 'spec.rules[].http.paths' });
}

function explainGatewayRequest(proxy: Pod, proxied: ProxiedRequest, context: WhyContext): Answer {
  const graph = buildGraph(context);
  const gateway = graph.gateways.find(
    ({ object: { metadata } }) =>
      metadata.name === proxy.metadata.labels?.[gatewayLabel] && metadata.namespace === proxy.metadata.namespace,
  );
  if (!gateway) return { steps: [] };

  const matched = findRoute(buildGatewayProxyConfiguration(gateway, graph), proxied);
  const [, namespace, name, rule] = /^(.*)__(.*)_rule(\d+)$/.exec(matched?.name ?? '') ?? [];
  const route = graph.routes.find(
    ({ object: { metadata } }) => metadata.name === name && metadata.namespace === namespace,
  );
  if (route) {
    const service = route.object.spec.rules[Number(rule)]?.backendRefs?.[0];
    return (
      explainRouteBackends(route, context, Number(rule)) ??
      (service ? followUpstream(route.object, service, proxied, context) : { steps: [] })
    );
  }

  const host = getRequestHost(proxied.request);
  const candidates = listGatewayObjects('httproutes', context).map((object): Candidate => {
    const hosts: string[] = object.spec.hostnames ?? [];
    const matches: Json[] = (object.spec.rules ?? []).flatMap((each: Json) => each.matches ?? []);
    const paths = matches.map(
      ({ path, ...rest }) => `${path?.value} (${[path?.type, ...Object.keys(rest)].join(' + ')})`,
    );
    return { object, hosts, paths, hasHost: hosts.length === 0 || hosts.some((each) => hostnamesOverlap(each, host)) };
  });
  for (const { object, hasHost } of candidates) {
    const detached = hasHost ? explainAttachment(object, graph, context) : undefined;
    if (detached) return detached;
  }

  const hostnames: (string | undefined)[] = gateway.listeners
    .filter(({ spec }) => spec.port === proxied.port)
    .map(({ spec }) => spec.hostname);
  if (hostnames.some((each) => hostnamesOverlap(each, host)))
    return explainNoMatch(proxied.request, candidates, { host: 'spec.hostnames', path: 'spec.rules[].matches' });

  const listener = { object: gateway.object, hosts: hostnames.map(String), paths: [], hasHost: false };
  return explainNoMatch(proxied.request, [listener], { host: 'spec.listeners[].hostname', path: '' });
}

/** The Gateway has rejected a TLS handshake, whose path is the server name. Clients send no name to an IP address. */
export function explainServerName(proxy: Pod, flow: NetworkFlow, context: WhyContext): Answer {
  const name = flow.exchanges.at(-1)?.request.path;
  if (!name || parseIpAddress(name))
    return { steps: [], cause: { text: sentence('routes.noServerName'), where: [locateInClient('clientRequest')] } };

  const request = { method: 'GET', path: '/', headers: { Host: name }, tls: true, client: flow.client };
  return explainGatewayRequest(
    proxy,
    { request, port: (flow.server ?? flow.destination).port, upstream: undefined },
    context,
  );
}

/** Returns undefined if the Pod is not such a proxy. */
export function explainProxiedRequest(
  pod: Pod,
  flow: NetworkFlow,
  exchange: FlowExchange,
  upstream: Question | undefined,
  context: WhyContext,
): Answer | undefined {
  const slots = context.cluster.state.hosts.flatMap(({ pods }) =>
    Object.values(pods[pod.metadata.uid]?.containers ?? {}),
  );
  const isIngress = slots.some(({ run }) => run?.component === 'ingress-nginx');
  if (!isIngress && !pod.metadata.labels?.[gatewayLabel]) return undefined;
  const { request, answer } = exchange;
  const proxied = { request, upstream, port: (flow.server ?? flow.destination).port };
  const params = {
    pod: pod.metadata.name,
    status: answer?.status ?? 0,
    url: `${getRequestHost(request)}${request.path}`,
  };
  return withSteps(
    showResponse(sentence('routes.proxyReturns', params), pod, flow, exchange, context),
    isIngress ? explainIngressRequest(proxied, context) : explainGatewayRequest(pod, proxied, context),
  );
}
