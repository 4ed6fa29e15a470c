// GNU wget: downloads a URL and logs its progress.
import { isIPv4Address } from '#lib/formats/ip.ts';
import { type CommandCall, FileError, type ShellCommand } from '../../machine.ts';
import type { ShellProgram } from '../../tasks.ts';
import { connectErrorMessages, unknownHostMessage } from '../network/connectFailures.ts';
import type { ToolOptions } from '../options.ts';
import { defineTool, gnuOrBusybox } from '../tool.ts';
import { busyboxWget } from './busyboxWget.ts';
import type { ServerCertificateCheck } from './handshake.ts';
import {
  fetchHttpUrl,
  formatHttpUrl,
  formatServerResponse,
  getLimitNotice,
  getRedirectTarget,
  guessContentType,
  type HttpFetchOptions,
  type HttpFetchResult,
  httpReasonPhrase,
  type ParsedHttpUrl,
  parseUrl,
} from './request.ts';

const optionSpec = [
  'q|quiet',
  'no-verbose',
  'O|output-document=',
  'T|timeout=',
  't|tries=',
  'P|directory-prefix=',
  'spider',
  'no-check-certificate',
  'ca-certificate=',
  'header=',
  'post-data=',
  'S|server-response',
  'c|continue',
  'U|user-agent=',
];

const stamp = (now: number): string => new Date(now).toISOString().slice(0, 19).replace('T', ' ');

/** Certificate error messages by OpenSSL verification code. */
const verifyErrorMessages: Readonly<Record<number, string>> = {
  9: 'Issued certificate not yet valid.',
  10: 'Issued certificate has expired.',
  18: 'Self-signed certificate encountered.',
};

/** Returns the error lines for a certificate that failed verification. */
function formatCertificateErrors({ host }: ParsedHttpUrl, shown: ServerCertificateCheck | undefined): string[] {
  const { problem, isForOthers = false, certificate } = shown ?? {};
  const { CN, O } = certificate?.issuer ?? { CN: 'kubernetes', O: [] };
  const issuer = [`CN=${CN}`, ...O.map((each) => `O=${each}`)].join(',');
  return [
    ...(problem || !shown
      ? [
          `ERROR: cannot verify ${host}'s certificate, issued by \u2018${issuer}\u2019:`,
          `  ${verifyErrorMessages[problem?.code ?? 0] ?? "Unable to locally verify the issuer's authority."}`,
        ]
      : []),
    ...(isForOthers
      ? [
          `${problem ? '' : 'ERROR: '}no certificate subject alternative name matches`,
          `\trequested host name \u2018${host}\u2019.`,
        ]
      : []),
  ];
}

/** Formats the log of name resolution and connection, including any failure. */
function formatConnectionLog(
  call: CommandCall,
  url: ParsedHttpUrl,
  result: HttpFetchResult,
  showsHeaders: boolean,
): string {
  const resolving = isIPv4Address(url.host) ? '' : `Resolving ${url.host} (${url.host})... `;
  if (result.sort === 'unresolved')
    return `${resolving}failed: ${unknownHostMessage(call, url.host, result.isTemporary)}.\nwget: unable to resolve host address \u2018${url.host}\u2019\n`;

  const place = isIPv4Address(url.host)
    ? `${url.host}:${url.port}`
    : `${url.host} (${url.host})|${result.address}|:${url.port}`;
  const connecting = `${resolving === '' ? '' : `${resolving}${result.address}\n`}Connecting to ${place}... `;
  if (result.sort === 'failed') return `${connecting}failed: ${connectErrorMessages[result.why]}.\n`;
  if (result.sort === 'mute' && result.alert)
    return `${connecting}connected.\nGnuTLS: A TLS fatal alert has been received.\nGnuTLS: received alert [${result.alert.code}]: ${result.alert.gnutls}\nUnable to establish SSL connection.\n`;
  if (result.sort === 'mute' && url.tls)
    return `${connecting}connected.\nGnuTLS: An unexpected TLS packet was received.\nUnable to establish SSL connection.\n`;
  if (result.sort === 'untrusted')
    return `${connecting}connected.\n${formatCertificateErrors(url, result.shown).join('\n')}\nTo connect to ${url.host} insecurely, use \`--no-check-certificate'.\n`;

  return `${connecting}connected.\nHTTP request sent, awaiting response... ${result.sort === 'mute' ? 'No data received.' : showsHeaders ? '' : `${result.answer.status} ${httpReasonPhrase(result.answer.status)}`}\n`;
}

const exitStatuses: Readonly<Record<HttpFetchResult['sort'], number>> = {
  unresolved: 4,
  failed: 4,
  mute: 4,
  untrusted: 5,
  answer: 8,
};

function save(
  call: CommandCall,
  options: ToolOptions,
  url: ParsedHttpUrl,
  body: string,
  log: (text: string) => void,
): number {
  const { shell, out } = call;
  const size = Buffer.byteLength(body);
  const target = options.value('O') ?? (url.path.replace(/[?].*/, '').replace(/^.*\//, '') || 'index.html');
  const name = target === '-' ? 'STDOUT' : target;
  const now = shell.machine.now();
  log(`Length: ${size} [${guessContentType(body)}]\nSaving to: \u2018${name}\u2019\n\n`);
  if (target === '-') out.push(body);
  else {
    try {
      shell.machine.files.write(shell.resolve(options.has('P') ? `${options.value('P')}/${target}` : target), body);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      call.err.push(`${target}: ${error.message}\n\nCannot write to \u2018${target}\u2019 (${error.message}).\n`);
      return 3;
    }
  }

  const bar = `${(target === '-' ? '-' : target).padEnd(20)}100%[===================>] ${String(size).padStart(7)}  --.-KB/s    in 0s      `;
  log(
    `\r${bar}\n\n${stamp(now)} (${(size / 1000).toFixed(1)} MB/s) - ${target === '-' ? 'written to stdout' : `\u2018${name}\u2019 saved`} [${size}/${size}]\n\n`,
  );

  return 0;
}

/** Sends the request and follows up to 20 redirects. */
function* fetchWithRedirects(
  call: CommandCall,
  url: ParsedHttpUrl,
  log: (text: string) => void,
  request: HttpFetchOptions,
  showsHeaders: boolean,
  left = 20,
): ShellProgram<HttpFetchResult> {
  log(`--${stamp(call.shell.machine.now())}--  ${formatHttpUrl(url)}\n`);
  const result = yield* fetchHttpUrl(call, url, request);
  log(formatConnectionLog(call, url, result, showsHeaders));

  // -q does not hide the headers.
  if (showsHeaders && result.sort === 'answer')
    call.err.push(formatServerResponse(result.answer, call.shell.machine.now()));
  const next = result.sort === 'answer' && left > 0 ? getRedirectTarget(url, result.answer) : undefined;
  if (!next) return result;

  log(`Location: ${formatHttpUrl(next)} [following]\n`);
  return yield* fetchWithRedirects(call, next, log, request, showsHeaders, left - 1);
}

/** Reads the CA file. An unreadable file means that no CA is trusted. */
function readCaFile({ shell }: CommandCall, path: string | undefined): string | undefined {
  try {
    return path && shell.readFile(path);
  } catch (error) {
    if (error instanceof FileError) return '';
    throw error;
  }
}

function* download(call: CommandCall, options: ToolOptions, text: string): ShellProgram<number> {
  const log = (more: string): void => {
    if (!options.has('q')) call.err.push(more);
  };
  const url = parseUrl(text);
  if (url.host === '') {
    log(`${text}: Invalid host name.\n`);
    return 1;
  }

  const body = options.value('post-data');
  const headers = Object.fromEntries(
    options
      .values('header')
      .map((line) => [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 1).trim()]),
  );
  const authorities = readCaFile(call, options.value('ca-certificate'));
  if (options.has('spider')) log('Spider mode enabled. Check if remote file exists.\n');

  const methodWithoutBody = options.has('spider') ? 'HEAD' : 'GET';
  const request: HttpFetchOptions = {
    method: body === undefined ? methodWithoutBody : 'POST',
    headers: { 'User-Agent': options.value('U') ?? 'Wget/1.21.4', Accept: '*/*', ...headers },
    timeoutMs: options.has('T') ? Number(options.value('T')) * 1000 : undefined,
    trusts: options.has('no-check-certificate'),
    ...(authorities === undefined ? {} : { authorities }),
    ...(body === undefined ? {} : { body }),
  };
  const result = yield* fetchWithRedirects(call, url, log, request, options.has('S'));
  const printNotice = (): void => {
    // With -q, only a terminal gets the notice: a script expects no output, and has the exit status.
    const notice = getLimitNotice(url, result);
    if (notice && (!options.has('q') || call.err.terminal)) call.err.push(notice);
  };
  if (result.sort !== 'answer' || result.answer.status >= 400) {
    const status = result.sort === 'answer' && result.answer.status;
    if (status) log(`${stamp(call.shell.machine.now())} ERROR ${status}: ${httpReasonPhrase(status)}.\n\n`);
    printNotice();
    return exitStatuses[result.sort];
  }

  if (!options.has('spider')) {
    const status = save(call, options, url, result.answer.body, log);
    printNotice();
    return status;
  }

  log(
    `Length: ${Buffer.byteLength(result.answer.body)} [${guessContentType(result.answer.body)}]\nRemote file exists.\n\n`,
  );

  return 0;
}

/** wget opens the file of `-O` before the first request, so a failed download leaves it empty. */
function truncateOutputDocument({ shell, err }: CommandCall, path: string | undefined): boolean {
  if (path === undefined || path === '-' || path.startsWith('/dev/')) return true;
  try {
    shell.machine.files.write(shell.resolve(path), '');
    return true;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    err.push(`${path}: ${error.message}\n`);
    return false;
  }
}

const gnu: ShellCommand = defineTool(
  optionSpec,
  function* (call, options) {
    if (options.words.length === 0) {
      call.err.push("wget: missing URL\nUsage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.\n");
      return 1;
    }
    if (!truncateOutputDocument(call, options.value('O'))) return 1;
    let status = 0;
    for (const word of options.words) status = (yield* download(call, options, word)) || status;
    return status;
  },
  { usageStatus: 2 },
);

export const wget = gnuOrBusybox({ gnu, busybox: busyboxWget });
