// Builds curl's request from its options: method, URL, headers, body and TLS settings.
import { seededBytes } from '#lib/sim/index.ts';
import { toBytes } from '../../../bytes.ts';
import type { CommandCall } from '../../../machine.ts';
import { networkEnvironmentOf } from '../../../networkEnvironment.ts';
import { readAll } from '../../../streams.ts';
import type { ShellProgram } from '../../../tasks.ts';
import type { ToolOptions } from '../../options.ts';
import { tlsVersions } from '../handshake.ts';
import { type HttpFetchOptions, type ParsedHttpUrl, parseUrl } from '../request.ts';
import { Failure, readFile } from './failures.ts';
import { dataOptions, millisecondsOf } from './options.ts';

interface Body {
  text: string;
  method: string;
  type?: string;
}

const unreadable = (): Failure => new Failure(26, 'Failed to open/read local data from file/application');
const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

function* contentOf(call: CommandCall, path: string, failure = unreadable()): ShellProgram<string> {
  return path === '-' ? yield* readAll(call.input) : readFile(call, path, failure);
}

const percentEncoded = (text: string): string =>
  Array.from(toBytes(text), (byte) => {
    const char = String.fromCharCode(byte);
    return /[\w.~-]/.test(char) ? char : char === ' ' ? '+' : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  }).join('');

/** `content`, `=content`, `name=content`, `@file` or `name@file` */
function* encodedField(call: CommandCall, field: string): ShellProgram<string> {
  const [, name = '', separator, rest = field] =
    /^([^=]*)(=)(.*)$/s.exec(field) ?? /^([^@]*)(@)(.*)$/s.exec(field) ?? [];
  const content = separator === '@' ? yield* contentOf(call, rest, new Failure(26, `Failed to open ${rest}`)) : rest;
  return `${name && `${name}=`}${percentEncoded(content)}`;
}

function* dataOf(call: CommandCall, options: ToolOptions): ShellProgram<string | undefined> {
  const parts: string[] = [];
  for (const [name, text] of options.all.filter(([each]) => dataOptions.includes(each))) {
    if (name === 'data-urlencode') parts.push(yield* encodedField(call, text));
    else if (name === 'data-raw' || !text.startsWith('@')) parts.push(text);
    else {
      const content = yield* contentOf(call, text.slice(1), new Failure(26, `Failed to open ${text.slice(1)}`));
      parts.push(name === 'd' ? content.replace(/[\r\n]/g, '') : content);
    }
  }
  return parts.length > 0 ? parts.join(options.has('json') ? '' : '&') : undefined;
}

const mediaTypes: Readonly<Record<string, string>> = {
  txt: 'text/plain',
  html: 'text/html',
  xml: 'application/xml',
  png: 'image/png',
  jpg: 'image/jpeg',
  pdf: 'application/pdf',
};

/** One part of a multipart body: `name=value`, `name=@file` (an upload) or `name=<file` (a value from a file). */
function* formPart(call: CommandCall, field: string, isLiteral: boolean): ShellProgram<string> {
  const name = field.slice(0, field.indexOf('='));
  const given = field.slice(field.indexOf('=') + 1);
  const [value = '', ...parameters] = isLiteral ? [given] : given.split(/;(?=type=|filename=)/);
  const parameter = (key: string): string | undefined =>
    parameters.find((each) => each.startsWith(`${key}=`))?.slice(key.length + 1);
  const path = !isLiteral && /^[@<]/.test(value) ? value.slice(1) : undefined;
  const filename = parameter('filename') ?? (path !== undefined && value.startsWith('@') ? baseName(path) : undefined);
  const type =
    parameter('type') ?? (filename && (mediaTypes[/\.(\w+)$/.exec(filename)?.[1] ?? ''] ?? 'application/octet-stream'));
  const head = [
    `Content-Disposition: form-data; name="${name}"${filename ? `; filename="${filename}"` : ''}`,
    ...(type ? [`Content-Type: ${type}`] : []),
  ];
  return `${head.join('\r\n')}\r\n\r\n${path === undefined ? value : yield* contentOf(call, path)}`;
}

function* formOf(call: CommandCall, options: ToolOptions): ShellProgram<Body | undefined> {
  const fields = options.all.filter(([name]) => name === 'F' || name === 'form-string');
  if (fields.length === 0) return undefined;
  const boundary = '-'.repeat(24) + Buffer.from(seededBytes(8, 'boundary', call.shell.machine.now())).toString('hex');
  let text = '';
  for (const [name, field] of fields)
    text += `--${boundary}\r\n${yield* formPart(call, field, name === 'form-string')}\r\n`;
  return { text: `${text}--${boundary}--\r\n`, method: 'POST', type: `multipart/form-data; boundary=${boundary}` };
}

function* bodyOf(call: CommandCall, options: ToolOptions, data: string | undefined): ShellProgram<Body | undefined> {
  const upload = options.value('T');
  if (upload !== undefined) return { text: yield* contentOf(call, upload), method: 'PUT' };
  if (data === undefined || options.has('G')) return yield* formOf(call, options);
  return {
    text: data,
    method: 'POST',
    type: options.has('json') ? 'application/json' : 'application/x-www-form-urlencoded',
  };
}

function headersOf(
  call: CommandCall,
  options: ToolOptions,
  { user }: ParsedHttpUrl,
  body: Body | undefined,
): Record<string, string> {
  const headers: Record<string, string> = {
    'User-Agent': options.value('A') ?? `curl/${networkEnvironmentOf(call).curl}`,
    Accept: options.has('json') ? 'application/json' : '*/*',
  };
  const login = options.value('u') ?? user;
  if (login !== undefined) headers.Authorization = `Basic ${Buffer.from(login).toString('base64')}`;
  if (options.has('oauth2-bearer')) headers.Authorization = `Bearer ${options.value('oauth2-bearer')}`;
  if (options.has('r')) headers.Range = `bytes=${options.value('r')}`;

  const referer = options.value('e');
  if (referer !== undefined) headers.Referer = referer;
  if (options.has('compressed')) headers['Accept-Encoding'] = 'deflate, gzip, br, zstd';
  if (body?.type) headers['Content-Type'] = body.type;

  const lines = options
    .values('H')
    .flatMap((line) =>
      line.startsWith('@')
        ? readFile(call, line.slice(1), new Failure(26, `Failed to open ${line.slice(1)}`)).split(/\r?\n/)
        : [line],
    );
  for (const line of lines) {
    // `Name:` removes a header, and `Name;` sends an empty one.
    const [, name, separator, value = ''] = /^([^:;]+)(:|;$)\s*(.*?)\s*$/s.exec(line) ?? [];
    if (name === undefined) continue;
    const known = ['Host', ...Object.keys(headers)].find((other) => other.toLowerCase() === name.toLowerCase()) ?? name;
    if (separator === ':' && value === '') delete headers[known];
    else headers[known] = value;
  }

  return headers;
}

/** `bistro.lab:80:172.30.1.200` */
function parseResolve(text: string): [string, string] {
  const [, name = '', address = ''] = /^\+?([^:]+:\d+):\[?([^,\]]+)/.exec(text) ?? [];
  if (!name) throw new Failure(49, `Couldn't parse CURLOPT_RESOLVE entry '${text}'`);
  return [name, address];
}

/** The TLS versions that curl offers: `--tlsv1.x` sets the minimum and `--tls-max` the maximum. */
function offeredVersions(options: ToolOptions): string[] {
  const chosen = options.all.findLast(([name]) => name === '1' || name.startsWith('tlsv1.'))?.[0];
  const max = options.value('tls-max')?.replace('default', '1.3') ?? '1.3';
  const defaultMin = max < '1.2' ? '1.0' : '1.2';
  const min = chosen === undefined ? defaultMin : chosen.slice('tlsv'.length) || '1.0';
  if (min > max) throw new Failure(35, 'CURL_SSLVERSION_MAX incompatible with CURL_SSLVERSION');
  return tlsVersions.filter((version) => version >= min && version <= max);
}

function tlsSettings(
  call: CommandCall,
  options: ToolOptions,
): Pick<HttpFetchOptions, 'trusts' | 'authorities' | 'certificate' | 'tlsVersions'> {
  const authorities = options
    .values('cacert')
    .map((path) =>
      readFile(
        call,
        path,
        new Failure(77, `error setting certificate verify locations:\n  CAfile: ${path}\n  CApath: /etc/ssl/certs`),
      ),
    );
  const path = options.value('E');
  const missing = `could not load PEM client certificate from ${path}, OpenSSL error error:80000002:system library::No such file or directory, (no key found, wrong pass phrase, or wrong file format?)`;
  const certificate = path === undefined ? {} : { certificate: readFile(call, path, new Failure(58, missing)) };
  return {
    trusts: options.has('k'),
    authorities: authorities.at(-1),
    ...certificate,
    tlsVersions: offeredVersions(options),
  };
}

/** The proxy that a request for the URL goes through. */
export function proxyFor(
  options: ToolOptions,
  { host }: ParsedHttpUrl,
): Pick<ParsedHttpUrl, 'host' | 'port'> | undefined {
  const proxy = options.value('x');
  const isExempt = (options.value('noproxy') ?? '')
    .split(',')
    .some((domain) => domain === '*' || (domain !== '' && `.${host}`.endsWith(`.${domain.replace(/^\./, '')}`)));
  if (!proxy || isExempt) return undefined;
  const { host: name, port } = parseUrl(proxy);
  return { host: name, port: /:\d+\/?$/.test(proxy) ? port : 1080 };
}

/**
 * The host and port that curl connects to for a URL. An empty field of `--connect-to` matches anything, or keeps the
 * original.
 */
export function peerFor(options: ToolOptions, url: ParsedHttpUrl): Pick<ParsedHttpUrl, 'host' | 'port'> {
  const rules = options.values('connect-to').map((rule) => rule.split(':'));
  const [, , host, port] =
    rules.find(([from, fromPort]) => (!from || from === url.host) && (!fromPort || Number(fromPort) === url.port)) ??
    [];
  return proxyFor(options, url) ?? { host: host || url.host, port: Number(port) || url.port };
}

export function* buildRequest(
  call: CommandCall,
  options: ToolOptions,
  given: ParsedHttpUrl,
): ShellProgram<{ url: ParsedHttpUrl; request: HttpFetchOptions }> {
  const data = yield* dataOf(call, options);
  const body = yield* bodyOf(call, options, data);
  const query = data !== undefined && options.has('G') ? [data] : [];
  for (const field of options.values('url-query')) query.push(yield* encodedField(call, field));

  const uploaded = options.value('T');
  const path = given.path + (uploaded !== undefined && given.path.endsWith('/') ? baseName(uploaded) : '');
  const url = {
    ...given,
    path: query.length > 0 ? `${path}${path.includes('?') ? '&' : '?'}${query.join('&')}` : path,
  };
  const limits = [millisecondsOf(options, 'connect-timeout'), millisecondsOf(options, 'm')].filter(
    (limit) => limit !== undefined,
  );
  const timeoutMs = limits.length > 0 ? Math.min(...limits) : undefined;
  const request: HttpFetchOptions = {
    method: options.value('X') ?? (options.has('I') ? 'HEAD' : (body?.method ?? 'GET')),
    headers: headersOf(call, options, url, body),
    timeoutMs,
    forNames: timeoutMs,
    ...tlsSettings(call, options),
    known: new Map(options.values('resolve').map(parseResolve)),
    ...(options.all.findLast(([name]) => name === '0' || /^http\d/.test(name))?.[0] === '0'
      ? { protocol: 'HTTP/1.0' }
      : {}),
    ...(body ? { body: body.text } : {}),
  };
  return { url, request };
}
