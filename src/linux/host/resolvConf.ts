// Parses /etc/resolv.conf.
import { isLoopbackAddress } from '#lib/formats/ip.ts';

export interface ResolverConfig {
  servers: readonly string[];
  search: readonly string[];
  /** A name with at least this many dots is first queried as an absolute name. */
  ndots: number;
}

/** Without a nameserver line, the resolver queries localhost. */
export function parseResolvConf(text = ''): ResolverConfig {
  const servers = [...text.matchAll(/^nameserver\s+(\S+)/gm)].flatMap((match) => match.slice(1));
  const search = (/^search\s+(.*)$/m.exec(text)?.[1] ?? '')
    .split(/\s+/)
    .filter((domain) => domain !== '' && domain !== '.');
  return {
    servers: servers.length > 0 ? servers : ['127.0.0.1'],
    search,
    ndots: Number(/ndots:(\d+)/.exec(text)?.[1] ?? 1),
  };
}

export const findLoopbackServer = (text: string | undefined): string | undefined =>
  parseResolvConf(text).servers.find((server) => isLoopbackAddress(server));
