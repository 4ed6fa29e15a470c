// The `ip addr`, `ip link` and `ip route` commands: show a host's interfaces, addresses and routes.
import { inNetwork, isIPv4Address, isLoopbackAddress } from '#lib/formats/ip.ts';
import type { NetworkLink, NetworkRoute } from '../../../host/index.ts';
import type { CommandCall, ShellCommand } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import { systemOf } from '../../system.ts';
import type { NetworkEnvironment } from '../../types.ts';
import { reportUnsimulated } from '../realOptions.ts';
import { selectNetworkToolVariant } from './connectFailures.ts';
import { expandAbbreviation, ipCommands, ipObjects, ipOptions, ipSelectors } from './ipSyntax.ts';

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
  if (address === network.address || isLoopbackAddress(address))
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
  if (only4) return inet ? lines : [];
  return [...lines, `    inet6 ${linkLocal(hardware)} scope link `, forever];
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

/** The link type that `ip link show type` selects. The network card has none. */
function typeOf({ name, peer }: NetworkLink): string | undefined {
  if (peer !== undefined) return 'veth';
  return name === 'cni0' ? 'bridge' : /^(flannel\.|vxlan)/.test(name) ? 'vxlan' : undefined;
}

/** Lists all interfaces, or only `device` or those of a `type`. Returns undefined if that device does not exist. */
function links(
  network: NetworkEnvironment,
  options: ReadonlySet<string>,
  objectType: 'addr' | 'link',
  device: string | undefined,
  type: string | undefined,
): string[] | undefined {
  const all = network.links();
  if (device !== undefined && device !== 'lo' && !all.some(({ name }) => name === device)) return undefined;
  const only4 = options.has('4') && objectType === 'addr';
  const isShown = (name: string): boolean =>
    (device === undefined || name === device) &&
    (type === undefined || all.some((link) => link.name === name && typeOf(link) === type));
  if (options.has('brief'))
    return [
      ...(isShown('lo') ? [briefLoopback(objectType, only4)] : []),
      ...all.filter(({ name }) => isShown(name)).map((link) => brief(link, objectType, only4)),
    ];
  const blocks = [
    { name: 'lo', lines: loopback(objectType, only4) },
    ...all.map((link, i) => ({ name: link.name, lines: formatLink(link, i + 2, objectType, only4) })),
  ].filter(({ name }) => isShown(name));
  return blocks.flatMap(({ lines }) => (options.has('oneline') ? oneLine(lines, objectType) : lines));
}

const isBusybox = ({ shell }: CommandCall): boolean => shell.machine.tools === 'busybox';

/** Prints iproute2's error, or the usage of BusyBox. Returns the exit status. */
function reportSyntaxError(call: CommandCall, message: string, status = 255): number {
  call.err.push(`${isBusybox(call) ? 'Usage: ip [OPTIONS] address|route|link|tunnel|neigh|rule [ARGS]' : message}\n`);
  return status;
}

const simulatedOptions = ['4', 'brief', 'color', 'oneline', 'resolve'];
const alternative = 'You can list addresses, links and routes.';

/** Runs `ip OBJECT show`. Returns the lines to print, or the exit status of an error. */
function show(
  call: CommandCall,
  options: ReadonlySet<string>,
  object: keyof typeof ipCommands,
  given: readonly string[],
): string[] | number {
  const network = networkEnvironmentOf(call);
  const typeAt = object === 'route' || isBusybox(call) ? -1 : given.indexOf('type');
  if (typeAt === given.length - 1 && typeAt >= 0)
    return reportSyntaxError(call, 'Command line is not complete. Try option "help"');

  const [words, type] = typeAt < 0 ? [given] : [given.toSpliced(typeAt, 2), given[typeAt + 1]];
  const selector = words.find((word) => ipSelectors.split(' ').includes(word));
  if (selector) return reportUnsimulated(call, `${object} show ${selector}`, 'Filter the whole list with grep.');
  if (object === 'route') {
    const device = words.includes('dev') ? words[words.indexOf('dev') + 1] : undefined;
    const prefix = words.find((word) => word !== 'dev' && word !== device);
    return network
      .routes()
      .filter((route) => (device ?? route.device) === route.device && (prefix ?? route.to) === route.to)
      .map(({ text }) => text);
  }

  const device = words.find((word) => word !== 'dev');
  const found = links(network, options, object === 'link' ? 'link' : 'addr', device, type);
  if (found) return found;

  call.err.push(isBusybox(call) ? `ip: can't find device '${device}'\n` : `Device "${device}" does not exist.\n`);
  return 1;
}

/** Returns the lines to print, or the exit status of an error. */
function runIp(call: CommandCall): string[] | number {
  const words = [...call.args];
  const options = new Set<string>();
  for (let word = words[0]; word?.startsWith('-'); word = words[0]) {
    const option = expandAbbreviation(ipOptions, word.replace(/^--?|=.*/g, ''));
    if (!option || (isBusybox(call) && !['4', '6', '0', 'family', 'oneline'].includes(option)))
      return reportSyntaxError(call, `Option "${word}" is unknown, try "ip -help".`);
    words.shift();
    const isIPv4Family = option === 'family' && words.shift() === 'inet';
    if (!isIPv4Family && !simulatedOptions.includes(option)) return reportUnsimulated(call, word);
    options.add(isIPv4Family ? '4' : option);
  }

  const [objectWord, commandWord = 'show', ...more] = words;
  if (objectWord === undefined) return reportSyntaxError(call, usage);

  const object = expandAbbreviation(ipObjects, objectWord);
  if (!object) return reportSyntaxError(call, `Object "${objectWord}" is unknown, try "ip help".`, 1);
  if (object === 'help') return reportSyntaxError(call, usage);
  if (object !== 'address' && object !== 'link' && object !== 'route')
    return reportUnsimulated(call, object, object.startsWith('neigh') ? 'Use arp.' : alternative);

  const command = expandAbbreviation(ipCommands[object], commandWord);
  if (!command) return reportSyntaxError(call, `Command "${commandWord}" is unknown, try "ip ${object} help".`);
  if (['show', 'list', 'lst'].includes(command)) return show(call, options, object, more);
  if (command !== 'get') return reportUnsimulated(call, `${object} ${command}`, alternative);

  const [address] = more;
  if (address === undefined) return reportSyntaxError(call, 'need at least a destination address', 1);

  return isIPv4Address(address)
    ? formatRouteGet(networkEnvironmentOf(call), address, systemOf(call).credentials.uid)
    : reportSyntaxError(call, `Error: any valid prefix is expected rather than "${address}".`, 1);
}

/** Creates a variant of `ip`. `formatLine` converts a line of iproute2 output to that variant's format. */
const createIpCommand = (formatLine: (line: string) => string): ShellCommand =>
  function* (call) {
    const result = runIp(call);
    if (typeof result === 'number') return result;
    call.out.push(result.map((line) => `${formatLine(line)}\n`).join(''));
    return 0;
  };

const usage =
  'Usage: ip [ -4 | -br | -o ] { address | link | route } [ show ] [ dev NAME ]\n       ip route get ADDRESS';

/** BusyBox prints fewer fields, and marks a link as M-DOWN if its peer is not visible. */
const busyboxLine = (line: string): string =>
  line
    .replace(/(@if\d+: <.*)>/, '$1,M-DOWN>')
    .replace(/ (mode DEFAULT )?group default/, '')
    .replace(/ link-netns.*$/, '')
    .replace('scope host noprefixroute', 'scope host')
    .replace('proto kernel scope link src', 'scope link  src');

export const ip = selectNetworkToolVariant({
  gnu: createIpCommand((line) => line),
  busybox: createIpCommand(busyboxLine),
});
