// Formats the full output for a packet: timestamp, summary line and byte dump.
import type { ToolOptions } from '../options.ts';
import { formatAsciiDump, formatHexDump } from './dumps.ts';
import { parsePacketLayers } from './headers.ts';
import type { CapturedPacket, PcapLinkType } from './pcapFile.ts';
import { formatCookedFrame, formatEthernetFrame, type PacketPrintOptions } from './print.ts';

export interface PacketNameResolver {
  host(address: string): string;
  port(port: number): string;
  link(index: number): string;
}

const second = 1_000_000;
const digits = (value: number, length: number): string => String(value).padStart(length, '0');
const formatTimeOfDay = (at: number): string =>
  `${new Date(Math.floor(at / 1000)).toISOString().slice(11, 19)}.${digits(at % second, 6)}`;

export class PacketFormatter {
  private readonly printOptions: PacketPrintOptions;
  private readonly times: number;
  /** The reference time for -ttt and -ttttt. */
  private from: number | undefined;
  private count = 0;

  constructor(
    private readonly options: ToolOptions,
    private readonly type: PcapLinkType,
    private readonly names: PacketNameResolver,
  ) {
    const countFlag = (name: string): number => options.values(name).length;
    this.times = countFlag('t');
    this.printOptions = {
      verbose: countFlag('v'),
      isQuick: options.has('q'),
      showsLink: options.has('e'),
      isAbsolute: options.has('S'),
      hostName: names.host,
      portName: names.port,
      initialSequences: new Map(),
    };
  }

  private time(at: number): string {
    if (this.times === 0) return `${formatTimeOfDay(at)} `;
    if (this.times === 1) return '';
    if (this.times === 2) return `${Math.floor(at / second)}.${digits(at % second, 6)} `;
    if (this.times === 4)
      return `${new Date(Math.floor(at / 1000)).toISOString().slice(0, 10)} ${formatTimeOfDay(at)} `;

    this.from ??= at;
    const span = at - this.from;
    if (this.times === 3) this.from = at;
    return ` ${formatTimeOfDay(span)} `;
  }

  private bytesOf({ bytes }: CapturedPacket): string {
    const { options } = this;
    const { network } = parsePacketLayers(this.type, bytes);
    const shown = (name: string): Buffer => bytes.subarray(options.values(name).length > 1 ? 0 : network);
    if (options.has('X')) return formatHexDump(shown('X'), true);
    if (options.has('x')) return formatHexDump(shown('x'), false);
    return options.has('A') ? formatAsciiDump(shown('A')) : '';
  }

  formatPacket(packet: CapturedPacket): string {
    this.count += 1;
    const text =
      this.type === 'cooked'
        ? formatCookedFrame(packet.bytes, this.printOptions, this.names.link)
        : formatEthernetFrame(packet.bytes, this.printOptions);
    return `${this.options.has('#') ? `${String(this.count).padStart(5)}  ` : ''}${this.time(packet.at)}${text}${this.bytesOf(packet)}\n`;
  }
}
