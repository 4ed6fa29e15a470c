// Decodes a packet into tcpdump's summary line.
import { internetChecksum, pseudoHeader, readIPv4Address, readMacAddress } from './bytes.ts';
import { formatDnsDatagram } from './formatDns.ts';
import { formatHttpPayload } from './formatHttp.ts';
import { etherTypeIPv4, ipProtocolNumbers } from './frames.ts';
import { type IpHeader, parseIpHeader } from './headers.ts';
import { tcpFlags } from './segments.ts';

export interface PacketPrintOptions {
  /** The number of -v flags. */
  verbose: number;
  isQuick: boolean;
  /** -e: print the link-layer header. */
  showsLink: boolean;
  /** -S: print absolute sequence numbers. */
  isAbsolute: boolean;
  hostName(address: string): string;
  portName(port: number): string;
  /** The initial sequence numbers of each connection, keyed by its two endpoints. */
  initialSequences: Map<string, Record<string, number>>;
}

/** Minimum transport header lengths. A packet captured with fewer bytes is reported as truncated. */
const minHeaderLengths: Readonly<Record<number, number>> = {
  [ipProtocolNumbers.tcp]: 20,
  [ipProtocolNumbers.udp]: 8,
  [ipProtocolNumbers.icmp]: 8,
};

interface IpPacket {
  bytes: Buffer;
  ip: IpHeader;
}

const formatChecksum = (sum: number): string => `0x${sum.toString(16).padStart(4, '0')}`;

const namedFlags = [
  [tcpFlags.fin, 'F'],
  [tcpFlags.syn, 'S'],
  [tcpFlags.rst, 'R'],
  [tcpFlags.push, 'P'],
  [tcpFlags.ack, '.'],
  [32, 'U'],
] as const;

function formatTcpOptions(options: Buffer): string {
  const out: string[] = [];
  for (let at = 0; at < options.length;) {
    const kind = options.readUInt8(at);
    if (kind === 0) return [...out, 'eol'].join(',');
    if (kind === 1) out.push('nop');
    else if (kind === 2) out.push(`mss ${options.readUInt16BE(at + 2)}`);
    else if (kind === 3) out.push(`wscale ${options[at + 2]}`);
    else if (kind === 4) out.push('sackOK');
    else if (kind === 8) out.push(`TS val ${options.readUInt32BE(at + 2)} ecr ${options.readUInt32BE(at + 6)}`);
    else out.push(`unknown-${kind} 0x${options.toString('hex', at + 2, at + (options[at + 1] as number))}`);
    at += kind === 1 ? 1 : Math.max(2, options[at + 1] as number);
  }
  return out.join(',');
}

/** Returns sequence numbers relative to the first packet seen on the connection. */
function toRelativeSequence(
  printOptions: PacketPrintOptions,
  { ip }: IpPacket,
  sequence: number,
  acknowledged: number,
  flags: number,
): [sequence: number, acknowledged: number] {
  if (printOptions.isAbsolute || !(flags & tcpFlags.ack)) return [sequence, acknowledged];
  const from = `${ip.source}:${ip.ports?.[0]}`;
  const to = `${ip.target}:${ip.ports?.[1]}`;
  const key = [from, to].sort().join(' ');
  const first = printOptions.initialSequences.get(key);
  if (!first || flags & tcpFlags.syn) {
    printOptions.initialSequences.set(key, { [from]: sequence, [to]: acknowledged - 1 });
    return [sequence, acknowledged];
  }
  return [(sequence - (first[from] as number)) >>> 0, (acknowledged - (first[to] as number)) >>> 0];
}

function readChecksums({ bytes, ip }: IpPacket): { declaredLength: number; right: number } {
  const packet = ip.transport + (ip.protocol === ipProtocolNumbers.tcp ? 16 : 6);
  const copy = Buffer.from(bytes.subarray(ip.transport, ip.end));
  const declaredLength = bytes.readUInt16BE(packet);
  copy.writeUInt16BE(0, packet - ip.transport);
  const source = bytes.subarray(ip.transport - 8, ip.transport - 4);
  const target = bytes.subarray(ip.transport - 4, ip.transport);
  return { declaredLength, right: internetChecksum(pseudoHeader(source, target, ip.protocol, copy.length), copy) };
}

function formatTcp(packet: IpPacket, printOptions: PacketPrintOptions): string {
  const { bytes, ip } = packet;
  const at = ip.transport;
  const head = ((bytes[at + 12] as number) >> 4) * 4;
  const data = bytes.subarray(at + head, ip.end);
  const length = ip.end - at - head;
  if (printOptions.isQuick) return `tcp ${length}`;

  const flags = bytes[at + 13] as number;
  const [sequence, acknowledged] = toRelativeSequence(
    printOptions,
    packet,
    bytes.readUInt32BE(at + 4),
    bytes.readUInt32BE(at + 8),
    flags,
  );
  const sum = printOptions.verbose > 0 && ip.end <= bytes.length ? readChecksums(packet) : undefined;
  const showsSequence =
    printOptions.verbose > 1 || length > 0 || (flags & (tcpFlags.syn | tcpFlags.fin | tcpFlags.rst)) > 0;
  return [
    `Flags [${namedFlags.flatMap(([flag, sign]) => (flags & flag ? [sign] : [])).join('') || 'none'}]`,
    ...(sum
      ? [
          `cksum ${formatChecksum(sum.declaredLength)} (${sum.declaredLength === sum.right ? 'correct' : `incorrect -> ${formatChecksum(sum.right)}`})`,
        ]
      : []),
    ...(showsSequence ? [`seq ${sequence}${length > 0 ? `:${sequence + length}` : ''}`] : []),
    ...(flags & tcpFlags.ack ? [`ack ${acknowledged}`] : []),
    `win ${bytes.readUInt16BE(at + 14)}`,
    ...(bytes.length < at + head
      ? ['options [ [|tcp]']
      : [
          ...(head > 20 ? [`options [${formatTcpOptions(bytes.subarray(at + 20, at + head))}]`] : []),
          `length ${length}${data.length > 0 && ip.ports?.some((port) => port === 80 || port === 8080) ? `: ${formatHttpPayload(data, printOptions.verbose)}` : ''}`,
        ]),
  ].join(', ');
}

/** Flannel's VXLAN port, which tcpdump decodes as OTV, a protocol with the same header. */
const tunnelPort = 8472;

function formatUdp(packet: IpPacket, printOptions: PacketPrintOptions): string {
  const { bytes, ip } = packet;
  const data = bytes.subarray(ip.transport + 8, ip.end);
  const length = ip.end - ip.transport - 8;
  if (printOptions.isQuick) return `UDP, length ${length}`;

  const { declaredLength, right } = readChecksums(packet);
  const describeChecksum = (): string => {
    if (printOptions.verbose < 2 || ip.end > bytes.length) return '';
    if (declaredLength === 0) return '[no cksum] ';
    if (declaredLength === right) return '[udp sum ok] ';
    return `[bad udp cksum ${formatChecksum(declaredLength)} -> ${formatChecksum(right)}!] `;
  };
  const sum = describeChecksum();
  if (ip.ports?.includes(53)) return `${sum}${formatDnsDatagram(data, length, printOptions.verbose)}`;
  if (!ip.ports?.includes(tunnelPort)) return `${sum}UDP, length ${length}`;
  if (data.length < 8) return `${sum} [|otv]`;

  const network = data.readUIntBE(4, 3);
  return `${sum}OTV, flags [${data.readUInt8(0) & 8 ? 'I' : '.'}] (0x${data.toString('hex', 0, 1)}), overlay ${data.readUIntBE(1, 3)}, instance ${network}\n${formatEthernetFrame(data.subarray(8), printOptions)}`;
}

function formatIcmp({ bytes, ip }: IpPacket, printOptions: PacketPrintOptions): string {
  const at = ip.transport;
  const type = bytes[at];
  const code = bytes[at + 1];
  const length = `length ${ip.end - at}`;
  if (type === 8 || type === 0)
    return `ICMP echo ${type === 8 ? 'request' : 'reply'}, id ${bytes.readUInt16BE(at + 4)}, seq ${bytes.readUInt16BE(at + 6)}, ${length}`;
  if (type !== 3) return `ICMP type-#${type}, ${length}`;

  const about = parseIpHeader(bytes, at + 8);
  const host = printOptions.hostName(readIPv4Address(bytes, at + 24));
  const description =
    code === 3
      ? `${host} ${about?.protocol === ipProtocolNumbers.udp ? 'udp' : 'tcp'} port ${printOptions.portName(about?.ports?.[1] ?? 0)} unreachable`
      : `host ${host} unreachable`;
  return `ICMP ${description}, ${length}${printOptions.verbose > 0 ? `\n\t${formatIpPacket(bytes.subarray(at + 8), printOptions)}` : ''}`;
}

const protocolNames: Readonly<Record<number, string>> = { 1: 'ICMP', 6: 'TCP', 17: 'UDP' };

/** `bytes` starts at the IP header. */
function formatIpPacket(bytes: Buffer, printOptions: PacketPrintOptions): string {
  const name = printOptions.showsLink ? '' : 'IP ';
  const ip = parseIpHeader(bytes, 0);
  if (!ip) return `${name}[|ip]`;

  const fragment = bytes.readUInt16BE(6);
  const about = `(tos 0x${bytes.readUInt8(1).toString(16)}, ttl ${bytes[8]}, id ${bytes.readUInt16BE(4)}, offset ${(fragment & 0x1fff) * 8}, flags [${fragment & 0x4000 ? 'DF' : 'none'}], proto ${protocolNames[ip.protocol] ?? 'unknown'} (${ip.protocol}), length ${bytes.readUInt16BE(2)})\n    `;
  const head = `${name}${printOptions.verbose > 0 ? about : ''}`;
  const [source, target] = [ip.source, ip.target].map(
    (address, i) =>
      `${printOptions.hostName(address)}${ip.ports?.[i] === undefined ? '' : `.${printOptions.portName(ip.ports[i])}`}`,
  );
  const packet = { bytes, ip };
  if (bytes.length < ip.transport + (minHeaderLengths[ip.protocol] ?? 0))
    return `${head}${source} > ${target}:${ip.protocol === ipProtocolNumbers.tcp && !ip.ports ? ' [|tcp]' : `  [|${protocolNames[ip.protocol]?.toLowerCase()}]`}`;

  const formatPayload = (): string => {
    if (ip.protocol === ipProtocolNumbers.tcp) return formatTcp(packet, printOptions);
    if (ip.protocol === ipProtocolNumbers.udp) return formatUdp(packet, printOptions);
    if (ip.protocol === ipProtocolNumbers.icmp) return formatIcmp(packet, printOptions);
    return `ip-proto-${ip.protocol}`;
  };
  const text = formatPayload();
  return `${head}${source} > ${target}: ${text}`;
}

const formatEtherType = (type: number): string =>
  type === etherTypeIPv4 ? 'IPv4 (0x0800)' : `Unknown (0x${type.toString(16).padStart(4, '0')})`;

export function formatEthernetFrame(bytes: Buffer, printOptions: PacketPrintOptions): string {
  if (bytes.length < 14) return ' [|ether]';
  const type = bytes.readUInt16BE(12);
  const link = printOptions.showsLink
    ? `${readMacAddress(bytes, 6)} > ${readMacAddress(bytes, 0)}, ${printOptions.isQuick ? '' : `ethertype ${formatEtherType(type)}, `}length ${bytes.length}: `
    : '';
  return `${link}${type === etherTypeIPv4 ? formatIpPacket(bytes.subarray(14), printOptions) : ''}`;
}

const directions: Readonly<Record<number, string>> = { 0: 'In', 1: 'B', 2: 'M', 3: 'P', 4: 'Out' };

/** Formats a frame captured on the `any` device. `linkName` maps an interface index to its name. */
export function formatCookedFrame(
  bytes: Buffer,
  printOptions: PacketPrintOptions,
  linkName: (index: number) => string,
): string {
  if (bytes.length < 20) return ' [|sll2]';
  const index = bytes.readUInt32BE(4);
  const direction = directions[bytes.readUInt8(10)] ?? '?';
  const type = bytes.readUInt16BE(0);
  const link = printOptions.showsLink
    ? `ifindex ${index} ${readMacAddress(bytes, 12)} ${printOptions.isQuick ? '' : `ethertype ${formatEtherType(type)}, `}length ${bytes.length}: `
    : '';
  return `${linkName(index).padEnd(5)} ${direction.padEnd(3)} ${link}${type === etherTypeIPv4 ? formatIpPacket(bytes.subarray(20), printOptions) : ''}`;
}
