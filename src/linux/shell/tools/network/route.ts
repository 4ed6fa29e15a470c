// The legacy `route` and `arp` commands: show the routing table and the neighbor table.
import { type NetworkRoute, parseHostsFile } from '../../../host/index.ts';
import type { CommandCall } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import { reportUnsimulated } from '../realOptions.ts';
import { defineSyncTool } from '../tool.ts';

/** Converts a route to the kernel's representation, where a directly connected route has the gateway 0.0.0.0. */
export function toKernelRoute({ to, via }: NetworkRoute): {
  address: string;
  gateway: string;
  mask: string;
  flags: string;
} {
  const [address = '', bits = '0'] = to === 'default' ? ['0.0.0.0'] : to.split('/');
  const mask = [8, 16, 24, 32].map((end) => 256 - 2 ** Math.min(8, Math.max(0, end - Number(bits)))).join('.');
  return { address, gateway: via ?? '0.0.0.0', mask, flags: via ? 'UG' : 'U' };
}

/** Read-only: routes are created by the code that creates the interfaces. */
export const route = defineSyncTool(['n|numeric', 'e|extend', 'v|verbose', '4', 'A='], (call, options) => {
  const [command] = options.words;
  if (command !== undefined) return reportUnsimulated(call, command, 'Run route without arguments to list the routes.');
  const isNamed = !options.has('n');
  const rows = networkEnvironmentOf(call)
    .routes()
    .map((one) => {
      const { address, gateway, mask, flags } = toKernelRoute(one);
      const to = isNamed && one.to === 'default' ? 'default' : address;
      const via = isNamed && one.via === undefined && call.shell.machine.tools === 'busybox' ? '*' : gateway;
      return `${to.padEnd(15)} ${via.padEnd(15)} ${mask.padEnd(15)} ${flags.padEnd(5)} 0      0        0 ${one.device}\n`;
    });
  call.out.push(
    `Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n${rows.join('')}`,
  );
  return 0;
});

/** Maps addresses to host names from /etc/hosts. */
function readHostNames({ shell }: CommandCall): ReadonlyMap<string, string> {
  const { files } = shell.machine;
  const lines = parseHostsFile(files.stat('/etc/hosts') ? files.read('/etc/hosts') : '');
  return new Map(lines.map(({ address, names }) => [address, names[0] ?? address]));
}

export const arp = defineSyncTool(['n|numeric', 'a|all', 'e', 'v|verbose', 'i|device='], (call, options) => {
  const names: ReadonlyMap<string, string> = options.has('n') ? new Map() : readHostNames(call);
  const [wanted] = options.words;
  const isSelected = (address: string): boolean =>
    wanted === undefined || wanted === address || wanted === names.get(address);
  const shown = (networkEnvironmentOf(call).neighbors?.() ?? []).filter(
    ({ address, device }) => isSelected(address) && (!options.has('i') || device === options.value('i')),
  );
  if (wanted !== undefined && shown.length === 0) {
    call.out.push(`${wanted} (${wanted}) -- no entry\n`);
    return 1;
  }

  const rows = shown.map(({ address, hardware, device, isPermanent }) =>
    options.has('a')
      ? `${names.get(address) ?? '?'} (${address}) at ${hardware} [ether]${isPermanent ? ' PERM' : ''} on ${device}\n`
      : `${(names.get(address) ?? address).slice(0, 23).padEnd(23)}  ether   ${hardware}   ${(isPermanent ? 'CM' : 'C').padEnd(22)}${device}\n`,
  );
  if (!options.has('a') && rows.length > 0)
    call.out.push('Address                  HWtype  HWaddress           Flags Mask            Iface\n');
  call.out.push(rows.join(''));
  return 0;
});
