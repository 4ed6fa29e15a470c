// The simulated internet: its DNS servers, and a home page that all external hosts serve for connectivity tests.
import { isKnownSite, releaseServer } from '#lib/unsimulated/index.ts';
import type { DnsMessage, DnsQuery, ResourceRecord } from '#lib/wire/dns.ts';
import type { PortListener, WebRequest, WebResponse } from '#lib/wire/index.ts';

interface Internet {
  pages: ExternalPageLookup;
  /** Whether an ExternalName Service refers to this fully qualified name, which makes it that of an external server. */
  isAliasTarget(name: string): boolean;
}

const size = 512;
const resolvableName =
  /^([a-z0-9-]+\.)+(com|org|net|info|io|dev|edu|gov|int|app|ai|cloud|ch|cn|co|de|es|eu|fr|jp|ly|me|nl|pl|sh|uk|us|local\.test)\.$/;

/** Guides give such names to Ingresses and routes. On the real internet, only the domain and `www` have an address. */
const exampleSubdomain = /^(?!www\.example\.\w+\.$).+\.example\.(com|org|net)\.$/;

/** External names resolve to addresses in a range reserved for documentation. */
function resolveExternalName(name: string, type: string, { isAliasTarget }: Internet): DnsMessage {
  const isMadeUp = exampleSubdomain.test(name) && !isAliasTarget(name);
  if (!resolvableName.test(name) || isMadeUp || name === `${releaseServer}.`)
    return { status: 'NXDOMAIN', recursive: true, answers: [], size };
  const hash = [...name.slice(0, -1)].reduce((sum, c) => (sum * 31 + c.charCodeAt(0)) >>> 0, 7);
  const answers: ResourceRecord[] =
    type === 'A' ? [{ name, ttl: 300, type, data: `203.0.113.${(hash % 250) + 1}` }] : [];
  return { status: 'NOERROR', recursive: true, answers, size };
}

const dnsServer = (internet: Internet): PortListener => ({
  converse({ method, body = '' }: WebRequest) {
    if (method !== 'dns') return { status: 0, body: '' };
    const { name, types } = JSON.parse(body) as DnsQuery;
    return {
      status: 200,
      body: JSON.stringify(types.map((type) => resolveExternalName(name.toLowerCase(), type, internet))),
    };
  },
});

const disclaimer = 'This response is from the simulated internet, not from your cluster.';
const homePage = `<!doctype html><html><head><title>Simulated internet</title></head><body><h1>${disclaimer}</h1></body></html>\n`;

function serveDefaultPage(host: string, path: string): WebResponse {
  if (/^\/(\?|$)/.test(path)) return { status: 200, body: homePage };
  return { status: 404, body: isKnownSite(host) ? '404: Not Found' : `404: Not Found. ${disclaimer}\n` };
}

/** Returns the response for an external URL; undefined if nothing is known about it. */
export type ExternalPageLookup = (address: string) => WebResponse | undefined;

const webServer = (pages: ExternalPageLookup): PortListener => ({
  respond: ({ tls, headers, path }) =>
    pages(`${tls ? 'https' : 'http'}://${headers.Host ?? ''}${path}`) ?? serveDefaultPage(headers.Host ?? '', path),
});

const privateBlocks = /^(10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|127\.)/;
export const isPublicAddress = (ip: string): boolean => !privateBlocks.test(ip);

/** Returns the listener on a port of any external host. */
export function findExternalListener(port: number, internet: Internet): PortListener | undefined {
  if (port === 53) return dnsServer(internet);
  return port === 80 || port === 443 ? webServer(internet.pages) : undefined;
}
