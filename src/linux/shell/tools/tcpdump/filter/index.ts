// Parses pcap filter expressions such as `tcp and (port 80 or host 10.244.1.5)`.

import { encodeIPv4Address, inNetwork, isIPv4Address } from '#lib/formats/ip.ts';
import { getOwn, mapValues } from '#lib/json.ts';
import { ipProtocolNumbers } from '../frames.ts';
import type { PacketLayers } from '../headers.ts';
import { parsePacketExpression, startsPacketExpression } from './arithmetic.ts';
import { FilterError, isNumberToken, tokenizeFilter } from './tokenizer.ts';

export { FilterError } from './tokenizer.ts';

export type CaptureFilter = (layers: PacketLayers, length: number) => boolean;

export interface FilterNameResolver {
  /** Resolves a hostname to an IP address. */
  address(name: string): string | undefined;
  port(name: string): number;
}

const arp = 0x0806;
const ipv6 = 0x86dd;
const families: Readonly<Record<string, CaptureFilter>> = {
  ip: ({ ip }) => ip !== undefined,
  ip6: ({ etherType }) => etherType === ipv6,
  arp: ({ etherType }) => etherType === arp,
  ...mapValues(
    ipProtocolNumbers,
    (number) =>
      ({ ip }) =>
        ip?.protocol === number,
  ),
};

const comparisons: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '=': (a, b) => a === b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
};

const kinds = ['host', 'net', 'port', 'portrange'];

/** The keywords before a host, network or port. They also apply to later values that have no qualifiers. */
interface Qualifiers {
  family?: string | undefined;
  side: 'src' | 'dst' | 'either' | 'both';
  kind: string;
}

const defaultQualifiers: Qualifiers = { side: 'either', kind: 'host' };

/** Returns a predicate for a network such as `10.244.1.0/24` or `10.244`. */
function createNetworkMatcher(text: string): (ip: string) => boolean {
  const [base = '', length] = text.split('/');
  const parts = base.split('.');
  const first = [...parts, '0', '0', '0'].slice(0, 4).join('.');
  const network = `${first}/${length ?? 8 * parts.length}`;
  const rest = 2 ** (32 - Number(length ?? 8 * parts.length));
  if (encodeIPv4Address(first).readUInt32BE() % rest !== 0) throw new FilterError(`non-network bits set in "${text}"`);
  return (ip) => inNetwork(ip, network);
}

class Parser {
  private last = defaultQualifiers;

  constructor(
    private readonly words: string[],
    private readonly names: FilterNameResolver,
  ) {}

  /** Parses a whole expression. `and` and `or` have equal precedence and are left-associative. */
  all(): CaptureFilter {
    let filter = this.one();
    for (let word = this.words[0]; word !== undefined && word !== ')'; word = this.words[0]) {
      if (!['and', '&&', 'or', '||'].includes(word)) throw new FilterError('syntax error');
      this.words.shift();
      const left = filter;
      const right = this.one();
      filter =
        word === 'and' || word === '&&'
          ? (...packet) => left(...packet) && right(...packet)
          : (...packet) => left(...packet) || right(...packet);
    }
    return filter;
  }

  private one(): CaptureFilter {
    const [word] = this.words;
    if (word === 'not' || word === '!') {
      this.words.shift();
      const inner = this.one();
      return (...packet) => !inner(...packet);
    }
    if (
      startsPacketExpression(this.words, 0) ||
      (word === '(' && startsPacketExpression(this.words, 1) && this.comparesAfter())
    )
      return this.comparison();
    if (word === '(') {
      this.words.shift();
      const inner = this.all();
      if (this.words.shift() !== ')') throw new FilterError('syntax error');
      return inner;
    }
    return this.primitive();
  }

  /** Whether the opening parenthesis belongs to an arithmetic expression, as in `(tcp[13] & 2) != 0`. */
  private comparesAfter(): boolean {
    let depth = 0;
    const end = this.words.findIndex((word) => {
      depth += Number(word === '(') - Number(word === ')');
      return depth === 0;
    });
    return /^([<>!=]=|[<>=&|+*/%-])$/.test(this.words[end + 1] ?? '');
  }

  private comparison(): CaptureFilter {
    const left = parsePacketExpression(this.words);
    const compare = getOwn(comparisons, this.words.shift() ?? '');
    if (!compare) throw new FilterError('syntax error');
    const right = parsePacketExpression(this.words);
    return (...packet) => {
      const a = left(...packet);
      const b = right(...packet);
      return a !== undefined && b !== undefined && compare(a, b);
    };
  }

  private qualifiers(): Qualifiers | undefined {
    const { words } = this;
    const family = Object.hasOwn(families, words[0] ?? '') ? words.shift() : undefined;
    const side = this.side();
    const kind = kinds.includes(words[0] ?? '') ? words.shift() : undefined;
    return family || side || kind ? { family, side: side ?? 'either', kind: kind ?? 'host' } : undefined;
  }

  /** Parses a direction qualifier such as `src` or `src or dst`. */
  private side(): Qualifiers['side'] | undefined {
    const [first = '', join = '', other = ''] = this.words;
    const isSide = (word: string): word is 'src' | 'dst' => word === 'src' || word === 'dst';
    if (!isSide(first)) return undefined;
    const isJoined = (join === 'or' || join === 'and') && isSide(other);
    this.words.splice(0, isJoined ? 3 : 1);
    if (!isJoined) return first;
    return join === 'or' ? 'either' : 'both';
  }

  private primitive(): CaptureFilter {
    const { words } = this;
    if (words[0] === 'less' || words[0] === 'greater') {
      const [kind, size] = words.splice(0, 2);
      return (_, length) => (kind === 'less' ? length <= Number(size) : length >= Number(size));
    }

    const proto = words[0] === 'ip' ? 1 : 0;
    if (words[proto] === 'proto') {
      const name = words.splice(0, proto + 2).at(-1) ?? '';
      const number = isNumberToken(name) ? Number(name) : ipProtocolNumbers[name as keyof typeof ipProtocolNumbers];
      if (number === undefined) throw new FilterError(`unknown ip proto '${name}'`);
      return ({ ip }) => ip?.protocol === number;
    }

    const found = this.qualifiers();
    const [id] = words;
    if (found && (id === undefined || [')', 'and', 'or', '&&', '||'].includes(id))) {
      if (!found.family || found.side !== 'either' || found.kind !== 'host') throw new FilterError('syntax error');
      return families[found.family] as CaptureFilter;
    }

    if (id === undefined || !/^[\w.]/.test(id)) throw new FilterError('syntax error');
    words.shift();
    this.last = found ?? this.last;
    return this.named(this.last, id);
  }

  private named({ family, side, kind }: Qualifiers, id: string): CaptureFilter {
    const test = kind === 'host' ? this.host(id) : kind === 'net' ? createNetworkMatcher(id) : this.ports(kind, id);
    const isFamily = family ? (families[family] as CaptureFilter) : () => true;
    return (layers, length) => {
      const { ip } = layers;
      const ends: readonly (string | number)[] | undefined = kind.startsWith('port')
        ? ip?.ports
        : ip && [ip.source, ip.target];
      if (!ends || !isFamily(layers, length)) return false;
      const [from, to] = ends.map((end) => (test as (end: string | number) => boolean)(end)) as [boolean, boolean];
      return { src: from, dst: to, either: from || to, both: from && to }[side];
    };
  }

  private host(name: string): (ip: string) => boolean {
    const address = isIPv4Address(name) ? name : this.names.address(name);
    if (address === undefined) throw new FilterError(`unknown host '${name}'`);
    return (ip) => ip === address;
  }

  private ports(kind: string, text: string): (port: number) => boolean {
    const [first = '', last = first] = kind === 'port' ? [text] : text.split('-');
    const portOf = (name: string): number => (isNumberToken(name) ? Number(name) : this.names.port(name));
    const low = portOf(first);
    const high = portOf(last);
    if (Number.isNaN(low) || Number.isNaN(high)) throw new FilterError(`unknown port '${text}'`);
    if (high > 65_535) throw new FilterError(`illegal port number ${high} > 65535`);
    return (port) => port >= low && port <= high;
  }
}

/** An empty expression matches every packet. */
export function parsePacketFilter(text: string, names: FilterNameResolver): CaptureFilter {
  const words = tokenizeFilter(text);
  if (words.length === 0) return () => true;
  const filter = new Parser(words, names).all();
  if (words.length > 0) throw new FilterError('syntax error');
  return filter;
}
