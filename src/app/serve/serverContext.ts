// The context shared by the HTTP handlers: how requests are authenticated and how they reach the API server.
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Cluster } from '#cluster/index.ts';
import type { ApiRequest, Transport } from '#kubernetes/client/index.ts';
import type { ClusterTurnQueue } from './turnQueue.ts';

export interface ServerContext {
  turns: ClusterTurnQueue;
  /** Returns the transport to the API server, or undefined if none is available. */
  transport(cluster: Cluster): Transport | undefined;
  /** Adds the client's credential to a request. */
  sign(request: Omit<ApiRequest, 'credential'>, incoming: IncomingMessage): ApiRequest;
  /** Ends a request for which no API server is available. */
  unreachable(incoming: IncomingMessage, response: ServerResponse | Duplex): void;
}

/** Thrown when no API server is available because it or etcd is not running. */
export class ApiServerUnreachableError extends Error {}

export function requireTransport(serverContext: ServerContext, cluster: Cluster): Transport {
  const transport = serverContext.transport(cluster);
  if (!transport) throw new ApiServerUnreachableError();
  return transport;
}
