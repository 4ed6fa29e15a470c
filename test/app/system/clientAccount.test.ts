// Tests which clients the lab's ports admit, from the tables of /proc/net.
import { expect, it } from 'vitest';
import { isClientAdmitted } from '#app/system/clientAccount.ts';

const row = (local: string, remote: string, uid: number, inode = 77) =>
  `   0: ${local} ${remote} 01 00000000:00000000 00:00000000 00000000  ${uid}        0 ${inode} 1 0000000038ed78af 100 0 0 10 0\n`;

const server = '0100007F:192B';
const client = '0100007F:C000';
const mapped = (endpoint: string) => `0000000000000000FFFF0000${endpoint}`;
const listener = row(server, '00000000:0000', 1000);
const accepted = listener + row(server, client, 1000);
const connection = { localAddress: '127.0.0.1', localPort: 6443, remoteAddress: '127.0.0.1', remotePort: 49152 };

it.each([
  ['the user', accepted + row(client, server, 1000), true],
  ['root', accepted + row(client, server, 0), true],
  ['another account', accepted + row(client, server, 1001), false],
  ['another account with an IPv6 socket', accepted + row(mapped(client), mapped(server), 1001), false],
  [
    "another account beside the user's port",
    accepted + row('0200007F:C000', server, 1000) + row(client, server, 1001),
    false,
  ],
  ['a closed socket that shows root', accepted + row(client, server, 0, 0), false],
  ['a client that has reset the connection', listener, false],
  ['a client on another system', accepted, true],
  ['any client if there are no tables', '', true],
])('admits %s: $2', (_, tables, isAdmitted) => expect(isClientAdmitted(connection, tables, 1000)).toBe(isAdmitted));

it('finds a client at ::1', () => {
  const loopback = '00000000000000000000000001000000';
  const tables = (uid: number) => row(`${loopback}:C000`, `${loopback}:192B`, uid);
  const overIpv6 = { ...connection, localAddress: '::1', remoteAddress: '::1' };
  expect([1000, 1001].map((uid) => isClientAdmitted(overIpv6, tables(uid), 1000))).toEqual([true, false]);
});

it('refuses a connection that was reset before its address was read, even if there are no tables', () => {
  const reset = { ...connection, remoteAddress: undefined, remotePort: undefined };
  expect([listener, ''].map((tables) => isClientAdmitted(reset, tables, 1000))).toEqual([false, false]);
});
