// The HTTP client behind curl and wget: parses the URL, resolves the host, connects, and returns the response or the
// failure.
import { explainUnresolvedHost } from '#lib/unsimulated/index.ts';
import type { AbortCause, WebRequest, WebResponse } from '#lib/wire/index.ts';
import type { CommandCall } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import type { ShellProgram } from '../../tasks.ts';
import { type ConnectFailureText, waitForConnectFailure } from '../network/connectFailures.ts';
import {
  checkServerCertificate,
  negotiateTls,
  type ServerCertificateCheck,
  type TlsAlert,
  tlsAlerts,
} from './handshake.ts';

export interface ParsedHttpUrl {
  tls: boolean;
  host: string;
  port: number;
  path: string;
  /** The `user:password` part before the host. */
  user: string | undefined;
}

/** The host is empty if the URL has none. As in curl, up to three slashes may follow the scheme. */
export function parseUrl(text: string): ParsedHttpUrl {
  const match = /^(?:(https?):\/{1,3})?(?:([^@/]*)@)?(\[[^\]]*\]|[^/:?]*)(?::(\d+))?([/?][^#]*)?/.exec(text);
  const tls = match?.[1] === 'https';
  const path = match?.[5] ?? '/';
  return {
    tls,
    host: match?.[3] ?? '',
    port: Number(match?.[4] ?? (tls ? 443 : 80)),
    path: path.startsWith('/') ? path : `/${path}`,
    user: match?.[2],
  };
}

/** Returns `host:port`, omitting the scheme's default port. */
export const formatUrlAuthority = ({ tls, host, port }: ParsedHttpUrl): string =>
  port === (tls ? 443 : 80) ? host : `${host}:${port}`;

export const formatHttpUrl = (url: ParsedHttpUrl): string =>
  `${url.tls ? 'https' : 'http'}://${formatUrlAuthority(url)}${url.path}`;

export const headerIn = (headers: WebResponse['headers'], name: string): string | undefined =>
  Object.entries(headers ?? {}).find(([each]) => each.toLowerCase() === name.toLowerCase())?.[1];

/** Returns the target of a redirect response, or undefined for other responses. */
export function getRedirectTarget(
  url: ParsedHttpUrl,
  { status, headers = {} }: WebResponse,
): ParsedHttpUrl | undefined {
  const next = headerIn(headers, 'location');
  if (next === undefined || status < 300 || status >= 400) return undefined;
  return parseUrl(/^https?:/.test(next) ? next : formatHttpUrl({ ...url, path: next }));
}

export type HttpFetchResult =
  | { sort: 'unresolved'; isTemporary?: boolean | undefined }
  | { sort: 'failed'; address: string; why: ConnectFailureText }
  /** `mute`: the server uses another protocol, or has sent an alert. `untrusted`: the host does not trust the server's certificate. */
  | { sort: 'mute'; address: string; alert?: TlsAlert }
  | { sort: 'untrusted'; address: string; shown?: ServerCertificateCheck }
  | {
      sort: 'answer';
      address: string;
      answer: WebResponse;
      shown?: ServerCertificateCheck;
      tlsVersion?: string | undefined;
      isLate?: true;
    };

/** Returns the `cka-lab:` line for a request that failed only because of a limit of the lab. */
export const getLimitNotice = ({ host }: ParsedHttpUrl, result: HttpFetchResult): string | undefined =>
  result.sort === 'answer'
    ? result.answer.notice
    : result.sort === 'unresolved'
      ? explainUnresolvedHost(host)
      : undefined;

/** Hosts trust the CAs of public servers, but no CA that signs for private or loopback addresses. */
const isPrivateAddress = (address: string): boolean =>
  /^(?:10\.|127\.|192\.168\.|172\.(?:1[6-9]|2\d|3[01])\.)/.test(address);

export interface HttpFetchOptions extends Omit<WebRequest, 'path' | 'tls' | 'client'> {
  /** The connection timeout, in milliseconds. */
  timeoutMs: number | undefined;
  /** The DNS timeout, in milliseconds. Defaults to that of the C library. */
  forNames?: number | undefined;
  /** Accept the server's certificate without verifying it. */
  trusts: boolean;
  /** Trusted CA certificates in PEM. Defaults to the host's trust store, which contains none of the lab's CAs. */
  authorities?: string | undefined;
  /** User-supplied addresses that override DNS, keyed by `host:port` or by host alone. */
  known?: ReadonlyMap<string, string> | undefined;
  /** The host and port to connect to, if they differ from those of the URL. */
  peer?: Pick<ParsedHttpUrl, 'host' | 'port'>;
  /** The TLS versions that the client offers, in ascending order. */
  tlsVersions?: readonly string[];
  /** When the client stops waiting for the response. */
  deadline?: number | undefined;
}

function describeRejection(check: ServerCertificateCheck | undefined, name: string): AbortCause {
  if (!check) return { reason: 'untrusted' };
  return check.problem ? { reason: 'badCertificate', problem: check.problem.words } : { reason: 'wrongName', name };
}

/** Waits as long as the server takes, or until the deadline. Returns true if the deadline came first. */
function* waitForAnswer(
  call: CommandCall,
  { took }: WebResponse,
  deadline: number | undefined,
  abort: () => void,
): ShellProgram<boolean> {
  if (!took) return false;
  const doneAt = call.shell.machine.now() + took;
  const isLate = deadline !== undefined && doneAt > deadline;
  if (isLate) abort();
  yield { for: 'instant', at: isLate ? deadline : doneAt };
  return isLate;
}

export function* fetchHttpUrl(
  call: CommandCall,
  url: ParsedHttpUrl,
  { timeoutMs, forNames, trusts, authorities, known, peer = url, tlsVersions, deadline, ...request }: HttpFetchOptions,
): ShellProgram<HttpFetchResult> {
  const network = networkEnvironmentOf(call);
  const pinned = known?.get(`${peer.host}:${peer.port}`) ?? known?.get(`*:${peer.port}`);
  const { address, isTemporary } =
    pinned === undefined ? yield* network.lookUp(call, peer.host, forNames) : { address: pinned };
  if (address === undefined) return { sort: 'unresolved', isTemporary };

  const reached = network.connect(call, { host: peer.host, address, port: peer.port });
  if (network.startupDelayMs) yield { for: 'instant', at: call.shell.machine.now() + network.startupDelayMs };
  if (reached.outcome !== 'open') {
    yield* waitForConnectFailure(call, reached, timeoutMs);
    return { sort: 'failed', address, why: reached.outcome };
  }
  const abort = (cause: AbortCause, result: HttpFetchResult = { sort: 'mute', address }): HttpFetchResult => {
    reached.abort?.(cause);
    return result;
  };
  if (!reached.respond) return abort({ reason: 'noResponse' });
  const hello = url.tls
    ? reached.converse?.({ method: 'tls', path: url.host, headers: {}, tls: true, client: network.address })
    : undefined;
  if (hello?.isNameRejected) return abort({ reason: 'tlsName' }, { sort: 'mute', address, alert: tlsAlerts.tlsName });
  if (hello?.status === 0) return abort({ reason: 'noTls' });
  const tlsVersion = url.tls ? negotiateTls(hello, tlsVersions) : undefined;
  if (url.tls && !tlsVersion)
    return abort({ reason: 'tlsVersion' }, { sort: 'mute', address, alert: tlsAlerts.tlsVersion });
  const shown =
    hello &&
    checkServerCertificate(
      hello.body,
      { authorities: authorities ?? call.shell.machine.trustedAuthorities?.() ?? '', name: url.host },
      call.shell.machine.now(),
    );
  const isTrustedUnseen = !url.tls || authorities !== undefined || !isPrivateAddress(address);
  if (!trusts && !(shown ? !shown.problem && !shown.isForOthers : isTrustedUnseen))
    return abort(describeRejection(shown, url.host), { sort: 'untrusted', address, ...(shown ? { shown } : {}) });
  const answer = reached.respond({
    ...request,
    headers: { Host: formatUrlAuthority(url), ...request.headers },
    path: url.path,
    tls: url.tls,
    ...(tlsVersion ? { tlsVersion } : {}),
    client: network.address,
  });
  if (answer.status === 0) return { sort: 'mute', address };
  const isLate = yield* waitForAnswer(call, answer, deadline, () => reached.abort?.({ reason: 'late' }));
  return { sort: 'answer', address, answer, tlsVersion, ...(shown ? { shown } : {}), ...(isLate ? { isLate } : {}) };
}

// biome-ignore format: a table with one group on each line
const reasonPhrases: Readonly<Record<number, string>> = {
  200: 'OK', 201: 'Created', 202: 'Accepted', 204: 'No Content', 301: 'Moved Permanently', 302: 'Found',
  304: 'Not Modified', 307: 'Temporary Redirect', 308: 'Permanent Redirect',
  400: 'Bad Request', 401: 'Unauthorized', 403: 'Forbidden', 404: 'Not Found', 405: 'Method Not Allowed',
  409: 'Conflict', 422: 'Unprocessable Entity', 429: 'Too Many Requests',
  500: 'Internal Server Error', 502: 'Bad Gateway', 503: 'Service Unavailable', 504: 'Gateway Timeout',
};

export const httpReasonPhrase = (status: number): string => reasonPhrases[status] ?? 'Unknown';

export const guessContentType = (body: string): string =>
  /^\s*[{[]/.test(body) ? 'application/json' : /^\s*</.test(body) ? 'text/html' : 'text/plain';

/** Serializes a request as the server receives it. */
export function serializeHttpRequest({ method, path, headers, body = '', protocol = 'HTTP/1.1' }: WebRequest): string {
  const length = body === '' ? {} : { 'Content-Length': String(Buffer.byteLength(body)) };
  const lines = [
    `${method} ${path} ${protocol}`,
    ...Object.entries({ ...headers, ...length }).map(([name, value]) => `${name}: ${value}`),
  ];
  return `${lines.join('\r\n')}\r\n\r\n${body}`;
}

/** Returns the status line and headers of a response. */
export function formatResponseHead({ status, body, headers = {} }: WebResponse, now: number): string[] {
  const all = {
    ...(headers.Server ? { Server: headers.Server } : {}),
    Date: new Date(now).toUTCString(),
    'Content-Type': guessContentType(body),
    'Content-Length': String(Buffer.byteLength(body)),
    ...headers,
  };
  return [
    `HTTP/1.1 ${status} ${httpReasonPhrase(status)}`,
    ...Object.entries(all).map(([name, value]) => `${name}: ${value}`),
  ];
}

/** The lines that `wget -S` prints for a response. */
export const formatServerResponse = (response: WebResponse, now: number): string =>
  formatResponseHead(response, now)
    .map((line) => `  ${line}\n`)
    .join('');
