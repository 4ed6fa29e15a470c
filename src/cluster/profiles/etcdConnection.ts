// Determines whether an API server can use etcd: the address, mutual TLS trust, and whether etcd has a leader.
import { tryOr } from '#lib/errors.ts';
import { parseIpAddress } from '#lib/formats/ip.ts';
import { hostnameMismatch } from '#lib/pki/certificateVerification.ts';
import { isSignedByCa } from '#lib/pki/x509.ts';
import type { ProgramCommandLine } from '#kubernetes/client/index.ts';
import { findCommandLine, type HostState, parseHostsFile, readFile } from '#linux/host/index.ts';
import { listRunningInstances, type RunningProgram, getProgramCommandLine } from './programs.ts';

/** The reason that the API server cannot use etcd, as it appears in its log. */
export interface EtcdConnectionError {
  /** The etcd endpoint, such as `127.0.0.1:2379`. */
  address: string;
  error: string;
}

const hostOf = (url: string): string => url.replace(/^\w+:\/\//, '').replace(/\/$/, '');

interface Endpoint {
  /** The host name or IP address as it is written in the URL. */
  name: string;
  /** Undefined if the name does not resolve. */
  ip: string | undefined;
  port: string;
}

/** Control plane Pods use the host network, so they resolve names with their host's /etc/hosts. */
function resolveEndpoint(url: string, host: HostState): Endpoint {
  const [, name = '', port = '443'] = /^(.*?)(?::(\d+))?$/.exec(hostOf(url)) ?? [];
  if (parseIpAddress(name.replace(/^\[(.*)\]$/, '$1'))) return { name, ip: name, port };
  const entry = parseHostsFile(readFile(host, '/etc/hosts') ?? '').find(({ names }) =>
    names.some((each) => each.toLowerCase() === name.toLowerCase()),
  );
  return { name, ip: entry?.address, port };
}

function dialError({ name, ip, port }: Endpoint, host: HostState): string {
  if (ip !== undefined) return `dial tcp ${ip}:${port}: connect: connection refused`;
  const nameserver = /^nameserver\s+(\S+)/m.exec(readFile(host, '/etc/resolv.conf') ?? '')?.[1] ?? '127.0.0.1';
  return `dial tcp: lookup ${name} on ${nameserver}:53: no such host`;
}

/** Whether the CA signed the certificate. Passes if either one is not configured. */
function isTrusted(certificate: string | undefined, authority: string | undefined): boolean {
  if (certificate === undefined || authority === undefined) return true;
  return tryOr(() => isSignedByCa(certificate, authority), false);
}

function findHandshakeError(
  server: ProgramCommandLine<'kube-apiserver'>,
  etcd: ProgramCommandLine<'etcd'>,
  name: string | undefined,
): string | undefined {
  const refused = (reason: string): string => `transport: authentication handshake failed: ${reason}`;
  const certificate = etcd.file('cert-file');
  const mismatch = certificate === undefined || name === undefined ? undefined : hostnameMismatch(certificate, name);
  if (mismatch) return refused(`tls: failed to verify certificate: ${mismatch}`);
  if (!isTrusted(certificate, server.file('etcd-cafile')))
    return refused('tls: failed to verify certificate: x509: certificate signed by unknown authority');
  const requiresClientCert = etcd.text('client-cert-auth') === 'true';
  return requiresClientCert && !isTrusted(server.file('etcd-certfile'), etcd.file('trusted-ca-file'))
    ? refused('remote error: tls: bad certificate')
    : undefined;
}

/** Whether an etcd member listens on the endpoint, as seen from the host `from`. */
function listensAt({ ip, port }: Endpoint, from: HostState, etcd: RunningProgram): boolean {
  if (ip === undefined) return false;
  const isLoopback = ip.startsWith('127.') || ip === '[::1]';
  if (isLoopback && etcd.host !== from) return false;
  const listeners = getProgramCommandLine<'etcd'>(etcd)
    .list('listen-client-urls')
    .map((url) => resolveEndpoint(url, etcd.host));
  return listeners.some(
    (each) =>
      each.port === port &&
      (each.ip === ip || (each.ip === '0.0.0.0' && (isLoopback || ip === etcd.host.facts.address))),
  );
}

interface EtcdLookup {
  etcd?: RunningProgram;
  error?: EtcdConnectionError;
}

/** Also works for the command line of an API server that has exited. */
export function findEtcd(server: RunningProgram, hosts: readonly HostState[]): EtcdLookup {
  const flags = getProgramCommandLine<'kube-apiserver'>(server);
  const declared = flags.list('etcd-servers');
  const endpoints = declared.map((url) => resolveEndpoint(url, server.host));
  const tried = listRunningInstances('etcd', hosts).flatMap((etcd) => {
    // Without configured addresses, as in the `plain` profile, the API server uses any running etcd.
    const isImplicit =
      declared.length === 0 || getProgramCommandLine<'etcd'>(etcd).text('listen-client-urls') === undefined;
    const names = isImplicit
      ? [undefined]
      : endpoints.filter((endpoint) => listensAt(endpoint, server.host, etcd)).map(({ name }) => name);
    return names.map((name) => ({ etcd, error: findHandshakeError(flags, getProgramCommandLine<'etcd'>(etcd), name) }));
  });
  const etcd = tried.find(({ error }) => error === undefined)?.etcd;
  if (etcd) return { etcd };
  const address = hostOf(declared[0] ?? '127.0.0.1:2379');
  return {
    error: {
      address,
      error:
        tried[0]?.error ??
        `transport: Error while dialing: ${dialError(resolveEndpoint(address, server.host), server.host)}`,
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
