// lsof and fuser: show which processes have a port open.
import { inodeOf } from '../../../host/index.ts';
import { type CommandCall, deriveCall, type ShellCommand } from '../../machine.ts';
import { extractSignalOption } from '../../signals.ts';
import type { VisibleProcess } from '../../systemTypes.ts';
import { printToolError } from '../options.ts';
import { defineSyncTool } from '../tool.ts';
import {
  formatServicePort,
  listSocketEntries,
  normalizeSocketAddress,
  parseServicePort,
  type SocketEntry,
} from './entries.ts';

/** A socket whose owning process is visible to the user. */
type OwnedSocket = SocketEntry & { row: VisibleProcess };
const hasVisibleOwner = (entry: SocketEntry): entry is OwnedSocket => entry.row !== undefined;

/**
 * Matches a socket against an -i argument such as `:6443`, `TCP:80,443`, `tcp@127.0.0.1:2379` or `4TCP`. An empty
 * string matches every socket.
 */
function matchesAddressSpec({ protocol, port, address, isIPv6, peer }: SocketEntry, place: string): boolean {
  const [, family = '', name = '', host = '', ports = ''] =
    /^([46])?([A-Za-z]*)(?:@([^:]*))?(?::(.+))?$/.exec(place) ?? [];
  const isPort = (text: string): boolean => {
    const [first = '', last = first] = text.split('-');
    return [port, peer?.port ?? port].some((each) => each >= parseServicePort(first) && each <= parseServicePort(last));
  };
  return (
    (family === '' || (family === '6') === isIPv6) &&
    (name === '' || name.toLowerCase() === protocol) &&
    (host === '' || host === address || host === peer?.address || address === '*' || address === '0.0.0.0') &&
    (ports === '' || ports.split(',').some(isPort))
  );
}

const longestCommand = 9;

function cellsOf({ row, fd, isIPv6, address, port, protocol, peer }: OwnedSocket, isNumeric: boolean): string[] {
  const place = `${address === '0.0.0.0' || address === '[::]' ? '*' : normalizeSocketAddress(address)}:${formatServicePort(port, isNumeric)}`;
  return [
    row.comm.slice(0, longestCommand),
    String(row.pid),
    row.user,
    `${fd}u`,
    isIPv6 ? 'IPv6' : 'IPv4',
    String(inodeOf(row.pid, fd)),
    '0t0',
    protocol.toUpperCase(),
    peer
      ? `${place}->${normalizeSocketAddress(peer.address)}:${formatServicePort(peer.port, isNumeric)} (ESTABLISHED)`
      : `${place}${protocol === 'tcp' ? ' (LISTEN)' : ''}`,
  ];
}

export const lsof: ShellCommand = defineSyncTool(
  ['i=?', 's=?', 'P', 'n', 'p=', 'c=', '!u=', 't', 'a', '!U', 'w', 'l'],
  (call, options) => {
    // The address may be a separate argument: `lsof -i :80`.
    const places = [
      ...options.values('i').filter(Boolean),
      ...(options.values('i').includes('') ? options.words.slice(0, 1) : []),
    ];
    if (!options.has('i') && !options.has('p') && !options.has('c'))
      return printToolError(
        call,
        'only network files (-i) are simulated; run ls /proc/PID/fd to list the open files of a process',
      );

    const state = options.value('s')?.split(':')[1]?.toUpperCase();
    const pids = options.values('p').flatMap((text) => text.split(','));
    const found = listSocketEntries(call)
      .filter(hasVisibleOwner)
      .filter(
        (socket) =>
          (places.length === 0 || places.some((place) => matchesAddressSpec(socket, place))) &&
          (state === undefined || (socket.protocol === 'tcp' && state === (socket.peer ? 'ESTABLISHED' : 'LISTEN'))) &&
          (pids.length === 0 || pids.includes(String(socket.row.pid))) &&
          options.values('c').every((name) => socket.row.comm.startsWith(name)),
      );
    if (found.length === 0) return 1;
    if (options.has('t')) {
      call.out.push([...new Set(found.map(({ row }) => `${row.pid}\n`))].join(''));
      return 0;
    }

    const rows = found.sort((a, b) => a.row.pid - b.row.pid).map((socket) => cellsOf(socket, options.has('P')));
    const width = (i: number, least: number): number => Math.max(least, ...rows.map((row) => row[i]?.length ?? 0));
    const command = width(0, 7);
    const pid = width(1, 3);
    const user = width(2, 4);
    const device = width(5, 6);
    const line = (
      [
        name = '',
        number = '',
        owner = '',
        fd = '',
        type = '',
        inode = '',
        offset = '',
        node = '',
        place = '',
      ]: readonly string[],
      isHead = false,
    ): string =>
      `${name.padEnd(command)} ${number.padStart(pid)} ${owner.padStart(user)} ${isHead ? fd.padStart(4).padEnd(6) : `${fd.padStart(5)} `} ${type.padStart(4)} ${inode.padStart(device)} ${offset.padStart(8)} ${node.padStart(4)} ${place}\n`;
    call.out.push(
      line(['COMMAND', 'PID', 'USER', 'FD', 'TYPE', 'DEVICE', 'SIZE/OFF', 'NODE', 'NAME'], true) +
        rows.map((row) => line(row)).join(''),
    );

    return 0;
  },
);

/** Builds fuser for the signal that -k sends. Operands are `6443/tcp`, or a bare port with `-n tcp`. */
const createFuser = (signal: string): ShellCommand =>
  defineSyncTool(
    ['k|kill', 'n|namespace=', 'v|verbose', 's|silent', 'i|interactive', 'a|all', '!m|mount', 'u|user', 'w'],
    (call, options) => {
      if (options.words.length === 0) return printToolError(call, 'No process specification given');
      const sockets = listSocketEntries(call).filter(hasVisibleOwner);
      let status = 1;
      for (const word of options.words) {
        const [place = '', protocol = options.value('n')] = word.split('/').filter((part, i) => i < 2 || part !== '');
        if (protocol !== 'tcp' && protocol !== 'udp') continue;
        const pids = [
          ...new Set(
            sockets
              .filter((socket) => socket.protocol === protocol && socket.port === parseServicePort(place))
              .map(({ row }) => row.pid),
          ),
        ];
        if (pids.length === 0) continue;
        status = 0;
        printFuserLine(call, `${place}/${protocol}`, pids, options.has('s'));
        if (options.has('k')) for (const pid of pids) call.shell.machine.signal?.(pid, signal);
      }
      return status;
    },
  );

/** Prints the port label to stderr and the PIDs to stdout. */
function printFuserLine({ out, err }: CommandCall, place: string, pids: readonly number[], isSilent: boolean): void {
  if (isSilent) return;
  err.push(`${place}:`.padEnd(21));
  out.push(pids.map((pid) => ` ${String(pid).padStart(5)}`).join(''));
  err.push('\n');
}

export const fuser: ShellCommand = (call) => {
  const { signal = 'KILL', rest } = extractSignalOption(call.args);
  return createFuser(signal)(deriveCall(call, { args: rest }));
};
