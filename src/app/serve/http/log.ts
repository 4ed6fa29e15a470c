// Follows a container's log over HTTP, streaming new output until the container exits.

import { setTimeout as sleep } from 'node:timers/promises';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { ApiRequest, Transport } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { requireTransport, type ServerContext } from '../serverContext.ts';
import { type HttpResponseContext, setCommonHeaders } from './response.ts';

/** The log polling interval, in milliseconds. */
const pollIntervalMs = 200;

export interface ContainerLogSnapshot {
  text: string;
  isRunning: boolean;
}

/** Returns the whole current log and whether its container is still running. */
export function readLogSnapshot(transport: Transport, request: ApiRequest): ContainerLogSnapshot {
  const {
    follow: _,
    tailLines: __,
    sinceSeconds: ___,
    sinceTime: ____,
    limitBytes: _____,
    ...query
  } = request.query ?? {};
  const logResponse = transport.request({ ...request, query });
  if (logResponse.code >= 400) throw new ApiError(logResponse.body);
  const pod = transport.request({ ...request, query: {}, path: request.path.replace(/\/log$/, '') });
  return {
    text: String(logResponse.body ?? ''),
    isRunning: pod.code < 400 && isRunning(pod.body, [query.container ?? []].flat()[0]),
  };
}

function isRunning({ status = {} }: Json, container: string | undefined): boolean {
  const { containerStatuses = [], initContainerStatuses = [], ephemeralContainerStatuses = [] } = status;
  return [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses].some(
    ({ name, state }) => (container === undefined || name === container) && state?.running !== undefined,
  );
}

export async function followLog(
  serverContext: ServerContext,
  { response }: HttpResponseContext,
  request: ApiRequest,
): Promise<void> {
  let seen = '';
  let isOver = false;
  const { history } = serverContext.turns;
  let replacements = 0;
  const first = await serverContext.turns.enqueue((cluster) => {
    const transport = requireTransport(serverContext, cluster);
    const { follow: _, ...query } = request.query ?? {};
    const initialResponse = transport.request({ ...request, query });
    if (initialResponse.code >= 400) throw new ApiError(initialResponse.body);

    const now = readLogSnapshot(transport, request);
    replacements = history.replacements;
    seen = now.text;
    isOver = !now.isRunning;
    return String(initialResponse.body ?? '');
  });
  setCommonHeaders(response, []);
  response.writeHead(200, { 'Content-Type': 'text/plain' });
  response.flushHeaders();

  let left = Number(request.query?.limitBytes ?? Number.POSITIVE_INFINITY);
  const write = (text: string): void => {
    const bytes = Buffer.from(text).subarray(0, left);
    left -= bytes.length;
    if (bytes.length > 0) response.write(bytes);
  };
  write(first);
  while (!isOver && left > 0 && !response.destroyed) {
    await sleep(pollIntervalMs);
    isOver = await serverContext.turns
      .enqueue((cluster) =>
        history.replacements === replacements
          ? readLogSnapshot(requireTransport(serverContext, cluster), request)
          : { text: seen, isRunning: false },
      )
      .then(
        ({ text, isRunning: isStillRunning }) => {
          if (text.startsWith(seen) && text.length > seen.length) write(text.slice(seen.length));
          seen = text;
          return !isStillRunning;
        },
        () => true,
      );
  }

  response.end();
}
