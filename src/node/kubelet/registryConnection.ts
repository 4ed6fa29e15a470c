// The container runtime's connection to an image registry, which depends on the node's resolver and firewall.

import { isPublicAddress } from '#kubernetes/network/internet.ts';
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import { seededInt } from '#lib/sim/index.ts';
import { dialErrorMessages, type NetworkClient } from '#lib/wire/index.ts';
import { type HostState, nodeNameOf, readFile } from '#linux/host/index.ts';
import {
  formatRegistryRequestError,
  inHosts,
  lookUpImage,
  parseResolvConf,
  registryHostOf,
  resolveContainerHostname,
} from '../containers/index.ts';
import type { KubeletContext } from './podSyncContext.ts';

const stubResolver = '127.0.0.53';
const upstreamResolvConf = '/run/systemd/resolve/resolv.conf';

interface RegistryClient {
  host: HostState;
  network: NetworkClient;
  now: number;
}

const serversIn = (host: HostState, path: string): readonly string[] => parseResolvConf(readFile(host, path)).servers;

/** Without a firewall, the internet is always reachable, which saves routing a connection for every pull. */
const dial = ({ host, network, now }: RegistryClient, ip: string, port: number, protocol: 'TCP' | 'UDP'): string =>
  isPublicAddress(ip) && !host.kernel?.filter ? 'open' : network.connect(ip, port, now, protocol).outcome;

/** Returns the error of Go's resolver for one DNS server, or undefined if the server responds. */
function findDnsServerError(client: RegistryClient, server: string): string | undefined {
  const { host, now } = client;
  const isStubRunning = (host.units['systemd-resolved']?.active ?? 'active') === 'active';
  if (server === stubResolver && isStubRunning)
    return serversIn(host, upstreamResolvConf).some((each) => dial(client, each, 53, 'UDP') === 'open')
      ? undefined
      : 'server misbehaving';

  const outcome = dial(client, server, 53, 'UDP');
  if (outcome === 'open') return undefined;

  const source = isLoopbackAddress(server) ? '127.0.0.1' : host.facts.address;
  const port = 32_768 + seededInt(28_232, 'port', source, now);
  return `read udp ${source}:${port}->${server}:53: ${outcome === 'refused' ? 'read: connection refused' : 'i/o timeout'}`;
}

function findLookupError(client: RegistryClient, name: string): string | undefined {
  const servers = serversIn(client.host, '/etc/resolv.conf');
  const errors = servers.map((server) => findDnsServerError(client, server));
  return errors.includes(undefined) ? undefined : `dial tcp: lookup ${name} on ${servers.at(-1)}:53: ${errors.at(-1)}`;
}

/** Resolves a name with the host's /etc/hosts and DNS servers. */
function resolveName({ host, network, now }: RegistryClient, name: string): string | undefined {
  const file = (path: string): string | undefined =>
    readFile(
      host,
      path === '/etc/resolv.conf' && serversIn(host, path).includes(stubResolver) ? upstreamResolvConf : path,
    );
  return resolveContainerHostname({ file, network, ip: host.facts.address }, name, now);
}

function findConnectionError(client: RegistryClient, name: string): string | undefined {
  const { host } = client;
  const pinned = inHosts(readFile(host, '/etc/hosts'), name)?.addresses[0];
  const lookupError = pinned === undefined ? findLookupError(client, name) : undefined;
  if (lookupError !== undefined || (pinned === undefined && !host.kernel?.filter)) return lookupError;

  const ip = resolveName(client, name);
  const outcome = ip === undefined ? 'open' : dial(client, ip, 443, 'TCP');
  if (outcome === 'open') return undefined;

  return `dial tcp ${ip}:443: ${outcome === 'refused' ? 'connect: connection refused' : 'i/o timeout'}`;
}

/** Returns the proxy for a registry, unless NO_PROXY names it or one of its domains. Go ignores an invalid URL. */
function findProxy({ runtimeProxy }: HostState, registry: string): URL | undefined {
  if (!runtimeProxy) return undefined;
  const { url, exceptions } = runtimeProxy;
  const isExempt = (name: string): boolean =>
    name === '*' || name === registry || registry.endsWith(`.${name.replace(/^\*?\./, '')}`);
  const absolute = url.includes('://') ? url : `http://${url}`;
  return exceptions.some(isExempt) || !URL.canParse(absolute) ? undefined : new URL(absolute);
}

/** A proxy that accepts the connection is assumed to forward it. */
function findProxyError(client: RegistryClient, { hostname, port, protocol }: URL): string | undefined {
  const ip = resolveName(client, hostname);
  const server = serversIn(client.host, '/etc/resolv.conf').at(-1);
  if (ip === undefined)
    return `proxyconnect tcp: ${findLookupError(client, hostname) ?? `dial tcp: lookup ${hostname} on ${server}:53: no such host`}`;
  const number = Number(port || (protocol === 'https:' ? 443 : 80));
  const { outcome } = client.network.connect(ip, number, client.now);
  return outcome === 'open' ? undefined : `proxyconnect tcp: dial tcp ${ip}:${number}: ${dialErrorMessages[outcome]}`;
}

/** Like `lookUpImage`, but fails if the host cannot connect to the image's registry. */
export function resolveImageFromHost(
  host: HostState,
  reference: string,
  { network, now }: Pick<KubeletContext, 'network' | 'now'>,
): ReturnType<typeof lookUpImage> {
  const image = lookUpImage(reference);
  const client = network?.(undefined, host.facts.address, nodeNameOf(host));
  if ('invalid' in image || !client) return image;

  const registry = registryHostOf(image.name);
  const proxy = findProxy(host, registry);
  const runtime = { host, network: client.unseen ?? client, now };
  const cause = proxy ? findProxyError(runtime, proxy) : findConnectionError(runtime, registry);
  return cause === undefined ? image : { name: image.name, error: formatRegistryRequestError(image.name, cause) };
}
