// systemd-resolved: the stub DNS resolver for a host's local programs.
import type { DnsMessage, DnsQuery, ResourceRecord } from '#lib/wire/dns.ts';
import type { NetworkClient, WebRequest, WebResponse } from '#lib/wire/index.ts';
import { parseHostsFile, readFile } from '#linux/host/index.ts';
import { parseResolvConf, queryDnsServers, reverseLookupName, toConnectResult } from '#linux/shell/index.ts';
import type { HostMachine } from '../commandEnvironment.ts';

export const stubResolverAddress = '127.0.0.53';
const udpPayloadSize = 65_494;

/** Returns local records, from /etc/hosts and the hostname, which take precedence over upstream servers. */
function findLocalRecords({ host, hostname }: HostMachine, name: string, type: string): ResourceRecord[] {
  const lines = [
    ...parseHostsFile(readFile(host, '/etc/hosts') ?? ''),
    { address: host.facts.address, names: [hostname] },
    { address: '127.0.0.1', names: ['localhost'] },
  ];
  const record = (data: string): ResourceRecord => ({ name, ttl: 0, type, data });
  if (type === 'PTR')
    return lines
      .filter((line) => reverseLookupName(line.address) === name)
      .flatMap(({ names }) => names.slice(0, 1).map((each) => record(`${each}.`)));
  if (type !== 'A') return [];
  const own = lines.find(({ names }) => names.includes(name.slice(0, -1)));
  return own && !own.address.includes(':') ? [record(own.address)] : [];
}

/** Resolves a query. Single-label names are not forwarded upstream. */
function resolveQuery(machine: HostMachine, reach: NetworkClient, { name, types }: DnsQuery): DnsMessage[] {
  const messages = types.map(
    (type): DnsMessage => ({
      status: 'NOERROR',
      authoritative: true,
      recursive: true,
      answers: findLocalRecords(machine, name, type),
      size: udpPayloadSize,
    }),
  );
  if (messages.some((message) => message.answers.length > 0)) return messages;

  const failed = (status: DnsMessage['status']): DnsMessage[] =>
    types.map(() => ({ status, recursive: true, answers: [], size: udpPayloadSize }));
  if (!name.slice(0, -1).includes('.')) return failed('SERVFAIL');

  const { servers } = parseResolvConf(readFile(machine.host, '/run/systemd/resolve/resolv.conf'));
  const connections = servers.map((server) => toConnectResult(reach.connect(server, 53, machine.now(), 'UDP')));
  const responses = queryDnsServers(connections, { name, types }, { client: machine.host.facts.address });
  return typeof responses === 'string'
    ? failed('SERVFAIL')
    : responses.map((message) => ({ ...message, size: udpPayloadSize }));
}

export const createStubResolver =
  (machine: HostMachine, reach: NetworkClient) =>
  ({ method, body = '' }: WebRequest): WebResponse =>
    method === 'dns'
      ? { status: 200, body: JSON.stringify(resolveQuery(machine, reach, JSON.parse(body) as DnsQuery)) }
      : { status: 0, body: '' };
