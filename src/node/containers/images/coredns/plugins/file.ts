// The file plugin: serves a zone from a zone file.
import type { DnsMessage, ResourceRecord } from '#lib/wire/dns.ts';
import type { CoreDnsPluginSetup, CoreDnsRequest } from '../plugin.ts';
import { isWithinZone, parseFallthroughZones, toFqdn, zoneFor, zonesFrom } from '../zones.ts';

const units: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400, w: 604_800 };

/** Parses a TTL such as `3600`, `1h` or `1h30m` into seconds. */
const parseTtl = (text: string): number =>
  [...text.toLowerCase().matchAll(/(\d+)([smhdw]?)/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (units[unit] as number),
    0,
  );

/** Record types whose data ends with a name. A relative name there is resolved against the origin. */
const typesWithTargetName = /^(CNAME|DNAME|MX|NS|PTR|SRV)$/;

/** Splits a zone file into logical lines, removing comments and joining parenthesized lines. */
const splitLogicalLines = (text: string): string[] =>
  text
    .replace(/"[^"]*"|;.*/g, (found) => (found.startsWith(';') ? '' : found))
    .replace(/\([^)]*\)/g, (found) => found.slice(1, -1).replace(/\s+/g, ' '))
    .split('\n')
    .filter((line) => line.trim() !== '');

function parseZoneFile(text: string, zone: string): ResourceRecord[] {
  let origin = zone;
  let ttl = 3600;
  let owner = zone;
  const absolute = (name: string): string =>
    name === '@' ? origin : name.endsWith('.') ? name.toLowerCase() : toFqdn(`${name}.${origin}`);
  return splitLogicalLines(text).flatMap((line): ResourceRecord[] => {
    const words = line.trim().split(/\s+/);
    if (words[0] === '$ORIGIN') origin = toFqdn(words[1] ?? '');
    if (words[0] === '$TTL') ttl = parseTtl(words[1] ?? '');
    if (line.startsWith('$')) return [];

    if (!/^\s/.test(line)) owner = absolute(words.shift() ?? '');
    let own = ttl;
    for (let [word] = words; word && /^(\d+[smhdw]?)+$|^IN$/i.test(word); [word] = words) {
      words.shift();
      if (!/^IN$/i.test(word)) own = parseTtl(word);
    }

    const type = (words.shift() ?? '').toUpperCase();
    if (type === 'SOA')
      words.splice(
        0,
        7,
        ...words.slice(0, 2).map(absolute),
        ...words.slice(2, 7).map((word, i) => String(i === 0 ? word : parseTtl(word))),
      );
    else if (typesWithTargetName.test(type)) words.push(absolute(words.pop() ?? ''));

    return [{ name: owner, ttl: own, type, data: words.join(' ') }];
  });
}

interface Zone {
  name: string;
  records: readonly ResourceRecord[];
  authority: ResourceRecord;
}

/** Returns the records for a name, falling back to a matching wildcard. */
function recordsOf({ name: zone, records }: Zone, name: string): readonly ResourceRecord[] | undefined {
  const own = records.filter((record) => record.name === name);
  if (own.length > 0) return own;
  // A name with only subdomains exists but has no records (an empty non-terminal).
  if (records.some((record) => isWithinZone(record.name, name))) return [];
  for (let above = name; above !== zone && above.includes('.');) {
    above = above.slice(above.indexOf('.') + 1);
    const any = records.filter((record) => record.name === `*.${above}`);
    if (any.length > 0) return any.map((record) => ({ ...record, name }));
  }
  return undefined;
}

function answerFromZone(zone: Zone, { name, type, resolve }: CoreDnsRequest): DnsMessage {
  const message = { authoritative: true, answers: [] } as const;
  const known = recordsOf(zone, name);
  if (!known) return { ...message, status: 'NXDOMAIN', authority: [zone.authority] };
  const alias = known.find((record) => record.type === 'CNAME' && type !== 'CNAME');
  const answers = alias
    ? [alias, ...resolve(alias.data).answers]
    : known.filter((record) => record.type === type || type === 'ANY');
  const servers = zone.records.filter((record) => record.type === 'NS' && record.name === zone.name);
  return { ...message, status: 'NOERROR', answers, authority: answers.length > 0 ? servers : [zone.authority] };
}

export const file: CoreDnsPluginSetup = (words, site) => {
  const zones: Zone[] = [];
  const fallthroughZones: string[] = [];
  while (words.next()) {
    if (!words.nextArgument()) throw words.argumentError();
    const path = words.word;
    const names = zonesFrom(words.rest(), site);
    const text = site.file(path);
    if (text === undefined)
      site.warn(`plugin/file: Failed to open "open ${path}: no such file or directory": trying resolve in 1m0s`);
    else
      for (const name of names) {
        const records = parseZoneFile(text, name);
        const authority = records.find(({ type }) => type === 'SOA');
        if (!authority) throw new Error(`file ${JSON.stringify(path)} has no SOA record for origin ${name}`);
        zones.push({ name, records, authority });
      }
    while (words.nextProperty()) {
      const property = words.word;
      if (property === 'fallthrough') fallthroughZones.push(...parseFallthroughZones(words));
      else if (property === 'reload' || property === 'upstream') words.rest();
      else throw words.error(`unknown property '${property}'`);
    }
  }
  return {
    answer(request, next) {
      const name = zoneFor(
        request.name,
        zones.map((zone) => zone.name),
      );
      const zone = zones.find((each) => each.name === name);
      if (!zone) return next(request);
      const message = answerFromZone(zone, request);
      return message.status === 'NXDOMAIN' && fallthroughZones.some((each) => isWithinZone(request.name, each))
        ? next(request)
        : message;
    },
  };
};
