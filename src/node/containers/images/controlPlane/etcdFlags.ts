// Parses and validates the URLs and other values of etcd's flags, with etcd's errors.
import { parseIpAddress } from '#lib/formats/ip.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { etcdFeatureGates } from '#lib/settings/etcd.ts';
import { isGoBoolean } from '#lib/settings/flagValues.ts';
import type { DeclaredFlags } from '#lib/settings/index.ts';
import type { ListenAddress } from './access.ts';

const urlPattern = /^(?<scheme>\w*):\/\/(?<host>\[[^\]]*\]|[^:/]*)(?::(?<port>[^/]*))?(?<path>\/.*)?$/;

function findUrlError(url: string): string | undefined {
  const { scheme = '', port, path } = urlPattern.exec(url)?.groups ?? {};
  if (port && !/^\d+$/.test(port)) return `parse ${goQuote(url)}: invalid port ${goQuote(`:${port}`)} after host`;
  if (!/^(http|unix)s?$/.test(scheme)) return `URL scheme must be http, https, unix, or unixs: ${url}`;
  if (scheme.startsWith('unix')) return undefined;
  if (port === undefined) return `URL address does not have the form "host:port": ${url}`;
  return path && `URL must not contain a path: ${url}`;
}

function findGateError(gate: string): string | undefined {
  const [name = '', value] = gate.split('=');
  if (value === undefined) return `missing bool value for ${name}`;
  if (!isGoBoolean(value))
    return `invalid value of ${gate}, err: strconv.ParseBool: parsing ${goQuote(value)}: invalid syntax`;
  return Object.hasOwn(etcdFeatureGates, name) ? undefined : `unrecognized feature gate: ${name}`;
}

/** Returns the error of Go's flag package. */
export function findEtcdValueError(flag: string, value: string): string | undefined {
  if (/^((peer-)?client-cert-auth|force-new-cluster)$/.test(flag) && !isGoBoolean(value))
    return `invalid boolean value ${goQuote(value)} for -${flag}: parse error`;
  const items = value.split(',').filter(Boolean);
  const [error] = [
    ...(flag.endsWith('-urls') ? items.map(findUrlError) : []),
    ...(flag === 'feature-gates' ? items.map(findGateError) : []),
    /^(snapshot-count|quota-backend-bytes)$/.test(flag) && !/^-?\d+$/.test(value) ? 'parse error' : undefined,
  ].filter(Boolean);
  return error && `invalid value ${goQuote(value)} for flag -${flag}: ${error}`;
}

const listenDefaults = {
  'listen-peer-urls': 'http://localhost:2380',
  'listen-client-urls': 'http://localhost:2379',
  'listen-metrics-urls': '',
};

type EtcdListener = ListenAddress & { url: string };

export function listEtcdListeners(flags: DeclaredFlags<'etcd'>, flag: keyof typeof listenDefaults): EtcdListener[] {
  return (flags.get(flag) ?? listenDefaults[flag]).split(',').flatMap((url) => {
    const { scheme = '', host = '', port } = urlPattern.exec(url)?.groups ?? {};
    const address = host === 'localhost' ? '127.0.0.1' : host.replace(/^(\[::\])?$/, '0.0.0.0').replace(/[[\]]/g, '');
    return scheme.startsWith('http') ? [{ url, scheme, address, port: Number(port) }] : [];
  });
}

export const listAllEtcdListeners = (flags: DeclaredFlags<'etcd'>): EtcdListener[] => [
  ...listEtcdListeners(flags, 'listen-peer-urls'),
  ...listEtcdListeners(flags, 'listen-client-urls'),
  ...listEtcdListeners(flags, 'listen-metrics-urls'),
];

export function validateEtcdUrls(flags: DeclaredFlags<'etcd'>): string | undefined {
  const named = listAllEtcdListeners(flags).find(({ address }) => !parseIpAddress(address));
  if (named) return `expected IP in URL for binding (${named.url})`;
  if (flags.has('listen-client-urls') && !flags.has('advertise-client-urls'))
    return '--advertise-client-urls is required when --listen-client-urls is set explicitly';

  const findSecure = (flag: keyof typeof listenDefaults): EtcdListener | undefined =>
    listEtcdListeners(flags, flag).find(({ scheme }) => scheme === 'https');
  const peer = findSecure('listen-peer-urls');
  const client = findSecure('listen-client-urls');
  if (peer && !flags.has('peer-cert-file') && !flags.has('peer-key-file') && !flags.has('peer-auto-tls'))
    return `cannot listen on TLS for ${peer.address}:${peer.port}: KeyFile and CertFile are not presented`;

  return client && !flags.has('cert-file') && !flags.has('key-file') && !flags.has('auto-tls')
    ? `TLS key/cert (--cert-file, --key-file) must be provided for client url ${client.url} with HTTPS scheme`
    : undefined;
}
