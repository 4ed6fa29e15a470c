// The numbered channels of exec and attach. Over WebSocket, the first byte of a message is its channel; over SPDY, each
// channel is a stream that the client opens.
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import { SpdyConnection } from '../spdy/connection.ts';

export const remoteCommandChannels = { stdin: 0, stdout: 1, stderr: 2, error: 3, resize: 4, close: 255 } as const;

export interface ChannelConnection {
  send(channel: number, bytes: Buffer): void;
  close(): void;
  /** Resolves when all channels are open. */
  ready: Promise<void>;
}

interface ChannelEvents {
  message(channel: number, bytes: Buffer): void;
  /** The client has closed its side of a channel. */
  ended(channel: number): void;
  /** The client has disconnected. */
  closed(): void;
}

export type OpenChannels = (events: ChannelEvents) => ChannelConnection;

export const createWebSocketChannels =
  (connection: WebSocket): OpenChannels =>
  (events) => {
    connection.on('message', (bytes: Buffer) =>
      bytes[0] === remoteCommandChannels.close
        ? events.ended(bytes[1] ?? -1)
        : events.message(bytes[0] ?? -1, bytes.subarray(1)),
    );
    connection.on('close', () => events.closed());
    return {
      ready: Promise.resolve(),
      close: () => connection.close(1000),
      send: (channel, bytes) => connection.send(Buffer.concat([Buffer.from([channel]), bytes])),
    };
  };

/** `expected` is the number of streams that the client will open. */
export const createSpdyChannels =
  (socket: Duplex, head: Buffer, expected: number): OpenChannels =>
  (events) => {
    const streams = new Map<number, number>();
    const { promise: ready, resolve: open } = Promise.withResolvers<void>();
    const channelOf = (stream: number): number => [...streams].find(([, each]) => each === stream)?.[0] ?? -1;
    const connection = new SpdyConnection(
      (bytes) => socket.write(bytes),
      () => socket.destroy(),
      {
        opened(stream, { streamtype = '' }) {
          const channels: Readonly<Record<string, number>> = remoteCommandChannels;
          const channel = channels[streamtype];
          if (channel !== undefined) streams.set(channel, stream);
          if (streams.size === expected) open();
        },
        data: (stream, bytes) => events.message(channelOf(stream), bytes),
        ended: (stream) => events.ended(channelOf(stream)),
      },
    );
    socket.on('data', (bytes: Buffer) => connection.receive(bytes));
    socket.on('close', () => {
      connection.close();
      events.closed();
    });

    if (head.length > 0) connection.receive(head);
    return {
      ready,
      send(channel, bytes) {
        const stream = streams.get(channel);
        if (stream !== undefined) connection.send(stream, bytes);
      },
      close() {
        for (const stream of streams.values()) connection.end(stream);
        socket.end();
      },
    };
  };
