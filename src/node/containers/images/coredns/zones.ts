// Helpers for DNS names and for zone arguments in a Corefile. Fully qualified names end with a dot.
import { isIPv4Address } from '#lib/formats/ip.ts';
import type { ServerBlockContext } from './plugin.ts';
import type { CorefileTokenReader } from './tokens.ts';

/** Parses `fallthrough [ZONES]`: the zones whose unanswered queries go to the next plugin. */
export const parseFallthroughZones = (words: CorefileTokenReader): string[] => {
  const zones = words.rest();
  return zones.length > 0 ? zones.map(toFqdn) : ['.'];
};

/** The supported query types. */
export const queryTypes = /^(A|AAAA|ANY|CAA|CNAME|HINFO|HTTPS|MX|NS|PTR|SOA|SRV|SVCB|TXT)$/;

export const toFqdn = (name: string): string => (name.endsWith('.') ? name : `${name}.`).toLowerCase();

export const isWithinZone = (name: string, zone: string): boolean =>
  zone === '.' || name === zone || name.endsWith(`.${zone}`);

/** Returns the longest zone that contains the name. */
export const zoneFor = (name: string, zones: readonly string[]): string | undefined =>
  zones.reduce<string | undefined>(
    (best, zone) => (isWithinZone(name, zone) && zone.length > (best?.length ?? 0) ? zone : best),
    undefined,
  );

/** Converts a CIDR to its reverse zones: `10.96.0.0/16` becomes `96.10.in-addr.arpa.` */
export function reverseZones(network: string): string[] | undefined {
  const [, address = '', length = ''] = /^(.*)\/(\d+)$/.exec(network) ?? [];
  if (!isIPv4Address(address)) return undefined;
  const parts = Math.max(1, Math.ceil(Number(length) / 8));
  const bytes = address.split('.').slice(0, parts).map(Number);
  const count = 2 ** (parts * 8 - Number(length));
  const first = Math.floor((bytes.at(-1) as number) / count) * count;
  return Array.from(
    { length: count },
    (_, i) => `${[...bytes.slice(0, -1), first + i].reverse().join('.')}.in-addr.arpa.`,
  );
}

/** Ignores a transport and a port, like `Host.NormalizeExact` in upstream's plugin/normalize.go. */
function normalizeZone(word: string): string[] {
  const zone = word.replace(/^(dns|tls|quic|grpc|https):\/\/|:\d+$/g, '');
  return reverseZones(zone) ?? [toFqdn(zone)];
}

/** Returns the zones in a plugin's arguments, or its server block's zones if there are none. */
export const zonesFrom = (words: readonly string[], { zones }: ServerBlockContext): readonly string[] =>
  words.length > 0 ? words.flatMap(normalizeZone) : zones;

/** Converts `7.113.0.203.in-addr.arpa.` to `203.0.113.7`. */
export const addressFromReverseName = (name: string): string | undefined =>
  /^(\d+)\.(\d+)\.(\d+)\.(\d+)\.in-addr\.arpa\.$/.exec(name)?.slice(1).reverse().join('.');

export const typeOfAddress = (address: string): 'A' | 'AAAA' => (address.includes(':') ? 'AAAA' : 'A');
