// Arithmetic on packet bytes in pcap filters: `tcp[tcpflags] & (tcp-syn|tcp-ack) == tcp-syn`.
import { getOwn } from '#lib/json.ts';
import { ipProtocolNumbers } from '../frames.ts';
import type { PacketLayers } from '../headers.ts';
import { FilterError, isNumberToken } from './tokenizer.ts';

/** Evaluates to undefined if the packet lacks the referenced layer. */
export type PacketExpression = (layers: PacketLayers, length: number) => number | undefined;

// biome-ignore format: a table with one group on each line
const namedConstants: Readonly<Record<string, number>> = {
  tcpflags: 13, icmptype: 0, icmpcode: 1,
  'tcp-fin': 1, 'tcp-syn': 2, 'tcp-rst': 4, 'tcp-push': 8, 'tcp-ack': 16, 'tcp-urg': 32,
  'icmp-echoreply': 0, 'icmp-unreach': 3, 'icmp-redirect': 5, 'icmp-echo': 8, 'icmp-timxceed': 11,
};

const layers = ['ether', 'ip', 'tcp', 'udp', 'icmp'];

/** Returns the byte offset of a layer's header. */
function layerOffset(layer: string, { network, ip }: PacketLayers): number | undefined {
  if (layer === 'ether') return 0;
  if (layer === 'ip') return ip && network;
  return ip?.protocol === ipProtocolNumbers[layer as keyof typeof ipProtocolNumbers] ? ip.transport : undefined;
}

type Operation = (a: number, b: number) => number;
/** Operators by precedence, lowest first. */
const operations: readonly Readonly<Record<string, Operation>>[] = [
  { '|': (a, b) => (a | b) >>> 0, '^': (a, b) => (a ^ b) >>> 0 },
  { '&': (a, b) => (a & b) >>> 0 },
  { '<<': (a, b) => (a << b) >>> 0, '>>': (a, b) => a >>> b },
  { '+': (a, b) => (a + b) >>> 0, '-': (a, b) => (a - b) >>> 0 },
  { '*': (a, b) => Math.imul(a, b) >>> 0, '/': (a, b) => Math.floor(a / b), '%': (a, b) => a % b },
];

export const startsPacketExpression = (words: readonly string[], at: number): boolean =>
  (layers.some((layer) => layer === words[at]) && words[at + 1] === '[') ||
  words[at] === 'len' ||
  ((isNumberToken(words[at]) || Object.hasOwn(namedConstants, words[at] ?? '')) &&
    /^([&|+*/%^<>=-]|<<|>>|[<>!=]=)$/.test(words[at + 1] ?? ''));

/** Parses an arithmetic expression and removes its tokens from the front of the array. */
export function parsePacketExpression(words: string[], level = 0): PacketExpression {
  const known = operations[level];
  if (!known) return parseOperand(words);
  let sum = parsePacketExpression(words, level + 1);
  for (;;) {
    const operation = getOwn(known, words[0] ?? '');
    if (!operation) break;
    words.shift();
    const left = sum;
    const right = parsePacketExpression(words, level + 1);
    sum = (...packet) => {
      const a = left(...packet);
      const b = right(...packet);
      return a === undefined || b === undefined ? undefined : operation(a, b);
    };
  }
  return sum;
}

function parseOperand(words: string[]): PacketExpression {
  const word = words.shift() ?? '';
  if (word === '(') {
    const inner = parsePacketExpression(words);
    if (words.shift() !== ')') throw new FilterError('syntax error');
    return inner;
  }

  if (word === 'len') return (_, length) => length;
  const value = isNumberToken(word) ? Number(word) : namedConstants[word];
  if (value !== undefined) return () => value;
  if (!layers.includes(word) || words.shift() !== '[') throw new FilterError('syntax error');

  const place = parsePacketExpression(words);
  const size = words[0] === ':' ? Number(words.splice(0, 2)[1]) : 1;
  if (words.shift() !== ']') throw new FilterError('syntax error');
  if (![1, 2, 4].includes(size)) throw new FilterError('data size must be 1, 2, or 4');

  return (packet, length) => {
    const at = (layerOffset(word, packet) ?? Number.NaN) + (place(packet, length) ?? Number.NaN);
    return at + size <= packet.bytes.length ? packet.bytes.readUIntBE(at, size) : undefined;
  };
}
