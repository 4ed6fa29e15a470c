// Records recent network connections for observers. Recording is off when there is no observer.
import type { Instant } from '#lib/sim/index.ts';
import type { FlowExchange, NetworkFlow } from '#lib/wire/flow.ts';

export interface TrafficLog {
  /** When an observer last read the log. */
  seenAt: Instant;
  flows: NetworkFlow[];
  /** Connections are not trimmed, and more of them are kept. Only for a cluster that is never saved. */
  isComplete?: true;
}

interface State {
  sim: { now: Instant };
  trafficLog?: TrafficLog;
}

const maxConnections = 100;
const maxCompleteConnections = 2_000;
/** Recording stops after this many milliseconds without an observer. */
const observerTimeoutMs = 600_000;
/** Longer bodies are dropped. DNS responses fit within this limit, and other bodies are not needed in full. */
const maxBodyLength = 2_000;

const dropLargeBody = <Message extends { body?: string }>(message: Message): Message =>
  (message.body?.length ?? 0) > maxBodyLength ? { ...message, body: '' } : message;

/** Returns a trimmed copy, because other consumers share the original and need all of it. */
const trimConnection = (flow: NetworkFlow): NetworkFlow => ({
  ...flow,
  exchanges: flow.exchanges.slice(-1).map(
    ({ request, answer: response }): FlowExchange => ({
      request: dropLargeBody(request),
      ...(response ? { answer: dropLargeBody(response) } : {}),
    }),
  ),
});

/** Called by an observer: starts recording traffic or keeps the recording alive. */
export function observeTraffic(state: State, options: Pick<TrafficLog, 'isComplete'> = {}): void {
  const { now } = state.sim;
  if (!state.trafficLog) state.trafficLog = { seenAt: now, flows: [], ...options };
  else if (now - state.trafficLog.seenAt > observerTimeoutMs / 2) state.trafficLog.seenAt = now;
}

export function recordTraffic(state: State, flow: NetworkFlow): void {
  const { trafficLog } = state;
  if (!trafficLog) return;
  if (flow.at - trafficLog.seenAt > observerTimeoutMs) {
    delete state.trafficLog;
    return;
  }

  const { flows, isComplete } = trafficLog;
  // The previous connection's exchanges are complete by now, so it can be trimmed.
  const last = flows.pop();
  if (last) flows.push(isComplete ? last : trimConnection(last));
  flows.push(flow);
  if (flows.length > (isComplete ? maxCompleteConnections : maxConnections)) flows.shift();
}
