// Formats a DNS datagram like tcpdump: `12345+ A? name. (45)`.
import { formatIpBytes } from '#lib/formats/ip.ts';
import { readIPv4Address } from './bytes.ts';
import { dnsRecordTypes, optRecordType } from './encodeDns.ts';

const responseCodeLabels = ['', ' FormErr', ' ServFail', ' NXDomain', ' NotImp', ' Refused'];
const typeNames = new Map(Object.entries(dnsRecordTypes).map(([name, number]) => [number, name]));
const cookie = 10;

/** Formats a TTL, such as `30s` or `1h30m`. */
function formatTtl(seconds: number): string {
  if (seconds === 0) return '0s';
  let left = seconds;
  return ([604_800, 86_400, 3_600, 60, 1] as const)
    .map((size, i) => {
      const count = Math.floor(left / size);
      left %= size;
      return count > 0 ? `${count}${'wdhms'[i]}` : '';
    })
    .join('');
}

/** Thrown when expected data is missing, usually because the capture truncated the packet. */
class TruncatedError extends Error {}

class DnsReader {
  at = 12;
  /** The output formatted so far. */
  text = '';

  constructor(
    private readonly data: Buffer,
    private readonly verbose: number,
  ) {}

  private need(end: number): void {
    if (end > this.data.length) throw new TruncatedError();
  }

  private word(): number {
    this.at += 2;
    this.need(this.at);
    return this.data.readUInt16BE(this.at - 2);
  }

  private name(): string {
    const labels: string[] = [];
    let at = this.at;
    let end: number | undefined;
    for (;;) {
      this.need(at + 1);
      const length = this.data.readUInt8(at);
      if (length === 0) break;
      if (length >= 0xc0) {
        end ??= at + 2;
        this.need(at + 2);
        const earlier = this.data.readUInt16BE(at) & 0x3fff;
        if (earlier >= at) throw new TruncatedError();
        at = earlier;
      } else {
        labels.push(this.data.toString('latin1', at + 1, at + 1 + length));
        at += 1 + length;
      }
    }
    this.at = end ?? at + 1;
    return `${labels.join('.')}.`;
  }

  private question(): string {
    const name = this.name();
    const type = this.word();
    this.word();
    return ` ${typeNames.get(type) ?? `Type${type}`}? ${name}`;
  }

  questions(count: number, shouldPrint: boolean): void {
    for (let i = 0; i < count; i += 1) {
      const formatted = this.question();
      if (shouldPrint) this.text += `${i > 0 ? ',' : ''}${formatted}`;
    }
  }

  private extension(length: number): string {
    const end = this.at + length;
    const ednsOptions: string[] = [];
    while (this.at < end) {
      const kind = this.word();
      const size = this.word();
      ednsOptions.push(
        `${kind === cookie ? 'COOKIE' : `Opt${kind}`} ${this.data.toString('hex', this.at, this.at + size)}`,
      );
      this.at += size;
    }
    return ednsOptions.length > 0 ? ` [${ednsOptions.join(',')}]` : '';
  }

  private record(): void {
    const name = this.name();
    const type = this.word();
    const size = this.word();
    const ttl = this.word() * 0x1_0000 + this.word();
    const length = this.word();
    const end = this.at + length;
    const isExtension = type === optRecordType;
    const left = this.verbose > 2 && !isExtension ? ` [${formatTtl(ttl)}]` : '';
    this.text += `${this.verbose > 0 ? ` ${name}` : ''}${left} ${typeNames.get(type) ?? `Type${type}`}`;
    this.need(end);
    this.text += isExtension ? ` UDPsize=${size}${this.extension(length)}` : this.value(type, end);
    this.at = end;
  }

  private value(type: number, end: number): string {
    const { data, at, verbose } = this;
    switch (typeNames.get(type)) {
      case 'A':
        return ` ${readIPv4Address(data, at)}`;
      case 'AAAA':
        return ` ${formatIpBytes(data.subarray(at, end))}`;
      case 'NS':
      case 'CNAME':
      case 'PTR':
        return ` ${this.name()}`;
      case 'SOA':
        return verbose === 0
          ? ''
          : ` ${this.name()} ${this.name()} ${[0, 4, 8, 12, 16].map((offset) => data.readUInt32BE(this.at + offset)).join(' ')}`;
      case 'MX': {
        const preference = this.word();
        return ` ${this.name()} ${preference}`;
      }
      case 'SRV': {
        const priority = this.word();
        const weight = this.word();
        const port = this.word();
        return ` ${this.name()}:${port} ${priority} ${weight}`;
      }
      case 'TXT': {
        const texts: string[] = [];
        for (; this.at < end; this.at += 1 + (data[this.at] as number))
          texts.push(` "${data.toString('latin1', this.at + 1, this.at + 1 + (data[this.at] as number))}"`);
        return texts.join('');
      }
      default:
        return '';
    }
  }

  records(count: number): void {
    for (let i = 0; i < count; i += 1) {
      if (i > 0) this.text += ',';
      this.record();
    }
  }
}

function printMessage(reader: DnsReader, data: Buffer, verbose: number): void {
  const [id = 0, flags = 0, questions = 0, answers = 0, authority = 0, additional = 0] = [0, 2, 4, 6, 8, 10].map((at) =>
    data.readUInt16BE(at),
  );
  const section = (name: string, count: number): void => {
    if (verbose < 2 || count === 0) return;
    reader.text += ` ${name}:`;
    reader.records(count);
  };
  if (!(flags & 0x8000)) {
    reader.text = `${id}${flags & 0x0100 ? '+' : ''}${additional > 0 ? ` [${additional}au]` : ''}`;
    reader.questions(questions, true);
    section('ar', additional);
    return;
  }

  reader.text = `${id}${responseCodeLabels[flags & 15] ?? ` Resp${flags & 15}`}${flags & 0x0400 ? '*' : ''}${flags & 0x0080 ? '' : '-'}${verbose > 1 ? ' q:' : ''}`;
  reader.questions(questions, verbose > 1);
  reader.text += ` ${answers}/${authority}/${additional}`;
  reader.records(answers);
  section('ns', authority);
  section('ar', additional);
}

/** `data` is the captured part of the datagram, and `length` is its original size. */
export function formatDnsDatagram(data: Buffer, length: number, verbose: number): string {
  if (data.length < 12) return length < 12 ? `domain [length ${length} < 12] (invalid)` : ' [|domain]';
  const reader = new DnsReader(data, verbose);
  try {
    printMessage(reader, data, verbose);
  } catch (error) {
    if (!(error instanceof TruncatedError)) throw error;
    return `${reader.text} [|domain]`;
  }
  return `${reader.text} (${length})`;
}
