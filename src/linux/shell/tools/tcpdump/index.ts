// tcpdump: captures and prints the packets on a host's interfaces.

import { parseHostsFile } from '../../../host/index.ts';
import { fromBytes, toBytes } from '../../bytes.ts';
import { type CommandCall, FileError, tryReadFile } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import { inHosts } from '../../resolver.ts';
import { write } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { formatServicePort, parseServicePort } from '../sockets/entries.ts';
import { defineTool } from '../tool.ts';
import { TcpdumpCapture } from './capture.ts';
import { type CaptureFilter, FilterError, parsePacketFilter } from './filter/index.ts';
import { parsePacketLayers } from './headers.ts';
import { PacketFormatter } from './packetFormatter.ts';
import {
  type CapturedPacket,
  encodePcapHeader,
  encodePcapRecord,
  linkTypes,
  type PcapLinkType,
  readPcap,
} from './pcapFile.ts';

const defaultSnapLength = 262_144;

const plural = (count: number, rest: string): string => `${count} packet${count === 1 ? '' : 's'} ${rest}\n`;

/** Returns the interface names in index order, starting with the loopback. */
const linksOf = (call: CommandCall): string[] => [
  'lo',
  ...networkEnvironmentOf(call)
    .links()
    .map(({ name }) => name),
];

function listLinks(call: CommandCall): number {
  const [loopback = '', ...others] = linksOf(call);
  const up = others.map((name) => `${name} [Up, Running, Connected]`);
  const pseudo = [
    'any (Pseudo-device that captures on all interfaces) [Up, Running]',
    `${loopback} [Up, Running, Loopback]`,
  ];
  call.out.push([...up, ...pseudo].map((line, i) => `${i + 1}.${line}\n`).join(''));
  return 0;
}

/** Parses the filter from the operands. If it is invalid, prints the error and returns undefined. */
function parseFilterOperands(call: CommandCall, options: ToolOptions): CaptureFilter | undefined {
  try {
    return parsePacketFilter(options.words.join(' '), {
      address: (name) => inHosts(tryReadFile(call.shell.machine.files, '/etc/hosts'), name)?.addresses[0],
      port: parseServicePort,
    });
  } catch (error) {
    if (!(error instanceof FilterError)) throw error;
    printToolError(call, `can't parse filter expression: ${error.message}`);
    return undefined;
  }
}

function createFormatter(call: CommandCall, options: ToolOptions, type: PcapLinkType): PacketFormatter {
  const links = linksOf(call);
  const isNumeric = options.has('n');
  const hosts = isNumeric ? [] : parseHostsFile(tryReadFile(call.shell.machine.files, '/etc/hosts') ?? '');
  return new PacketFormatter(options, type, {
    host: (address) => hosts.find((line) => line.address === address)?.names[0] ?? address,
    port: (port) => formatServicePort(port, isNumeric),
    link: (index) => links[index - 1] ?? '?',
  });
}

function* readFile(call: CommandCall, options: ToolOptions, path: string): ShellProgram<number> {
  const text = tryReadFile(call.shell.machine.files, call.shell.resolve(path));
  if (text === undefined) return printToolError(call, `${path}: No such file or directory`);

  const found = readPcap(Buffer.from(toBytes(text)));
  if (!found)
    return printToolError(
      call,
      text === '' ? 'truncated dump file; tried to read 4 file header bytes, only got 0' : 'unknown file format',
    );

  const { type, longest: snapLength, packets } = found;
  const { name, description: about } = linkTypes[type];
  call.err.push(
    `reading from file ${path}, link-type ${name} (${about}), snapshot length ${snapLength}\n${type === 'cooked' ? 'Warning: interface names might be incorrect\n' : ''}`,
  );

  const filter = parseFilterOperands(call, options);
  if (!filter) return 1;

  const formatter = createFormatter(call, options, type);
  const maxPackets = Number(options.value('c') ?? Number.POSITIVE_INFINITY);
  for (const packet of packets
    .filter(({ bytes, length }) => filter(parsePacketLayers(type, bytes), length))
    .slice(0, maxPackets))
    yield* write(call.out, formatter.formatPacket(packet));

  return 0;
}

/** Writes captured packets to a pcap file as they arrive. */
class PcapWriter {
  private bytes: Buffer;

  constructor(
    private readonly call: CommandCall,
    private readonly path: string,
    type: PcapLinkType,
    snapLength: number,
  ) {
    this.bytes = encodePcapHeader(type, snapLength);
    this.save();
  }

  add(packets: readonly CapturedPacket[]): void {
    if (packets.length === 0) return;
    this.bytes = Buffer.concat([this.bytes, ...packets.map(encodePcapRecord)]);
    this.save();
  }

  private save(): void {
    this.call.shell.machine.files.write(this.call.shell.resolve(this.path), fromBytes(this.bytes));
  }
}

function* capture(call: CommandCall, options: ToolOptions): ShellProgram<number> {
  const { machine } = call.shell;
  const network = networkEnvironmentOf(call);
  const links = linksOf(call);
  const link = options.value('i') ?? links[1] ?? 'lo';
  if (!network.capture || machine.user !== 'root')
    return printToolError(
      call,
      `${link}: You don't have permission to perform this capture on that device\n(Attempt to create packet socket failed - CAP_NET_RAW may be required)`,
    );

  if (link !== 'any' && !links.includes(link))
    return printToolError(call, `${link}: No such device exists\n(No such device exists)`);
  const snapLength = Number(options.value('s') ?? 0) || defaultSnapLength;
  const type: PcapLinkType = link === 'any' ? 'cooked' : 'ethernet';
  const filter = parseFilterOperands(call, options);
  if (!filter) return 1;

  const path = options.value('w');
  if (link === 'any') printToolError(call, `data link type ${linkTypes.cooked.name}`);

  const dump = path === undefined ? undefined : new PcapWriter(call, path, type, snapLength);
  call.err.push(
    `${options.has('v') || dump ? `${call.name}: ` : `${call.name}: verbose output suppressed, use -v[v]... for full protocol decode\n`}listening on ${link}, link-type ${linkTypes[type].name} (${linkTypes[type].description}), snapshot length ${snapLength} bytes\n`,
  );

  const formatter = createFormatter(call, options, type);
  const packets = new TcpdumpCapture(network.capture(), {
    link,
    only: options.value('Q'),
    numberOf: (name) => links.indexOf(name) + 1,
  });
  const maxPackets = Number(options.value('c') ?? Number.POSITIVE_INFINITY);
  const count = { captured: 0, received: 0 };
  const take = (until: number): void => {
    const all = packets.until(until).filter(({ bytes, length }) => filter(parsePacketLayers(type, bytes), length));
    const shown = all
      .slice(0, maxPackets - count.captured)
      .map((packet) => ({ ...packet, bytes: packet.bytes.subarray(0, snapLength) }));
    count.captured += shown.length;
    count.received += all.length;
    if (dump) dump.add(shown);
    else call.out.push(shown.map((packet) => formatter.formatPacket(packet)).join(''));
  };
  try {
    while (count.captured < maxPackets) {
      yield packets.wait();
      take(machine.now());
    }
  } finally {
    // Collect the packets that were still in flight when tcpdump was signaled to exit.
    if (count.captured < maxPackets) take(machine.now() + exitDelayMs);
    packets.end();
    if (count.captured < maxPackets && !dump) call.out.push('\n');
    call.err.push(
      plural(count.captured, 'captured') +
        plural(count.received, 'received by filter') +
        plural(packets.missed, 'dropped by kernel'),
    );
  }

  return 0;
}

/** How long tcpdump takes to exit, in milliseconds. */
const exitDelayMs = 20;

const version = `tcpdump version 4.99.4
libpcap version 1.10.4 (with TPACKET_V3)
OpenSSL 3.0.13 30 Jan 2024
`;
const usage = `${version}Usage: tcpdump [-AbdDefhHIJKlLnNOpqStuUvxX#] [ -B size ] [ -c count ] [--count]
\t\t[ -C file_size ] [ -E algo:secret ] [ -F file ] [ -G seconds ]
\t\t[ -i interface ] [ --immediate-mode ] [ -j tstamptype ]
\t\t[ -M secret ] [ --number ] [ --print ] [ -Q in|out|inout ]
\t\t[ -r file ] [ -s snaplen ] [ -T type ] [ --version ]
\t\t[ -V file ] [ -w file ] [ -W filecount ] [ -y datalinktype ]
\t\t[ --time-stamp-precision precision ] [ --micro ] [ --nano ]
\t\t[ -z postrotate-command ] [ -Z user ] [ expression ]
`;

export const tcpdump = defineTool(
  [
    ...[
      'A',
      'b',
      'd',
      'D|list-interfaces',
      'e',
      'f',
      'h|help',
      'H',
      'I',
      'K',
      'l',
      'L',
      'n',
      'N',
      'O',
      'p|no-promiscuous-mode',
      'q',
      'S|absolute-tcp-sequence-numbers',
      't',
      'u',
      'U',
      'v',
      'x',
      'X',
      '#|number',
    ],
    ...[
      'B=',
      'c=',
      'i|interface=',
      'Q|direction=',
      'r=',
      's|snapshot-length=',
      'w=',
      'version',
      'immediate-mode',
      'print',
      'micro',
      'Z=',
    ],
  ],
  function* (call, options) {
    if (options.has('version') || options.has('h')) {
      call.out.push(options.has('version') ? version : usage);
      return 0;
    }
    if (options.has('D')) return listLinks(call);
    const count = options.value('c');
    if (count !== undefined && !(Number(count) > 0)) return printToolError(call, `invalid packet count ${count}`);
    const path = options.value('r');
    try {
      return yield* path === undefined ? capture(call, options) : readFile(call, options, path);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return printToolError(call, `${options.value('w')}: ${error.message}`);
    }
  },
  { usage, isAll: true },
);
