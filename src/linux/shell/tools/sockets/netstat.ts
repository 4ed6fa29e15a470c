// netstat: lists listening sockets, connections and routes.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import type { CommandCall } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import { toKernelRoute } from '../network/route.ts';
import type { ToolOptions } from '../options.ts';
import { defineSyncTool, gnuOrBusybox } from '../tool.ts';
import {
  formatServicePort,
  listSocketEntries,
  normalizeSocketAddress,
  noteMissingUnixSockets,
  type SocketEntry,
} from './entries.ts';

const longestName = 19;

function formatSocketLine(
  { protocol, address, port, isIPv6, peer: other }: SocketEntry,
  isNumeric: boolean,
  program: string | undefined,
): string {
  const place = (text: string, at: string): string =>
    `${{ '*': '::', '[::]': '::' }[text] ?? normalizeSocketAddress(text)}:${at}`.padEnd(23);
  const state = other ? 'ESTABLISHED' : protocol === 'tcp' ? 'LISTEN' : '';
  const shown = program === undefined ? '' : ` ${program.slice(0, longestName).padEnd(longestName + 1)}`;
  return `${(protocol + (isIPv6 ? '6' : '')).padEnd(5)}      0      0 ${place(address, formatServicePort(port, isNumeric))} ${other ? place(other.address, formatServicePort(other.port, isNumeric)) : place(isIPv6 ? '*' : '0.0.0.0', '*')} ${state.padEnd(11)}${shown}`;
}

function printRoutes(call: CommandCall): number {
  const rows = networkEnvironmentOf(call)
    .routes()
    .map((route) => {
      const { address, gateway, mask, flags } = toKernelRoute(route);
      return `${address.padEnd(15)} ${gateway.padEnd(15)} ${mask.padEnd(15)} ${flags.padEnd(7)}   0 0          0 ${route.device}\n`;
    });
  call.out.push(
    `Kernel IP routing table\nDestination     Gateway         Genmask         Flags   MSS Window  irtt Iface\n${rows.join('')}`,
  );
  return 0;
}

/** Selects the sockets to list. Includes both TCP and UDP unless exactly one of -t and -u is given. */
function selectSockets(call: CommandCall, options: ToolOptions): SocketEntry[] {
  const both = options.has('t') === options.has('u');
  const protocols = ['tcp', 'udp'].filter((protocol) => both || options.has(protocol.slice(0, 1)));
  const entries = listSocketEntries(call).filter(
    ({ isIPv6, peer }) =>
      (!options.has('4') || !isIPv6) &&
      (!options.has('6') || isIPv6) &&
      (options.has('a') || (peer === undefined) === options.has('l')),
  );
  return protocols.flatMap((protocol) => entries.filter((entry) => entry.protocol === protocol));
}

/** Formats the header lines. BusyBox ends its column headers with a space. */
function formatHeader(options: ToolOptions, end: string): string {
  const which = options.has('a') ? 'servers and established' : options.has('l') ? 'only servers' : 'w/o servers';
  return `Active Internet connections (${which})\nProto Recv-Q Send-Q Local Address           Foreign Address         State      ${end}\n`;
}

const programHeader = ` ${'PID/Program name'.padEnd(longestName + 1)}`;

const gnu = defineSyncTool(
  [
    't|tcp',
    'u|udp',
    'l|listening',
    'n|numeric',
    'p|programs',
    'a|all',
    'r|route',
    'e|extend',
    'W|wide',
    '4|inet',
    '6|inet6',
    '!x|unix',
    '!w',
    '!s',
    '!i',
    '!c',
  ],
  (call, options) => {
    if (options.has('r')) return printRoutes(call);
    if (options.has('p') && call.shell.machine.user !== 'root')
      call.err.push(
        '(Not all processes could be identified, non-owned process info\n will not be shown, you would have to be root to see it all.)\n',
      );

    const program = ({ row }: SocketEntry): string =>
      row ? `${row.pid}/${(row.argv[0] ?? '').startsWith('sshd:') ? row.argv[0] : row.comm}` : '-';
    call.out.push(formatHeader(options, options.has('p') ? programHeader : ''));
    call.out.push(
      selectSockets(call, options)
        .map((entry) => `${formatSocketLine(entry, options.has('n'), options.has('p') ? program(entry) : undefined)}\n`)
        .join(''),
    );

    if (options.has('e')) call.err.push(formatLimitNotice('"netstat -e"', 'The columns User and Inode are omitted.'));
    noteMissingUnixSockets(call, options);
    return 0;
  },
);

const busybox = defineSyncTool(['l', 'a', 'e', 'n', 't', 'u', 'w', 'x', 'r', 'W', 'p'], (call, options) => {
  if (options.has('r')) return printRoutes(call);
  const program = ({ row }: SocketEntry): string =>
    row ? `${row.pid}/${row.argv[0]?.split('/').at(-1)}`.slice(0, longestName) : '-';
  call.out.push(formatHeader(options, options.has('p') ? programHeader : ' '));
  const text = selectSockets(call, options).map((entry) => {
    // BusyBox prints the same protocol name for IPv4 and IPv6.
    const shown = formatSocketLine(entry, options.has('n'), undefined).replace(/^(tcp|udp)6/, '$1 ');
    return `${shown} ${options.has('p') ? program(entry) : ''}\n`;
  });
  call.out.push(text.join(''));
  return 0;
});

export const netstat = gnuOrBusybox({ gnu, busybox });
