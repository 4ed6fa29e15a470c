// HTTP downloads for Helm, with its error messages.
import { toBytes } from '#lib/formats/bytes.ts';
import { statusLine } from '../../kubectl/log.ts';
import type { KubectlEnvironment } from '../call.ts';

type FetchEnvironment = Pick<KubectlEnvironment, 'fetch'>;

/**
 * Describes why a URL is unreachable: a failed DNS lookup for a hostname, or a refused connection for an IP address or
 * localhost.
 */
function formatDialError(url: string): string {
  const { hostname, port, protocol } = new URL(url);
  const isAddress = /^(?:[\d.]+|\[.*\]|localhost)$/.test(hostname);
  if (!isAddress) return `dial tcp: lookup ${hostname}: no such host`;
  return `dial tcp ${hostname.replace('localhost', '127.0.0.1')}:${port || (protocol === 'https:' ? 443 : 80)}: connect: connection refused`;
}

/** Returns the response body. */
export function fetchText(web: FetchEnvironment, url: string): string {
  const response = web.fetch?.(url);
  if (!response || response.error)
    throw new Error(`Get ${JSON.stringify(url)}: ${response?.error ?? formatDialError(url)}`);
  if (response.code !== 200) throw new Error(`failed to fetch ${url} : ${statusLine(response.code)}`);
  return response.text;
}

export const fetchBytes = (web: FetchEnvironment, url: string): Uint8Array => toBytes(fetchText(web, url));

/** Resolves a URL against the repository URL. An absolute URL is returned unchanged. */
export function resolveRepositoryUrl(repository: string, address: string): string {
  if (/^[a-z][a-z0-9+.-]*:/i.test(address)) return address;
  const base = new URL(repository);
  if (!base.pathname.endsWith('/')) base.pathname += '/';
  const found = new URL(address, base);
  found.search = base.search;
  return found.href;
}
