// The hosts plugin: serves /etc/hosts-style entries from a file or inline in the Corefile.

import { parseIpAddress } from '#lib/formats/ip.ts';
import type { ResourceRecord } from '#lib/wire/dns.ts';
import { parseHostsFile } from '#linux/host/index.ts';
import type { CoreDnsPluginSetup } from '../plugin.ts';
import {
  addressFromReverseName,
  isWithinZone,
  parseFallthroughZones,
  toFqdn,
  typeOfAddress,
  zoneFor,
  zonesFrom,
} from '../zones.ts';

const isAddress = (text: string): boolean => parseIpAddress(text) !== undefined;

const parseEntries = (text: string) => parseHostsFile(text).filter(({ address }) => isAddress(address));

export const hosts: CoreDnsPluginSetup = (reader, site) => {
  reader.next();
  const args = reader.rest();
  const path = args.shift() ?? '/etc/hosts';
  if (args.length > 0 || path !== '/etc/hosts')
    if (site.file(path) === undefined) site.warn(`plugin/hosts: File does not exist: ${path}`);
  const zones = zonesFrom(args, site);
  const inline: string[] = [];
  let fallthroughZones: readonly string[] = [];
  let ttl = 3600;
  let hasReverse = true;
  while (reader.nextProperty()) {
    const property = reader.word;
    if (property === 'fallthrough') fallthroughZones = parseFallthroughZones(reader);
    else if (property === 'no_reverse') hasReverse = false;
    else if (property === 'reload') reader.rest();
    else if (property === 'ttl') {
      const [text] = reader.rest();
      if (text === undefined) throw reader.error('ttl needs a time in second');
      if (!/^-?\d+$/.test(text)) throw reader.error('ttl needs a number of second');
      ttl = Number(text);
      if (ttl <= 0 || ttl > 65_535) throw reader.error('ttl provided is invalid');
    } else if (fallthroughZones.length > 0) throw reader.error(`unknown property '${property}'`);
    else inline.push([property, ...reader.rest()].join(' '));
  }
  if (reader.next()) throw new Error('this plugin can only be used once per Server Block');

  const inlineEntries = parseEntries(inline.join('\n'));
  return {
    answer(request, next) {
      const { name, type, start } = request;
      // Read the file on every query, since the real plugin reloads it every few seconds.
      const all = [...parseEntries(start.file(path) ?? ''), ...inlineEntries];
      const record = (data: string): ResourceRecord => ({ name, ttl, type, data });
      const found = (answers: readonly ResourceRecord[]) => ({
        status: 'NOERROR' as const,
        authoritative: true as const,
        answers,
      });
      if (type === 'PTR') {
        const names = hasReverse
          ? all
              .filter(({ address }) => address === addressFromReverseName(name))
              .flatMap((line) => line.names.filter((each) => zoneFor(toFqdn(each), zones) !== undefined))
          : [];
        return names.length > 0 ? found(names.map((each) => record(toFqdn(each)))) : next(request);
      }

      if (zoneFor(name, zones) === undefined) return next(request);
      const addresses = all
        .filter((line) => line.names.some((each) => toFqdn(each) === name))
        .map(({ address }) => address);
      if (addresses.length > 0)
        return found(addresses.filter((address) => typeOfAddress(address) === type).map(record));

      // The plugin has no SOA record for an NXDOMAIN response, so it returns SERVFAIL.
      const fallsThrough = fallthroughZones.some((each) => isWithinZone(name, each));
      return fallsThrough ? next(request) : { status: 'SERVFAIL', answers: [] };
    },
  };
};
