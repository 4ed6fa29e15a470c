// The results of the network operations of tools.

import type { Instant, Wait } from '#lib/sim/index.ts';
import type { ConnectFailure, PortListener, WebRequest, WebResponse } from '#lib/wire/index.ts';
import type { CapturedExchange } from '../host/index.ts';

export type ConnectResult =
  | ConnectFailure
  /** `respond` is undefined if the server does not speak HTTP. `converse` may handle its protocol instead. */
  | {
      outcome: 'open';
      respond?: ((request: WebRequest) => WebResponse) | undefined;
      converse?: ((request: WebRequest) => WebResponse) | undefined;
      abort?: PortListener['abort'];
    };

/** The result of getaddrinfo. */
export interface AddressLookup {
  address?: string | undefined;
  /** No DNS server has said whether the name exists (EAI_AGAIN). */
  isTemporary?: boolean | undefined;
}

/** The result of a ping: a reply with its remaining TTL, no reply, or an unreachable error. */
export type PingResult = { outcome: 'answer'; ttl: number } | { outcome: 'silence' | 'unreachable' };

/** A running packet capture on the network interfaces. */
export interface CaptureHandle {
  /** Returns the traffic since the last call, and the number of exchanges dropped because the buffer was full. */
  take(): { exchanges: readonly CapturedExchange[]; missed: number };
  /** Returns the wait until more traffic may be available. `next` is the arrival time of the next packet in flight. */
  wait(next: Instant): Extract<Wait, { for: 'change' | 'instant' }>;
  end(): void;
}
