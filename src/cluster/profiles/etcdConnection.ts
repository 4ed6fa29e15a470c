// Determines whether an API server can use etcd: the address, mutual TLS trust, and whether etcd has a leader.

import type { ProgramCommandLine } from '#kubernetes/client/index.ts';
import { tryOr } from '#lib/errors.ts';
import { isLoopbackAddress, parseIpAddress } from '#lib/formats/ip.ts';
import { findExpiryError, hostnameMismatch, isTrustedBy } from '#lib/pki/certificateVerification.ts';
import type { Instant } from '#lib/sim/index.ts';
import { findCommandLine, findProgramByArgv, type HostState, parseHostsFile, readFile } from '#linux/host/index.ts';
import { getProgramCommandLine, listRunningInstances, type RunningProgram } from './programs.ts';

/** The reason that the API server cannot use etcd, as it appears in its log. */
export interface EtcdConnectionError {
  /** The etcd endpoint, such as `127.0.0.1:2379`. */
  address: string;
  error: string;
}

const hostOf = (url: string): string => url.replace(/^\w+:\/\//, '').replace(/\/$/, '');

interface Endpoint {
  /** Empty if the URL has none. */
  scheme: string;
  /** The host name or IP address as it is written in the URL. */
  name: string;
  /** Undefined if the name does not resolve. */
  ip: string | undefined;
  port: string;
}

/** Control plane Pods use the host network, so they resolve names with their host's /etc/hosts. */
function resolveEndpoint(url: string, host: HostState): Endpoint {
  const [, scheme = ''] = /^(\w+):\/\//.exec(url) ?? [];
  const [, name = '', port = '443'] = /^(.*?)(?::(\d+))?$/.exec(hostOf(url)) ?? [];
  if (parseIpAddress(name.replace(/^\[(.*)\]$/, '$1'))) return { scheme, name, ip: name, port };
  const entry = parseHostsFile(readFile(host, '/etc/hosts') ?? '').find(({ names }) =>
    names.some((each) => each.toLowerCase() === name.toLowerCase()),
  );
  return { scheme, name, ip: entry?.address, port };
}

const hasKnownScheme = ({ scheme }: Endpoint): boolean => /^(https?)?$/.test(scheme);

function dialError(endpoint: Endpoint, host: HostState): string {
  const { scheme, name, ip, port } = endpoint;
  if (!hasKnownScheme(endpoint)) return `dial tcp: address ${scheme}://${name}:${port}: too many colons in address`;
  if (ip !== undefined) return `dial tcp ${ip}:${port}: connect: connection refused`;
  const nameserver = /^nameserver\s+(\S+)/m.exec(readFile(host, '/etc/resolv.conf') ?? '')?.[1] ?? '127.0.0.1';
  return `dial tcp: lookup ${name} on ${nameserver}:53: no such host`;
}

/** A missing CA stands for the system's trust store, which has no CA of the cluster. */
const isTrusted = (certificate: string | undefined, authority: string | undefined): boolean =>
  certificate !== undefined && authority !== undefined && tryOr(() => isTrustedBy(certificate, authority), false);

/** Without a scheme, the client uses TLS if it has any TLS setting. */
const usesTls = ({ scheme }: Endpoint, server: ProgramCommandLine<'kube-apiserver'>): boolean =>
  scheme === '' ? Boolean(server.text('etcd-cafile') || server.text('etcd-certfile')) : scheme === 'https';

/** A trusted CA makes etcd require a certificate even with `--client-cert-auth=false`. */
export const requiresClientCertificate = (etcd: ProgramCommandLine<'etcd'>): boolean =>
  etcd.isOn('client-cert-auth', false) || Boolean(etcd.text('trusted-ca-file'));

function findHandshakeError(
  server: ProgramCommandLine<'kube-apiserver'>,
  etcd: ProgramCommandLine<'etcd'>,
  endpoint: Endpoint,
  listener: Endpoint,
  connectedAt: Instant,
): string | undefined {
  const refused = (reason: string): string => `transport: authentication handshake failed: ${reason}`;
  const isSecure = listener.scheme === 'https';
  if (!usesTls(endpoint, server)) return isSecure ? 'error reading server preface: EOF' : undefined;
  if (!isSecure) return refused('tls: first record does not look like a TLS handshake');

  const certificate = etcd.file('cert-file');
  const mismatch =
    certificate && (findExpiryError(certificate, connectedAt) ?? hostnameMismatch(certificate, endpoint.name));
  if (mismatch) return refused(`tls: failed to verify certificate: ${mismatch}`);
  if (!isTrusted(certificate, server.file('etcd-cafile')))
    return refused('tls: failed to verify certificate: x509: certificate signed by unknown authority');
  if (!requiresClientCertificate(etcd)) return undefined;

  const own = server.file('etcd-certfile');
  if (own === undefined) return 'error reading server preface: remote error: tls: certificate required';
  if (findExpiryError(own, connectedAt)) return refused('remote error: tls: expired certificate');

  return isTrusted(own, etcd.file('trusted-ca-file')) ? undefined : refused('remote error: tls: bad certificate');
}

/** The address of the network namespace that a program runs in: its Pod's, or its host's. */
const networkAddressOf = ({ host, arguments: argv }: RunningProgram): string =>
  findProgramByArgv(host, argv)?.pod?.sandbox?.ip ?? host.facts.address;

/** Returns the listener of an etcd member that the API server reaches at the endpoint. */
function findListener(endpoint: Endpoint, server: RunningProgram, etcd: RunningProgram): Endpoint | undefined {
  const { ip, port } = endpoint;
  if (ip === undefined || !hasKnownScheme(endpoint)) return undefined;
  const isLoopback = isLoopbackAddress(ip);
  const address = networkAddressOf(etcd);
  if (isLoopback && (etcd.host !== server.host || address !== networkAddressOf(server))) return undefined;
  return getProgramCommandLine<'etcd'>(etcd)
    .list('listen-client-urls', 'http://127.0.0.1:2379')
    .map((url) => resolveEndpoint(url, etcd.host))
    .find(
      (each) => each.port === port && (each.ip === ip || (each.ip === '0.0.0.0' && (isLoopback || ip === address))),
    );
}

interface EtcdLookup {
  etcd?: RunningProgram;
  error?: EtcdConnectionError;
}

const findStartTime = ({ host, arguments: argv }: RunningProgram): Instant | undefined =>
  findProgramByArgv(host, argv)?.run?.startedAt;

/**
 * The connection is made when the later of the two programs starts, and outlives their certificates. For the command line
 * of an API server that has exited, pass the time at which it would start.
 */
export function findEtcd(server: RunningProgram, hosts: readonly HostState[], startsAt = 0): EtcdLookup {
  const flags = getProgramCommandLine<'kube-apiserver'>(server);
  const declared = flags.list('etcd-servers');
  const endpoints = declared.map((url) => resolveEndpoint(url, server.host));
  const tried = listRunningInstances('etcd', hosts).flatMap((etcd) => {
    // Without configured addresses, as in the `plain` profile, the API server uses any running etcd.
    if (declared.length === 0) return [{ etcd, error: undefined }];
    const connectedAt = Math.max(findStartTime(server) ?? startsAt, findStartTime(etcd) ?? 0);
    return endpoints.flatMap((endpoint) => {
      const listener = findListener(endpoint, server, etcd);
      return listener
        ? [
            {
              etcd,
              error: findHandshakeError(flags, getProgramCommandLine<'etcd'>(etcd), endpoint, listener, connectedAt),
            },
          ]
        : [];
    });
  });
  const etcd = tried.find(({ error }) => error === undefined)?.etcd;
  if (etcd) return { etcd };

  const address = hostOf(declared[0] ?? '127.0.0.1:2379');
  return {
    error: {
      address,
      error:
        tried[0]?.error ??
        `transport: Error while dialing: ${dialError(resolveEndpoint(declared[0] ?? address, server.host), server.host)}`,
    },
  };
}

interface CachedLookup {
  found: EtcdLookup;
  /** The etcd command line of each host at the time of the lookup. */
  of: readonly (readonly string[] | undefined)[];
}

/** Lookup results by API server command line, cached because every request needs one. */
const lookupCache = new WeakMap<readonly string[], CachedLookup>();

const etcdCommandLines = (hosts: readonly HostState[]): CachedLookup['of'] =>
  hosts.map((host) => findCommandLine(host, 'etcd'));

/**
 * A cached result is valid while the etcd that it found keeps running or, if none was found, while no etcd command line
 * has changed.
 */
function isCacheValid({ found: { etcd }, of }: CachedLookup, hosts: readonly HostState[]): boolean {
  if (etcd) return hosts.includes(etcd.host) && findCommandLine(etcd.host, 'etcd') === etcd.arguments;
  return etcdCommandLines(hosts).every((line, i) => line === of[i]);
}

function findConnectionError(
  server: readonly string[],
  host: HostState,
  hosts: readonly HostState[],
): EtcdConnectionError | undefined {
  const before = lookupCache.get(server);
  const found = before && isCacheValid(before, hosts) ? before.found : findEtcd({ host, arguments: server }, hosts);
  if (found !== before?.found) lookupCache.set(server, { found, of: etcdCommandLines(hosts) });
  if (found.error || !found.etcd?.host.leaderless) return found.error;
  return {
    address: hostOf(getProgramCommandLine<'etcd'>(found.etcd).list('listen-client-urls')[0] ?? ''),
    error: 'etcdserver: no leader',
  };
}

/** Returns undefined if the host's API server can use etcd or is not running. */
export function getEtcdConnectionError(host: HostState, hosts: readonly HostState[]): EtcdConnectionError | undefined {
  const server = findCommandLine(host, 'kube-apiserver');
  return server && findConnectionError(server, host, hosts);
}

function servesOn(host: HostState, hosts: readonly HostState[]): boolean {
  const server = findCommandLine(host, 'kube-apiserver');
  return server !== undefined && findConnectionError(server, host, hosts) === undefined;
}

/** Returns the hosts whose API server is running and can use etcd. */
export const servingHosts = (hosts: readonly HostState[]): HostState[] => hosts.filter((host) => servesOn(host, hosts));
export const isServing = (hosts: readonly HostState[]): boolean => hosts.some((host) => servesOn(host, hosts));
