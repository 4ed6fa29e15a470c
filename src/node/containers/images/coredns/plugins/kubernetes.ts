// The kubernetes plugin: serves DNS records for Services, endpoints and Pods from the API server's data.
import { parseIpAddress } from '#lib/formats/ip.ts';
import { getOwn } from '#lib/json.ts';
import type { DnsMessage, ResourceRecord } from '#lib/wire/dns.ts';
import type { CatalogEndpoint, CatalogService, ServiceCatalog } from '#lib/wire/index.ts';
import { parseResolvConf } from '#linux/shell/index.ts';
import { type CoreDnsPlugin, type CoreDnsPluginSetup, type CoreDnsRequest, serviceCatalogOf } from '../plugin.ts';
import type { CorefileTokenReader } from '../tokens.ts';
import {
  addressFromReverseName,
  isWithinZone,
  parseFallthroughZones,
  toFqdn,
  typeOfAddress,
  zoneFor,
  zonesFrom,
} from '../zones.ts';

interface Options {
  zones: readonly string[];
  /** The zone of the names that reverse lookups return. */
  primary: string;
  pods: 'disabled' | 'insecure' | 'verified';
  namespaces: readonly string[];
  fallthroughZones: readonly string[];
  ttl: number;
  usesPodNames: boolean;
  hasEndpoints: boolean;
  ignoresEmpty: boolean;
}

const serviceAccountMountPath = '/var/run/secrets/kubernetes.io/serviceaccount';

function argumentsOf(reader: CorefileTokenReader, maxCount = Number.POSITIVE_INFINITY): string[] {
  const found = reader.rest();
  if (found.length === 0 || found.length > maxCount) throw reader.argumentError();
  return found;
}

const properties: Readonly<Record<string, (reader: CorefileTokenReader, options: Options) => void>> = {
  pods(reader, options) {
    const [mode = ''] = argumentsOf(reader, 1);
    if (mode !== 'disabled' && mode !== 'insecure' && mode !== 'verified')
      throw new Error(`wrong value for pods: ${mode},  must be one of: disabled, verified, insecure`);
    options.pods = mode;
  },
  namespaces: (reader, options) => Object.assign(options, { namespaces: argumentsOf(reader) }),
  fallthrough: (reader, options) => Object.assign(options, { fallthroughZones: parseFallthroughZones(reader) }),
  ttl: (reader, options) => Object.assign(options, { ttl: reader.ttl(argumentsOf(reader)[0] as string) }),
  endpoint_pod_names(reader, options) {
    if (reader.rest().length > 0) throw reader.argumentError();
    options.usesPodNames = true;
  },
  noendpoints(reader, options) {
    if (reader.rest().length > 0) throw reader.argumentError();
    options.hasEndpoints = false;
  },
  ignore(reader, options) {
    const [what] = reader.rest();
    if (what !== undefined && what !== 'empty_service') throw new Error(`unable to parse ignore value: '${what}'`);
    options.ignoresEmpty = what !== undefined;
  },
};
/**
 * Options that are accepted but ignored, such as API connection settings. The Pod's in-cluster configuration is always
 * used.
 */
const ignoredOptions =
  /^(endpoint|tls|kubeconfig|labels|namespace_labels|multicluster|startup_timeout|apiserver_(qps|burst|max_inflight))$/;

/** A lookup result before it is turned into a record. */
interface Found {
  host: string;
  /** The target name in an SRV record. */
  name: string;
  port: number;
}

const noPort = -1;
const maxAliasDepth = 10;
/** Strips the underscore from an SRV label: `_http` is the port `http`. */
const stripUnderscore = (label: string): string => label.replace(/^_/, '');

class NameResolver {
  constructor(
    private readonly options: Options,
    private readonly catalogue: ServiceCatalog | undefined,
    private readonly at: number,
    private readonly zone: string,
  ) {}

  /** Resolves a name. Returns undefined if it does not exist, or an empty list if it exists without records. */
  find(name: string): Found[] | undefined {
    const labels = name === this.zone ? [] : name.slice(0, -this.zone.length - 1).split('.');
    const [sort, namespace, own, ...rest] = labels.reverse();
    if (sort === undefined) return [];
    if (sort !== 'svc' && sort !== 'pod') return undefined;
    if (namespace === undefined) return [];

    const { namespaces } = this.options;
    if (
      (namespaces.length > 0 && !namespaces.includes(namespace)) ||
      !this.catalogue?.hasNamespace(namespace) ||
      rest.length > 2
    )
      return undefined;

    if (own === undefined) return [];
    return sort === 'pod' ? this.pod(namespace, own) : this.service(namespace, own, rest);
  }

  private pod(namespace: string, own: string): Found[] | undefined {
    const { pods } = this.options;
    const host = /^\d+(-\d+){3}$/.test(own) ? own.replaceAll('-', '.') : own.replaceAll('-', ':');
    if (
      pods === 'disabled' ||
      !isAddress(host) ||
      (pods === 'verified' && this.catalogue?.namespaceOf(host) !== namespace)
    )
      return undefined;
    return [{ host, name: `${own}.${namespace}.pod.${this.zone}`, port: noPort }];
  }

  private service(namespace: string, own: string, rest: readonly string[]): Found[] | undefined {
    const service = this.catalogue?.service(namespace, own, this.at);
    if (!service) return undefined;

    const name = this.nameOf(service);
    if (service.externalName !== undefined)
      return rest.length === 0 ? [{ host: service.externalName, name, port: noPort }] : undefined;

    const [protocol, port] = rest.length === 2 ? rest.map(stripUnderscore) : [];
    const fits = (each: { name?: string; protocol: string }): boolean =>
      port === undefined || (each.name === port && each.protocol.toLowerCase() === protocol?.toLowerCase());
    const endpoint = rest.length === 1 ? rest[0] : undefined;
    const endpoints =
      service.clusterIPs.length === 0 || endpoint !== undefined || this.options.ignoresEmpty
        ? this.endpoints(service)
        : [];
    if (this.options.ignoresEmpty && service.clusterIPs.length > 0 && endpoints.length === 0) return undefined;

    const found =
      service.clusterIPs.length > 0 && endpoint === undefined
        ? service.ports
            .filter(fits)
            .flatMap((each) => service.clusterIPs.map((host) => ({ host, name, port: each.port })))
        : endpoints
            .filter((each) => endpoint === undefined || this.hostnameOf(each) === endpoint)
            .flatMap((each) =>
              (each.ports.length > 0 ? each.ports : [{ protocol: '', port: noPort }])
                .filter(fits)
                .map((one) => ({ host: each.address, name: `${this.hostnameOf(each)}.${name}`, port: one.port })),
            );
    return found.length > 0 ? found : undefined;
  }

  private endpoints(service: CatalogService): readonly CatalogEndpoint[] {
    return this.options.hasEndpoints ? (this.catalogue?.endpoints(service, this.at) ?? []) : [];
  }

  private hostnameOf({ hostname, pod, address }: CatalogEndpoint): string {
    return hostname ?? (this.options.usesPodNames && pod ? pod : address.replaceAll(/[.:]/g, '-'));
  }

  private readonly nameOf = ({ name, namespace }: CatalogService, zone = this.zone): string =>
    `${name}.${namespace}.svc.${zone}`;

  /** Returns the names of the Services that have this DNS server as an endpoint. */
  servers(own: string): string[] {
    return (this.catalogue?.servicesWithEndpoint(own, this.at) ?? []).map(({ service }) => this.nameOf(service));
  }

  /** Reverse lookup: returns the name of the Service with this address, or the names of matching endpoints. */
  reverse(address: string): string[] {
    const { primary, namespaces } = this.options;
    const isShown = ({ namespace }: CatalogService): boolean =>
      namespaces.length === 0 || namespaces.includes(namespace);
    const service = this.catalogue?.serviceAt(address);
    if (service && isShown(service)) return [this.nameOf(service, primary)];
    const behind = this.options.hasEndpoints ? (this.catalogue?.servicesWithEndpoint(address, this.at) ?? []) : [];
    return behind
      .filter((each) => isShown(each.service))
      .map((each) => `${this.hostnameOf(each.endpoint)}.${this.nameOf(each.service, primary)}`);
  }
}

const isAddress = (host: string): boolean => parseIpAddress(host) !== undefined;

/** Removes duplicates, because an address appears once for each port. */
const distinct = (records: readonly ResourceRecord[]): ResourceRecord[] =>
  records.filter(
    (record, i) => records.findIndex(({ type, data }) => type === record.type && data === record.data) === i,
  );

/** Returns the records for a name and type, or undefined if the name does not exist. */
function recordsFor(
  request: CoreDnsRequest,
  names: NameResolver,
  zone: string,
  ttl: number,
): { answers: ResourceRecord[]; additional?: ResourceRecord[] } | undefined {
  const { name, type } = request;
  const record = (of: string, sort: string, data: string): ResourceRecord => ({ name: of, ttl, type: sort, data });
  const address = addressFromReverseName(name);
  if (type === 'PTR' && address !== undefined) {
    const found = names.reverse(address);
    return found.length > 0 ? { answers: found.map((each) => record(name, 'PTR', each)) } : undefined;
  }

  if (type === 'NS' && name === zone)
    return { answers: distinct(names.servers(request.start.ip).map((each) => record(name, 'NS', each))) };
  if (type === 'TXT' && name === `dns-version.${zone}`)
    return { answers: [{ ...record(name, 'TXT', '"1.1.0"'), ttl: 28_800 }] };
  if (type === 'SOA' && name === zone) return { answers: [authorityOf(zone, ttl, request.start.at)] };

  const found = names.find(name);
  if (!found) return undefined;
  if (type === 'SRV') {
    const own = found.filter(({ host, port }) => port !== noPort && isAddress(host));
    const weight = Math.max(1, Math.floor(100 / own.length));
    return {
      answers: distinct(own.map((each) => record(name, 'SRV', `0 ${weight} ${each.port} ${each.name}`))),
      additional: distinct(own.map((each) => record(each.name, typeOfAddress(each.host), each.host))),
    };
  }

  const [alias] = found.filter(({ host }) => !isAddress(host));
  if (alias && ['A', 'AAAA', 'CNAME'].includes(type)) {
    const target = toFqdn(alias.host);
    if (target === name || request.aliases > maxAliasDepth) return { answers: [] };
    const isOwn = isWithinZone(target, zone);
    const end =
      type === 'CNAME'
        ? []
        : isOwn
          ? (recordsFor({ ...request, name: target, aliases: request.aliases + 1 }, names, zone, ttl)?.answers ?? [])
          : request.resolve(target).answers;
    return { answers: isOwn && end.length === 0 && type !== 'CNAME' ? [] : [record(name, 'CNAME', target), ...end] };
  }

  return {
    answers: distinct(
      found
        .filter(({ host }) => isAddress(host) && typeOfAddress(host) === type)
        .map(({ host }) => record(name, type, host)),
    ),
  };
}

const authorityOf = (zone: string, ttl: number, since: number): ResourceRecord => ({
  name: zone,
  ttl,
  type: 'SOA',
  data: `ns.dns.${zone} hostmaster.${zone} ${Math.floor(since / 1000)} 7200 1800 86400 ${ttl}`,
});

export const kubernetes: CoreDnsPluginSetup = (reader, site) => {
  reader.next();
  const zones = zonesFrom(reader.rest(), site);
  const primary = zones.find((zone) => !zone.endsWith('.arpa.'));
  if (primary === undefined) throw new Error('non-reverse zone name must be used');

  const options: Options = {
    zones,
    primary,
    pods: 'disabled',
    namespaces: [],
    fallthroughZones: [],
    ttl: 5,
    usesPodNames: false,
    hasEndpoints: true,
    ignoresEmpty: false,
  };
  while (reader.nextProperty()) {
    const property = getOwn(properties, reader.word);
    if (property) property(reader, options);
    else if (ignoredOptions.test(reader.word)) argumentsOf(reader);
    else throw reader.error(`unknown property '${reader.word}'`);
  }

  if (reader.next()) throw new Error('this plugin can only be used once per Server Block');
  return createPlugin(options);
};

const createPlugin = (options: Options): CoreDnsPlugin => ({
  needsApi: true,
  fault: ({ env, mounts = [] }) =>
    env.KUBERNETES_SERVICE_HOST === undefined
      ? 'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined'
      : mounts.some(({ path }) => path === serviceAccountMountPath)
        ? undefined
        : `open ${serviceAccountMountPath}/token: no such file or directory`,
  /** A client's namespace is known from its IP only in `pods verified` mode. */
  searchFor({ name, client, start }) {
    const zone = zoneFor(name, options.zones);
    const namespace = options.pods === 'verified' ? serviceCatalogOf(start)?.namespaceOf(client) : undefined;
    if (zone === undefined || namespace === undefined) return undefined;
    const own = parseResolvConf(start.file('/etc/resolv.conf')).search.map(toFqdn);
    return [`${namespace}.svc.${zone}`, `svc.${zone}`, zone, ...own, '.'];
  },
  answer(request, next) {
    const zone = zoneFor(request.name, options.zones);
    if (zone === undefined) return next(request);

    const catalog = serviceCatalogOf(request.start);
    const found = recordsFor(request, new NameResolver(options, catalog, request.at, zone), zone, options.ttl);
    const message = (status: DnsMessage['status'], answers: readonly ResourceRecord[] = []): DnsMessage => ({
      status,
      authoritative: true,
      answers,
    });
    if (found && found.answers.length > 0)
      return { ...message('NOERROR', found.answers), ...(found.additional ? { additional: found.additional } : {}) };
    if (!found && options.fallthroughZones.some((each) => isWithinZone(request.name, each))) return next(request);

    // Before it has synced with the API, the plugin cannot return NXDOMAIN.
    const status = found ? 'NOERROR' : catalog ? 'NXDOMAIN' : 'SERVFAIL';
    return { ...message(status), authority: [authorityOf(zone, options.ttl, request.start.at)] };
  },
});
