// curl: runs one transfer for each URL, with its redirects and retries.

import type { WebResponse } from '#lib/wire/index.ts';
import type { CommandCall, ShellCommand } from '../../../machine.ts';
import { networkEnvironmentOf } from '../../../networkEnvironment.ts';
import { readAll } from '../../../streams.ts';
import type { ShellProgram } from '../../../tasks.ts';
import type { ToolOptions } from '../../options.ts';
import { UnsimulatedOptionError } from '../../options.ts';
import { reportUnsimulated } from '../../realOptions.ts';
import {
  fetchHttpUrl,
  getLimitNotice,
  getRedirectTarget,
  type HttpFetchOptions,
  type ParsedHttpUrl,
  parseUrl,
} from '../request.ts';
import { CookieJar } from './cookies.ts';
import { alertFailure, Failure, failureOf, readFile } from './failures.ts';
import { allOptions, help, millisecondsOf, parseOptions, UsageError, usage, warning } from './options.ts';
import {
  connectionLines,
  emptyMeter,
  outputPath,
  progressOf,
  type Response,
  responseHead,
  save,
  showsMeter,
  type TransferInfo,
  verboseLines,
  writeOut,
} from './output.ts';
import { buildRequest, peerFor, proxyFor } from './requests.ts';

/** curl prints an alert's level and code as one number. */
const fatalAlert = 0x200;

/** The HTTP statuses that `--retry` treats as temporary. */
const transient = [408, 429, 500, 502, 503, 504];

/** Whether a list such as `=https` or `-all,+http` allows a protocol. */
function allows(list: string | undefined, scheme: string): boolean {
  return (list?.toLowerCase().split(',') ?? []).reduce((isAllowed, entry) => {
    const matches = [scheme, 'all'].includes(entry.replace(/^[-+=]/, ''));
    return matches ? !entry.startsWith('-') : isAllowed && !entry.startsWith('=');
  }, true);
}

const unsupported = (scheme: string): Failure =>
  new Failure(1, `Protocol "${scheme}" not supported or disabled in libcurl`);

/** One attempt to transfer a URL. */
class Transfer {
  readonly info: TransferInfo;
  private notice: string | undefined;

  constructor(
    private readonly call: CommandCall,
    private readonly options: ToolOptions,
    private readonly cookies: CookieJar,
    private readonly address: string,
    private readonly index: number,
  ) {
    this.info = { url: parseUrl(address), startedAt: call.shell.machine.now(), redirects: 0, size: 0, heads: '' };
  }

  private get elapsed(): number {
    return this.call.shell.machine.now() - this.info.startedAt;
  }

  *run(): ShellProgram<void> {
    const { call, options, info } = this;
    try {
      yield* this.download();
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      if (showsMeter(options) && !call.out.terminal && [6, 7, 28].includes(error.code))
        call.err.push(emptyMeter(error.code));
      if (!options.has('s') || options.has('S')) call.err.push(`curl: (${error.code}) ${error.message}\n`);
      info.failure = error;
    }
    // Printed even with -s, because curl exits with 0 after saving the body of a 404.
    if (this.notice) call.err.push(this.notice);
  }

  private *download(): ShellProgram<void> {
    const { call, options, info } = this;
    const [, scheme = 'http', rest = ''] = /^([a-z][a-z0-9+.-]*):\/\/(.*)$/i.exec(this.address) ?? [];
    if (!/^(https?|file)$/i.test(scheme) || !allows(options.value('proto'), scheme.toLowerCase()))
      throw unsupported(scheme);

    const path = outputPath(options, this.index, info.url);
    if (scheme.toLowerCase() === 'file')
      return this.write(path, readFile(call, rest, new Failure(37, `Couldn't open file ${rest}`)));

    if (info.url.host === '') throw new Failure(3, 'URL using bad/illegal format or missing URL');

    const answer = yield* this.follow();
    const refusal =
      answer.status >= 400 ? new Failure(22, `The requested URL returned error: ${answer.status}`) : undefined;
    const head = options.has('i') || options.has('I') ? info.heads : '';
    if (refusal && options.has('f')) {
      if (head) save(call, options, path ?? '-', head);
      throw refusal;
    }

    this.write(path, options.has('I') ? '' : answer.body, head);
    if (refusal && options.has('fail-with-body')) throw refusal;

    if (path === undefined && !options.has('I')) yield* this.stream(answer);
  }

  private write(path: string | undefined, body: string, head = ''): void {
    const { call, options, info } = this;
    info.size = Buffer.byteLength(body);
    if (showsMeter(options) && !options.has('I') && (path !== undefined || !call.out.terminal))
      call.err.push(progressOf(options, info.size));
    save(call, options, path ?? '-', head + body);
  }

  /** Sends the request and follows redirects. Returns the last response. */
  private *follow(): ShellProgram<WebResponse> {
    const { options, info } = this;
    const limit = Number(options.value('max-redirs') ?? 50);
    let { url, request } = yield* buildRequest(this.call, options, info.url);
    for (; ; info.redirects++) {
      const { answer } = yield* this.send(url, request);
      const next = options.has('L') || options.has('location-trusted') ? getRedirectTarget(url, answer) : undefined;
      if (!next) return answer;
      // -1 means no limit. A redirect loop must still end, because a simulated request takes no time.
      if (info.redirects >= (limit < 0 ? 1000 : limit))
        throw new Failure(47, `Maximum (${info.redirects}) redirects followed`);
      const scheme = next.tls ? 'https' : 'http';
      if (!allows(options.value('proto'), scheme) || !allows(options.value('proto-redir'), scheme))
        throw unsupported(scheme);
      request = redirected(options, request, answer.status, next.host === url.host);
      url = next;
    }
  }

  private *send(url: ParsedHttpUrl, given: HttpFetchOptions): ShellProgram<Response> {
    const { call, options, info } = this;
    const peer = peerFor(options, url);
    const limit = millisecondsOf(options, 'm');
    const request = {
      ...given,
      peer,
      headers: { ...given.headers, ...this.cookies.headerFor(url) },
      deadline: limit && info.startedAt + limit,
    };
    Object.assign(info, { url, method: request.method });

    const result = yield* fetchHttpUrl(call, url, request);
    this.notice = getLimitNotice(url, result);
    if (options.has('v') && 'address' in result)
      call.err.push(
        result.sort === 'failed'
          ? `*   Trying ${result.address}:${peer.port}...\n`
          : connectionLines(peer, result.address),
      );

    if (result.sort === 'unresolved' && proxyFor(options, url))
      throw new Failure(5, `Could not resolve proxy: ${peer.host}`);
    if (result.sort === 'mute' && result.alert) {
      const { name, code } = result.alert;
      const failure = alertFailure(call, result.alert);
      const offered = `TLSv${request.tlsVersions?.at(-1) ?? '1.3'}`;
      if (options.has('v'))
        call.err.push(
          `* ${offered} (OUT), TLS handshake, Client hello (1):\n* ${offered} (IN), TLS alert, ${name} (${fatalAlert + code}):\n* ${failure.message}\n`,
        );
      throw failure;
    }

    if (result.sort !== 'answer')
      throw failureOf(
        call,
        result,
        result.sort === 'untrusted' ? url : { ...url, ...peer },
        this.elapsed,
        request.timeoutMs,
      );

    if (result.isLate) throw new Failure(28, `Operation timed out after ${limit} milliseconds with 0 bytes received`);
    this.receive(url, request, result);
    return result;
  }

  private receive(url: ParsedHttpUrl, request: HttpFetchOptions, response: Response): void {
    const { call, options, info } = this;
    const head = responseHead(response.answer, request, call.shell.machine.now());
    const block = `${head.join('\r\n')}\r\n\r\n`;
    info.response = response;
    info.heads += block;
    this.cookies.store(url, response.answer);
    if (options.has('v')) call.err.push(verboseLines(url, request, response, head));

    const dump = options.value('D');
    if (dump !== undefined) save(call, options, dump, dump === '-' || dump.startsWith('/dev/') ? block : info.heads);
  }

  /** Prints a streaming response as it arrives, until it ends or `--max-time` is reached. */
  private *stream({ more }: WebResponse): ShellProgram<void> {
    if (!more) return;
    const limit = millisecondsOf(this.options, 'm');
    for (;;) {
      yield { for: 'change', ...(limit === undefined ? {} : { until: this.info.startedAt + limit }) };
      const text = more();
      if (text === undefined) return;
      this.call.out.push(text);
      if (limit !== undefined && this.elapsed >= limit)
        throw new Failure(28, `Operation timed out after ${limit} milliseconds with 0 bytes received`);
    }
  }
}

/** The request for the target of a redirect: a POST becomes a GET, and credentials are not sent to another host. */
function redirected(
  options: ToolOptions,
  request: HttpFetchOptions,
  status: number,
  isSameHost: boolean,
): HttpFetchOptions {
  const keepsBody = status >= 307 || options.has(`post${status}`) || request.method === 'HEAD';
  const dropped = [
    ...(keepsBody ? [] : ['Content-Type']),
    ...(isSameHost || options.has('location-trusted') ? [] : ['Authorization']),
    ...(isSameHost ? [] : ['Host']),
  ];
  const headers = Object.fromEntries(Object.entries(request.headers).filter(([name]) => !dropped.includes(name)));
  const { body: _, ...withoutBody } = request;
  return keepsBody ? { ...request, headers } : { ...withoutBody, headers, method: options.value('X') ?? 'GET' };
}

/** Why a transfer is retried, as curl's warning puts it. Undefined if it is not retried. */
function retryReason(options: ToolOptions, { failure, response }: TransferInfo): string | undefined {
  if (failure && [5, 6, 28].includes(failure.code)) return ': timeout';
  if (failure?.code === 7 && options.has('retry-connrefused')) return ': connection refused';
  if ((!failure || failure.code === 22) && transient.includes(response?.answer.status ?? 0)) return ': HTTP error';
  return failure && options.has('retry-all-errors') ? '(retrying all errors)' : undefined;
}

function* transferWithRetries(
  call: CommandCall,
  options: ToolOptions,
  attempt: () => Transfer,
): ShellProgram<TransferInfo> {
  const { machine } = call.shell;
  const deadline = machine.now() + (millisecondsOf(options, 'retry-max-time') ?? Number.POSITIVE_INFINITY);
  for (
    let left = Number(options.value('retry') ?? 0), backoff = 1000;
    ;
    left--, backoff = Math.min(2 * backoff, 600_000)
  ) {
    const transfer = attempt();
    yield* transfer.run();
    const reason = left > 0 && machine.now() < deadline ? retryReason(options, transfer.info) : undefined;
    if (reason === undefined) return transfer.info;
    const delay = millisecondsOf(options, 'retry-delay') ?? backoff;
    if (!options.has('s'))
      call.err.push(warning(`Problem ${reason}. Will retry in ${delay / 1000} seconds. ${left} retries left.`));
    yield { for: 'instant', at: machine.now() + delay };
  }
}

function* transferAll(call: CommandCall, options: ToolOptions, addresses: readonly string[]): ShellProgram<number> {
  const cookies = new CookieJar(call, options);
  const given = options.value('w');
  const format =
    given === '@-'
      ? yield* readAll(call.input)
      : given?.startsWith('@')
        ? readFile(call, given.slice(1), new Failure(26, `Failed to open ${given.slice(1)}`))
        : given;
  let status = 0;
  for (const [index, address] of addresses.entries()) {
    const full = address.includes('://') ? address : `${options.value('proto-default') ?? 'http'}://${address}`;
    const info = yield* transferWithRetries(call, options, () => new Transfer(call, options, cookies, full, index));
    if (format !== undefined) writeOut(call, format, info);
    status = info.failure?.code ?? 0;
    if (status !== 0 && options.has('fail-early')) break;
  }

  const cookieJar = options.value('c');
  if (cookieJar !== undefined) save(call, options, cookieJar, cookies.fileText);
  return status;
}

export const curl: ShellCommand = function* (call) {
  try {
    const options = parseOptions(call);
    if (options.has('h'))
      call.out.push(options.words.length > 0 ? `Usage: curl [options...] <url>\n${allOptions()}` : help);
    else if (options.has('V'))
      call.out.push(`curl ${networkEnvironmentOf(call).curl} (x86_64-pc-linux-gnu)\nProtocols: http https\n`);
    if (options.has('h') || options.has('V')) return 0;
    const addresses = [...options.values('url'), ...options.words];
    if (addresses.length === 0)
      throw new UsageError(`${call.args.length > 0 ? 'curl: (2) no URL specified\n' : ''}${usage}`);
    return yield* transferAll(call, options, addresses);
  } catch (error) {
    if (error instanceof UnsimulatedOptionError) return reportUnsimulated(call, error.option);
    if (!(error instanceof UsageError || error instanceof Failure)) throw error;
    call.err.push(error instanceof Failure ? `curl: (${error.code}) ${error.message}\n` : error.message);
    return error instanceof Failure ? error.code : 2;
  }
};
