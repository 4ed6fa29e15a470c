// Records recent network connections for observers. Recording is off when there is no observer.
import type { Instant } from '#lib/sim/index.ts';
import type { FlowExchange, NetworkFlow } from '#lib/wire/flow.ts';

export interface TrafficLog {
  /** When an observer last read the log. */
  seenAt: Instant;
  talks: NetworkFlow[];
  /** Connections are not trimmed, and more of them are kept. Only for a cluster that is never saved. */
  isComplete?: true;
}

interface State {
  sim: { now: Instant };
  overheard?: TrafficLog;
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
  if (!state.overheard) state.overheard = { seenAt: now, talks: [], ...options };
  else if (now - state.overheard.seenAt > observerTimeoutMs / 2) state.overheard.seenAt = now;
}

export function recordTraffic(state: State, flow: NetworkFlow): void {
  const { overheard } = state;
  if (!overheard) return;
  if (flow.at - overheard.seenAt > observerTimeoutMs) {
    delete state.overheard;
    return;
  }

  const { talks, isComplete } = overheard;
  // The previous connection's exchanges are complete by now, so it can be trimmed.
  const last = talks.pop();
  if (last) talks.push(isComplete ? last : trimConnection(last));
  talks.push(flow);
  if (talks.length > (isComplete ? maxCompleteConnections : maxConnections)) talks.shift();
}
