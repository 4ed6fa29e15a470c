// Connects to a real API server as configured in the user's kubeconfig.
import { resolve, sep } from 'node:path';
import { Unreachable } from '#clients/kubectl/errors.ts';
import { type KubeconfigContextEntries, readContextEntries } from '#clients/kubectl/kubeconfig/entries.ts';
import { type ApiHttpRequest, type ApiHttpResponse, createHttpTransport } from '#kubernetes/client/http.ts';
import type { Transport } from '#kubernetes/client/index.ts';
import { createRealFileSystem } from '../run/files.ts';
import { userHomeDirectory } from '../system/home.ts';
import { sleep } from '../system/sleep.ts';
import { credentialSource } from './credentials.ts';
import { chooseProxy } from './proxy.ts';
import { checkResponse, sendWithRetries } from './responses.ts';
import { type NetworkFailure, type RemoteHttpRequest, SyncHttpClient } from './syncHttpClient.ts';
import { parseTrustAnchors, systemAuthorities } from './trust.ts';

export interface RemoteConnection {
  /** The absolute path of the kubeconfig file. */
  kubeconfig: string;
  context: string;
  server: string;
  isUnverified: boolean;
  transport: Transport;
}

const files = (): ReturnType<typeof createRealFileSystem> => createRealFileSystem(process.cwd());

/** Reads only the named kubeconfig, ignoring kubectl's default locations. */
const readKubeconfig = (kubeconfig: string, context: string | undefined): KubeconfigContextEntries =>
  readContextEntries(
    {
      stdout: () => {},
      stderr: () => {},
      files: files(),
      env: {},
      cwd: process.cwd().replaceAll(sep, '/'),
      home: userHomeDirectory().replaceAll(sep, '/'),
      windows: process.platform === 'win32',
      user: '',
      terminal: false,
      connect: () => undefined,
      now: () => Date.now(),
    },
    kubeconfig,
    context,
  );

function impersonationHeaders({
  impersonate,
}: KubeconfigContextEntries['access']): Record<string, string | readonly string[]> {
  if (!impersonate) return {};
  const { user, groups, uid, extra = {} } = impersonate;
  return {
    'Impersonate-User': user,
    ...(groups.length > 0 ? { 'Impersonate-Group': groups } : {}),
    ...(uid ? { 'Impersonate-Uid': uid } : {}),
    ...Object.fromEntries(
      Object.entries(extra).map(([name, values]) => [`Impersonate-Extra-${encodeURIComponent(name)}`, values]),
    ),
  };
}

const unknownAuthority = /^(?:UNABLE_TO_|SELF_SIGNED_|DEPTH_ZERO_|CERT_SIGNATURE_|CERT_UNTRUSTED|INVALID_CA)/;

/** Describes a network failure in Go's wording. Returns undefined for a refused connection. */
function describeNetworkError(
  { code, message, names }: NetworkFailure,
  { host, hostname }: Pick<URL, 'host' | 'hostname'>,
): string | undefined {
  const certificate = (reason: string): string => `tls: failed to verify certificate: x509: ${reason}`;
  if (code === 'ECONNREFUSED') return undefined;
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return `dial tcp: lookup ${hostname}: no such host`;
  if (code === 'ECONNRESET') return 'EOF';
  if (code === 'ETIMEDOUT') return `dial tcp ${host}: i/o timeout`;
  if (code === 'EHOSTUNREACH' || code === 'ENETUNREACH') return `dial tcp ${host}: connect: no route to host`;
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return certificate(
      `certificate is valid for ${(names ?? '').replace(/(?:DNS|IP Address):/g, '')}, not ${hostname}`,
    );

  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID')
    return certificate('certificate has expired or is not yet valid');
  return unknownAuthority.test(code) ? certificate('certificate signed by unknown authority') : message;
}

/** Watches are kept short because callers poll them repeatedly. */
const watchTimeoutParam = 'timeoutSeconds=1';

const maxRedirects = 10;

/** Follows redirects within the server only, so that credentials are never sent anywhere else. */
function sendFollowingRedirects(
  exchange: SyncHttpClient,
  question: RemoteHttpRequest,
  redirects = 0,
): ApiHttpResponse | NetworkFailure {
  const reply = exchange.send(question);
  if (!('status' in reply) || redirects === maxRedirects) return reply;
  const location = reply.headers?.Location;
  const keepsMethod =
    reply.status === 307 ||
    reply.status === 308 ||
    (question.method === 'GET' && [301, 302, 303].includes(reply.status));
  const next =
    keepsMethod && location && URL.canParse(location, question.url) ? new URL(location, question.url) : undefined;
  return next?.origin === new URL(question.url).origin
    ? sendFollowingRedirects(exchange, { ...question, url: next.href }, redirects + 1)
    : reply;
}

function toUnreachable(
  reply: NetworkFailure,
  server: URL,
  proxy: string | undefined,
  servername: string | undefined,
): Unreachable {
  if (!reply.isFromProxy || proxy === undefined)
    return new Unreachable(
      server.host,
      describeNetworkError(reply, { host: server.host, hostname: servername ?? server.hostname }),
    );
  const address = new URL(proxy);
  return new Unreachable(
    server.host,
    `proxyconnect tcp: ${describeNetworkError(reply, address) ?? `dial tcp ${address.host}: connect: connection refused`}`,
  );
}

/** Reads the kubeconfig without contacting the server. Errors use kubectl's messages where it has them. */
export function createRemoteConnection(
  kubeconfig: string,
  context?: string,
  env: NodeJS.ProcessEnv = process.env,
): RemoteConnection {
  const entries = readKubeconfig(kubeconfig, context);
  const { access, cluster } = entries;
  const server = new URL(access.server);
  const isTls = server.protocol === 'https:';
  const proxy = chooseProxy(server, cluster['proxy-url'], env);
  const credentials = credentialSource(files(), resolve(kubeconfig), entries);
  const route: Pick<RemoteHttpRequest, 'ca' | 'servername' | 'rejectUnauthorized' | 'proxy'> = {
    rejectUnauthorized: cluster['insecure-skip-tls-verify'] !== true,
    ca: access.trust?.authorities ? parseTrustAnchors(access.trust.authorities) : systemAuthorities(env),
    ...(cluster['tls-server-name'] ? { servername: cluster['tls-server-name'] } : {}),
    ...(proxy ? { proxy } : {}),
  };
  let exchange: SyncHttpClient | undefined;
  const send = ({
    method,
    path,
    headers: { Authorization: _, ...headers },
    body,
  }: ApiHttpRequest): ApiHttpResponse | NetworkFailure => {
    exchange ??= new SyncHttpClient();
    const { token, basic, ...identity } = credentials.get();
    const authorization = token ? `Bearer ${token}` : basic && `Basic ${basic}`;
    return sendFollowingRedirects(exchange, {
      url: `${access.server}${path}${/[?&]watch=(?:true|1)\b/.test(path) ? `&${watchTimeoutParam}` : ''}`,
      method,
      headers: {
        ...headers,
        ...impersonationHeaders(access),
        ...(authorization ? { Authorization: authorization } : {}),
      },
      ...(body === undefined ? {} : { body }),
      ...route,
      ...identity,
    });
  };
  const roundTrip = (request: ApiHttpRequest): ApiHttpResponse => {
    const attempt = (): ApiHttpResponse | NetworkFailure => sendWithRetries(request.method, () => send(request), sleep);
    let reply = attempt();
    // client-go uses the new credentials only for later requests. Here, one failed request would roll back the lab's
    // setup.
    if ('status' in reply && reply.status === 401 && credentials.refresh?.()) reply = attempt();
    if ('status' in reply) return checkResponse(access.server, request.path, reply);
    throw toUnreachable(reply, server, proxy, route.servername);
  };
  return {
    kubeconfig: resolve(kubeconfig),
    context: entries.context,
    server: access.server,
    isUnverified: !isTls || !route.rejectUnauthorized,
    transport: createHttpTransport(roundTrip),
  };
}
