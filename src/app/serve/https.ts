// Serves the API over TLS on a loopback port, with the certificate from the cluster's CA that is on the API server's
// host.
import { randomBytes } from 'node:crypto';
import { createServer, type Server } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { servingCertAndKey } from '#cluster/certificates.ts';
import type { Cluster } from '#cluster/index.ts';
import { getSecretNameCertificate, toSecretName } from '#cluster/secretServerName.ts';
import { canIdentifyClients, isClientAdmitted } from '../system/clientAccount.ts';
import { warn } from '../system/report.ts';
import { hardenServer } from './harden.ts';
import { handleHttpRequest } from './http/handler.ts';
import { extractRequestCredential } from './identity.ts';
import type { ServerContext } from './serverContext.ts';
import { type ClusterLeaseHolder, ClusterTurnQueue } from './turnQueue.ts';
import { handleUpgrade } from './websocket/upgrade.ts';

const loopback = '127.0.0.1';

const otherAccount = 'from another account. Run the client and `cka-lab serve` as the same user.';
const otherKubeconfig = "without this server's `tls-server-name`. Use the kubeconfig that it has written.";

interface TlsOptions {
  cert: string;
  key: string;
  /**
   * Empty, because the API server decides which client certificates to trust. With a CA set, OpenSSL fails the request
   * after one whose certificate was signed by another CA of the same name.
   */
  ca: [];
}

export interface HttpsServerHandle {
  port: number;
  /** Set if a client must send this server name. */
  secretName: string | undefined;
  close(): Promise<void>;
}

class HttpsListener {
  private readonly turns: ClusterTurnQueue;
  private server: Server | undefined;
  private identity: TlsOptions | undefined;
  private readonly sockets = new Set<Socket>();
  private opening: Promise<void> | undefined;
  private isClosed = false;
  private hasRefused = false;
  private secretName: string | undefined;

  constructor(
    holder: ClusterLeaseHolder,
    private port: number,
    private readonly transport: ServerContext['transport'],
  ) {
    this.turns = new ClusterTurnQueue(holder);
  }

  async start(): Promise<HttpsServerHandle> {
    try {
      await this.open(await this.turns.enqueue(this.tlsOptionsOf));
      if (this.secretName) this.show(await this.turns.enqueue(this.tlsOptionsOf));
    } catch (error) {
      this.turns.close();
      throw error;
    }
    this.turns.observe((cluster) => this.reconcile(cluster), false);
    return { port: this.port, secretName: this.secretName, close: () => this.close() };
  }

  private readonly tlsOptionsOf = ({ state }: Cluster): TlsOptions => ({
    ...servingCertAndKey(state),
    ...(this.secretName && { cert: getSecretNameCertificate(state) }),
    ca: [],
  });

  /** Stops listening while no API server runs. A changed certificate is used from the next connection on. */
  private reconcile(cluster: Cluster): (() => void) | undefined {
    const isUp = cluster.transport !== undefined;
    if (!isUp) return this.server ? () => this.stopListening() : undefined;
    const identity = this.tlsOptionsOf(cluster);
    if (!this.server && !this.opening) return () => void this.open(identity).catch(() => {});
    if (this.server && this.identity?.cert !== identity.cert) return () => this.show(identity);
    return undefined;
  }

  private show(identity: TlsOptions): void {
    this.identity = identity;
    this.server?.setSecureContext(identity);
  }

  private open(identity: TlsOptions): Promise<void> {
    this.opening = new Promise<void>((resolve, reject) => {
      const serverContext: ServerContext = {
        turns: this.turns,
        transport: this.transport,
        sign: (request, incoming) => ({ ...request, credential: extractRequestCredential(incoming) }),
        unreachable: (incoming) => incoming.socket.destroy(),
      };
      const server = hardenServer(
        createServer({ ...identity, requestCert: true, rejectUnauthorized: false, ALPNProtocols: ['http/1.1'] }),
      );
      server.on('request', (incoming, response) => void handleHttpRequest(serverContext, incoming, response));
      server.on('upgrade', (incoming, socket: Duplex, head) => handleUpgrade(serverContext, incoming, socket, head));
      server.on('connection', (socket: Socket) =>
        isClientAdmitted(socket) ? this.remember(socket) : this.refuse(socket, otherAccount),
      );
      server.prependListener('secureConnection', (socket: TLSSocket) => {
        if (this.secretName && socket.servername !== this.secretName) this.refuse(socket, otherKubeconfig);
      });
      server.once('error', reject);
      server.listen(this.port, loopback, () => {
        server.off('error', reject);
        server.on('error', () => {});
        this.port = (server.address() as AddressInfo).port;
        if (!canIdentifyClients(this.port)) this.secretName ??= toSecretName(randomBytes(16).toString('hex'));
        this.server = server;
        this.identity = identity;
        if (this.isClosed) this.stopListening();
        resolve();
      });
    }).finally(() => {
      this.opening = undefined;
    });
    return this.opening;
  }

  /** The client sees only a reset connection, and retries. */
  private refuse(socket: Socket, reason: string): void {
    socket.destroy();
    if (!this.hasRefused) warn(`refused a connection ${reason}`);
    this.hasRefused = true;
  }

  private remember(socket: Socket): void {
    this.sockets.add(socket);
    socket.on('error', () => socket.destroy());
    socket.on('close', () => this.sockets.delete(socket));
  }

  /** Drops all connections, as when a server process exits. */
  private stopListening(): void {
    this.server?.close();
    this.server = undefined;
    for (const socket of this.sockets) socket.destroy();
  }

  private async close(): Promise<void> {
    this.isClosed = true;
    this.stopListening();
    this.turns.close();
  }
}

/** Serves until `close` is called. Port 0 picks a free port. Rejects if the port cannot be bound. */
export const serveHttps = (
  holder: ClusterLeaseHolder,
  port: number,
  transport: ServerContext['transport'] = (cluster) => cluster.transport,
): Promise<HttpsServerHandle> => new HttpsListener(holder, port, transport).start();
