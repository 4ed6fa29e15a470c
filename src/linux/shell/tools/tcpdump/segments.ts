// Expands a recorded network exchange into packets, in the order that client and server send them.

import { seededInt } from '#lib/sim/index.ts';
import type { DnsMessage, DnsQuery } from '#lib/wire/dns.ts';
import type { CapturedExchange } from '../../../host/index.ts';
import { dnsTimeouts } from '../../resolver.ts';
import { noRouteDelayMs, synRetransmitTimesMs } from '../network/connectFailures.ts';
import { u8, u16, u32 } from './bytes.ts';
import { type DnsWireQuestion, encodeDnsQuery, encodeDnsResponse } from './encodeDns.ts';
import { buildTcpPayloads, isClosedByServer } from './payloads.ts';

export interface PacketSegment {
  /** The send time, in microseconds. */
  at: number;
  to: 'there' | 'back';
  body: PacketBody;
  /** The IP identification field. */
  id: number;
}

export type PacketBody =
  | {
      protocol: 'tcp';
      sequence: number;
      acknowledged: number;
      flags: number;
      window: number;
      options: Buffer;
      data: Buffer;
    }
  | { protocol: 'udp'; data: Buffer }
  | { protocol: 'icmp'; type: number; code: number; rest: Buffer; data: Buffer }
  /** An ICMP error in which `from` reports to the client that its packet cannot be delivered. */
  | { protocol: 'unreachable'; from: string; code: number; of: PacketBody };

export const tcpFlags = { fin: 1, syn: 2, rst: 4, push: 8, ack: 16 } as const;
const portUnreachable = 3;
const hostUnreachable = 1;

/** The base time that a program takes to respond, in microseconds. */
const responseDelayMicros = 190;

type Side = PacketSegment['to'];

abstract class SegmentBuilder {
  readonly segments: PacketSegment[] = [];

  constructor(
    protected readonly heard: CapturedExchange,
    /** The time at which the next packet is sent. */
    protected clock: number,
  ) {}

  protected randomBelow(below: number, ...key: (string | number)[]): number {
    const { client, port = 0, at } = this.heard.flow;
    return seededInt(below, client, port, at, ...key);
  }

  protected send(to: Side, body: PacketBody, at = this.clock): void {
    this.segments.push({ at, to, body, id: this.randomBelow(60_000, 'id', to) + this.segments.length });
  }

  /** Advances the clock by the transit time plus the receiver's processing time. */
  protected advanceByTransit(includesProcessing = false): void {
    this.clock +=
      this.heard.length + (includesProcessing ? responseDelayMicros + this.randomBelow(300, this.segments.length) : 9);
  }
}

const emptyBuffer = Buffer.alloc(0);
/** The size of the TCP timestamps option in each packet, in bytes. */
const timestampsLength = 12;

class TcpSegmentBuilder extends SegmentBuilder {
  private readonly next: Record<Side, number> = {
    there: this.randomBelow(0xffff_ffff, 'client'),
    back: this.randomBelow(0xffff_ffff, 'server'),
  };
  private readonly stamps: Record<Side, number> = {
    there: this.randomBelow(0xfff_ffff, 'client stamp'),
    back: this.randomBelow(0xfff_ffff, 'server stamp'),
  };
  private readonly began = this.clock;
  /** The last TCP timestamp that each side received from its peer. */
  private readonly seen: Record<Side, number> = { there: 0, back: 0 };
  private readonly bytesSent: Record<Side, number> = { there: 0, back: 0 };
  /** The maximum segment size (MSS). */
  private readonly most = this.heard.mtu - (this.heard.mtu > 60_000 ? 41 : 40);

  private stamp(to: Side): number {
    return (this.stamps[to] + Math.floor((this.clock - this.began) / 1000)) >>> 0;
  }

  private sendSegment(to: Side, flags: number, data: Buffer = emptyBuffer): void {
    const isFirst = (flags & tcpFlags.syn) > 0;
    const stamp = this.stamp(to);
    const stamps = Buffer.concat([u8(8, 10), u32(stamp, this.seen[to])]);
    const other = to === 'there' ? 'back' : 'there';

    // The window is a multiple of the segment size. It is unscaled in the SYN, then advertised in units of 128.
    const size = to === 'there' ? this.most : this.most - timestampsLength;
    const room = Math.floor(65_535 / size) * size;
    const window = isFirst ? room : Math.ceil((room - Math.min(this.bytesSent[other], room / 2)) / 128);
    const options = isFirst
      ? Buffer.concat([u8(2, 4), u16(this.most), u8(4, 2), stamps, u8(1, 3, 3, 7)])
      : Buffer.concat([u8(1, 1), stamps]);
    this.send(to, {
      protocol: 'tcp',
      sequence: this.next[to],
      acknowledged: flags & tcpFlags.ack ? this.next[other] : 0,
      flags,
      window,
      options,
      data,
    });

    this.next[to] = (this.next[to] + data.length + Number((flags & (tcpFlags.syn | tcpFlags.fin)) > 0)) >>> 0;
    this.bytesSent[to] += data.length;
    this.seen[other] = stamp;
  }

  /** Sends data ten segments at a time, as with segmentation offload. The receiver acknowledges each batch. */
  private sendData(to: Side, data: Buffer): void {
    const size = 10 * (this.most - timestampsLength);
    for (let at = 0; at < data.length; at += size) {
      const isLast = at + size >= data.length;
      this.sendSegment(to, tcpFlags.ack | (isLast ? tcpFlags.push : 0), data.subarray(at, at + size));
      this.advanceByTransit();
      this.sendSegment(to === 'there' ? 'back' : 'there', tcpFlags.ack);
      if (!isLast) this.advanceByTransit();
    }
  }

  private open(): void {
    this.sendSegment('there', tcpFlags.syn);
    this.advanceByTransit();
    this.sendSegment('back', tcpFlags.syn | tcpFlags.ack);
    this.advanceByTransit();
    this.sendSegment('there', tcpFlags.ack);
  }

  private close(): void {
    const [first, other]: [Side, Side] = isClosedByServer(this.heard.flow) ? ['back', 'there'] : ['there', 'back'];
    this.clock += responseDelayMicros;
    this.sendSegment(first, tcpFlags.fin | tcpFlags.ack);
    this.advanceByTransit();
    this.sendSegment(other, tcpFlags.fin | tcpFlags.ack);
    this.advanceByTransit();
    this.sendSegment(first, tcpFlags.ack);
  }

  /** Retransmits the SYN until the client times out. */
  private repeat(): void {
    const { retransmittedAfter = 0, tried = 0 } = this.heard.flow;
    const first = this.next.there;
    for (const after of retransmittedAfter > 0
      ? [retransmittedAfter]
      : [0, ...synRetransmitTimesMs.filter((each) => each < tried)]) {
      this.next.there = first;
      this.clock = this.began + after * 1000;
      this.sendSegment('there', tcpFlags.syn);
      if (this.heard.lost !== 'back') continue;
      this.advanceByTransit();
      this.next.back = this.randomBelow(0xffff_ffff, 'server');
      this.sendSegment('back', tcpFlags.syn | tcpFlags.ack);
    }
  }

  run(): PacketSegment[] {
    const { outcome, stoppedBy } = this.heard.flow;
    if (outcome === 'timeout') this.repeat();
    else if (outcome === 'open') {
      this.open();
      let last: Side = 'there';
      for (const { to, data } of buildTcpPayloads(this.heard.flow)) {
        // Consecutive messages from the same side need no processing delay.
        this.clock += to === last ? 30 : responseDelayMicros + this.randomBelow(300, this.segments.length);
        this.sendData(to, data);
        last = to;
      }
      this.close();
    } else {
      this.sendSegment('there', tcpFlags.syn);
      const [asked] = this.segments;
      this.advanceByTransit();
      if (outcome === 'unreachable') this.clock += noRouteDelayMs * 1000;
      if (outcome === 'unreachable' || stoppedBy === 'Service' || this.heard.lost)
        this.send('back', createUnreachableBody(this.heard, outcome, (asked as PacketSegment).body));
      else
        this.send('back', {
          protocol: 'tcp',
          sequence: 0,
          acknowledged: this.next.there,
          flags: tcpFlags.rst | tcpFlags.ack,
          window: 0,
          options: emptyBuffer,
          data: emptyBuffer,
        });
    }
    return this.segments;
  }
}

const createUnreachableBody = (
  { last, lost, flow }: CapturedExchange,
  outcome: string,
  of: PacketBody,
): PacketBody => ({
  protocol: 'unreachable',
  from: flow.stoppedBy === 'Service' || lost || outcome === 'unreachable' ? last : (flow.server ?? flow.destination).ip,
  code: outcome === 'refused' ? portUnreachable : hostUnreachable,
  of,
});

class UdpSegmentBuilder extends SegmentBuilder {
  run(): PacketSegment[] {
    const { exchanges, outcome, tried = 0 } = this.heard.flow;
    const began = this.clock;
    for (const { request, answer } of exchanges) {
      if (request.method !== 'dns')
        this.exchangeDns([Buffer.from(request.body ?? '')], [answer ? [Buffer.from(answer.body), 0] : undefined]);
      else {
        const { name, types, size } = JSON.parse(request.body ?? '{}') as DnsQuery;
        const questions = types.map(
          (type, i): DnsWireQuestion => ({ id: this.randomBelow(65_536, name, type, i), name, type, size }),
        );
        const messages = answer?.status === 200 ? (JSON.parse(answer.body) as DnsMessage[]) : [];
        const known = questions.map(
          (question, i): UdpResponse =>
            messages[i] && [encodeDnsResponse(question, messages[i]), (messages[i].took ?? 0) * 1000],
        );
        this.exchangeDns(questions.map(encodeDnsQuery), known);
      }
    }
    const first = [...this.segments];
    if (outcome === 'timeout') {
      for (let after = dnsTimeouts.once; after < tried; after += dnsTimeouts.once)
        for (const { at, to, body } of first) this.send(to, body, at - began + this.clock + after * 1000);
    }
    return this.segments;
  }

  private exchangeDns(questions: readonly Buffer[], answers: readonly UdpResponse[]): void {
    const { outcome } = this.heard.flow;
    const began = this.clock;
    for (const [i, data] of questions.entries()) this.send('there', { protocol: 'udp', data }, began + 20 * i);
    this.advanceByTransit(outcome === 'open');
    for (const [i, data] of questions.entries()) {
      const answered = answers[i];
      if (answered) this.send('back', { protocol: 'udp', data: answered[0] }, this.clock + 25 * i + answered[1]);
      else if (outcome === 'refused')
        this.send('back', createUnreachableBody(this.heard, outcome, { protocol: 'udp', data }), this.clock + 5 * i);
    }
    this.advanceByTransit();
  }
}

/** A response's bytes and its additional delay in microseconds. */
type UdpResponse = [data: Buffer, took: number] | undefined;

class IcmpSegmentBuilder extends SegmentBuilder {
  run(): PacketSegment[] {
    const { echo = { id: 0, sequence: 0 }, outcome, at } = this.heard.flow;
    // The ping payload: a timestamp followed by incrementing bytes.
    const data = Buffer.concat([
      u32(0, at / 1000, 0, (at % 1000) * 1000).swap32(),
      Buffer.from(Array.from({ length: 40 }, (_, i) => 16 + i)),
    ]);
    const rest = u16(echo.id, echo.sequence);
    this.send('there', { protocol: 'icmp', type: 8, code: 0, rest, data });
    this.advanceByTransit();
    if (outcome === 'open') this.send('back', { protocol: 'icmp', type: 0, code: 0, rest, data });
    return this.segments;
  }
}

/** `at` is the start time of the exchange, in microseconds. */
export function buildSegments(exchanges: CapturedExchange, at: number): PacketSegment[] {
  const kinds = { TCP: TcpSegmentBuilder, UDP: UdpSegmentBuilder, ICMP: IcmpSegmentBuilder };
  return new kinds[exchanges.flow.protocol](exchanges, at).run();
}
