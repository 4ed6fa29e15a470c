// The port-forward protocols for external clients: a WebSocket with two channels per port (v4.channel.k8s.io), or SPDY
// with two streams per connection, either directly or tunneled in a WebSocket (SPDY/3.1+portforward.k8s.io).
import type { WebSocket } from 'ws';
import { errorMessage } from '#lib/errors.ts';
import { PodConnection } from '../podConnection.ts';
import { SpdyConnection } from '../spdy/connection.ts';

/** Sends bytes to a Pod's port and returns the response. */
export type PodPortExchange = (port: number, data: string) => Promise<string>;

const encodeErrorMessage = (error: unknown): Buffer => Buffer.from(errorMessage(error));

/**
 * Forwards over WebSocket. The ports come from the query, and the first message on each channel identifies its port.
 */
export function forwardPorts(connection: WebSocket, ports: readonly number[], exchange: PodPortExchange): void {
  const send = (channel: number, bytes: Buffer): void =>
    connection.send(Buffer.concat([Buffer.from([channel]), bytes]));
  let open = ports.length;
  const end = (): void => {
    open -= 1;
    if (open === 0) connection.close(1000);
  };
  const pods = ports.map(
    (port, i) =>
      new PodConnection((data) => exchange(port, data), {
        onData: (bytes) => send(2 * i, bytes),
        end,
        failed(error) {
          send(2 * i + 1, encodeErrorMessage(error));
          end();
        },
      }),
  );
  connection.on('message', (bytes: Buffer) => pods[(bytes[0] as number) / 2]?.add(bytes.subarray(1)));
  ports.forEach((port, i) => {
    for (const channel of [2 * i, 2 * i + 1]) send(channel, Buffer.from([port & 0xff, port >> 8]));
  });
}

interface StreamPair {
  error?: number;
  data?: number;
  pod?: PodConnection;
}

/**
 * Forwards over SPDY. The caller feeds incoming bytes to the returned connection, which sends its output to `write`.
 */
export function forwardStreams(
  write: (bytes: Buffer) => void,
  fail: () => void,
  exchange: PodPortExchange,
): SpdyConnection {
  /** Stream pairs by the client's request ID, which both streams of a connection share. */
  const pairs = new Map<string, StreamPair>();
  const end = (id: string): void => {
    const { data, error } = pairs.get(id) ?? {};
    pairs.delete(id);
    for (const stream of [data, error]) if (stream !== undefined) connection.end(stream);
  };
  const withData = (stream: number): [string, StreamPair] | undefined =>
    [...pairs].find(([, { data }]) => data === stream);
  const connection: SpdyConnection = new SpdyConnection(write, fail, {
    opened(stream, { streamtype, port: text = '', requestid = text }) {
      const pair = pairs.getOrInsert(requestid, {});
      if (streamtype !== 'data') {
        pair.error = stream;
        return;
      }
      const port = Number(text);
      pair.data = stream;
      pair.pod = new PodConnection((data) => exchange(port, data), {
        onData: (bytes) => connection.send(stream, bytes),
        end: () => end(requestid),
        failed(error) {
          if (pair.error !== undefined) connection.send(pair.error, encodeErrorMessage(error));
          end(requestid);
        },
      });
    },
    data: (stream, bytes) => withData(stream)?.[1].pod?.add(bytes),
    ended(stream) {
      const found = withData(stream);
      if (found) end(found[0]);
    },
  });
  return connection;
}
