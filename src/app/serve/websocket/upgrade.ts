// Upgrades HTTP connections to WebSocket or SPDY for exec, attach and port-forward.
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { ApiError, createApiError } from '#kubernetes/apimachinery/status.ts';
import { queryFlag } from '#kubernetes/apiserver/route.ts';
import type { ApiResponse } from '#kubernetes/client/index.ts';
import { type HttpRequestTarget, parseRequestTarget } from '../http/incoming.ts';
import { serializeJsonBody, toErrorResponse } from '../http/response.ts';
import { ApiServerUnreachableError, requireTransport, type ServerContext } from '../serverContext.ts';
import { createSpdyChannels, createWebSocketChannels } from './channels.ts';
import { forwardPorts, forwardStreams, type PodPortExchange } from './portForward.ts';
import { RemoteCommandSession } from './remoteCommand.ts';
import { buildUpgradeApiRequest } from './requests.ts';

/** Sends an HTTP error response before the connection is upgraded. */
function rejectUpgrade(socket: Duplex, { code, body }: ApiResponse): void {
  const { bytes } = serializeJsonBody(body, false);
  socket.write(
    `HTTP/1.1 ${code} ${body.reason ?? 'Error'}\r\nContent-Type: application/json\r\nContent-Length: ${bytes.length}\r\nConnection: close\r\n\r\n`,
  );
  socket.end(bytes);
}

interface UpgradeRequest {
  front: ServerContext;
  incoming: IncomingMessage;
  socket: Duplex;
  head: Buffer;
  target: HttpRequestTarget;
}

type ProtocolHandler = (upgradeRequest: UpgradeRequest) => void;

type WebSocketHandler = (upgradeRequest: UpgradeRequest, connection: WebSocket) => void;

const maxMessageBytes = 4 * 1024 * 1024;

const commandOverWebSocket =
  (hasCloseSignal: boolean): WebSocketHandler =>
  ({ front, incoming, target }, connection) =>
    new RemoteCommandSession(front, incoming, target, hasCloseSignal).start(createWebSocketChannels(connection));

function commandOverSpdy({ front, incoming, socket, head, target }: UpgradeRequest): void {
  const countFlag = (name: string): number => (queryFlag(target, name) ? 1 : 0);
  // The error stream always exists, and a terminal adds a resize stream instead of stderr.
  const expected = 1 + countFlag('stdin') + countFlag('stdout') + (countFlag('tty') ? 1 : countFlag('stderr'));
  new RemoteCommandSession(front, incoming, target, true).start(createSpdyChannels(socket, head, expected));
}

function createPortExchange({ front, incoming, target }: UpgradeRequest): PodPortExchange {
  const request = buildUpgradeApiRequest(front, incoming, 'POST', target.path, {});
  const pod = buildUpgradeApiRequest(front, incoming, 'GET', target.path.replace(/\/\w+$/, ''), {});
  return (port, data) =>
    front.turns.enqueue((cluster) => {
      const server = requireTransport(front, cluster);
      const { code, body } = server.request({ ...request, body: { port, data } });
      if (code < 400) return body.data;
      throw new Error(
        `error forwarding port ${port} to pod ${server.request(pod).body.metadata?.uid ?? ''}, uid : ${body.message}`,
      );
    });
}

const parsePorts = ({ query }: HttpRequestTarget): number[] =>
  (query.ports ?? []).flatMap((text) => text.split(',')).map(Number);

function forwardOverTunneledSpdy(upgradeRequest: UpgradeRequest, connection: WebSocket): void {
  const inner = forwardStreams(
    (bytes) => connection.send(bytes),
    () => connection.close(1000),
    createPortExchange(upgradeRequest),
  );
  connection.on('message', (bytes: Buffer) => inner.receive(bytes));
  connection.on('close', () => inner.close());
}

function forwardOverSpdy(upgradeRequest: UpgradeRequest): void {
  const { socket, head } = upgradeRequest;
  const connection = forwardStreams(
    (bytes) => socket.write(bytes),
    () => socket.destroy(),
    createPortExchange(upgradeRequest),
  );
  socket.on('data', (bytes: Buffer) => connection.receive(bytes));
  socket.on('close', () => connection.close());
  if (head.length > 0) connection.receive(head);
}

interface Protocols {
  webSocket: Readonly<Record<string, WebSocketHandler>>;
  spdy: Readonly<Record<string, ProtocolHandler>>;
}

const commands: Protocols = {
  webSocket: { 'v5.channel.k8s.io': commandOverWebSocket(true), 'v4.channel.k8s.io': commandOverWebSocket(false) },
  spdy: { 'v4.channel.k8s.io': commandOverSpdy },
};

/** The supported protocols by subresource, in order of preference. */
const protocolsBySubresource: Readonly<Record<string, Protocols>> = {
  attach: commands,
  exec: commands,
  portforward: {
    webSocket: {
      'SPDY/3.1+portforward.k8s.io': forwardOverTunneledSpdy,
      'v4.channel.k8s.io': (upgradeRequest, connection) =>
        forwardPorts(connection, parsePorts(upgradeRequest.target), createPortExchange(upgradeRequest)),
    },
    spdy: { 'portforward.k8s.io': forwardOverSpdy },
  },
};

const subresource = (path: string): string =>
  /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(\w+)$/.exec(path)?.[1] ?? '';

/**
 * Rejects a request before the upgrade if the client is unauthenticated or unauthorized, the Pod is missing or
 * unscheduled, or the container does not exist.
 */
async function validateUpgrade({ front, incoming, target }: UpgradeRequest): Promise<void> {
  const probe = buildUpgradeApiRequest(front, incoming, 'POST', target.path, {
    query: target.query,
    body: { isProbe: true },
  });
  const { code, body } = await front.turns.enqueue((cluster) => requireTransport(front, cluster).request(probe));
  if (code >= 400) throw new ApiError(body);
}

function switchToSpdy(upgradeRequest: UpgradeRequest, protocol: string, start: ProtocolHandler): void {
  upgradeRequest.socket.write(
    `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`,
  );
  start(upgradeRequest);
}

function switchToWebSocket(upgradeRequest: UpgradeRequest, protocol: string, start: WebSocketHandler): void {
  const { incoming, socket, head } = upgradeRequest;
  const server = new WebSocketServer({ noServer: true, maxPayload: maxMessageBytes, handleProtocols: () => protocol });
  // kubectl's name for tunneled SPDY contains a slash, which ws rejects in this header. The protocol is chosen already.
  incoming.headers['sec-websocket-protocol'] = 'negotiated';
  server.handleUpgrade(incoming, socket, head, (connection) => {
    // ws closes the connection after an invalid frame. Without a listener, the error would also end the server.
    connection.on('error', () => {});
    start(upgradeRequest, connection);
  });
}

/** Returns the handler that completes the handshake and serves the connection. Throws if no protocol is supported. */
function negotiateProtocol({ headers }: IncomingMessage, protocols: Protocols): ProtocolHandler {
  const find = <Handler>(served: Readonly<Record<string, Handler>>, header: string): [string, Handler] | undefined => {
    const offered = String(headers[header] ?? '')
      .split(',')
      .map((name) => name.trim());
    return Object.entries(served).find(([name]) => offered.includes(name));
  };
  const wanted = headers.upgrade?.toLowerCase();

  const spdy = wanted === 'spdy/3.1' && find(protocols.spdy, 'x-stream-protocol-version');
  if (spdy) return (upgradeRequest) => switchToSpdy(upgradeRequest, ...spdy);

  const webSocket = wanted === 'websocket' && find(protocols.webSocket, 'sec-websocket-protocol');
  if (webSocket) return (upgradeRequest) => switchToWebSocket(upgradeRequest, ...webSocket);

  throw createApiError(
    400,
    'BadRequest',
    `unable to upgrade: the supported protocols are SPDY/3.1 and WebSocket (${Object.keys(protocols.webSocket).join(', ')})`,
  );
}

export function handleUpgrade(front: ServerContext, incoming: IncomingMessage, socket: Duplex, head: Buffer): void {
  socket.on('error', () => socket.destroy());
  const target = parseRequestTarget(incoming.url ?? '/');
  const protocols = target && protocolsBySubresource[subresource(target.path)];
  if (!target || !protocols) {
    rejectUpgrade(
      socket,
      toErrorResponse(createApiError(404, 'NotFound', 'the server could not find the requested resource', {})),
    );
    return;
  }
  const upgradeRequest: UpgradeRequest = { front, incoming, socket, head, target };
  const switchProtocols = async (): Promise<void> => {
    const start = negotiateProtocol(incoming, protocols);
    await validateUpgrade(upgradeRequest);
    start(upgradeRequest);
  };
  switchProtocols().catch((error) =>
    error instanceof ApiServerUnreachableError
      ? front.unreachable(incoming, socket)
      : rejectUpgrade(socket, toErrorResponse(error)),
  );
}
