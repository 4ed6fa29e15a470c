// The simulated internet: its DNS servers, and a home page that all external hosts serve for connectivity tests.
import { releaseServer } from '#lib/unsimulated/index.ts';
import type { DnsMessage, DnsQuery, ResourceRecord } from '#lib/wire/dns.ts';
import type { PortListener, WebRequest, WebResponse } from '#lib/wire/index.ts';

const size = 512;
const resolvableName =
  /^([a-z0-9-]+\.)+(com|org|net|info|io|dev|edu|gov|int|app|ai|cloud|ch|cn|co|de|es|eu|fr|jp|ly|me|nl|pl|sh|uk|us|local\.test)\.$/;

/** External names resolve to addresses in a range reserved for documentation. */
function resolveExternalName(name: string, type: string): DnsMessage {
  if (!resolvableName.test(name) || name === `${releaseServer}.`)
    return { status: 'NXDOMAIN', recursive: true, answers: [], size };
  const hash = [...name.slice(0, -1)].reduce((sum, c) => (sum * 31 + c.charCodeAt(0)) >>> 0, 7);
  const answers: ResourceRecord[] =
    type === 'A' ? [{ name, ttl: 300, type, data: `203.0.113.${(hash % 250) + 1}` }] : [];
  return { status: 'NOERROR', recursive: true, answers, size };
}

const dnsServer: PortListener = {
  converse({ method, body = '' }: WebRequest) {
    if (method !== 'dns') return { status: 0, body: '' };
    const { name, types } = JSON.parse(body) as DnsQuery;
    return { status: 200, body: JSON.stringify(types.map((type) => resolveExternalName(name.toLowerCase(), type))) };
  },
};

const homePage = '<!doctype html><html><head><title>Example</title></head><body><h1>It works</h1></body></html>\n';

/** Returns the response for an external URL; undefined if nothing is known about it. */
export type ExternalPageLookup = (address: string) => WebResponse | undefined;

const webServer = (pages: ExternalPageLookup): PortListener => ({
  respond: ({ tls, headers, path }) =>
    pages(`${tls ? 'https' : 'http'}://${headers.Host ?? ''}${path}`) ??
    (/^\/(\?|$)/.test(path) ? { status: 200, body: homePage } : { status: 404, body: '404: Not Found' }),
});

const privateBlocks = /^(10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|127\.)/;
export const isPublicAddress = (ip: string): boolean => !privateBlocks.test(ip);

/** Returns the listener on a port of any external host. */
export const findExternalListener = (port: number, pages: ExternalPageLookup): PortListener | undefined =>
  port === 53 ? dnsServer : port === 80 || port === 443 ? webServer(pages) : undefined;
