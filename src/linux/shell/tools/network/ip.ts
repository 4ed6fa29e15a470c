// The `ip addr`, `ip link` and `ip route` commands: show a host's interfaces, addresses and routes.
import { inNetwork } from '#lib/formats/ip.ts';
import type { NetworkLink, NetworkRoute } from '../../../host/index.ts';
import type { ShellCommand } from '../../machine.ts';
import { isIPv4Literal } from '../../resolver.ts';
import type { NetworkEnvironment } from '../../types.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import { systemOf } from '../../system.ts';
import type { ToolOptions } from '../options.ts';
import { defineSyncTool } from '../tool.ts';
import { selectNetworkToolVariant } from './connectFailures.ts';

/** Derives the IPv6 link-local address from a MAC address (EUI-64). */
function linkLocal(hardware: string): string {
  const [a = '', b = '', c = '', d = '', e = '', f = ''] = hardware.split(':');
  const first = (Number.parseInt(a, 16) ^ 2).toString(16).padStart(2, '0');
  return `fe80::${[`${first}${b}`, `${c}ff`, `fe${d}`, `${e}${f}`]
    .map((part) => part.replace(/^0+(?=.)/, ''))
    .join(':')
    .replace(/^0:/, '')}/64`;
}

/** Returns the route with the longest matching prefix, falling back to the first route. */
export function findBestRoute(routes: readonly NetworkRoute[], address: string): NetworkRoute {
  const prefixLength = ({ to }: NetworkRoute): number => Number(to.split('/')[1] ?? 32);
  const matching = routes.filter(({ to }) => inNetwork(address, to));
  return (matching.sort((a, b) => prefixLength(b) - prefixLength(a))[0] ?? routes[0]) as NetworkRoute;
}

/** Returns the output of `ip route get` for an address. */
function formatRouteGet(network: NetworkEnvironment, address: string, uid: number): string[] {
  if (address === network.address || address.startsWith('127.'))
    return [`local ${address} dev lo src ${address} uid ${uid} `, '    cache <local> '];
  const { via, device, source } = findBestRoute(network.routes(), address);
  return [`${address} ${via === undefined ? '' : `via ${via} `}dev ${device} src ${source} uid ${uid} `, '    cache '];
}

const forever = '       valid_lft forever preferred_lft forever';

function formatLink(link: NetworkLink, index: number, objectType: 'addr' | 'link', only4: boolean): string[] {
  const { name, about, hardware, inet, peer = '', namespace = '' } = link;
  const head = `${index}: ${name}${peer}: <BROADCAST,MULTICAST,UP,LOWER_UP> ${objectType === 'link' ? about.replace('group', 'mode DEFAULT group') : about}`;
  const lines = [head, ...(only4 ? [] : [`    link/ether ${hardware} brd ff:ff:ff:ff:ff:ff${namespace}`])];
  if (objectType === 'link') return lines;
  if (inet) lines.push(`    inet ${inet} scope global ${name}`, forever);
  return only4 ? (inet ? lines : []) : [...lines, `    inet6 ${linkLocal(hardware)} scope link `, forever];
}

function loopback(objectType: 'addr' | 'link', only4: boolean): string[] {
  const about = `1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN ${objectType === 'link' ? 'mode DEFAULT ' : ''}group default qlen 1000`;
  const hardware = only4 ? [] : ['    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00'];
  if (objectType === 'link') return [about, ...hardware];
  return [
    about,
    ...hardware,
    '    inet 127.0.0.1/8 scope host lo',
    forever,
    ...(only4 ? [] : ['    inet6 ::1/128 scope host noprefixroute ', forever]),
  ];
}

/** Formats a `-br` line: `eth0 UP 172.30.1.2/24 fe80::1/64 `. */
function brief(
  { name, about, hardware, inet, peer = '' }: NetworkLink,
  objectType: 'addr' | 'link',
  only4: boolean,
): string {
  const state = /state (\S+)/.exec(about)?.[1] ?? 'UNKNOWN';
  const addresses = [...(inet ? [inet.split(' ')[0]] : []), ...(only4 ? [] : [linkLocal(hardware)])];
  const more = objectType === 'link' ? `${hardware} <BROADCAST,MULTICAST,UP,LOWER_UP> ` : `${addresses.join(' ')} `;
  return `${(name + peer).padEnd(16)} ${state.padEnd(14)} ${more}`;
}

const briefLoopback = (objectType: 'addr' | 'link', only4: boolean): string =>
  `${'lo'.padEnd(16)} ${'UNKNOWN'.padEnd(14)} ${objectType === 'link' ? '00:00:00:00:00:00 <LOOPBACK,UP,LOWER_UP> ' : `127.0.0.1/8 ${only4 ? '' : '::1/128 '}`}`;

/** Formats `-o` output: one line per address, with the continuation line after a backslash. */
function oneLine(lines: readonly string[], objectType: 'addr' | 'link'): string[] {
  if (objectType === 'link') return [lines.join('\\')];
  const [, index = '', name = ''] = /^(\d+): ([^:@]+)/.exec(lines[0] ?? '') ?? [];
  return lines.flatMap((line, i) => (/^ {4}inet/.test(line) ? [`${index}: ${name}${line}\\${lines[i + 1]}`] : []));
}

const isAbbreviation = (whole: string, word: string): boolean => word.length > 0 && whole.startsWith(word);

/** Lists all interfaces, or only `device`. Returns undefined if that device does not exist. */
function links(
  network: NetworkEnvironment,
  options: ToolOptions,
  objectType: 'addr' | 'link',
  device: string | undefined,
): string[] | undefined {
  const all = network.links();
  if (device !== undefined && device !== 'lo' && !all.some(({ name }) => name === device)) return undefined;
  const only4 = options.has('4') && objectType === 'addr';
  const isShown = (name: string): boolean => device === undefined || name === device;
  // `-br` is one option, but the option parser may split it into `-b` and `-r`.
  if (options.has('br') || (options.has('b') && options.has('r')))
    return [
      ...(isShown('lo') ? [briefLoopback(objectType, only4)] : []),
      ...all.filter(({ name }) => isShown(name)).map((link) => brief(link, objectType, only4)),
    ];
  const blocks = [
    { name: 'lo', lines: loopback(objectType, only4) },
    ...all.map((link, i) => ({ name: link.name, lines: formatLink(link, i + 2, objectType, only4) })),
  ].filter(({ name }) => isShown(name));
  return blocks.flatMap(({ lines }) => (options.has('o') ? oneLine(lines, objectType) : lines));
}

/** Creates a variant of `ip`. The last parameter converts a line of iproute2 output to that variant's format. */
const createIpCommand = (shape: readonly string[], usage: string, formatLine: (line: string) => string): ShellCommand =>
  defineSyncTool(shape, (call, options) => {
    const network = networkEnvironmentOf(call);
    const print = (lines: readonly string[]): number => {
      call.out.push(lines.map((line) => `${formatLine(line)}\n`).join(''));
      return 0;
    };
    const [object = '', action = 'show', ...more] = options.words;
    const isShowAction = isAbbreviation('show', action) || isAbbreviation('list', action) || action === 'ls';
    const objectType = (['addr', 'link'] as const).find((one) =>
      isAbbreviation(one === 'addr' ? 'address' : one, object),
    );
    const isRoute = isAbbreviation('route', object);
    if (isRoute && isAbbreviation('get', action) && more[0] && isIPv4Literal(more[0]))
      return print(formatRouteGet(network, more[0], systemOf(call).credentials.uid));
    if (!isShowAction || (!objectType && !isRoute)) {
      call.err.push(usage);
      return 255;
    }
    const device = more.find((word) => word !== 'dev');
    if (!objectType)
      return print(
        network.routes().flatMap((route) => (device === undefined || route.device === device ? [route.text] : [])),
      );
    const found = links(network, options, objectType, device);
    if (found) return print(found);
    call.err.push(
      `${call.shell.machine.tools === 'busybox' ? `ip: can't find device '${device}'` : `Device "${device}" does not exist.`}\n`,
    );
    return 1;
  });

const usage =
  'Usage: ip [ -4 | -br | -o ] { address | link | route } [ show ] [ dev NAME ]\n       ip route get ADDRESS\n';

/** BusyBox prints fewer fields, and marks a link as M-DOWN if its peer is not visible. */
const busyboxLine = (line: string): string =>
  line
    .replace(/(@if\d+: <.*)>/, '$1,M-DOWN>')
    .replace(/ (mode DEFAULT )?group default/, '')
    .replace(/ link-netns.*$/, '')
    .replace('scope host noprefixroute', 'scope host')
    .replace('proto kernel scope link src', 'scope link  src');

export const ip = selectNetworkToolVariant({
  gnu: createIpCommand(
    ['4', '6', 'c|color=?', 'o|oneline', 'br|brief', 'b', 'r', 'd|details', 's|stats'],
    usage,
    (line) => line,
  ),
  busybox: createIpCommand(
    ['4', '6', 'o|oneline', 'f|family='],
    'Usage: ip [OPTIONS] address|route|link|tunnel|neigh|rule [ARGS]\n',
    busyboxLine,
  ),
});
