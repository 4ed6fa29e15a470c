// Finds the connection or the DNS lookup that failed among those that a command or a container made.

import { allMachines, workHostOf } from '#cluster/state.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { releaseServer } from '#lib/unsimulated/index.ts';
import type { DnsMessage, DnsQuery } from '#lib/wire/dns.ts';
import type { FlowExchange, NetworkFlow } from '#lib/wire/flow.ts';
import { listTracedCommands } from '../commandLine.ts';
import type { CommandTrace, Question, WhyContext } from '../types.ts';

export const isDnsFlow = ({ protocol, destination, exchanges }: NetworkFlow): boolean =>
  protocol === 'UDP' && (destination.port === 53 || exchanges.some(({ request }) => request.method === 'dns'));

/** The last HTTP request of a connection. The methods of other protocols are in lowercase. */
export const findHttpExchange = ({ exchanges }: NetworkFlow): FlowExchange | undefined =>
  exchanges.findLast(({ request }) => /^[A-Z]+$/.test(request.method));

/** Whether the connection has ended with a TLS handshake that the server has not answered. */
export function isTlsRefused({ exchanges }: NetworkFlow): boolean {
  const last = exchanges.at(-1);
  return last?.request.method === 'tls' && last.answer?.status === 0;
}

const hasFailed = (flow: NetworkFlow): boolean =>
  flow.outcome !== 'open' || isTlsRefused(flow) || (findHttpExchange(flow)?.answer?.status ?? 0) >= 400;

export interface RecordedQuery {
  /** Without the final dot. */
  name: string;
  messages: readonly DnsMessage[];
  flow: NetworkFlow;
}

export const listDnsQueries = (flows: readonly NetworkFlow[], client: string): RecordedQuery[] =>
  flows
    .filter((flow) => flow.client === client && isDnsFlow(flow))
    .flatMap((flow) =>
      flow.exchanges.flatMap(({ request, answer }) => {
        if (request.method !== 'dns' || !request.body) return [];
        const query: DnsQuery = JSON.parse(request.body);
        const messages = flow.outcome === 'open' && answer?.status === 200 ? JSON.parse(answer.body) : [];
        return [{ name: query.name.replace(/\.$/, ''), messages, flow }];
      }),
    );

const isAnswered = ({ messages }: RecordedQuery): boolean => messages.some(({ answers }) => answers.length > 0);

export const isUnknownName = ({ messages }: RecordedQuery): boolean =>
  messages.some(({ status }) => status === 'NXDOMAIN');

/** A resolver tries a name with each search domain, so the name is what all of its queries start with. */
function findFailedName(all: readonly RecordedQuery[]): string | undefined {
  // The nslookup of an old BusyBox ends with a reverse lookup of the DNS server, even if the name has not resolved.
  const forward = all.filter(({ name }) => !name.endsWith('.arpa'));
  const queries = forward.length > 0 ? forward : all;
  const labels = queries.at(-1)?.name.split('.') ?? [];
  const related = queries.filter(({ name }) => name.split('.')[0] === labels[0]);
  if (related.length === 0 || related.some(isAnswered)) return undefined;
  return labels
    .filter((_, i) => related.every(({ name }) => `${name}.`.startsWith(`${labels.slice(0, i + 1).join('.')}.`)))
    .join('.');
}

/** Returns the question for the last thing that failed for these clients. `pods` are those that may no longer exist. */
export function findFailedFlow(
  flows: readonly NetworkFlow[],
  isClient: (flow: NetworkFlow) => boolean,
  pods: readonly Pod[] = [],
): Question | undefined {
  const own = flows.filter(isClient);
  for (const [index, flow] of [...own.entries()].reverse()) {
    const { client } = flow;
    const pod = pods.findLast(({ status }) => status?.podIP === client);
    if (!isDnsFlow(flow)) {
      if (hasFailed(flow)) return { about: 'connection', flow, flows, pod };
      continue;
    }
    // The queries of one lookup follow each other. An earlier lookup may have used the same name.
    const later = own.slice(index + 1).find((each) => each.client === client);
    if (later) continue;
    const start = own.findLastIndex((each) => each.client === client && !isDnsFlow(each));
    const name = findFailedName(listDnsQueries(own.slice(start + 1), client));
    // The queries of a server, such as nginx, are not recorded if they get no response.
    const isSilent = flow.outcome !== 'open' && flow.exchanges.length === 0;
    if (name !== undefined || isSilent) return { about: 'lookup', name: name ?? '', client, flows, pod };
  }
  return undefined;
}

/** The Pods in which a command ran something. A Pod that it created is known only from the responses. */
function listClientPods({ requests }: CommandTrace, { client }: WhyContext): Pod[] {
  const returned: Pod[] = requests.flatMap(({ response: { body } }) => (body?.kind === 'Pod' ? [body] : []));
  return requests.flatMap(({ request: { method, path, body } }) => {
    const [, namespace, entered] =
      /^\/api\/v1\/namespaces\/([^/]+)\/pods(?:\/([^/]+)\/(?:exec|attach))?$/.exec(path) ?? [];
    const name: string | undefined = entered ?? (method === 'POST' ? body?.metadata?.name : undefined);
    if (namespace === undefined || name === undefined) return [];
    const isNamed = ({ metadata, status }: Pod): boolean =>
      metadata.name === name && metadata.namespace === namespace && status?.podIP !== undefined;
    return returned.findLast(isNamed) ?? client.find('pods', name, namespace) ?? [];
  });
}

/** Some clients get an answer, and still fail because the name does not exist in the other search domains. */
function findSearchErrors({ status, flows, output }: CommandTrace, pods: readonly Pod[]): Question | undefined {
  const pod = pods.at(-1);
  const last = flows.findLast(({ client }) => client === pod?.status?.podIP);
  if (!status || !last || !isDnsFlow(last)) return undefined;

  const queries = listDnsQueries(flows, last.client);
  const full = queries.findLast(isAnswered)?.name;
  const missing = queries
    .filter(isUnknownName)
    .find(({ name }) => name.split('.')[0] === full?.split('.')[0] && output.includes(name))?.name;
  return full && missing ? { about: 'searchErrors', full, missing, pod } : undefined;
}

const isProbe = (flow: NetworkFlow): boolean =>
  findHttpExchange(flow)?.request.headers['User-Agent']?.startsWith('kube-probe') === true;

export function findFailedConnection(trace: CommandTrace, context: WhyContext): Question | undefined {
  const { state, port, transport } = context.cluster;
  if (!transport) return undefined;

  // The trace of a container's program has no command line, and starts with a connection of that program.
  if (!trace.command) return findFailedFlow(trace.flows, ({ client }) => client === trace.flows[0]?.client);
  const pods = listClientPods(trace, context);
  const entered = listTracedCommands(trace.command).flatMap(({ login }) => login?.host ?? []);
  const names = [trace.host === 'base' ? workHostOf(state).name : trace.host, ...entered];
  const hosts = allMachines(state).filter(({ name }) => names.includes(name));
  const addresses = [...pods.map(({ status }) => status?.podIP), ...hosts.map(({ facts }) => facts.address)];
  const isApiCall = ({ destination, outcome }: NetworkFlow): boolean =>
    (destination.port === port && outcome === 'open') || (destination.port === 10250 && trace.requests.length > 0);
  const question = findFailedFlow(
    trace.flows,
    (flow) => addresses.includes(flow.client) && !isApiCall(flow) && !isProbe(flow),
    pods,
  );
  if (!question) return findSearchErrors(trace, pods);

  // kubeadm continues with its own version if it cannot look up the latest one.
  return question.about === 'lookup' && question.name === releaseServer ? undefined : question;
}
