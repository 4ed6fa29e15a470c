// The etcd client used by etcdctl: connects to endpoints, verifies TLS, and reports failures and timeouts.

import type { EtcdDialError } from '#lib/effects.ts';
import { formatGoDuration } from '#lib/go/duration.ts';
import { findServerCertificateError } from '#lib/pki/certificateVerification.ts';
import { validateKeyPair } from '#lib/pki/keyPair.ts';
import { seededInt } from '#lib/sim/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import type { EtcdReply } from '#lib/wire/etcd.ts';
import { dialErrorMessages } from '#lib/wire/index.ts';
import { type CommandCall, networkEnvironmentOf, readLine, type ShellProgram } from '#linux/shell/index.ts';
import { mapFileError } from '#linux/shell/tools/fileErrors.ts';
import { type CobraContext, CobraError, CobraLimitError } from '../cobra/index.ts';
import { badArguments } from './failures.ts';
import { clientVersionOf, log, readEnvironment } from './settings.ts';

interface TlsConfig {
  certificate: string | undefined;
  authorities: string;
  isUnverified: boolean;
}

export interface EtcdctlClient {
  context: CobraContext;
  endpoints: readonly string[];
  /** Undefined if no TLS flag is set, in which case only https endpoints use TLS. */
  secrets: TlsConfig | undefined;
  /** The logger name in the client's log lines. */
  logger: string;
  /** The --user credentials. Single-endpoint clients share this object with the client they are derived from. */
  login: Login | undefined;
}

interface Login {
  name: string;
  /** If undefined, the user is prompted when it is needed. */
  password: string | undefined;
  /** The auth token received after authenticating. */
  token?: string;
}

function readFile({ call }: CobraContext, path: string): string {
  return mapFileError(
    () => call.shell.readFile(path),
    (error) => badArguments(`open ${path}: ${error.message.toLowerCase()}`),
  );
}

/** Loads a certificate and checks that it matches its key. Throws Go's error message otherwise. */
function loadKeyPair(context: CobraContext, certPath: string, keyPath: string): string | undefined {
  if (certPath === '' && keyPath === '') return undefined;
  if (certPath === '' || keyPath === '')
    throw badArguments(`KeyFile and CertFile must both be present[key: ${keyPath}, cert: ${certPath}]`);
  const certificate = readFile(context, certPath);
  const key = readFile(context, keyPath);
  const fault = validateKeyPair(certificate, key);
  if (fault) throw badArguments(fault);
  return certificate;
}

/** `prefix` is prepended to the names of the TLS flags. */
function loadTlsConfig(context: CobraContext, prefix: string): TlsConfig | undefined {
  const { flags } = context;
  const [cert = '', key = '', authority = ''] = ['cert', 'key', 'cacert'].map((name) => flags.string(prefix + name));
  const certificate = loadKeyPair(context, cert, key);
  const authorities = authority === '' ? '' : readFile(context, authority);
  const isUnverified = prefix === '' && flags.bool('insecure-skip-tls-verify');
  const isSecure =
    certificate !== undefined || authorities !== '' || isUnverified || !flags.bool(`${prefix}insecure-transport`);
  return isSecure ? { certificate, authorities, isUnverified } : undefined;
}

const formats = ['fields', 'json', 'protobuf', 'simple', 'table'];

function loginOf({ flags }: CobraContext, prefix: string): EtcdctlClient['login'] {
  const user = flags.string(`${prefix}user`);
  const password = flags.string(`${prefix}password`);
  if (user === '') return undefined;
  if (password !== '') return { name: user, password };
  const [, name = user, more] = /^([^:]*):(.*)$/s.exec(user) ?? [];
  return { name, password: more };
}

/** Whether a real etcdctl accepts `[127.0.0.1]` depends on the Go version that it was built with. */
function refuseBrackets(endpoint: string): void {
  if (!/^\[[\w.-]+\]$/.test(parseEndpoint(endpoint).host)) return;

  const advice = 'Remove the brackets, which are meant for IPv6 addresses.';
  throw new CobraLimitError(formatLimitNotice('an endpoint with an IPv4 address or a name in brackets', advice));
}

/** The endpoints of a second cluster, and the prefix of the flags that configure it. */
interface SecondaryCluster {
  endpoints: readonly string[];
  prefix: string;
}

/**
 * Creates a client from the flags and environment without connecting. Environment variables apply only to the primary
 * cluster.
 */
export function createEtcdClient(
  context: CobraContext,
  logger = 'etcd-client',
  { endpoints, prefix }: Partial<SecondaryCluster> = {},
): EtcdctlClient {
  const { flags } = context;
  if (prefix === undefined) readEnvironment(context);
  if (!formats.includes(flags.string('write-out'))) throw new CobraError('unsupported output format', 4);

  const addresses = endpoints ?? flags.list('endpoints').map((endpoint) => endpoint.trim());
  for (const endpoint of addresses) refuseBrackets(endpoint);

  return {
    context,
    endpoints: addresses,
    secrets: loadTlsConfig(context, prefix ?? ''),
    logger,
    login: loginOf(context, prefix ?? ''),
  };
}

/**
 * Parses an endpoint such as `https://172.30.1.2:2379`. Without a scheme, the TLS flags determine whether TLS is used.
 */
function parseEndpoint(endpoint: string): {
  scheme: string | undefined;
  authority: string;
  host: string;
  port: number;
} {
  const [, scheme, authority = ''] = /^(?:(\w+):\/\/)?([^/]*)/.exec(endpoint) ?? [];
  const [, host = authority, port] = /^(.*?)(?::(\d+))?$/.exec(authority) ?? [];
  return { scheme, authority, host, port: Number(port ?? 2379) };
}

type DialFailure = { dialError: string; reason: EtcdDialError['reason'] };
type SendRpc = (path: string, request: object) => { reply: EtcdReply<object> } | DialFailure;
type DialResult = { send: SendRpc } | DialFailure;

/** Verifies the server's certificate and returns the TLS handshake error, if any. */
function tlsHandshakeError(
  { context: { call } }: EtcdctlClient,
  { isUnverified, authorities }: TlsConfig,
  host: string,
  displayed: { status: number; body: string } | undefined,
): string | undefined {
  const failed = (reason: string): string => `transport: authentication handshake failed: ${reason}`;
  if (!displayed || displayed.status === 0) return failed('tls: first record does not look like a TLS handshake');
  const reason = isUnverified
    ? undefined
    : findServerCertificateError(displayed.body, { authorities, name: host }, call.shell.machine.now());
  return reason && failed(`tls: failed to verify certificate: ${reason}`);
}

function* dial(client: EtcdctlClient, endpoint: string): ShellProgram<DialResult> {
  const { call } = client.context;
  const { scheme, host, port } = parseEndpoint(endpoint);
  const network = networkEnvironmentOf(call);
  const { address, isTemporary } = yield* network.lookUp(call, host);
  if (address === undefined)
    return {
      dialError: `transport: Error while dialing: dial tcp: lookup ${host}: ${isTemporary ? 'server misbehaving' : 'no such host'}`,
      reason: 'unreachable',
    };
  const reached = network.connect(call, { host, address, port });
  if (reached.outcome !== 'open')
    return {
      dialError: `transport: Error while dialing: dial tcp ${address}:${port}: ${dialErrorMessages[reached.outcome]}`,
      reason: 'unreachable',
    };
  const secrets =
    scheme === 'https'
      ? (client.secrets ?? { certificate: undefined, authorities: '', isUnverified: false })
      : scheme === undefined
        ? client.secrets
        : undefined;
  const headers: Record<string, string> = client.login?.token ? { token: client.login.token } : {};
  const commonFields = {
    headers,
    tls: secrets !== undefined,
    client: network.address,
    ...(secrets?.certificate === undefined ? {} : { certificate: secrets.certificate }),
  };
  const error =
    secrets &&
    tlsHandshakeError(client, secrets, host, reached.converse?.({ ...commonFields, method: 'tls', path: '' }));
  if (error !== undefined) return { dialError: error, reason: 'handshake' };

  const offered = secrets?.certificate === undefined ? 'noCertificate' : 'certificate';
  const reason = secrets ? offered : 'plaintext';
  return {
    send(path, request) {
      const response = reached.converse?.({ ...commonFields, method: 'grpc', path, body: JSON.stringify(request) });
      if (response?.status !== 200)
        return { dialError: `error reading server preface: ${response?.body || 'EOF'}`, reason };
      return { reply: JSON.parse(response.body) as EtcdReply<object> };
    },
  };
}

interface EtcdRpcFailure {
  code: string;
  /** `logged` is the message for the client's log, and `desc` the one that the program prints. */
  logged: string;
  desc: string;
}

export type EtcdRpcResult<Message> = { message: Message } | { failure: EtcdRpcFailure };

const deadlineExceededMessage = 'context deadline exceeded';
/** The exit status when authentication fails. */
const exitBadConnection = 2;

/** Prompts for a password without echoing the input. */
export function* promptPassword({ input, out }: CommandCall, prompt: string): ShellProgram<string> {
  out.push(prompt);
  yield* out.drain();
  input.isSilent = true;
  const response = yield* readLine(input);
  input.isSilent = false;
  out.push('\n');
  return response?.line ?? '';
}

/** Authenticates once. It is not an error if etcd has authentication disabled. */
function* authenticate(client: EtcdctlClient, login: Login, deadline: number): ShellProgram<void> {
  login.token = '';
  const password = login.password ?? (yield* promptPassword(client.context.call, 'Password: '));
  const result = yield* tryEtcdRpc<{ token: string }>(
    client,
    'Auth/Authenticate',
    { name: login.name, password },
    deadline,
  );
  if ('message' in result) login.token = result.message.token;
  else if (!result.failure.desc.endsWith('authentication is not enabled'))
    throw new CobraError(result.failure.desc, exitBadConnection);
}

/** Makes one RPC to the first reachable endpoint. If there is no response, waits until `deadline`. */
export function* attemptEtcdRpc<Message>(
  client: EtcdctlClient,
  path: string,
  request: object,
  deadline: number,
): ShellProgram<EtcdRpcResult<Message>> {
  if (client.login && client.login.token === undefined) yield* authenticate(client, client.login, deadline);
  let failed: EtcdDialError | undefined;
  for (const endpoint of client.endpoints) {
    const dialResult = yield* dial(client, endpoint);
    const response = 'send' in dialResult ? dialResult.send(path, request) : dialResult;
    if ('dialError' in response) {
      failed = { endpoint, reason: response.reason, text: response.dialError };
      continue;
    }
    const { reply } = response;
    if ('message' in reply) return { message: reply.message as Message };
    if (reply.code === 'never') {
      failed = undefined;
      break;
    }
    const { code, desc } = reply as { code: string; desc: string };
    // Another endpoint may be a voting member.
    if (desc.endsWith('not supported for learner') && endpoint !== client.endpoints.at(-1)) continue;
    return { failure: { code, logged: desc, desc } };
  }

  if (failed) client.context.call.shell.machine.effects?.noteDialError(failed);
  yield { for: 'instant', at: deadline };

  const balancer = failed && `latest balancer error: connection error: desc = ${JSON.stringify(failed.text)}`;
  return {
    failure: { code: 'DeadlineExceeded', logged: balancer ?? deadlineExceededMessage, desc: deadlineExceededMessage },
  };
}

export const deadlineOf = ({ context: { call, flags } }: EtcdctlClient): number =>
  call.shell.machine.now() + flags.duration('command-timeout');

function logFailure(
  { context: { app, call }, endpoints, logger }: EtcdctlClient,
  path: string,
  { code, logged }: EtcdRpcFailure,
): void {
  const target = `etcd-endpoints://0x${(0x1d00_0000_0000 + seededInt(0xffff_fff, call.shell.machine.now(), path) * 32).toString(16)}/${parseEndpoint(endpoints[0] ?? '').authority}`;
  const error = `rpc error: code = ${code} desc = ${logged}`;
  log(call, 'warn', {
    logger,
    caller: `v3@v${clientVersionOf({ app })}/retry_interceptor.go:65`,
    msg: 'retrying of unary invoker failed',
    target,
    method: `/etcdserverpb.${path}`,
    attempt: 0,
    error,
  });
}

/** Makes an RPC. A failure is logged and returned. */
export function* tryEtcdRpc<Message>(
  client: EtcdctlClient,
  path: string,
  request: object,
  deadline = deadlineOf(client),
): ShellProgram<EtcdRpcResult<Message>> {
  const result = yield* attemptEtcdRpc<Message>(client, path, request, deadline);
  if ('failure' in result) logFailure(client, path, result.failure);
  return result;
}

/** Makes an RPC. A failure terminates the program. */
export function* invokeEtcdRpc<Message>(
  client: EtcdctlClient,
  path: string,
  request: object,
  formatError: (reason: string) => string = (reason) => reason,
): ShellProgram<Message> {
  const result = yield* tryEtcdRpc<Message>(client, path, request);
  if ('failure' in result) throw new CobraError(formatError(result.failure.desc));
  return result.message;
}

/** Formats the elapsed time as a Go duration, adding a small realistic delay for calls that take no simulated time. */
export function formatElapsed(
  { context: { call } }: EtcdctlClient,
  since: number,
  ...key: (string | number)[]
): string {
  const now = call.shell.machine.now();
  return formatGoDuration(now - since + (since === now ? 2 : 0) + seededInt(20_000_000, now, ...key) / 1_000_000);
}
