// Explains a connection that fails or gets an HTTP error: Service, kube-proxy, NetworkPolicy, firewall, and the server.

import { gatewayLabel } from '#kubernetes/addons/controllers/gateway/provisioning.ts';
import type { Pod, Service } from '#kubernetes/apis/types.ts';
import { findProxyRule, type ServiceProxyRule } from '#kubernetes/network/proxyRules.ts';
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import { deepEqual } from '#lib/json.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import { findHostOfNode, type HostState, nodeNameOf } from '#linux/host/index.ts';
import { explainPacketDrop } from '../hosts/firewall.ts';
import { describeStep, withSteps, yamlStep } from '../objects.ts';
import { kubectlCommand, locate, sentence, step } from '../steps.ts';
import type { Answer, Question, Step, WhyContext } from '../types.ts';
import { findFailedFlow, findHttpExchange, isTlsRefused } from './flows.ts';
import { explainMissingFile } from './missingFile.ts';
import {
  createNetworkView,
  findHostAt,
  findOnly,
  findPodAt,
  findServiceAt,
  formatList,
  locateInClient,
  podExists,
} from './peers.ts';
import { explainPolicyDenial } from './policy.ts';
import { explainProxiedRequest, explainServerName } from './proxiedRequest.ts';
import { showResponse } from './responses.ts';
import { listRouteSymptoms } from './routes.ts';
import { explainClosedPort } from './service.ts';

type ConnectionQuestion = Question<'connection'>;

function explainServicePort(service: Service, { destination: { port }, protocol }: NetworkFlow): Answer {
  const { name, namespace, labels } = service.metadata;
  const ports = service.spec.ports ?? [];
  const offered = formatList(ports.map((each) => `${each.port}/${each.protocol}`));
  const steps = [
    step(
      sentence('network.servicePorts', { name, ports: offered }),
      kubectlCommand('get', service),
      `/${ports[0]?.protocol ?? ''}`,
    ),
  ];
  if (protocol === 'ICMP')
    return { steps, cause: { text: sentence('network.ping', { name }), where: [locateInClient('clientRequest')] } };

  const index = ports.findIndex((each) => each.port === port);
  if (index >= 0)
    return {
      steps,
      cause: {
        text: sentence('network.protocol', { name, port, protocol, offered: ports[index]?.protocol ?? '' }),
        where: [locate(service, `spec.ports[${index}].protocol`)],
      },
    };

  const gateway = labels?.[gatewayLabel];
  const where = gateway
    ? { kind: 'Gateway', name: gateway, namespace, field: 'spec.listeners[].port' }
    : locate(service, ports.length === 1 ? 'spec.ports[0].port' : 'spec.ports');
  return {
    steps,
    cause: {
      text: sentence('network.noSuchPort', { name, port, ports: offered }),
      where: [where, locateInClient('clientPort')],
    },
  };
}

/** Returns undefined unless a process of the host accepts this port on the loopback address. */
function explainLoopbackPort(
  host: HostState,
  { destination: { ip, port } }: NetworkFlow,
  context: WhyContext,
): Answer | undefined {
  const { network, now } = context.cluster;
  const local = network.from(undefined, host.facts.address, nodeNameOf(host)).connect('127.0.0.1', port, now);
  if (isLoopbackAddress(ip) || local.outcome !== 'open') return undefined;

  const params = { host: host.name, ip, port };
  return {
    steps: [step(sentence('network.loopbackListener', params), 'ss -tln', `127.0.0.1:${port}`, host.name)],
    cause: {
      text: sentence('network.loopbackOnly', params),
      where: [locateInClient('clientRequest'), { text: sentence('network.bindAddress') }],
    },
  };
}

function explainHostPort(host: HostState, flow: NetworkFlow, context: WhyContext): Answer {
  const local = explainLoopbackPort(host, flow, context);
  if (local) return local;

  const { port } = flow.destination;
  const all = context.client.list('services');
  const exposed = all.filter(({ spec }) => spec.ports?.some(({ nodePort }) => nodePort));
  const nodePorts = exposed.flatMap(({ metadata, spec }) =>
    (spec.ports ?? []).map(({ nodePort, protocol }) => `${nodePort}/${protocol} (${metadata.name})`),
  );
  return {
    steps: [
      step(sentence('network.nodePorts', { ports: formatList(nodePorts) }), 'kubectl get services -A', 'PORT(S)'),
    ],
    cause: {
      text: sentence('network.noHostListener', { host: host.name, port }),
      where: [
        ...(exposed.length <= 2 ? exposed.map((service) => locate(service, 'spec.ports[].nodePort')) : []),
        { text: sentence('network.serviceType') },
        locateInClient('clientPort'),
      ],
    },
  };
}

function explainLocalPolicy(
  service: Service,
  { destination: asked }: NetworkFlow,
  rule: ServiceProxyRule,
  node: string,
): Answer {
  const field = asked.ip === rule.clusterIP ? 'internalTrafficPolicy' : 'externalTrafficPolicy';
  const { name, namespace } = service.metadata;
  const nodes = formatList(rule.endpoints.map((each) => each.node ?? each.ip));
  return {
    steps: [
      yamlStep(sentence('network.localPolicy', { name, field }), service, `${field}: Local`),
      step(
        sentence('network.endpointNodes', { nodes }),
        `kubectl get pods -n ${namespace} -o wide`,
        rule.endpoints[0]?.ip ?? '',
      ),
    ],
    cause: {
      text: sentence('network.noLocalEndpoint', { name, field, node }),
      where: [locate(service, `spec.${field}`)],
    },
  };
}

/** The server accepted the connection and returned an HTTP error, which may come from one of its own connections. */
function explainResponse({ flow, flows }: ConnectionQuestion, server: Pod | undefined, context: WhyContext): Answer {
  const exchange = findHttpExchange(flow);
  if (!server || !exchange?.answer) return { steps: [] };

  const { status } = exchange.answer;
  const later = flows.slice(flows.indexOf(flow) + 1);
  const end = later.findIndex(({ client, at }) => client === flow.client || at > flow.at);
  const nested = end < 0 ? later : later.slice(0, end);
  const next = findFailedFlow(nested, ({ client }) => client === server.status?.podIP);
  const proxied = explainProxiedRequest(server, flow, exchange, next, context);
  if (proxied) return proxied;

  const params = { pod: server.metadata.name, status, path: exchange.request.path };
  const text = sentence(next ? 'network.upstreamFails' : 'network.httpError', params);
  const missing = next ? undefined : explainMissingFile(server, exchange, context);
  return withSteps(showResponse(text, server, flow, exchange, context), missing ?? { steps: [], next });
}

/** Explains what happens after any Service has selected an endpoint. */
function explainDelivery(question: ConnectionQuestion, service: Service | undefined, context: WhyContext): Answer {
  const { flow } = question;
  const { ip, port } = flow.server ?? flow.destination;
  const client = question.pod ?? findPodAt(flow.client, context);
  const server = isLoopbackAddress(ip) ? client : findPodAt(ip, context);
  if (flow.stoppedBy === 'Ingress' || flow.stoppedBy === 'Egress') {
    // Allowing a port on which nothing listens would not help.
    const isForwarded = service && server && flow.protocol === 'TCP' && podExists(server, context);
    const closed = isForwarded ? explainClosedPort(server, port, service, context) : undefined;
    if (closed?.cause?.kind === 'wrongPort') return closed;
    const servicePort = flow.server ? flow.destination.port : findOnly(service?.spec.ports ?? [])?.port;
    const peers = { from: { ip: flow.client, pod: client }, to: { ip, pod: server } };
    return explainPolicyDenial({ ...peers, port, protocol: flow.protocol, servicePort }, context);
  }

  if (server && flow.exchanges.at(-1)?.answer?.isNameRejected) return explainServerName(server, flow, context);
  if (isTlsRefused(flow))
    return {
      steps: [],
      cause: { text: sentence('network.noTls', { ip, port }), where: [locateInClient('clientRequest')] },
    };

  if (flow.outcome === 'open') return explainResponse(question, server, context);
  const dropped = explainPacketDrop(flow, context, client?.spec.nodeName);
  if (dropped) return dropped;
  if (server && flow.outcome === 'refused')
    return podExists(server, context) ? explainClosedPort(server, port, service, context) : { steps: [] };

  const host = findDestinationHost(flow, context);
  if (host && flow.outcome === 'refused' && !service) return explainHostPort(host, flow, context);
  if (service && !server && !host) return { steps: [], next: { about: 'service', service } };
  if (server || host || flow.outcome !== 'unreachable') return { steps: [] };

  // A Gateway or an ingress controller that does not work has no address.
  return {
    steps: [step(sentence('network.unknownAddress', { ip }), 'kubectl get services,pods -A -o wide', 'CLUSTER-IP')],
    next: listRouteSymptoms(context).find(
      ({ question }) => question.about === 'route' && question.object.kind === 'Gateway',
    )?.question,
  };
}

/** A loopback address belongs to the client. */
function findDestinationHost({ destination: asked, client }: NetworkFlow, context: WhyContext): HostState | undefined {
  return findHostAt(isLoopbackAddress(asked.ip) ? client : asked.ip, context);
}

function describeForwarding(service: Service, { destination: asked, server, outcome }: NetworkFlow): Step[] {
  if (!server) return [];
  const params = { name: service.metadata.name, port: asked.port, endpoint: `${server.ip}:${server.port}` };
  const link = describeStep(sentence('network.forwards', params), service, `:${server.port}`);
  // If the endpoint refuses the connection, the Service may have the wrong target port.
  return [{ ...link, isHealthy: outcome !== 'refused' }];
}

function explainOutsideClient(host: HostState, ip: string): Answer {
  return {
    steps: [step(sentence('network.notNode', { host: host.name }), 'kubectl get nodes -o wide', 'INTERNAL-IP')],
    cause: { text: sentence('network.notRoutable', { host: host.name, ip }), where: [locateInClient('clientHost')] },
  };
}

export function explainConnection(question: ConnectionQuestion, context: WhyContext): Answer {
  const { flow } = question;
  const { ip, port } = flow.destination;
  const { now, state } = context.cluster;
  const view = createNetworkView(context);
  const isNode = (host: HostState | undefined): host is HostState =>
    host !== undefined && view.nodes().some(({ metadata }) => metadata.name === nodeNameOf(host));
  const source = findHostAt(flow.client, context);
  const target = findDestinationHost(flow, context);
  const addressed = findServiceAt(ip, context);
  if (source && !isNode(source) && flow.outcome === 'timeout' && (addressed?.spec.clusterIP === ip || view.podAt(ip)))
    return explainOutsideClient(source, ip);

  const destination = { ip, port, protocol: flow.protocol, isNode: isNode(target) };
  const rule = findProxyRule(view, undefined, destination, now);
  if (!rule && addressed && !flow.server) return explainServicePort(addressed, flow);

  const service = rule && context.client.list('services').find(({ metadata }) => metadata.uid === rule.uid);
  if (!rule || !service) return explainDelivery(question, question.service, context);

  const clientNode = (question.pod ?? findPodAt(flow.client, context))?.spec.nodeName;
  const entry = isNode(target) ? target : clientNode ? findHostOfNode(state.hosts, clientNode) : source;
  const stale =
    entry?.staleServiceRules &&
    findProxyRule(view, context.cluster.network.serviceRules(nodeNameOf(entry), now), destination, now);
  if (entry?.staleServiceRules && flow.outcome !== 'open' && rule.endpoints.length > 0 && !deepEqual(stale, rule)) {
    const text = sentence('network.staleRules', { name: service.metadata.name, node: nodeNameOf(entry) });
    return {
      steps: [step(text, 'kubectl get pods -n kube-system -o wide', 'NODE')],
      next: { about: 'agent', name: 'kube-proxy', node: nodeNameOf(entry) },
    };
  }

  if (rule.endpoints.length === 0) return { steps: [], next: { about: 'service', service } };
  if (flow.stoppedBy === 'Service' && (rule.internalLocal || rule.externalLocal))
    return explainLocalPolicy(service, flow, rule, entry ? nodeNameOf(entry) : ip);

  return withSteps(describeForwarding(service, flow), explainDelivery(question, service, context));
}
