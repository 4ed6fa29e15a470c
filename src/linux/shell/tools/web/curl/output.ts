// What curl prints and saves: response bodies and headers, the progress meter, `-v` and `--write-out`.

import type { WebResponse } from '#lib/wire/index.ts';
import { makeDirectories, parentOf } from '../../../fileSystem.ts';
import { type CommandCall, FileError } from '../../../machine.ts';
import type { ToolOptions } from '../../options.ts';
import { formatCertificateChain, formatHandshakeLines } from '../handshake.ts';
import {
  formatHttpUrl,
  formatResponseHead,
  formatUrlAuthority,
  getRedirectTarget,
  type HttpFetchOptions,
  type HttpFetchResult,
  headerIn,
  type ParsedHttpUrl,
} from '../request.ts';
import { Failure } from './failures.ts';
import { warning } from './options.ts';

export type Response = Extract<HttpFetchResult, { sort: 'answer' }>;

/** What is known about a transfer so far. */
export interface TransferInfo {
  url: ParsedHttpUrl;
  startedAt: number;
  redirects: number;
  size: number;
  method?: string;
  response?: Response;
  /** The header blocks of all responses, including redirects. */
  heads: string;
  failure?: Failure;
}

const meterHead =
  '  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n                                 Dload  Upload   Total   Spent    Left  Speed\n';
const meterNothing = '\r  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0';

function meter(size: number): string {
  const rate = String(Math.max(1, Math.round(size / 2))).slice(0, 5);
  return `${meterHead}${meterNothing}\r100 ${String(size).padStart(5)}  100 ${String(size).padStart(5)}    0     0  ${rate.padStart(5)}      0 --:--:-- --:--:-- --:--:-- ${rate.padStart(5)}\n`;
}

export const showsMeter = (options: ToolOptions): boolean => !options.has('s') && !options.has('no-progress-meter');
export const emptyMeter = (code: number): string =>
  `${meterHead}${meterNothing}${code === 6 ? '' : `${meterNothing}\n`}`;
export const progressOf = (options: ToolOptions, size: number): string =>
  options.has('#') ? `\r${'#'.repeat(72)} 100.0%\n` : meter(size);

/**
 * The status line and headers. nginx and Apache reply to HTTP/1.0 with HTTP/1.1; other servers repeat the client's
 * version.
 */
export function responseHead(answer: WebResponse, { protocol }: HttpFetchOptions, now: number): string[] {
  const [status = '', ...fields] = formatResponseHead(answer, now);
  return [
    protocol && !/^(nginx|Apache)/.test(answer.headers?.Server ?? '') ? status.replace('HTTP/1.1', protocol) : status,
    ...fields,
  ];
}

export const connectionLines = (peer: Pick<ParsedHttpUrl, 'host' | 'port'>, address: string): string =>
  `*   Trying ${address}:${peer.port}...\n* Connected to ${peer.host} (${address}) port ${peer.port}\n`;

/** What `-v` prints between the connection and the response body. */
export function verboseLines(
  url: ParsedHttpUrl,
  request: HttpFetchOptions,
  { shown, tlsVersion }: Response,
  head: readonly string[],
): string {
  const headers = Object.entries({ Host: formatUrlAuthority(url), ...request.headers }).map(
    ([name, value]) => `${name}: ${value}`,
  );
  const sent = [`${request.method} ${url.path} ${request.protocol ?? 'HTTP/1.1'}`, ...headers, ''];
  const handshake = shown ? formatHandshakeLines(shown, tlsVersion, request.tlsVersions?.at(-1)) : [];
  return [
    ...handshake.map((line) => `* ${line}`),
    ...sent.map((line) => `> ${line}\r`),
    ...head.map((line) => `< ${line}\r`),
    '< \r',
    '',
  ].join('\n');
}

/** Writes to a file, or to the stream that the path stands for. */
export function save(call: CommandCall, options: ToolOptions, path: string, text: string): void {
  const { out, err, shell } = call;
  try {
    if (path === '-' || path === '/dev/stdout') out.push(text);
    else if (path === '/dev/stderr') err.push(text);
    else if (path !== '/dev/null') {
      if (options.has('create-dirs')) makeDirectories(call.shell.machine.files, parentOf(call.shell.resolve(path)));
      shell.machine.files.write(shell.resolve(path), text);
    }
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (!options.has('s')) err.push(warning(`Failed to open the file ${path}: ${error.message}`));
    throw new Failure(23, 'Failure writing output to destination');
  }
}

/** The file for the URL at an index: each `-o` or `-O` applies to one URL, in order. Undefined for standard output. */
export function outputPath(options: ToolOptions, index: number, url: ParsedHttpUrl): string | undefined {
  const [option, given] =
    options.all.filter(([name]) => name === 'o' || name === 'O')[index] ??
    (options.has('remote-name-all') ? ['O'] : []);
  const name = option === 'O' ? url.path.replace(/[?#].*/, '').replace(/^.*\//, '') : given;
  if (name === '') throw new Failure(23, 'Failed writing received data to disk/application');
  return name !== undefined && name !== '-' && options.has('output-dir')
    ? `${options.value('output-dir')}/${name}`
    : name;
}

function variablesOf(
  { url, startedAt, redirects, size, method = 'GET', response, heads, failure }: TransferInfo,
  now: number,
): Record<string, string | number> {
  const answer = response?.answer;
  const seconds = ((now - startedAt) / 1000).toFixed(6);
  const code = String(answer?.status ?? 0).padStart(3, '0');
  const next = answer && getRedirectTarget(url, answer);
  const times = ['total', 'connect', 'pretransfer', 'starttransfer'].map((name) => [`time_${name}`, seconds]);
  const httpVersion = heads.startsWith('HTTP/1.0') ? '1' : '1.1';
  return {
    ...Object.fromEntries(times),
    time_namelookup: '0.000000',
    time_redirect: redirects > 0 ? seconds : '0.000000',
    time_appconnect: url.tls ? seconds : '0.000000',
    certs: response?.shown ? formatCertificateChain(response.shown) : '',
    content_type: [...heads.matchAll(/^content-type: (.*)\r$/gim)].at(-1)?.[1] ?? '',
    errormsg: failure?.message.split('\n')[0] ?? '',
    exitcode: failure?.code ?? 0,
    http_code: code,
    response_code: code,
    http_version: answer ? httpVersion : '0',
    method,
    num_connects: answer ? 1 : 0,
    num_redirects: redirects,
    redirect_url: next ? formatHttpUrl(next) : '',
    remote_ip: response?.address ?? '',
    remote_port: answer ? url.port : 0,
    scheme: url.tls ? 'HTTPS' : 'HTTP',
    size_download: size,
    size_header: heads.length,
    speed_download: Math.round((size * 1000) / Math.max(1, now - startedAt)),
    ssl_verify_result: response?.shown?.problem?.code ?? 0,
    url: formatHttpUrl(url),
    url_effective: formatHttpUrl(url),
  };
}

const escapes: Readonly<Record<string, string>> = { '\\n': '\n', '\\r': '\r', '\\t': '\t', '%%': '%' };

export function writeOut({ out, err, shell }: CommandCall, format: string, info: TransferInfo): void {
  const variables = variablesOf(info, shell.machine.now());
  const text = format.replace(/%\{(\w+)\}|%header\{([^}]+)\}|%%|\\[nrt]/g, (whole, name?: string, header?: string) => {
    if (header !== undefined) return headerIn(info.response?.answer.headers, header) ?? '';
    if (name === undefined) return escapes[whole] as string;
    if (Object.hasOwn(variables, name)) return String(variables[name]);
    err.push(`curl: unknown --write-out variable: '${name}'\n`);
    return '';
  });
  out.push(text);
}
