// The k8s_external plugin: serves the external IPs of Services in a separate zone.
import type { ResourceRecord } from '#lib/wire/dns.ts';
import type { CatalogService, ServiceCatalog } from '#lib/wire/index.ts';
import { type CoreDnsPluginSetup, type CoreDnsReply, type CoreDnsRequest, serviceCatalogOf } from '../plugin.ts';
import {
  addressFromReverseName,
  isWithinZone,
  parseFallthroughZones,
  typeOfAddress,
  zoneFor,
  zonesFrom,
} from '../zones.ts';

interface Options {
  zones: readonly string[];
  ttl: number;
  apex: string;
  isHeadless: boolean;
  fallthroughZones: readonly string[];
}

interface Found {
  address: string;
  port: number;
  name: string;
}

const normalizeLabel = (label = ''): string => label.replace(/^_/, '').toLowerCase();
const externalIpsOf = ({ externalIPs = [] }: CatalogService): readonly string[] => externalIPs;

/** Resolves a name to its targets. Returns NXDOMAIN if it does not exist, or NOERROR if it exists without records. */
function find(
  catalog: ServiceCatalog,
  labels: readonly string[],
  zone: string,
  { at }: CoreDnsRequest,
  { isHeadless }: Options,
): Found[] | 'NXDOMAIN' | 'NOERROR' {
  const [namespace = '', own, ...rest] = [...labels].reverse();
  if (!catalog.hasNamespace(namespace)) return 'NXDOMAIN';
  if (own === undefined) return 'NOERROR';

  const service = rest.length > 2 ? undefined : catalog.service(namespace, own, at);
  if (!service) return 'NXDOMAIN';

  const [protocol, port] = rest.length === 2 ? rest.map(normalizeLabel) : [];
  const endpoint = rest.length === 1 ? normalizeLabel(rest[0]) : undefined;
  const fits = (each: { name?: string; protocol: string }): boolean =>
    port === undefined || (normalizeLabel(each.name) === port && each.protocol.toLowerCase() === protocol);
  const name = `${own}.${namespace}.${zone}`;
  const addresses = externalIpsOf(service);
  const isByEndpoint =
    isHeadless && addresses.length === 0 && (service.clusterIPs.length === 0 || endpoint !== undefined);
  const found = isByEndpoint
    ? catalog
        .endpoints(service, at)
        .flatMap(({ address, hostname = address.replaceAll('.', '-'), ports }) =>
          endpoint === undefined || hostname === endpoint
            ? ports.filter(fits).map((each) => ({ address, port: each.port, name: `${hostname}.${name}` }))
            : [],
        )
    : addresses.flatMap((address) => service.ports.filter(fits).map((each) => ({ address, port: each.port, name })));
  return found.length > 0 ? found : 'NXDOMAIN';
}

const distinct = (records: readonly ResourceRecord[]): ResourceRecord[] =>
  records.filter(
    (record, i) => records.findIndex((other) => other.data === record.data && other.name === record.name) === i,
  );

/** Answers queries for the zone apex and for the zone's nameserver under `dns`. */
function answerApexQuery(
  request: CoreDnsRequest,
  zone: string,
  { apex, ttl }: Options,
  authority: ResourceRecord,
): CoreDnsReply | undefined {
  const { name, type, start, at } = request;
  const server = `ns1.${apex}.${zone}`;
  const noData: CoreDnsReply = { status: 'NOERROR', authoritative: true, answers: [], authority: [authority] };
  const addresses = (serviceCatalogOf(start)?.servicesWithEndpoint(start.ip, at) ?? [])
    .flatMap(({ service }) => externalIpsOf(service))
    .map((data): ResourceRecord => ({ name: server, ttl, type: typeOfAddress(data), data }));
  if (name === zone && type === 'SOA') return { status: 'NOERROR', authoritative: true, answers: [authority] };
  if (name === zone && type === 'NS')
    return {
      status: 'NOERROR',
      authoritative: true,
      answers: [{ name, ttl, type, data: server }],
      additional: addresses,
    };

  if (name === zone || name === `${apex}.${zone}`) return noData;
  if (!isWithinZone(name, `${apex}.${zone}`)) return undefined;

  const own = addresses.filter((record) => record.type === type);
  return name !== server
    ? { ...noData, status: 'NXDOMAIN' }
    : own.length > 0
      ? { status: 'NOERROR', authoritative: true, answers: own }
      : noData;
}

function recordsFor(
  { name, type }: CoreDnsRequest,
  found: readonly Found[],
  ttl: number,
): Pick<CoreDnsReply, 'answers' | 'additional'> {
  if (type !== 'SRV')
    return {
      answers: distinct(
        found
          .filter(({ address }) => typeOfAddress(address) === type)
          .map(({ address }) => ({ name, ttl, type, data: address })),
      ),
    };
  const weight = Math.max(1, Math.floor(100 / found.length));
  return {
    answers: distinct(found.map((each) => ({ name, ttl, type, data: `0 ${weight} ${each.port} ${each.name}` }))),
    additional: distinct(
      found.map((each) => ({ name: each.name, ttl, type: typeOfAddress(each.address), data: each.address })),
    ),
  };
}

function parseOptions(reader: Parameters<CoreDnsPluginSetup>[0], site: Parameters<CoreDnsPluginSetup>[1]): Options {
  const options: Options = { zones: site.zones, ttl: 5, apex: 'dns', isHeadless: false, fallthroughZones: [] };
  while (reader.next()) {
    options.zones = zonesFrom(reader.rest(), site);
    while (reader.nextProperty()) {
      const property = reader.word;
      const [value] = property === 'fallthrough' ? [] : reader.rest();
      if (property === 'fallthrough') options.fallthroughZones = parseFallthroughZones(reader);
      else if (property === 'headless') options.isHeadless = true;
      else if (property !== 'ttl' && property !== 'apex') throw reader.error(`unknown property '${property}'`);
      else if (value === undefined) throw reader.argumentError();
      else if (property === 'apex') options.apex = value;
      else options.ttl = reader.ttl(value);
    }
  }
  return options;
}

export const k8sExternal: CoreDnsPluginSetup = (reader, site) => {
  const options = parseOptions(reader, site);
  const { zones, ttl, apex, fallthroughZones } = options;
  return {
    fault: () => (site.plugins.includes('kubernetes') ? undefined : 'kubernetes plugin not loaded'),
    answer(request, next) {
      const { name, type, start, at } = request;
      const zone = zoneFor(name, zones);
      const catalog = serviceCatalogOf(start);
      if (zone === undefined || !catalog) return next(request);

      const authority: ResourceRecord = {
        name: zone,
        ttl,
        type: 'SOA',
        data: `ns1.${apex}.${zone} hostmaster.${apex}.${zone} ${Math.floor(start.at / 1000)} 7200 1800 86400 ${ttl}`,
      };
      const own = answerApexQuery(request, zone, options, authority);
      if (own) return own;

      const address = type === 'PTR' ? addressFromReverseName(name) : undefined;
      if (address !== undefined) {
        const services = catalog.services(at).filter((service) => externalIpsOf(service).includes(address));
        const answers = services.map(
          (service): ResourceRecord => ({ name, ttl, type, data: `${service.name}.${service.namespace}.${zones[0]}` }),
        );
        return answers.length > 0
          ? { status: 'NOERROR', authoritative: true, answers }
          : { status: 'NXDOMAIN', authoritative: true, answers, authority: [authority] };
      }

      const found = find(catalog, name.slice(0, -zone.length - 1).split('.'), zone, request, options);
      if (found === 'NXDOMAIN' && fallthroughZones.some((each) => isWithinZone(name, each))) return next(request);

      const records = typeof found === 'string' ? { answers: [] } : recordsFor(request, found, ttl);
      const status = found === 'NXDOMAIN' ? found : 'NOERROR';
      return {
        status,
        authoritative: true,
        ...records,
        ...(records.answers.length === 0 ? { authority: [authority] } : {}),
      };
    },
  };
};
