// Ports on the user's machine for kubectl commands that listen. They are bound first and served later.
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import type { LocalPortService } from '#kubernetes/client/localPortServices.ts';
import { isClientAdmitted, restrictSocketFile } from '../system/clientAccount.ts';
import { createPortForwardHandler } from './forward.ts';
import { createProxyHandler } from './proxy.ts';
import { type ClusterLeaseHolder, ClusterTurnQueue } from './turnQueue.ts';

export interface LocalListenAddress {
  network: 'tcp4' | 'tcp6' | 'unix';
  address: string;
  port: number;
}

/** Go's error messages by errno code. */
const goErrorMessages: Readonly<Record<string, string>> = {
  EADDRINUSE: 'bind: address already in use',
  EACCES: 'bind: permission denied',
  EADDRNOTAVAIL: 'bind: cannot assign requested address',
  EINVAL: 'bind: invalid argument',
  ENOENT: 'bind: no such file or directory',
};

function formatListenError({ code = '', message }: NodeJS.ErrnoException, address: string): string {
  return code === 'ENOTFOUND' || code === 'EAI_AGAIN'
    ? `lookup ${address}: no such host`
    : (goErrorMessages[code] ?? message);
}

export class Ports {
  private readonly servers: Server[] = [];
  private readonly sockets = new Set<Socket>();
  /** Connections accepted before serving started. */
  private early: [Socket, number][] = [];
  private onConnection: ((socket: Socket, port: number) => void) | undefined;

  open({ network, address, port }: LocalListenAddress): Promise<{ port: number; error?: string }> {
    return new Promise((resolve) => {
      const server = createServer({ pauseOnConnect: true });
      let open = port;
      server.on('connection', (socket) =>
        network === 'unix' || isClientAdmitted(socket) ? this.accept(socket, open) : socket.destroy(),
      );
      server.once('error', (error) => resolve({ port, error: formatListenError(error, address) }));
      server.listen(
        network === 'unix' ? { path: address } : { host: address, port, ipv6Only: network === 'tcp6' },
        () => {
          if (network !== 'unix') open = (server.address() as AddressInfo).port;
          else restrictSocketFile(address);
          server.on('error', () => {});
          this.servers.push(server);
          resolve({ port: open });
        },
      );
    });
  }

  private accept(socket: Socket, port: number): void {
    this.sockets.add(socket);
    socket.on('error', () => socket.destroy());
    socket.on('close', () => this.sockets.delete(socket));
    if (this.onConnection) this.onConnection(socket, port);
    else this.early.push([socket, port]);
  }

  /**
   * Serves connections until the signal is aborted or the service stops. The cluster lease is not held while waiting.
   */
  async serve(service: LocalPortService, holder: ClusterLeaseHolder, signal: AbortSignal): Promise<void> {
    const turns = new ClusterTurnQueue(holder);
    try {
      await new Promise<void>((done) => {
        signal.addEventListener('abort', () => done());
        if (signal.aborted) done();
        const handleConnection =
          service.kind === 'proxy'
            ? createProxyHandler(service, turns)
            : createPortForwardHandler(service, turns, done);
        this.onConnection = (socket, port) => {
          handleConnection(socket, port);
          socket.resume();
        };
        for (const [socket, port] of this.early.splice(0)) this.onConnection(socket, port);
      });
    } finally {
      this.onConnection = undefined;
      turns.close();
    }
  }

  close(): void {
    for (const server of this.servers) server.close();
    for (const socket of this.sockets) socket.destroy();
  }
}
