// The dig and host commands, modeled on BIND 9.18.
import { isIPv4Address } from '#lib/formats/ip.ts';
import { seededInt } from '#lib/sim/index.ts';
import type { DnsMessage, ResourceRecord } from '#lib/wire/dns.ts';
import type { CommandCall, ShellCommand } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import { listSearchNames, readResolverConfig, reverseLookupName } from '../../resolver.ts';
import type { ShellProgram } from '../../tasks.ts';
import { dnsResponseLength } from './lengths.ts';
import {
  type DnsQueryServer,
  formatCommunicationError,
  resolveDnsServer,
  searchDnsNames,
  sendDnsQuery,
  stripTrailingDot,
} from './query.ts';

const types = /^(A|AAAA|ANY|CAA|CNAME|HINFO|MX|NS|PTR|SOA|SRV|TXT)$/i;
/** The EDNS UDP payload size in bytes. CoreDNS advertises the same value. */
const udpPayloadSize = 1232;

interface Question {
  name: string;
  type: string;
  /** The query options, which start with `+`. */
  settings: readonly string[];
  given: string | undefined;
  port: number;
}

function parseDigArgs(args: readonly string[]): Question | undefined {
  const question: Question = {
    given: undefined,
    port: 53,
    name: '.',
    type: '',
    settings: args.filter((arg) => arg.startsWith('+')),
  };
  for (const [i, arg] of args.entries()) {
    const before = args[i - 1];
    if (arg.startsWith('@')) question.given = arg.slice(1);
    else if (before === '-x') Object.assign(question, { name: reverseLookupName(arg), type: 'PTR' });
    else if (before === '-p') question.port = Number(arg);
    else if (before === '-t' || types.test(arg)) question.type = arg.toUpperCase();
    else if (before !== '-b' && !/^[-+]/.test(arg) && arg !== 'IN') question.name = arg;
  }
  question.type ||= question.name === '.' ? 'NS' : 'A';
  return types.test(question.type) && !args.includes('-h') ? question : undefined;
}

/** Aligns cells at dig's columns with tabs, or with one space if the previous cell is too long. */
function columns(cells: readonly (readonly [number, string])[]): string {
  let line = '';
  let width = 0;
  for (const [column, text] of cells) {
    if (line !== '') line += width >= column ? ' ' : '\t'.repeat(Math.ceil((column - width) / 8));
    if (line !== '' || column > 0) width = width >= column ? width + 1 : column;
    line += text;
    width += text.length;
  }
  return line;
}

const recordLine = ({ name, ttl, type, data }: ResourceRecord): string =>
  columns([
    [0, name],
    [24, String(ttl)],
    [32, 'IN'],
    [40, type],
    [48, data],
  ]);

const questionLine = (name: string, type: string): string =>
  columns([
    [0, `;${name}`],
    [32, 'IN'],
    [40, type],
  ]);

/** Generates the 8-byte DNS client cookie. */
const cookieOf = (question: string, now: number): string =>
  ['first', 'second']
    .map((part) =>
      seededInt(2 ** 32, 'cookie', part, question, now)
        .toString(16)
        .padStart(8, '0'),
    )
    .join('');

const dateText = (at: number): string =>
  new Date(at).toUTCString().replace(/^(\w+), (\d+) (\w+) (\d+) ([\d:]+) GMT$/, '$1 $3 $2 $5 UTC $4');

interface DisplayOptions {
  /** Whether an output section (`answer`, `question`, `comments`, `stats` and so on) is enabled. */
  has(part: string): boolean;
}

/** Parses display options such as `+noall +answer` and `+nocomments`. Later options override earlier ones. */
function parseDisplayOptions(settings: readonly string[]): DisplayOptions {
  let all = true;
  const parts = new Map<string, boolean>();
  for (const setting of settings) {
    const [, no, name = ''] = /^\+(no)?(\w+)/.exec(setting) ?? [];
    if (name === 'all') {
      all = no === undefined;
      parts.clear();
    } else parts.set(name, no === undefined);
  }
  return { has: (part) => parts.get(part) ?? all };
}

const section = (title: string, lines: readonly string[], hasTitle: boolean): string =>
  lines.length === 0 ? '' : `${hasTitle ? `;; ${title} SECTION:\n` : ''}${lines.join('\n')}\n${hasTitle ? '\n' : ''}`;

function formatResponse(
  { type, settings }: Question,
  name: string,
  { address, port }: DnsQueryServer,
  message: DnsMessage,
  now: number,
): string {
  const shown = parseDisplayOptions(settings);
  const { status, authoritative, recursive, answers, authority = [], additional = [], took = 0 } = message;

  // CoreDNS echoes the client's cookie.
  const isCoreDNS = message.size === undefined;
  const flags = ['qr', ...(authoritative ? ['aa'] : []), 'rd', ...(recursive ? ['ra'] : [])].join(' ');
  const comments = [
    ';; Got answer:',
    `;; ->>HEADER<<- opcode: QUERY, status: ${status}, id: ${seededInt(65_536, 'dig', name, now)}`,
    `;; flags: ${flags}; QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: ${authority.length}, ADDITIONAL: ${additional.length + 1}`,
    ...(recursive ? [] : [';; WARNING: recursion requested but not available']),
    `\n;; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: ${message.size ?? udpPayloadSize}`,
    ...(message.reason ? [`; EDE: ${message.reason}`] : isCoreDNS ? [`; COOKIE: ${cookieOf(name, now)} (echoed)`] : []),
  ];
  const isTitled = shown.has('comments');
  const bytes =
    dnsResponseLength({ name, size: udpPayloadSize }, message, !isCoreDNS) - (message.reason ? 6 : isCoreDNS ? 0 : 12);
  return [
    isTitled ? `${comments.join('\n')}\n` : '',
    shown.has('question')
      ? `${isTitled ? ';; QUESTION SECTION:\n' : ''}${questionLine(name, type)}\n${isTitled ? '\n' : ''}`
      : '',
    shown.has('answer') ? section('ANSWER', answers.map(recordLine), isTitled) : '',
    shown.has('authority') ? section('AUTHORITY', authority.map(recordLine), isTitled) : '',
    shown.has('additional') ? section('ADDITIONAL', additional.map(recordLine), isTitled) : '',
    shown.has('stats')
      ? `;; Query time: ${took || (isCoreDNS ? 1 : 0)} msec\n;; SERVER: ${address}#${port}(${address}) (UDP)\n;; WHEN: ${dateText(now)}\n;; MSG SIZE  rcvd: ${bytes}\n\n`
      : '',
  ].join('');
}

/** Runs the query. With `+search`, it tries the same candidate names as the C library. */
function* runQuery(
  call: CommandCall,
  server: DnsQueryServer,
  { name, type, settings }: Question,
): ShellProgram<{ name: string; message: DnsMessage } | string> {
  const isSearched = settings.includes('+search') || settings.some((setting) => setting.startsWith('+domain='));
  const names =
    isSearched && type !== 'PTR'
      ? listSearchNames(name, readResolverConfig(call.shell.machine))
      : [name.replace(/\.?$/, '.')];
  let answer: { name: string; message: DnsMessage } | undefined;
  for (const each of names) {
    const messages = yield* sendDnsQuery(call, server, { name: each, types: [type], size: udpPayloadSize });
    if (typeof messages === 'string') return formatCommunicationError(server, messages);
    answer = { name: each, message: messages[0] as DnsMessage };
    if (answer.message.answers.length > 0) break;
  }
  return answer as { name: string; message: DnsMessage };
}

export const dig: ShellCommand = function* (call) {
  const { args, out, err, shell } = call;
  const question = parseDigArgs(args);
  if (!question) {
    err.push(
      'Usage:  dig [@global-server] [domain] [q-type] [q-class] {q-opt}\n            {global-d-opt} host [@local-server] {local-d-opt}\n            [ host [@local-server] {local-d-opt} [...]]\n',
    );
    return 1;
  }

  const server = yield* resolveDnsServer(call, question.given, question.port);
  if (!server) return 10;

  const { settings } = question;
  const found = yield* runQuery(call, server, question);
  const isShort = settings.includes('+short');
  const words = `\n; <<>> DiG ${networkEnvironmentOf(call).bind} <<>> ${args.join(' ')}\n${question.given === undefined ? '' : '; (1 server found)\n'};; global options: +cmd\n`;
  const hasHead = !isShort && parseDisplayOptions(settings).has('cmd');
  if (typeof found === 'string') {
    out.push(`${found}${hasHead ? words : ''};; no servers could be reached\n`);
    return 9;
  }

  const { name, message } = found;
  out.push(
    isShort
      ? message.answers.map(({ data }) => `${data}\n`).join('')
      : `${hasHead ? words : ''}${formatResponse(question, name, server, message, shell.machine.now())}`,
  );

  return 0;
};

const recordPhrases: Readonly<Record<string, string>> = {
  A: 'has address',
  AAAA: 'has IPv6 address',
  CNAME: 'is an alias for',
  PTR: 'domain name pointer',
  SRV: 'has SRV record',
  NS: 'name server',
  TXT: 'descriptive text',
  MX: 'mail is handled by',
  SOA: 'has SOA record',
};
const codes: Readonly<Record<string, number>> = { SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5 };

export const host: ShellCommand = function* (call) {
  const { args, out, shell } = call;
  const typed = args.indexOf('-t');
  const [name, given] = args.filter((arg, i) => !arg.startsWith('-') && (typed < 0 || i !== typed + 1));
  if (name === undefined) {
    call.err.push(
      'Usage: host [-aCdilrTvVw] [-c class] [-N ndots] [-t type] [-W time]\n            [-R number] [-m flag] [-p port] hostname [server]\n',
    );
    return 1;
  }

  const server = yield* resolveDnsServer(call, given);
  if (!server) return 1;

  const isReverse = isIPv4Address(name);
  const defaultTypes = isReverse ? ['PTR'] : ['A', 'AAAA', 'MX'];
  const wanted = typed < 0 ? defaultTypes : [(args[typed + 1] ?? 'A').toUpperCase()];
  const found = yield* searchDnsNames(
    call,
    server,
    isReverse ? [reverseLookupName(name)] : listSearchNames(name, readResolverConfig(shell.machine)),
    wanted,
  );
  if (typeof found === 'string') {
    out.push(`${formatCommunicationError(server, found)};; no servers could be reached\n`);
    return 1;
  }

  if (given !== undefined)
    out.push(`Using domain server:\nName: ${server.name}\nAddress: ${server.address}#${server.port}\nAliases: \n\n`);
  const [first] = found.messages;
  if (first && found.messages.every(({ status }) => status !== 'NOERROR')) {
    out.push(`Host ${isReverse ? found.name : name} not found: ${codes[first.status] ?? 1}(${first.status})\n`);
    return 1;
  }

  const lines = new Set(
    found.messages.flatMap(({ answers }) =>
      answers.map(
        (record) => `${stripTrailingDot(record.name)} ${recordPhrases[record.type] ?? record.type} ${record.data}\n`,
      ),
    ),
  );
  out.push(lines.size > 0 ? [...lines].join('') : `${stripTrailingDot(found.name)} has no ${wanted[0]} record\n`);
  return 0;
};
