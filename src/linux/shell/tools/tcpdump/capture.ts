// Yields the packets that cross a host's interfaces during a capture, in chronological order.
import { seededInt } from '#lib/sim/index.ts';
import type { CapturedExchange, InterfaceCrossing } from '../../../host/index.ts';
import type { CaptureHandle } from '../../networkTypes.ts';
import { encodeMacAddress, u8, u16, u32 } from './bytes.ts';
import { encodeEthernetFrame, etherTypeIPv4 } from './frames.ts';
import type { CapturedPacket } from './pcapFile.ts';
import { buildSegments } from './segments.ts';

const ethernet = 1;
const loopback = 772;
const directions = { In: 0, P: 3, Out: 4 } as const;

export interface PacketCaptureOptions {
  /** An interface name, or `any`. */
  link: string;
  /** The -Q direction: `in` or `out`. */
  only?: string | undefined;
  numberOf(link: string): number;
}

export class TcpdumpCapture {
  missed = 0;
  private waiting: CapturedPacket[] = [];
  /** The time at which each client's last exchange ends; its next exchange starts after that. */
  private readonly busy = new Map<string, number>();

  constructor(
    private readonly source: CaptureHandle,
    private readonly looking: PacketCaptureOptions,
  ) {}

  /** Removes and returns the packets that have arrived by `now`, in milliseconds. */
  until(now: number): CapturedPacket[] {
    const { exchanges: heard, missed } = this.source.take();
    this.missed += missed;
    this.waiting = [...this.waiting, ...heard.flatMap((each) => this.packetsOf(each))].sort((a, b) => a.at - b.at);
    const end = this.waiting.findIndex(({ at }) => at > now * 1000);
    return this.waiting.splice(0, end < 0 ? this.waiting.length : end);
  }

  end(): void {
    this.source.end();
  }

  /** Waits until there may be new traffic or the next queued packet is due. */
  wait(): ReturnType<CaptureHandle['wait']> {
    return this.source.wait(Math.ceil((this.waiting[0]?.at ?? Number.POSITIVE_INFINITY) / 1000));
  }

  private packetsOf(exchanges: CapturedExchange): CapturedPacket[] {
    const { client, at, retransmittedAfter = 0 } = exchanges.flow;
    const due = Math.round(at * 1000) + seededInt(900, 'begins', client, at);
    const startTime = retransmittedAfter > 0 ? due : Math.max(due, (this.busy.get(client) ?? 0) + 60);
    const segments = buildSegments(exchanges, startTime);
    // A client that is waiting for a response starts no other exchange.
    if (exchanges.flow.outcome === 'open')
      this.busy.set(client, Math.max(startTime, ...segments.map((segment) => segment.at)) + exchanges.length);
    return segments.flatMap((segment) =>
      exchanges[segment.to]
        .filter((passing) => this.sees(passing))
        .map((passing) => {
          const bytes = this.withCookedHeader(encodeEthernetFrame(segment, passing), passing);
          return { at: Math.round(segment.at + passing.after), bytes, length: bytes.length };
        }),
    );
  }

  private sees({ link, direction, isBridged }: InterfaceCrossing): boolean {
    const { link: wanted, only } = this.looking;
    if (only === 'in' || only === 'out') if ((direction === 'Out') !== (only === 'out')) return false;
    return wanted === 'any' ? !isBridged : link === wanted;
  }

  /**
   * On the `any` device, replaces the Ethernet header with a Linux cooked (SLL2) header that identifies the interface.
   */
  private withCookedHeader(frame: Buffer, { link, direction, hardware: [source] }: InterfaceCrossing): Buffer {
    if (this.looking.link !== 'any') return frame;
    const kind = link === 'lo' ? loopback : ethernet;
    return Buffer.concat([
      u16(etherTypeIPv4, 0),
      u32(this.looking.numberOf(link)),
      u16(kind),
      u8(directions[direction], 6),
      encodeMacAddress(source),
      u16(0),
      frame.subarray(14),
    ]);
  }
}
