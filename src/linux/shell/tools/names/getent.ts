// The `getent` command: resolves hosts like the C library, and reads the other databases from their files in /etc.

import { isIPv4Address } from '#lib/formats/ip.ts';
import { parseHostsFile } from '../../../host/hostsFile.ts';
import type { CommandCall, ShellCommand } from '../../machine.ts';
import { resolveHostname } from '../../resolver.ts';
import type { ShellProgram } from '../../tasks.ts';

/** The exit statuses for a missing key and an unknown database. */
const notFound = 2;
const noDatabase = 1;
const databases =
  /^(ahosts|ahostsv4|ahostsv6|aliases|ethers|group|gshadow|hosts|initgroups|netgroup|networks|passwd|protocols|rpc|services|shadow)$/;

function readDatabase({ shell }: CommandCall, database: string): string {
  const { files } = shell.machine;
  const path = `/etc/${database}`;
  return files.stat(path) ? files.read(path) : '';
}

const sockets = ['STREAM', 'DGRAM', 'RAW'];

function* hostLines(call: CommandCall, key: string, isEach: boolean): ShellProgram<string[]> {
  const known = parseHostsFile(readDatabase(call, 'hosts')).find(
    ({ address, names }) => address === key || names.includes(key),
  );
  const found =
    known && (!isEach || isIPv4Address(known.address))
      ? { name: known.names.join(' '), addresses: [known.address] }
      : yield* resolveHostname(call, key);
  if (typeof found === 'string' || (!isEach && found.name === key && isIPv4Address(key))) return [];
  const [own] = found.name.split(' ');
  return found.addresses.flatMap((address) =>
    isEach
      ? sockets.map((socket, i) => `${address.padEnd(15)} ${socket.padEnd(6)} ${i === 0 ? own : ''}`)
      : [`${address.padEnd(15)} ${found.name}`],
  );
}

/** Finds a user or group by name or ID. A service can also be given as `http/tcp`. */
function findEntry(database: string, text: string, key: string): string | undefined {
  const lines = text.split('\n');
  if (database !== 'services') return lines.find((line) => line.split(':')[0] === key || line.split(':')[2] === key);
  for (const line of lines) {
    const [name = '', place = ''] = line.replace(/#.*/, '').trim().split(/\s+/);
    const [port = '', protocol = ''] = place.split('/');
    if ([name, port, `${name}/${protocol}`, `${port}/${protocol}`].includes(key) && port !== '')
      return `${name.padEnd(21)} ${place}`;
  }
  return undefined;
}

export const getent: ShellCommand = function* (call) {
  const [database, ...keys] = call.args.filter((arg) => !arg.startsWith('-'));
  if (database === undefined || !databases.test(database)) {
    call.err.push(
      `${database === undefined ? 'getent: wrong number of arguments' : `Unknown database: ${database}`}\nTry \`getent --help' or \`getent --usage' for more information.\n`,
    );
    return noDatabase;
  }
  const isHosts = /hosts/.test(database);
  if (keys.length === 0) call.out.push(readDatabase(call, isHosts ? 'hosts' : database));
  let status = 0;
  for (const key of keys) {
    const line = isHosts ? undefined : findEntry(database, readDatabase(call, database), key);
    const lines = isHosts ? yield* hostLines(call, key, database !== 'hosts') : line === undefined ? [] : [line];
    if (lines.length === 0) status = notFound;
    for (const each of lines) call.out.push(`${each}\n`);
  }
  return status;
};
