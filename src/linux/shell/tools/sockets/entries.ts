// Lists a host's sockets with their owning processes, for ss, netstat, lsof and fuser.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import type { CommandCall } from '../../machine.ts';
import { systemOf } from '../../system.ts';
import type { OpenSocket, VisibleProcess } from '../../systemTypes.ts';
import type { ToolOptions } from '../options.ts';
import { readProcessTable } from '../processes/table.ts';

export interface SocketEntry extends OpenSocket {
  /** The owning process, if visible: only root can see the processes of other users. */
  row?: VisibleProcess | undefined;
  /** True for IPv6 sockets, including dual-stack ones. */
  isIPv6: boolean;
}

/** Returns the sockets in kernel order: IPv4 first. */
export function listSocketEntries(call: CommandCall): SocketEntry[] {
  const { rows, machine } = readProcessTable(call);
  const all = systemOf(call)
    .sockets(call.shell)
    .map((socket): SocketEntry => {
      const row = rows.find(({ pid }) => pid === socket.pid);
      const isSeen = machine.user === 'root' || machine.user === row?.user;
      return {
        ...socket,
        row: isSeen ? row : undefined,
        isIPv6: socket.address === '*' || socket.address.startsWith('['),
      };
    });
  return [...all.filter(({ isIPv6 }) => !isIPv6), ...all.filter(({ isIPv6 }) => isIPv6)];
}

/** Without an option for a protocol or an address family, the real programs also list UNIX domain sockets. */
export function noteMissingUnixSockets({ err }: CommandCall, options: ToolOptions): void {
  if (!['t', 'u', '4', '6'].some((name) => options.has(name)))
    err.push(formatLimitNotice('listing UNIX domain sockets', 'Add -t or -u to list only TCP or UDP sockets.'));
}

/** Strips the `%lo` interface suffix and unwraps an IPv4-mapped IPv6 address. */
export const normalizeSocketAddress = (text: string): string =>
  text.replace('%lo', '').replace(/^\[::ffff:(.*)\]$/, '$1');

/** The entries of /etc/services for ports that cluster hosts listen on. */
const serviceNames: Readonly<Record<number, string>> = {
  22: 'ssh',
  53: 'domain',
  80: 'http',
  443: 'https',
  2379: 'etcd-client',
  2380: 'etcd-server',
  3306: 'mysql',
  5432: 'postgresql',
  6379: 'redis',
  8080: 'http-alt',
};

export const formatServicePort = (port: number, isNumeric = false): string =>
  (isNumeric ? undefined : serviceNames[port]) ?? String(port);

/** Parses a port number or service name. Returns NaN for an unknown name. */
export const parseServicePort = (text: string): number =>
  /^\d+$/.test(text)
    ? Number(text)
    : Number(Object.entries(serviceNames).find(([, name]) => name === text)?.[0] ?? Number.NaN);
