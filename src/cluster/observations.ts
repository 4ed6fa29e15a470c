// What the pictures of a tutorial show although it leaves no trace in the API. It is kept only in memory, so that reading
// a log does not change the saved cluster. The simulation does not read it.
import type { NodeRanking } from '#kubernetes/client/component.ts';
import type { RequestTrace } from './requestTrace/tracer.ts';
import type { ClusterState } from './state.ts';

export interface Observations {
  /** Of the last Pod for which the scheduler has found a node. */
  readonly ranking?: NodeRanking;
  /** The path of the last request for a container's log. */
  readonly logRequest?: RequestTrace;
}

const observed = new WeakMap<ClusterState, Observations>();

/** Returns the same object until there is a new observation. */
export const readObservations = (state: ClusterState): Observations | undefined => observed.get(state);

export function recordObservation(state: ClusterState, observation: Observations): void {
  observed.set(state, { ...observed.get(state), ...observation });
}

/** `server` is the host of the API server. */
export function recordLogRequest(state: ClusterState, server: string, node: string, isConnected: boolean): void {
  const hops: RequestTrace['hops'] = [
    { kind: 'kubectl', event: 'logRequested' },
    { kind: 'apiServer', host: server, event: 'kubeletCalled' },
    {
      kind: 'kubelet',
      host: node,
      params: { port: 10250 },
      ...(isConnected ? { event: 'accepted' } : { event: 'noKubelet', failure: 'error' }),
    },
    { kind: 'logFile', host: node, event: 'logRead' },
  ];
  recordObservation(state, { logRequest: { serial: (observed.get(state)?.logRequest?.serial ?? 0) + 1, hops } });
}
