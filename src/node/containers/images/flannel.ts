// The flannel images: the Pod network daemon and the CNI plugin that it installs on each node.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { ConfigFileError, readRequired, tryLoad, wrapError } from '#kubernetes/componentconfig/errors.ts';
import { unmarshalJson } from '#kubernetes/componentconfig/json.ts';
import { formatIpPrefix, networkOf, parseIpPrefix, prefixContains } from '#lib/formats/ip.ts';
import type { DeclaredConfig, DeclaredFlags } from '#lib/settings/index.ts';
import { executableFile } from '#linux/host/index.ts';
import { syncCommand } from '#linux/shell/index.ts';
import type { ContainerProgram, ContainerStartContext, ProgramLogLine } from '../program.ts';
import { createServingProgram } from '../serving.ts';
import { failWithMessage } from '../shell/tools/common.ts';
import { defineAddonProgram } from './declaredSettings.ts';
import type { Image } from './image.ts';
import { createInClusterClient } from './kubectl/connect.ts';
import { formatKlogPrefix } from './timestamps.ts';

const tags = /^v0\.\d+\.\d+(-(amd64|arm64))?$/;
const bridgeFilter = '/proc/sys/net/bridge/bridge-nf-call-iptables';
const subnetFile = '/run/flannel/subnet.env';

/** Time in ms after start at which flanneld has acquired its subnet. */
const startsIn = 1_200;

/** Fetches this Pod's Node from the API server, or returns the error message. */
function fetchNode({ env, network, file, ...start }: ContainerStartContext): KubeObject | string {
  const { POD_NAMESPACE: namespace = '', POD_NAME: name = '' } = env;
  const client = createInClusterClient(
    { start: { ...start, env, network, file }, clock: start.at, textOf: file, network: () => network },
    env,
    'flanneld',
  );
  const pod = `pods/${name}`;
  const formatError = (reason: string): string =>
    `Failed to create SubnetManager: error retrieving pod spec for '${namespace}/${name}': ${reason}`;
  if (!client)
    return formatError(
      `Get "https://${env.KUBERNETES_SERVICE_HOST}:443/api/v1/namespaces/${namespace}/${pod}": dial tcp ${env.KUBERNETES_SERVICE_HOST}:443: i/o timeout`,
    );
  try {
    return client.get('nodes', client.get('pods', name, namespace).spec.nodeName ?? '');
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return formatError(error.message);
  }
}

const netConfStructs = {
  Config: {
    Network: 'string',
    IPv6Network: 'string',
    EnableIPv4: 'bool',
    EnableIPv6: 'bool',
    EnableNFTables: 'bool',
    SubnetLen: 'uint',
    SubnetMin: 'string',
    SubnetMax: 'string',
    Backend: 'subnet.Backend',
  },
  Backend: { Type: 'string', VNI: 'int', Port: 'int', MTU: 'int', GBP: 'bool', DirectRouting: 'bool' },
};

const backendTypes = ['alloc', 'extension', 'host-gw', 'ipip', 'ipsec', 'tencent-vpc', 'udp', 'vxlan', 'wireguard'];

type FlannelFlags = DeclaredFlags<'flanneld'>;

function readNetConf({ file }: ContainerStartContext, flags: FlannelFlags): DeclaredConfig<'flanneld'> {
  const path = flags.get('net-config-path') ?? '/etc/kube-flannel/net-conf.json';
  const text = wrapError('failed to read net conf', () => readRequired(file, path));
  return wrapError('error parsing subnet config', () => {
    const config = unmarshalJson(text, 'subnet.Config', netConfStructs);
    const { Network: network } = config;
    if (network && !parseIpPrefix(network)) throw new ConfigFileError(`invalid CIDR address: ${network}`);
    return config;
  });
}

interface SubnetLease {
  network: string;
  subnet: string;
}

/** Returns this node's subnet, or the error message that flanneld exits with. */
function acquireLease(start: ContainerStartContext, flags: FlannelFlags): SubnetLease | string {
  if (start.file(bridgeFilter) === undefined)
    return `Failed to check br_netfilter: stat ${bridgeFilter}: no such file or directory`;
  const node = fetchNode(start);
  if (typeof node === 'string') return node;

  const { value: config, error } = tryLoad(() => readNetConf(start, flags));
  if (error !== undefined) return `Failed to create SubnetManager: ${error}`;

  const { Network: network = '', Backend: { Type: backend = '' } = { Type: 'udp' } } = config;
  const device = flags.get('iface');
  if (
    device !== undefined &&
    !start.links?.().some(({ name, inet }) => name === device || inet?.startsWith(`${device}/`))
  )
    return 'Failed to find interface to use that matches the interfaces and/or regexes provided';

  if (!backendTypes.includes(backend.toLowerCase()))
    return `Error fetching backend: unknown backend type: ${backend.toLowerCase()}`;
  const podCIDR: string | undefined = node.spec.podCIDR;
  const refused = (reason: string): string => `Error registering network: failed to acquire lease: ${reason}`;
  const whole = parseIpPrefix(network);
  const own = parseIpPrefix(podCIDR ?? '');
  if (!podCIDR || !own) return refused(`node ${JSON.stringify(node.metadata.name)} pod cidr not assigned`);
  if (whole && prefixContains(whole, own))
    return { network, subnet: formatIpPrefix({ ...networkOf(own), bits: networkOf(own).bits + 1n }) };

  return refused(
    `subnet ${JSON.stringify(network)} specified in the flannel net config doesn't contain ${JSON.stringify(podCIDR)} PodCIDR of the ${JSON.stringify(node.metadata.name)} node`,
  );
}

const toLogLines = (
  start: ContainerStartContext,
  entries: readonly (readonly [after: number, place: string, text: string])[],
): ProgramLogLine[] =>
  entries.map(([after, place, text]) => ({
    at: start.at + after,
    stream: 'stderr',
    text: `${formatKlogPrefix(start.at + after, place, /^(Failed|Error)/.test(text) ? 'E' : 'I')} ${text}`,
  }));

const initialLog = [
  [60, 'kube.go:139', 'Waiting 10m0s for node controller to sync'],
  [61, 'kube.go:537', 'Starting kube subnet manager'],
] as const;

const setupLog = ({ ip }: ContainerStartContext) =>
  [
    [1_060, 'kube.go:163', 'Node controller sync successful'],
    [1_061, 'main.go:258', 'Installing signal handlers'],
    [1_062, 'main.go:540', 'Found network config - Backend type: vxlan'],
    [1_063, 'match.go:269', `Using interface with name eth0 and address ${ip}`],
    [1_064, 'vxlan.go:128', 'VXLAN config: VNI=1 Port=0 GBP=false Learning=false DirectRouting=false'],
  ] as const;

const readyLog = [
  [1_180, 'main.go:481', `Wrote subnet file to ${subnetFile}`],
  [1_181, 'main.go:488', 'Running backend.'],
] as const;

const health = (path: string) =>
  /^\/(healthz|readyz)$/.test(path) ? { status: 200, body: 'OK' } : { status: 404, body: '404 page not found\n' };

function run(start: ContainerStartContext, flags: FlannelFlags): ContainerProgram {
  // A process that has already run past startup has its lease.
  const leased = (start.past?.until ?? 0) >= start.at + startsIn ? undefined : acquireLease(start, flags);
  const isFailing = typeof leased === 'string';
  const lines = toLogLines(start, [
    ...initialLog,
    ...(isFailing ? [[1_070, 'main.go:384', leased] as const] : [...setupLog(start), ...readyLog]),
  ]);
  const port = Number(flags.get('healthz-port') ?? 0);
  const program = createServingProgram(start, {
    component: 'flannel',
    ports: port && !isFailing ? [port] : [],
    startsIn,
    stopsIn: 100,
    respond: (_, path) => health(path),
  });
  if (isFailing)
    return {
      ...program,
      ending: { at: start.at + 1_080, code: 1 },
      logs: (until) => lines.filter(({ at }) => at <= until),
    };

  const text =
    leased &&
    `FLANNEL_NETWORK=${leased.network}\nFLANNEL_SUBNET=${leased.subnet}\nFLANNEL_MTU=1450\nFLANNEL_IPMASQ=true\n`;
  return {
    ...program,
    logs: (until) => lines.filter(({ at }) => at <= until),
    changes: (until) =>
      text && until >= start.at + startsIn ? [{ at: start.at + startsIn, path: subnetFile, text }] : [],
    provides: start.at + startsIn,
  };
}

const flanneld = defineAddonProgram('flanneld', run, (start, flags) => tryLoad(() => readNetConf(start, flags)).value);

/** Copies the CNI configuration: `install-conf FROM TO`. */
const installConf = syncCommand((call) => {
  const [from = '', to = ''] = call.args;
  const { files } = call.shell.machine;
  if (!files.stat(from))
    return failWithMessage(call, `failed to open source file ${from}: open ${from}: no such file or directory`);
  files.write(to, files.read(from));
  return 0;
});

export const flannel: Image = {
  repositories: {
    'ghcr.io/flannel-io/flannel': { tags, megabytes: 32 },
    'flannel/flannel': { tags, megabytes: 32 },
    'quay.io/coreos/flannel': { tags, megabytes: 20 },
  },
  system: 'alpine',
  entrypoint: ['/opt/bin/flanneld'],
  idle: [7, 18],
  programs: { '/opt/bin/flanneld': flanneld, flanneld },
  commands: { '/opt/bin/install-conf': installConf, 'install-conf': installConf },
};

export const flannelCniPlugin: Image = {
  repositories: {
    'ghcr.io/flannel-io/flannel-cni-plugin': { tags: /^v1\.\d+\.\d+-flannel\d+$/, megabytes: 4.6 },
    'flannel/flannel-cni-plugin': { tags: /^v1\.\d+\.\d+(-flannel\d+)?$/, megabytes: 4.6 },
  },
  system: 'alpine',
  command: ['sh'],
  files: { '/flannel': executableFile('flannel').text },
};
