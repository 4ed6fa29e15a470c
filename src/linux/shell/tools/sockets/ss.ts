// ss: lists listening sockets and established connections.
import type { CommandCall, ShellCommand } from '../../machine.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { defineSyncTool } from '../tool.ts';
import { formatServicePort, listSocketEntries, noteMissingUnixSockets, type SocketEntry } from './entries.ts';
import { parseSocketFilter, type SocketFilter, stateOf } from './filter.ts';
import { formatSocketTable, type SocketTableColumn } from './table.ts';

const optionSpec = [
  't|tcp',
  'u|udp',
  'l|listening',
  'n|numeric',
  'p|processes',
  'a|all',
  'H|no-header',
  'O|oneline',
  '4|ipv4',
  '6|ipv6',
  'e|extended',
  '!i|info',
  '!m|memory',
  '!o|options',
  'r|resolve',
  's|summary',
  '!x|unix',
  '!w|raw',
  '!f|family=',
  '!K',
];

const columns: readonly SocketTableColumn[] = [
  { head: 'Netid', before: '' },
  { head: 'State', before: ' ' },
  { head: 'Recv-Q', before: ' ' },
  { head: 'Send-Q', before: ' ' },
  { head: 'Local Address', before: ' ', right: true },
  { head: 'Port', before: ':' },
  { head: 'Peer Address', before: ' ', right: true },
  { head: 'Port', before: ':' },
  { head: 'Process', before: '' },
];

/** Without a state clause, selects connected sockets by default and listening ones on request. */
function selectSockets(
  all: readonly SocketEntry[],
  options: ToolOptions,
  { states, matches }: SocketFilter,
): SocketEntry[] {
  const hasState = (socket: SocketEntry): boolean =>
    states ? states.has(stateOf(socket)) : options.has('a') || (socket.peer === undefined) === options.has('l');
  const both = options.has('t') === options.has('u');
  return ['udp', 'tcp'].flatMap((protocol) =>
    all.filter(
      (socket) =>
        socket.protocol === protocol &&
        hasState(socket) &&
        (both || options.has(protocol === 'tcp' ? 't' : 'u')) &&
        (!options.has('4') || options.has('6') || !socket.isIPv6) &&
        (!options.has('6') || options.has('4') || socket.isIPv6) &&
        matches(socket),
    ),
  );
}

function rowOf(
  { protocol, address, port, backlog = 4096, row, fd, isIPv6, peer }: SocketEntry,
  options: ToolOptions,
): string[] {
  const isTCP = protocol === 'tcp';
  const process = options.has('p') && row ? ` users:(("${row.comm}",pid=${row.pid},fd=${fd}))` : '';
  const isNumeric = options.has('n');
  if (peer)
    return [
      protocol,
      'ESTAB',
      '0',
      '0',
      address,
      formatServicePort(port, isNumeric),
      peer.address,
      formatServicePort(peer.port, isNumeric),
      process,
    ];
  const wildcardPeer = address === '*' ? '*' : isIPv6 ? '[::]' : '0.0.0.0';
  return [
    protocol,
    isTCP ? 'LISTEN' : 'UNCONN',
    '0',
    isTCP ? String(backlog) : '0',
    address,
    formatServicePort(port, isNumeric),
    wildcardPeer,
    '*',
    process,
  ];
}

function printSummary(call: CommandCall, all: readonly SocketEntry[]): number {
  const tcp = all.filter(({ protocol }) => protocol === 'tcp');
  const udp = all.filter(({ protocol }) => protocol === 'udp');
  const row = (name: string, sockets: readonly SocketEntry[]): string => {
    const six = sockets.filter(({ isIPv6 }) => isIPv6).length;
    return `${name.padEnd(10)}${String(sockets.length).padEnd(10)}${String(sockets.length - six).padEnd(10)}${String(six).padEnd(8)}  \n`;
  };
  const established = tcp.filter(({ peer }) => peer).length;
  call.out.push(
    `Total: ${all.length + 120}\nTCP:   ${tcp.length} (estab ${established}, closed 0, orphaned 0, timewait 0)\n\nTransport Total     IP        IPv6\n`,
  );
  call.out.push(`${row('RAW', [])}${row('UDP', udp)}${row('TCP', tcp)}${row('INET', all)}${row('FRAG', [])}\n`);
  return 0;
}

export const ss: ShellCommand = defineSyncTool(
  optionSpec,
  (call, options) => {
    const filter = parseSocketFilter(options.words);
    if (!filter) return printToolError(call, `bison bellows (while parsing filter): "syntax error!"`, 255);

    const sockets = listSocketEntries(call);
    if (options.has('s')) return printSummary(call, sockets);

    const rows = selectSockets(sockets, options, filter).map((socket) => rowOf(socket, options));
    // The Netid column is omitted for a single protocol, and the State column when filtering by a single state.
    const isShown = (_: unknown, i: number): boolean =>
      !(i === 0 && options.has('t') !== options.has('u')) && !(i === 1 && filter.states?.size === 1);
    const text = formatSocketTable(
      columns.filter(isShown),
      rows.map((row) => row.filter(isShown)),
      call.out.terminal ? call.shell.machine.columns : undefined,
    );
    call.out.push(options.has('H') ? text.slice(text.indexOf('\n') + 1) : text);
    if (options.words.length === 0) noteMissingUnixSockets(call, options);
    return 0;
  },
  { usageStatus: 255 },
);
