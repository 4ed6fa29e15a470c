// The `nslookup` command in three variants: BIND 9.18, current BusyBox and old BusyBox.
import { isIPv4Address } from '#lib/formats/ip.ts';
import type { DnsMessage, DnsQuery } from '#lib/wire/dns.ts';
import type { CommandCall, ShellCommand } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import {
  type DnsQueryFailure,
  listSearchNames,
  queryDnsServer,
  readResolverConfig,
  resolveHostname,
  reverseLookupName,
} from '../../resolver.ts';
import type { ShellProgram } from '../../tasks.ts';
import {
  type DnsQueryServer,
  formatCommunicationError,
  resolveDnsServer,
  searchDnsNames,
  sendDnsQuery,
  stripTrailingDot,
} from './query.ts';
import { formatNslookupRecord } from './records.ts';

interface Question {
  name: string;
  /** Undefined if no record type was specified. */
  type: string | undefined;
}

const toReverseQuery = ({ name, type }: Question): Question =>
  isIPv4Address(name) ? { name: reverseLookupName(name), type: 'PTR' } : { name, type };

const findFailure = (messages: readonly DnsMessage[]): DnsMessage | undefined =>
  messages.every(({ status }) => status !== 'NOERROR') ? messages[0] : undefined;

function* bindNslookup(call: CommandCall, server: DnsQueryServer, question: Question): ShellProgram<number> {
  const { out, shell } = call;
  const { name, type } = toReverseQuery(question);
  const names = type === 'PTR' ? [name] : listSearchNames(name, readResolverConfig(shell.machine));
  const found = yield* searchDnsNames(call, server, names, type === undefined ? ['A', 'AAAA'] : [type]);
  if (typeof found === 'string') {
    out.push(`${formatCommunicationError(server, found)};; no servers could be reached\n\n`);
    return 1;
  }

  if (type !== 'PTR' || question.type !== undefined)
    out.push(`Server:\t\t${server.name}\nAddress:\t${server.address}#${server.port}\n\n`);
  const failure = findFailure(found.messages);
  if (failure) {
    const servfailNotice = failure.status === 'SERVFAIL' ? `;; Got SERVFAIL reply from ${server.address}\n` : '';
    out.push(`${servfailNotice}** server can't find ${stripTrailingDot(name)}: ${failure.status}\n\n`);
    return 1;
  }

  const answers = found.messages.flatMap((message) => message.answers);
  const shown = answers.filter(
    (record, i) =>
      answers.findIndex(
        (each) => each.type === record.type && each.data === record.data && each.name === record.name,
      ) === i,
  );
  const title = found.messages[0]?.authoritative ? '' : 'Non-authoritative answer:\n';
  out.push(
    shown.length === 0
      ? `*** Can't find ${stripTrailingDot(name)}: No answer\n\n`
      : `${title}${shown.map((record) => formatNslookupRecord(record, true)).join('')}\n`,
  );

  return 0;
}

/**
 * BusyBox sends the query twice within five seconds, even after a refusal, since the server may have started listening.
 */
function* queryTwice(
  call: CommandCall,
  server: DnsQueryServer,
  query: DnsQuery,
): ShellProgram<DnsMessage[] | DnsQueryFailure> {
  const timeoutMs = 2_500;
  const first = yield* sendDnsQuery(call, server, query, timeoutMs, 1);
  if (typeof first !== 'string') return first;
  yield* reportErrorAndWait(call, first, timeoutMs);
  const second = yield* sendDnsQuery(call, server, query, timeoutMs, 1);
  if (typeof second === 'string') yield* reportErrorAndWait(call, second, timeoutMs);
  return second;
}

/** Reports a socket error, then waits out the rest of the timeout. */
function* reportErrorAndWait(call: CommandCall, silence: DnsQueryFailure, timeoutMs: number): ShellProgram<void> {
  if (silence === 'timeout') return;
  call.err.push(`nslookup: read: ${silence === 'refused' ? 'Connection refused' : 'No route to host'}\n`);
  yield { for: 'instant', at: call.shell.machine.now() + timeoutMs };
}

/**
 * A name with a dot is queried as is, any other in every search domain. Without a type, both A and AAAA are queried.
 */
function* busyboxNslookup(call: CommandCall, server: DnsQueryServer, question: Question): ShellProgram<number> {
  const { out, shell } = call;
  const { name, type } = question.type === undefined ? toReverseQuery(question) : question;
  const { search: domains } = readResolverConfig(shell.machine);
  const names = name.includes('.') || domains.length === 0 ? [name] : domains.map((domain) => `${name}.${domain}`);
  let status = 0;
  let text = '';
  for (const each of names) {
    const messages = yield* queryTwice(call, server, {
      name: each.replace(/\.?$/, '.'),
      types: type === undefined ? ['A', 'AAAA'] : [type],
    });
    if (typeof messages === 'string') {
      out.push(';; connection timed out; no servers could be reached\n\n');
      return 1;
    }
    for (const { status: code, answers } of messages) {
      if (code !== 'NOERROR') status = 1;
      text +=
        code === 'NOERROR'
          ? `${answers.map((record) => formatNslookupRecord(record, false)).join('')}\n`
          : `** server can't find ${stripTrailingDot(each)}: ${code}\n\n`;
    }
  }

  out.push(`Server:\t\t${server.name}\nAddress:\t${server.address}:${server.port}\n\n${text}`);
  return status;
}

/** BusyBox before 1.29: resolves through the C library and does a reverse lookup of each address. */
function* oldNslookup(call: CommandCall, { name: server }: DnsQueryServer, { name }: Question): ShellProgram<number> {
  const { out, err } = call;
  const network = networkEnvironmentOf(call);
  const found = yield* resolveHostname(call, name);
  const nameOf = (address: string): string => {
    const messages =
      found === 'silent'
        ? 'timeout'
        : queryDnsServer(
            network.connect(call, { host: server, address: server, port: 53, protocol: 'UDP' }),
            { name: reverseLookupName(address), types: ['PTR'] },
            { client: network.address },
          );
    return typeof messages === 'string' ? '' : stripTrailingDot(messages[0]?.answers[0]?.data ?? '');
  };
  const line = (i: number, address: string): string => `Address ${i}: ${address} ${nameOf(address)}`.trimEnd();
  out.push(`Server:    ${server}\n${line(1, server)}\n\n`);
  if (typeof found === 'string') {
    err.push(`nslookup: can't resolve '${name}'\n`);
    return 1;
  }

  out.push(`Name:      ${name}\n${found.addresses.map((address, i) => `${line(i + 1, address)}\n`).join('')}`);
  return 0;
}

export const nslookup: ShellCommand = function* (call) {
  const { args, err } = call;
  const { bind, hasOldNslookup } = networkEnvironmentOf(call);
  const [name, given] = args.filter((arg) => !arg.startsWith('-'));
  const type = args
    .map((arg) => /^-(?:query|querytype|type|ty|q)=(.+)$/i.exec(arg)?.[1])
    .find((each) => each !== undefined);
  if (name === undefined) {
    err.push(
      bind === undefined
        ? 'Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n'
        : 'Usage: nslookup [-opt ...] host [server]\n',
    );
    return 1;
  }

  const port = args.map((arg) => /^-port=(\d+)$/.exec(arg)?.[1]).find((each) => each !== undefined);
  const server = yield* resolveDnsServer(call, given, Number(port ?? 53));
  if (!server) return 1;

  const question = { name, type: type?.toUpperCase() };
  if (hasOldNslookup) return yield* oldNslookup(call, server, question);

  return yield* (bind === undefined ? busyboxNslookup : bindNslookup)(call, server, question);
};
