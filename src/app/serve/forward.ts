// kubectl port-forward: relays a connection's bytes to a Pod's port and the responses back to the client.
import type { Socket } from 'node:net';
import type { PortForwardService } from '#kubernetes/client/localPortServices.ts';
import { PodConnection } from './podConnection.ts';
import type { ClusterTurnQueue } from './turnQueue.ts';

/** Returns a connection handler. `stop` is called when forwarding ends for all connections. */
export function createPortForwardHandler(
  service: PortForwardService,
  turns: ClusterTurnQueue,
  stop: () => void,
): (socket: Socket, port: number) => void {
  return (socket, port) => {
    service.opened(port);
    const connection = new PodConnection(
      async (data) => (await turns.enqueue(() => service.exchange(port, data))).data,
      {
        onData: (bytes) => socket.write(bytes),
        end: () => socket.end(),
        failed(error) {
          socket.destroy();
          if (!service.failed(port, error)) stop();
        },
      },
    );
    socket.on('data', (bytes: Buffer) => connection.add(bytes));
  };
}
