// What the network decided about a connection, for an observer that draws its path.
import type { NetworkFlow } from '#lib/wire/flow.ts';
import type { Connection } from '#lib/wire/index.ts';
import type { KubeObject } from '../apimachinery/object.ts';

export interface ServiceDecision {
  name: string;
  hasRule: boolean;
  /** Set if the connection would have gone elsewhere, had kube-proxy updated the node's rules. */
  isStale: boolean;
  /** Set if an EndpointSlice lists an endpoint that is not ready. */
  hasUnready: boolean;
  /** The field that applies to the address. */
  trafficPolicy: 'internalTrafficPolicy' | 'externalTrafficPolicy';
}

export interface ConnectionDecision {
  /** Its outcome is the one before any packet filter of a host. */
  flow: Omit<NetworkFlow, 'exchanges'>;
  clientPod?: KubeObject | undefined;
  serverPod?: KubeObject | undefined;
  /** The Service that has the address or the node port. */
  service?: ServiceDecision | undefined;
  /** Set if the client is outside the cluster, and the address is inside. */
  isUnroutable?: boolean;
  /** The names of the enforced NetworkPolicies that select each end. */
  policies?: Readonly<Record<'Egress' | 'Ingress', readonly string[]>>;
}

export interface ConnectionTracer {
  /** Whether this client is a server that is handling a traced request. */
  isServing(ip: string): boolean;
  /** Returns a connection that behaves like the given one, and also reports its responses. */
  trace(decision: ConnectionDecision, connection: Connection): Connection;
}
