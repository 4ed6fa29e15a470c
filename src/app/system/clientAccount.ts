// Keeps the other accounts of a Linux computer out of the lab's ports. Credentials cannot do that, because every
// installation has the same keys.
import { chmodSync, readFileSync } from 'node:fs';
import { endianness } from 'node:os';
import { tryOr } from '#lib/errors.ts';
import { parseIpAddress } from '#lib/formats/ip.ts';

/** A row of /proc/net/tcp. See proc_net(5). */
interface SocketEntry {
  local: string;
  remote: string;
  uid: number;
  /** No process has the socket open, and `uid` may be 0 whoever owned it. */
  isClosed: boolean;
}

/** The ends of a connection, as a socket of Node.js reports them. */
interface Connection {
  localAddress?: string | undefined;
  localPort?: number | undefined;
  remoteAddress?: string | undefined;
  remotePort?: number | undefined;
}

/** An IPv4 address has the same key in both tables. */
const keyOf = (address = '', port = 0): string => `${parseIpAddress(address)?.bits} ${port}`;

/** The kernel prints an address as 32-bit words in the processor's byte order. */
function parseEndpoint(text = ''): string {
  const [hex = '', port = ''] = text.split(':');
  const bytes = Buffer.from(hex, 'hex');
  if (endianness() === 'LE') bytes.swap32();

  const address = bytes.length === 4 ? bytes.join('.') : bytes.toString('hex').replace(/.{4}(?!$)/g, '$&:');
  return keyOf(address, Number.parseInt(port, 16));
}

function listSocketsOfPort(table: string, port: number): SocketEntry[] {
  const suffix = `:${port.toString(16).toUpperCase().padStart(4, '0')} `;
  return table
    .split('\n')
    .filter((row) => row.includes(suffix))
    .map((row) => {
      const [, local, remote, , , , , uid, , inode] = row.trim().split(/\s+/);
      return { local: parseEndpoint(local), remote: parseEndpoint(remote), uid: Number(uid), isClosed: inode === '0' };
    });
}

const readSocketTables = (): string =>
  ['tcp', 'tcp6'].map((name) => tryOr(() => readFileSync(`/proc/net/${name}`, 'latin1'), '')).join('\n');

/** Whether the system lists the sockets of a port that is being listened on. macOS, Windows and WSL 1 do not. */
export const canIdentifyClients = (port: number): boolean => listSocketsOfPort(readSocketTables(), port).length > 0;

/** Whether to serve a TCP connection: its client is the user or root, or is not on this Linux system. */
export function isClientAdmitted(
  { localAddress, localPort = 0, remoteAddress, remotePort }: Connection,
  tables = readSocketTables(),
  ownUid = process.geteuid?.(),
): boolean {
  const server = keyOf(localAddress, localPort);
  const client = keyOf(remoteAddress, remotePort);
  const sockets = listSocketsOfPort(tables, localPort);
  const findSocket = (local: string, remote: string): SocketEntry | undefined =>
    sockets.find((socket) => socket.local === local && socket.remote === remote);

  const own = findSocket(client, server);
  if (own) return !own.isClosed && (own.uid === ownUid || own.uid === 0);

  // A reset removes both ends from the tables, but the client's request can still be read. WSL 1 lists no socket at all.
  return remoteAddress !== undefined && (sockets.length === 0 || findSocket(server, client) !== undefined);
}

/** As with kubectl, only the user can connect to a UNIX domain socket. A named pipe of Windows has no mode. */
export const restrictSocketFile = (path: string): void => tryOr(() => chmodSync(path, 0o700), undefined);
