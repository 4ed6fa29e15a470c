// Simulates the CNI plugins that set up a Pod's network: each allocates an IP address from the node's range or reports
// an error.
import { blocksOf, claimBlock } from '#kubernetes/addons/calico/ipam.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Client, Credential } from '#kubernetes/client/index.ts';
import { formatIpAddress, networkOf, parseIpPrefix } from '#lib/formats/ip.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { decodeJwtClaims } from '#lib/pki/jwt.ts';
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { fileAt, type HostState, nodeNameOf, readFile } from '#linux/host/index.ts';
import { getActiveCniConfigPath } from '../runtime/index.ts';
import { ifReachable, type KubeletContext } from './podSyncContext.ts';

/** An error reported by a CNI plugin. */
class PluginError extends Error {}

interface CniRequest {
  host: HostState;
  context: KubeletContext;
  /** The plugin's entry in the CNI configuration. */
  config: Json;
}

/**
 * The next free address in a range after the one that was last assigned, so that a recreated Pod gets a new address. By
 * default, the first two addresses and the last one are reserved, as on a bridge network.
 */
function findFreeAddress(
  host: HostState,
  range: string | undefined,
  reserved = { first: 2, last: 1 },
): string | undefined {
  const prefix = parseIpPrefix(String(range ?? ''));
  if (!prefix) return undefined;

  const taken = new Set(Object.values(host.pods).map((pod) => pod.sandbox?.ip));
  const { bits } = networkOf(prefix);
  const count = 2 ** (32 - prefix.length) - reserved.first - reserved.last;
  const last = parseIpPrefix(`${host.lastPodAddress}/32`);
  const next = last ? Number(last.bits - bits) + 1 - reserved.first : 0;
  const start = next > 0 && next < count ? next : 0;
  for (let i = 0; i < count; i++) {
    const address = formatIpAddress({ ...prefix, bits: bits + BigInt(reserved.first + ((start + i) % count)) });
    if (!taken.has(address)) return address;
  }

  return undefined;
}

function allocateFromRange(host: HostState, range: string): string {
  const address = findFreeAddress(host, range);
  if (!address)
    throw new PluginError(`failed to allocate for range 0: no IP addresses available in range set: ${range}`);
  return address;
}

const bridge = ({ host, config: { ipam } }: CniRequest): string =>
  allocateFromRange(host, ipam?.ranges?.[0]?.[0]?.subnet ?? ipam?.subnet ?? '');

function flannel({ host }: CniRequest): string {
  const path = '/run/flannel/subnet.env';
  const subnet = /^FLANNEL_SUBNET=(\S+)/m.exec(readFile(host, path) ?? '')?.[1];
  if (subnet === undefined)
    throw new PluginError(`loadFlannelSubnetEnv failed: open ${path}: no such file or directory`);
  return allocateFromRange(host, subnet);
}

/**
 * The ServiceAccount identity in the plugin's kubeconfig, written by the plugin's agent. The user name is empty if the
 * token is malformed.
 */
function accountIn(kubeconfig: string | undefined): Credential {
  const [, token = ''] = /^ *token: (\S+)/m.exec(kubeconfig ?? '') ?? [];
  return {
    kind: 'component',
    user: String(decodeJwtClaims(token)?.sub ?? ''),
    groups: ['system:serviceaccounts', 'system:authenticated'],
  };
}

function checkDatastoreAccess(client: Client): void {
  try {
    client.find('clusterinformations.crd.projectcalico.org', 'default');
  } catch (error) {
    if (!(error instanceof ApiError) || error.code !== 403) throw error;
    throw new PluginError(`error getting ClusterInformation: connection is unauthorized: ${error.message}`);
  }
}

/** Calico reads the node's address blocks from the API, and claims another block when they are exhausted. */
function calico({ host, context, config }: CniRequest): string {
  const nodename = '/var/lib/calico/nodename';
  if (!fileAt(host, nodename))
    throw new PluginError(
      `stat ${nodename}: no such file or directory: check that the calico/node container is running and has mounted /var/lib/calico/`,
    );

  const client = context.as?.(accountIn(readFile(host, String(config.kubernetes?.kubeconfig ?? '')))) ?? context.client;
  ifReachable(() => checkDatastoreAccess(client));

  const known = ifReachable(() => blocksOf(client, nodeNameOf(host)));
  if (!known) throw new PluginError('error getting ClusterInformation: connection is unauthorized: Unauthorized');

  const free = (block: string | undefined): string | undefined => findFreeAddress(host, block, { first: 1, last: 0 });
  const address = known.map(free).find(Boolean) ?? free(ifReachable(() => claimBlock(client, nodeNameOf(host))));
  if (!address) throw new PluginError('failed to request IPv4 addresses: no configured Calico pools');

  return address;
}

/**
 * Nodes partition the Weave network. Each node's subnet is derived from its IP address, so that subnets do not overlap.
 */
function weave({ host }: CniRequest): string {
  const [, , rack = 0, machine = 0] = host.facts.address.split('.').map(Number);
  return allocateFromRange(host, `10.${32 + (rack % 16)}.${machine}.0/24`);
}

const plugins: Readonly<Record<string, (request: CniRequest) => string>> = {
  bridge,
  flannel,
  calico,
  'weave-net': weave,
};

const missingPluginError = (type: string, prefix = ''): PluginError =>
  new PluginError(`${prefix}failed to find plugin ${JSON.stringify(type)} in path [/opt/cni/bin]`);

/** Throws unless the plugin is installed, along with the plugins that it runs. */
function requireBinaries(host: HostState, { type, ipam, delegate }: Json): void {
  const requireBinary = (name: string | undefined, prefix?: string): void => {
    if (name && !fileAt(host, `/opt/cni/bin/${name}`)) throw missingPluginError(name, prefix);
  };
  requireBinary(type);
  if (type !== 'flannel') requireBinary(ipam?.type);
  else
    for (const name of [delegate?.type ?? 'bridge', ipam?.type ?? 'host-local'])
      requireBinary(name, 'failed to delegate add: ');
}

function allocateAddress(request: CniRequest): string {
  const plugin = getOwn(plugins, request.config.type);
  if (!plugin)
    throw new PluginError(
      formatLimitNotice(`a network of the type ${request.config.type}`, 'Use bridge, flannel or calico.').trimEnd(),
    );
  return plugin(request);
}

/** Runs the configured CNI plugins. Returns the Pod's IP address, or the runtime's error message. */
export function setUpPodNetwork(host: HostState, context: KubeletContext): { ip: string } | { error: string } {
  // Hollow nodes have no CNI plugins.
  if (host.runtime === 'hollow')
    return {
      ip: findFreeAddress(host, ifReachable(() => context.client.find('nodes', nodeNameOf(host)))?.spec?.podCIDR) ?? '',
    };
  const configuration = JSON.parse(readFile(host, getActiveCniConfigPath(host, context.now) ?? '') ?? '{}');
  const [main, ...chained]: Json[] = configuration.plugins ?? [configuration];
  let ip = '';
  for (const config of [{ type: 'loopback' }, main, ...chained]) {
    try {
      requireBinaries(host, config);
      if (config === main) ip = allocateAddress({ host, context, config });
    } catch (error) {
      if (!(error instanceof PluginError)) throw error;
      return { error: `plugin type=${JSON.stringify(config.type)} failed (add): ${error.message}` };
    }
  }
  return { ip };
}
