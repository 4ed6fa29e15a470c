// The health, ready and prometheus plugins, which serve CoreDNS's status over HTTP.
import { parseGoDuration } from '#lib/go/duration.ts';
import { type CoreDnsPluginSetup, type PluginHttpEndpoint, serviceCatalogOf } from '../plugin.ts';
import type { CorefileTokenReader } from '../tokens.ts';

/** Parses the port from an address such as `:8080` or `localhost:9153`. */
function parsePort(address: string): number {
  const port = /^[^:]*:(\d+)$/.exec(address)?.[1];
  if (port === undefined) throw new Error(`address ${address}: missing port in address`);
  return Number(port);
}

function parseListenAddress(reader: CorefileTokenReader, defaultAddress: string): string {
  reader.next();
  const [address = defaultAddress, ...more] = reader.rest();
  if (more.length > 0) throw reader.argumentError();
  return address;
}

export const health: CoreDnsPluginSetup = (reader) => {
  const address = parseListenAddress(reader, ':8080');
  let lameduck = 0;
  while (reader.nextProperty()) {
    if (reader.word !== 'lameduck') throw reader.argumentError();
    const [span] = reader.rest();
    if (span === undefined) throw reader.argumentError();
    lameduck = parseGoDuration(span);
  }
  return { lameduck, page: { port: parsePort(address), path: '/health', answer: () => ({ status: 200, body: 'OK' }) } };
};

/** The kubernetes plugin is ready once it has synced with the API. */
export const ready: CoreDnsPluginSetup = (reader, { plugins }) => {
  const waits = plugins.includes('kubernetes');
  const answer: PluginHttpEndpoint['answer'] = (start) =>
    waits && !serviceCatalogOf(start) ? { status: 503, body: 'kubernetes' } : { status: 200, body: 'OK' };
  return { page: { port: parsePort(parseListenAddress(reader, ':8181')), path: '/ready', answer } };
};

const gauge = (name: string, help: string, lines: readonly string[]): string =>
  [`# HELP ${name} ${help}`, `# TYPE ${name} gauge`, ...lines].map((line) => `${line}\n`).join('');

export const prometheus: CoreDnsPluginSetup = (reader, site) => {
  const port = parsePort(parseListenAddress(reader, 'localhost:9153'));
  const own = `server="dns://:${site.port}"`;
  const zones = site.zones.flatMap((zone) =>
    site.plugins.map((name) => `coredns_plugin_enabled{name="${name}",${own},view="",zone="${zone}"} 1`),
  );
  const text = gauge(
    'coredns_plugin_enabled',
    'A metric that indicates whether a plugin is enabled on per server and zone basis.',
    zones,
  );
  return { page: { port, path: '/metrics', answer: () => ({ status: 200, body: text }) } };
};
