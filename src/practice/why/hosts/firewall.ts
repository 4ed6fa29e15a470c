// Explains packets that a host drops. The cause is the one rule or kernel parameter without which they would arrive.
import { allMachines } from '#cluster/state.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import {
  emptyFilter,
  findPacketDrop,
  type HostState,
  type KernelState,
  listSysctlFiles,
  nodeNameOf,
  readFile,
} from '#linux/host/index.ts';
import { sentence, step } from '../steps.ts';
import type { Answer, WhyContext } from '../types.ts';

const requiredParameters = ['net.ipv4.ip_forward', 'net.bridge.bridge-nf-call-iptables'];

function explainParameter(host: HostState, name: string): Answer {
  const value = host.kernel?.parameters[name];
  const params = { host: host.name, name, value: value ?? '' };
  if (value === undefined) return explainMissingModule(host);
  const path = listSysctlFiles(host).findLast((each) =>
    new RegExp(`^${name}\\s*=\\s*${value}`, 'm').test(readFile(host, each) ?? ''),
  );
  return {
    steps: [step(sentence('hosts.parameter', params), `sysctl ${name}`, `= ${value}`, host.name)],
    cause: {
      text: sentence('hosts.parameterOff', params),
      where: [{ host: host.name, path: path ?? 'sysctl', field: name }],
    },
  };
}

export const explainMissingModule = ({ name: host }: HostState): Answer => ({
  steps: [step(sentence('hosts.noModule', { host }), 'lsmod | grep -c br_netfilter', /^0$/m, host)],
  cause: {
    text: sentence('hosts.moduleMissing', { host }),
    where: [{ host, path: '/etc/modules-load.d', field: 'br_netfilter' }],
  },
});

function explainFilter(
  host: HostState,
  kernel: KernelState,
  passes: (kernel: KernelState) => boolean,
): Answer | undefined {
  const { filter } = kernel;
  if (!filter || !passes({ ...kernel, filter: emptyFilter() })) return undefined;
  const rule = [...filter.first, ...filter.last].find((one) =>
    passes({
      ...kernel,
      filter: {
        ...filter,
        first: filter.first.filter((each) => each !== one),
        last: filter.last.filter((each) => each !== one),
      },
    }),
  );
  const chain =
    rule?.chain ??
    Object.keys(filter.policies).find((name) => {
      const { [name]: _, ...policies } = filter.policies;
      return passes({ ...kernel, filter: { ...filter, policies } });
    });
  const match = [rule?.protocol, rule?.port, rule?.source, rule?.destination].filter(Boolean).join(' ') || '*';
  const params = { host: host.name, chain: chain ?? '', target: rule?.target ?? 'DROP', match };
  return {
    steps: [
      step(
        sentence('hosts.filters', params),
        `sudo iptables -S${chain ? ` ${chain}` : ''}`,
        rule?.target ?? /DROP|REJECT/,
        host.name,
      ),
    ],
    cause: {
      text: sentence(rule ? 'hosts.filterRule' : chain ? 'hosts.filterPolicy' : 'hosts.filterRules', params),
      where: [{ host: host.name, path: 'iptables', field: chain }],
    },
  };
}

/** The packets of a Pod take another path than those of its host, and the Pod may have been deleted. */
function withClientPod(host: HostState, ip: string): HostState {
  const sandbox = { id: '', readyAt: 0, ip };
  const client = { uid: '', namespace: '', name: '', seenAt: 0, containers: {}, since: {}, sandbox };
  return { ...host, pods: { ...host.pods, client } };
}

/** Returns undefined if no host drops the packets. `clientNode` is set if the client is a Pod. */
export function explainPacketDrop(flow: NetworkFlow, { cluster }: WhyContext, clientNode?: string): Answer | undefined {
  const hosts = allMachines(cluster.state).map((host) =>
    nodeNameOf(host) === clientNode ? withClientPod(host, flow.client) : host,
  );
  const sent: NetworkFlow = { ...flow, outcome: 'open' };
  if (!findPacketDrop(hosts, sent)) return undefined;
  for (const host of hosts) {
    const { kernel } = host;
    if (!kernel) continue;
    const passes = (changed: KernelState): boolean =>
      !findPacketDrop(
        hosts.map((each) => (each === host ? { ...host, kernel: changed } : each)),
        sent,
      );
    const parameter = requiredParameters.find((name) =>
      passes({ ...kernel, parameters: { ...kernel.parameters, [name]: '1' } }),
    );
    const answer = parameter ? explainParameter(host, parameter) : explainFilter(host, kernel, passes);
    if (answer) return answer;
  }
  return { steps: [] };
}

/** The same for a TCP connection between two hosts. */
export const explainBlockedPort = (client: string, ip: string, port: number, context: WhyContext): Answer | undefined =>
  explainPacketDrop(
    { at: context.cluster.now, protocol: 'TCP', client, destination: { ip, port }, outcome: 'open', exchanges: [] },
    context,
  );
