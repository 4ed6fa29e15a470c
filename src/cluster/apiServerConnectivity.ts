// Connects a client to the API server. Every simulated client goes through `findApiConnectionError`, which checks the
// address, TLS, authentication and authorization in that order.

import { ApiError, forbidden } from '#kubernetes/apimachinery/status.ts';
import { authenticate } from '#kubernetes/apiserver/authentication.ts';
import { formatForbiddenMessage } from '#kubernetes/apiserver/authorization/index.ts';
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import type { AuthenticatedUser } from '#kubernetes/apiserver/users.ts';
import type { Credential } from '#kubernetes/client/index.ts';
import { tryOr } from '#lib/errors.ts';
import { isLoopbackAddress, parseIpAddress } from '#lib/formats/ip.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { findServerCertificateError } from '#lib/pki/certificateVerification.ts';
import { signJwt, verifyJwt } from '#lib/pki/jwt.ts';
import type { Instant } from '#lib/sim/index.ts';
import { dialErrorMessages } from '#lib/wire/index.ts';
import {
  type ApiAccess,
  type ApiConnectionError,
  findCommandLine,
  findConnectionFailure,
  getHaproxyBackends,
  type HostState,
  parseHostsFile,
  readFile,
} from '#linux/host/index.ts';
import { servingHosts } from './profiles/etcdConnection.ts';
import { commandLineFor } from './profiles/programs.ts';
import { findSelfSignedCertificate } from './selfSignedCertificate.ts';

/** A request without which a client cannot work. */
export interface RequiredRequest {
  verb: 'get' | 'list' | 'create';
  group: string;
  resource: string;
  namespace?: string;
  name?: string;
}

export interface ApiClientConfig {
  host: HostState;
  /** Undefined for a client whose address and TLS connection are not simulated, such as a hollow kubelet. */
  access: ApiAccess | undefined;
  /**
   * Routes a connection to a Service. Returns the endpoint as `IP:PORT` or how the connection fails, or undefined if
   * the address is not that of a Service.
   */
  route?(ip: string, port: number): { endpoint: string } | { failure: keyof typeof dialErrorMessages } | undefined;
  credential: Credential;
  /** The credential stands for a ServiceAccount token that the API server has issued. */
  usesToken?: boolean;
  /** The time at which the credential must be valid, if not now. */
  validAt?: Instant;
  requests: readonly RequiredRequest[];
  /** An established connection does not verify the server's certificate again. */
  isEstablished: boolean;
  /** Set if permissions are not checked in advance, as for a watch that is already open. */
  skipsAuthorization?: boolean;
}

interface ResolvedEndpoint {
  /** The IP address and port, such as `172.30.1.2:6443`. */
  address: string;
  ip: string;
  port: string;
  /** Undefined if no host has that address. */
  host?: HostState | undefined;
}

const listHostsEntries = memoizeByText(parseHostsFile);

/** Resolves host names through the client host's /etc/hosts. */
function resolveServer(server: string, from: HostState, hosts: readonly HostState[]): ResolvedEndpoint {
  const [, name = '', port = '443'] = /^https:\/\/([^:/]+)(?::(\d+))?/.exec(server) ?? [];
  const ip =
    listHostsEntries(readFile(from, '/etc/hosts') ?? '').find(({ names }) => names.includes(name))?.address ?? name;
  return {
    address: `${ip}:${port}`,
    ip,
    port,
    host: hosts.find((each) => ip === each.facts.address || (isLoopbackAddress(ip) && each === from)),
  };
}

/** Follows a load balancer to a backend that passes its health check, or to the first backend if none does. */
function resolveBackend(server: string, from: HostState, hosts: readonly HostState[]): ResolvedEndpoint {
  const endpoint = resolveServer(server, from, hosts);
  const { host: balancer, address, port } = endpoint;
  const backends = balancer
    ? (getHaproxyBackends(balancer, Number(port)) ?? []).map((backend) =>
        resolveServer(`https://${backend}`, balancer, hosts),
      )
    : [];
  if (backends.length === 0) return endpoint;
  const serving = servingHosts(hosts);
  const healthy = backends.find(
    (backend) => backend.host && serving.includes(backend.host) && backend.port === portOn(backend.host),
  );
  return { ...(healthy ?? (backends[0] as ResolvedEndpoint)), address };
}

const portOn = (host: HostState): string => commandLineFor('kube-apiserver', [host]).text('secure-port') ?? '6443';

/** Returns the host whose API server accepts the client's TCP connection, or Go's error. */
function dial(
  { host: from, route }: ApiClientConfig,
  server: string,
  hosts: readonly HostState[],
  now: Instant,
): HostState | string {
  const named = resolveServer(server, from, hosts);
  if (!parseIpAddress(named.ip)) return `dial tcp: lookup ${named.ip} on 127.0.0.53:53: no such host`;

  const fail = (failure: keyof typeof dialErrorMessages): string =>
    `dial tcp ${named.address}: ${dialErrorMessages[failure]}`;
  const routed = named.host ? undefined : route?.(named.ip, Number(named.port));
  if (routed && 'failure' in routed) return fail(routed.failure);

  const { host, port } = resolveBackend(routed ? `https://${routed.endpoint}` : server, from, hosts);
  if (!host) return fail('timeout');
  if (host.awayUntil !== undefined) return fail('unreachable');

  const blocked =
    named.host &&
    hosts.some(({ kernel }) => kernel?.filter) &&
    findConnectionFailure(hosts, from.facts.address, { ip: named.host.facts.address, port: Number(named.port) }, now);
  if (blocked) return fail(blocked);

  return findCommandLine(host, 'kube-apiserver') && port === portOn(host) ? host : fail('refused');
}

/** Returns the TLS error if the client does not trust the API server's certificate. */
function findCertificateError(access: ApiAccess, host: HostState, now: Instant): string | undefined {
  const served =
    commandLineFor('kube-apiserver', [host]).file('tls-cert-file') ?? findSelfSignedCertificate([host])?.cert;
  if (served === undefined || access.isInsecure) return undefined;
  const name = /^https:\/\/([^:/]+)/.exec(access.server)?.[1] ?? '';
  const reason = findServerCertificateError(served, { authorities: access.authority ?? '', name }, now);
  return reason && `tls: failed to verify certificate: ${reason}`;
}

function findTransportError(
  client: ApiClientConfig,
  access: ApiAccess,
  hosts: readonly HostState[],
  now: Instant,
): Pick<ApiConnectionError, 'layer' | 'cause'> | undefined {
  const host = dial(client, access.server, hosts, now);
  if (typeof host === 'string') return { layer: 'address', cause: host };
  if (host.lostEtcd?.isNew) return { layer: 'tls', cause: 'net/http: TLS handshake timeout' };
  const cause = client.isEstablished ? undefined : findCertificateError(access, host, now);
  if (cause) return { layer: 'tls', cause };
  return servingHosts(hosts).includes(host) ? undefined : { layer: 'address', cause: 'context deadline exceeded' };
}

/** The last pair of keys that was tested. Signing is slow, and the keys rarely change. */
let testedKeys: { signing: string; verifying: string; match: boolean } | undefined;

/** Whether --service-account-key-file verifies the tokens that --service-account-signing-key-file signs. */
export function acceptsOwnTokens(server: ApiServer): boolean {
  const { serviceAccountKey: signing, serviceAccountPublicKey: verifying } = server.options.pki();
  if (testedKeys?.signing !== signing || testedKeys.verifying !== verifying)
    testedKeys = {
      signing,
      verifying,
      match: tryOr(() => verifyJwt(signJwt({}, signing), verifying) !== undefined, false),
    };
  return testedKeys.match;
}

function authenticateClient(client: ApiClientConfig, server: ApiServer): AuthenticatedUser | undefined {
  const { credential, usesToken, validAt = server.options.now() } = client;
  if (usesToken && !acceptsOwnTokens(server)) return undefined;
  try {
    return authenticate({ method: 'GET', path: '/', credential }, server, validAt);
  } catch (error) {
    if (error instanceof ApiError) return undefined;
    throw error;
  }
}

/** Returns the API server's message if the user may not make the request. */
export function findDenial(
  server: ApiServer,
  user: AuthenticatedUser,
  request: Omit<RequiredRequest, 'verb'> & { verb: string; subresource?: string },
): string | undefined {
  const { verb, group, resource, subresource = '', namespace, name } = request;
  const attributes = { user, verb, isResource: true, path: '', group, resource, subresource, namespace, name };
  const { allowed, reason } = server.authorize(attributes);
  if (allowed) return undefined;
  return forbidden({ group, resource }, name ?? '', formatForbiddenMessage(attributes, reason)).message;
}

const clientTimeoutError =
  'net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)';

/** Formats Go's error for a request that gets no response. A get request times out before its connection does. */
function formatRequestError(
  server: string,
  { verb, group, resource, namespace, name }: RequiredRequest,
  cause: string,
): string {
  const path = [group ? `apis/${group}` : 'api', 'v1', namespace && `namespaces/${namespace}`, resource, name];
  const query = { get: '?timeout=10s', list: '?limit=500&resourceVersion=0', create: '' }[verb];
  const error = verb === 'get' && cause.endsWith(dialErrorMessages.timeout) ? clientTimeoutError : cause;
  return `${verb === 'create' ? 'Post' : 'Get'} "${server}/${path.filter(Boolean).join('/')}${query}": ${error}`;
}

/** Returns why a client cannot use the API server, or undefined if it can. */
export function findApiConnectionError(
  client: ApiClientConfig,
  { hosts, server }: { hosts: readonly HostState[]; server: ApiServer },
): ApiConnectionError | undefined {
  const { access } = client;
  const mapRequests = (errorOf: (request: RequiredRequest) => string | undefined): Record<string, string> =>
    Object.fromEntries(
      client.requests.flatMap((request) => {
        const error = errorOf(request);
        return error === undefined ? [] : [[request.resource, error]];
      }),
    );
  const failure = access && findTransportError(client, access, hosts, server.options.now());
  if (access && failure)
    return { ...failure, requests: mapRequests((each) => formatRequestError(access.server, each, failure.cause)) };

  // A client without an address gets a refused connection from each request instead.
  if (servingHosts(hosts).length === 0) return undefined;
  const user = authenticateClient(client, server);
  if (!user) return { layer: 'authentication', cause: 'Unauthorized', requests: mapRequests(() => 'Unauthorized') };

  const requests = client.skipsAuthorization ? {} : mapRequests((request) => findDenial(server, user, request));
  const [cause] = Object.values(requests);
  return cause === undefined ? undefined : { layer: 'authorization', cause, requests };
}
