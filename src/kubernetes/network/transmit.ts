// Passes a connection through the network between hosts, where a packet filter may block it and packet captures record
// it and its exchanges.

import type { NetworkFlow, NetworkPath } from '#lib/wire/flow.ts';
import type { Connection, WebRequest, WebResponse } from '#lib/wire/index.ts';

type RequestHandler = (request: WebRequest) => WebResponse;

export function transmitConnection(
  wires: NetworkPath | undefined,
  flowFields: Omit<NetworkFlow, 'outcome' | 'exchanges'>,
  found: Connection,
): Connection {
  if (!wires && found.outcome === 'open') return found;
  const flow: NetworkFlow = { ...flowFields, outcome: found.outcome, exchanges: [] };
  const lost = wires?.lost(flow);
  if (lost) flow.outcome = lost === 'refused' ? 'refused' : 'timeout';
  wires?.record(flow);

  // The request reaches the server; only the responses are dropped.
  const oneWayListener = lost === 'back' && found.outcome === 'open' ? { oneWayListener: found.listener } : {};
  if (flow.outcome !== 'open') return { outcome: flow.outcome, flow: flow, ...oneWayListener };
  if (found.outcome !== 'open') return found;

  const { respond, converse } = found.listener;
  const withRecording =
    (handler: RequestHandler): RequestHandler =>
    (request) => {
      const response = handler.call(found.listener, request);
      if (!request.isImagined)
        flow.exchanges.push({
          request,
          answer: {
            status: response.status,
            body: response.body,
            ...(response.headers ? { headers: response.headers } : {}),
            ...(response.missingFile ? { missingFile: response.missingFile } : {}),
            ...(response.isNameRejected ? { isNameRejected: true } : {}),
          },
        });
      return response;
    };
  return {
    ...found,
    listener: {
      ...(respond ? { respond: withRecording(respond) } : {}),
      ...(converse ? { converse: withRecording(converse) } : {}),
    },
  };
}
