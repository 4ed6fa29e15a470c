// BusyBox's wget.
import { textBefore } from '#lib/strings.ts';
import type { CommandCall, ShellCommand } from '../../machine.ts';
import type { ShellProgram } from '../../tasks.ts';
import { connectErrorMessages } from '../network/connectFailures.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { defineTool, tryFileOperation } from '../tool.ts';
import {
  fetchHttpUrl,
  formatServerResponse,
  getLimitNotice,
  getRedirectTarget,
  type HttpFetchOptions,
  type HttpFetchResult,
  httpReasonPhrase,
  type ParsedHttpUrl,
  parseUrl,
} from './request.ts';

const parseSecondsToMs = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : Math.round(Number.parseFloat(text) * 1000);

const optionSpec = [
  ...['q|quiet', 'c|continue', 'S|server-response', 'spider', 'no-check-certificate'],
  ...[
    'O|output-document=',
    '!o|output-file=',
    'T|timeout=',
    't|tries=',
    'P|directory-prefix=',
    'U|user-agent=',
    'Y|proxy=',
    'header=',
    'post-data=',
    '!post-file=',
  ],
];

const usage = `BusyBox v1.37.0 multi-call binary.

Usage: wget [-cqS] [--spider] [-O FILE] [-o LOGFILE] [--header STR]
\t[--post-data STR | --post-file FILE] [-Y on/off]
\t[--no-check-certificate] [-P DIR] [-U AGENT] [-T SEC] URL...
`;

/** Each `--header` adds a header, or replaces the default header of that name. */
function buildHeaders(options: ToolOptions): Record<string, string> {
  const headers: Record<string, string> = { 'User-Agent': options.value('U') ?? 'Wget', Connection: 'close' };
  for (const line of options.values('header')) {
    const [, name, value = ''] = /^([^:]+):?\s*(.*)$/s.exec(line) ?? [];
    if (name === undefined) continue;
    headers[['Host', 'User-Agent'].find((known) => known.toLowerCase() === name.toLowerCase()) ?? name] = value;
  }
  return headers;
}

/** Sends the request and follows up to 10 redirects. */
function* fetchWithRedirects(
  call: CommandCall,
  url: ParsedHttpUrl,
  request: HttpFetchOptions,
  options: ToolOptions,
  left = 10,
): ShellProgram<HttpFetchResult> {
  const result = yield* fetchHttpUrl(call, url, request);
  const authority = url.port === (url.tls ? 443 : 80) ? url.host : `${url.host}:${url.port}`;
  if (!options.has('q') && result.sort !== 'unresolved')
    call.err.push(`Connecting to ${authority} (${result.address}:${url.port})\n`);
  if (options.has('S') && result.sort === 'answer') {
    const lines = formatServerResponse(result.answer, call.shell.machine.now());
    // BusyBox stops reading at an error status, and also prints the empty line after the headers.
    call.err.push(result.answer.status >= 400 ? `${textBefore(lines, '\n')}\n` : `${lines}  \n`);
  }
  const next = result.sort === 'answer' && left > 0 ? getRedirectTarget(url, result.answer) : undefined;
  return next ? yield* fetchWithRedirects(call, next, request, options, left - 1) : result;
}

export const busyboxWget: ShellCommand = defineTool(optionSpec, function* (call, options) {
  const { err } = call;
  const quiet = options.has('q');
  const [address] = options.words;
  if (address === undefined) {
    err.push(usage);
    return 1;
  }

  const url = parseUrl(address);
  const badAddress = `bad address '${/^(?:\w+:\/\/)?([^/]*)/.exec(address)?.[1]}'`;
  if (url.host === '') return printToolError(call, badAddress);

  const timeoutMs = parseSecondsToMs(options.value('T'));
  const post = options.value('post-data');
  const request: HttpFetchOptions = {
    method: post === undefined ? 'GET' : 'POST',
    headers: buildHeaders(options),
    timeoutMs,
    // BusyBox wget does not verify certificates.
    trusts: true,
    ...(post === undefined ? {} : { body: post }),
  };
  const result = yield* fetchWithRedirects(call, url, request, options);
  const failed = (reason: string): number => {
    const status = printToolError(call, reason);
    const notice = getLimitNotice(url, result);
    if (notice) err.push(notice);
    return status;
  };
  if (result.sort === 'unresolved') return failed(badAddress);
  if (result.sort === 'failed')
    return failed(
      result.why === 'timeout' && timeoutMs !== undefined
        ? 'download timed out'
        : `can't connect to remote host (${result.address}): ${connectErrorMessages[result.why]}`,
    );

  if (result.sort !== 'answer') return failed('error getting response');
  const { status, body } = result.answer;
  if (status >= 400) return failed(`server returned error: HTTP/1.1 ${status} ${httpReasonPhrase(status)}`);
  if (options.has('spider')) {
    if (!quiet) err.push('remote file exists\n');
    return 0;
  }

  const name = url.path.split('?')[0]?.split('/').pop() || 'index.html';
  return saveWget(options.value('O') ?? (options.has('P') ? `${options.value('P')}/${name}` : name), body, quiet, call);
});

function saveWget(target: string, body: string, quiet: boolean, call: CommandCall): number {
  const { out, err } = call;
  const bar = `${target.padEnd(20)} 100% |${'*'.repeat(32)}| ${String(Buffer.byteLength(body)).padStart(5)}  0:00:00 ETA\n`;
  if (!quiet) err.push(target === '-' ? 'writing to stdout\n' : `saving to '${target}'\n`);
  if (target === '-') out.push(body);
  else if (
    !tryFileOperation(
      call,
      () => call.shell.machine.files.write(call.shell.resolve(target), body),
      (reason) => `can't open '${target}': ${reason}`,
    )
  )
    return 1;
  if (!quiet) err.push(`${bar}${target === '-' ? 'written to stdout\n' : `'${target}' saved\n`}`);
  return 0;
}
