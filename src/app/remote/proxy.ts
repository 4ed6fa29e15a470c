// Chooses the proxy for an API server from the kubeconfig or the environment (upstream: clientcmd and
// x/net/http/httpproxy).

import { BlockList, isIP } from 'node:net';
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import { SessionError } from '#practice/session/index.ts';

type Environment = Readonly<Record<string, string | undefined>>;

const schemes = ['http:', 'https:', 'socks5:'];

const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[|\]$/g, '');

function isInCidr(host: string, cidr: string): boolean {
  const [network = '', length = ''] = cidr.split('/');
  const version = isIP(network);
  if (version === 0 || isIP(host) !== version || !/^\d+$/.test(length) || Number(length) > (version === 4 ? 32 : 128))
    return false;
  const family = version === 4 ? 'ipv4' : 'ipv6';
  const block = new BlockList();
  block.addSubnet(network, Number(length), family);
  return block.check(host, family);
}

/**
 * Whether an entry of NO_PROXY covers the server: `*`, a CIDR block, an IP address or a domain, each with an optional
 * port.
 */
function isExcludedBy(entry: string, server: URL): boolean {
  const host = hostOf(server);
  if (entry === '*') return true;
  if (entry.includes('/')) return isInCidr(host, entry);
  const [, name = entry, port] = /^\[(.*)\](?::(\d+))?$/.exec(entry) ?? /^([^:]*):(\d+)$/.exec(entry) ?? [];
  if (port !== undefined && port !== (server.port || (server.protocol === 'https:' ? '443' : '80'))) return false;
  const domain = name.replace(/^\*(?=\.)/, '');
  return domain.startsWith('.') ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
}

function proxyFromEnvironment(server: URL, env: Environment): string | undefined {
  const proxy = server.protocol === 'https:' ? env.HTTPS_PROXY || env.https_proxy : env.HTTP_PROXY || env.http_proxy;
  if (!proxy || hostOf(server) === 'localhost' || isLoopbackAddress(hostOf(server))) return undefined;
  const exclusions = (env.NO_PROXY || env.no_proxy || '').split(',').map((entry) => entry.trim().toLowerCase());
  if (exclusions.some((entry) => entry !== '' && isExcludedBy(entry, server))) return undefined;
  return proxy.includes('://') ? proxy.replace(/^socks5h:/, 'socks5:') : `http://${proxy}`;
}

/** `proxyUrl` is the cluster's `proxy-url`, which takes precedence over the environment. */
export function chooseProxy(server: URL, proxyUrl: string | undefined, env: Environment): string | undefined {
  const proxy = proxyUrl || proxyFromEnvironment(server, env);
  if (proxy === undefined) return undefined;
  if (!URL.canParse(proxy)) throw new SessionError(`invalid proxy address ${JSON.stringify(proxy)}`);
  const { protocol } = new URL(proxy);
  if (!schemes.includes(protocol))
    throw new SessionError(
      `invalid proxy address: unsupported scheme ${JSON.stringify(protocol.slice(0, -1))}, must be http, https, or socks5`,
    );
  return proxy;
}
