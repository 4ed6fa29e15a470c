// A network flow between two endpoints, as an observer captures it. The packets on each link are derived from it.
import type { WebRequest, WebResponse } from './web.ts';

export interface IpEndpoint {
  ip: string;
  port: number;
}

/** An ICMP echo request, identified by the client's ID and sequence number. */
export interface IcmpEcho {
  id: number;
  sequence: number;
}

/** A request, and its response if one arrived. */
export interface FlowExchange {
  request: WebRequest;
  answer?: Pick<WebResponse, 'status' | 'headers' | 'body' | 'missingFile' | 'isNameRejected'>;
}

export interface NetworkFlow {
  at: number;
  protocol: 'TCP' | 'UDP' | 'ICMP';
  /** The address of the client that initiated the flow. */
  client: string;
  /** The client's port, assigned by the observer. */
  port?: number;
  /** The destination that the client connected to, which may be a Service. */
  destination: IpEndpoint;
  /** The Service's backend, once one has been selected. */
  server?: IpEndpoint;
  /** The client's source address is preserved, even through a NodePort. */
  keepsClient?: true;
  /**
   * The address of the host that translates the Service address to a backend address, if it is not the client's host.
   */
  gate?: string;
  outcome: 'open' | 'refused' | 'timeout' | 'unreachable';
  /** The reason the flow was blocked: a NetworkPolicy at either end, or a Service without endpoints. */
  stoppedBy?: 'Egress' | 'Ingress' | 'Service';
  /** How long the client has tried or will try, in milliseconds. */
  tried?: number;
  /** Marks a retransmission after this many milliseconds, by a client that received no response. */
  retransmittedAfter?: number;
  echo?: IcmpEcho;
  exchanges: FlowExchange[];
}

/** A traffic observer. It is notified when a flow starts, and exchanges are added to the flow as they happen. */
interface NetworkTap {
  record(flow: NetworkFlow): void;
}

/**
 * How packets are lost: dropped on the way to the server, dropped on the way back, or rejected by a host on the path.
 */
export type PacketLoss = 'there' | 'back' | 'refused';

/** The packet filters and traffic observers on the path between two endpoints. */
export interface NetworkPath extends NetworkTap {
  lost(flow: NetworkFlow): PacketLoss | undefined;
}
