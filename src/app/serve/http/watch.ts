// Serves a watch over HTTP: streams one event per line until the client disconnects or the watch times out.

import type { Cluster } from '#cluster/index.ts';
import { ApiError, expired } from '#kubernetes/apimachinery/status.ts';
import { parseRequestInfo } from '#kubernetes/apiserver/route.ts';
import type { ApiRequest, ClientWatchEvent, Transport, WatchCursor } from '#kubernetes/client/index.ts';
import { requireTransport, type ServerContext } from '../serverContext.ts';
import { type HttpResponseContext, setCommonHeaders, writeApiResponse } from './response.ts';
import { serializeApiObject } from './serialize.ts';

type PollResult = ReturnType<Transport['poll']>;

/** --min-request-timeout, in milliseconds. A watch without timeoutSeconds lasts between this and twice as long. */
const minRequestTimeoutMs = 1800_000;
/** A client with more than this many unread bytes is disconnected. */
const maxUnreadBytes = 8 * 1024 * 1024;

const lastQueryValue = (request: ApiRequest, name: string): string | undefined =>
  [request.query?.[name] ?? []].flat().at(-1);

function watchTimeoutMs(request: ApiRequest): number {
  const seconds = Number(lastQueryValue(request, 'timeoutSeconds') ?? 0);
  return seconds > 0 ? Math.min(seconds * 1000, 2 ** 31 - 1) : minRequestTimeoutMs * (1 + Math.random());
}

class WatchStream {
  private cursor: WatchCursor;
  private stop: (() => void) | undefined;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly front: ServerContext,
    private readonly exchange: HttpResponseContext,
    private readonly begun: PollResult,
    /** The value of `ClusterHistory.replacements` when the watch began. */
    private readonly replacements: number,
  ) {
    this.cursor = begun.cursor;
  }

  start(): void {
    const { response } = this.exchange;
    setCommonHeaders(response, []);
    response.writeHead(200, { 'Content-Type': 'application/json', 'Transfer-Encoding': 'chunked' });
    response.flushHeaders();
    this.timer = setTimeout(() => this.end(), watchTimeoutMs(this.cursor.request));
    this.stop = this.front.turns.observe((cluster) => this.poll(cluster));
    response.on('close', () => this.close());
    this.send(this.begun);
  }

  private poll(cluster: Cluster): (() => void) | undefined {
    if (this.front.turns.history.replacements !== this.replacements) return () => this.end();
    try {
      const polled = requireTransport(this.front, cluster).poll(this.cursor);
      this.cursor = polled.cursor;
      return polled.events.length > 0 || polled.ended ? () => this.send(polled) : undefined;
    } catch (error) {
      // If access was revoked or the resource is no longer served, end the stream. The client's next request gets the
      // error.
      return () => (error instanceof ApiError ? this.end() : this.exchange.response.destroy());
    }
  }

  private send({ events, ended }: PollResult): void {
    const { response } = this.exchange;
    if (response.destroyed || response.writableEnded) return;
    if (events.length > 0) response.write(Buffer.concat(events.flatMap(serializeEvent)));
    if (response.writableLength > maxUnreadBytes) response.destroy();
    else if (ended || events.some(({ type }) => type === 'ERROR')) this.end();
  }

  private end(): void {
    this.close();
    this.exchange.response.end();
  }

  private close(): void {
    clearTimeout(this.timer);
    this.stop?.();
  }
}

/** Wraps the serialized object, minus its trailing newline, in one line of the watch stream. */
const serializeEvent = ({ type, object }: ClientWatchEvent): Buffer[] => [
  Buffer.from(`{"type":"${type}","object":`),
  serializeApiObject(object).bytes.subarray(0, -1),
  end,
];
const end = Buffer.from('}\n');

function startWatch(front: ServerContext, cluster: Cluster, request: ApiRequest): PollResult {
  const { history } = front.turns;
  const resourceVersion = lastQueryValue(request, 'resourceVersion') ?? '';
  const polled = requireTransport(front, cluster).poll({ request, resourceVersion });
  const info = parseRequestInfo(request);
  const revision = lastQueryValue(request, 'sendInitialEvents') === 'true' ? 0 : Number(resourceVersion);
  if (revision > 0 && history.isFromEarlierCluster(info, revision)) {
    return {
      ...polled,
      events: [
        {
          type: 'ERROR',
          object: expired(`too old resource version: ${revision} (${cluster.state.etcd.revision})`).status,
        },
      ],
    };
  }

  history.recordRequest(info);
  return polled;
}

export async function serveWatch(
  front: ServerContext,
  exchange: HttpResponseContext,
  request: ApiRequest,
): Promise<void> {
  // An unauthorized watch is rejected here.
  const [begun, replacements] = await front.turns.enqueue(
    (cluster) => [startWatch(front, cluster, request), front.turns.history.replacements] as const,
  );
  if (exchange.response.destroyed) return;
  if (exchange.isHead) writeApiResponse(exchange, { code: 200, body: '', warnings: [] });
  else new WatchStream(front, exchange, begun, replacements).start();
}
