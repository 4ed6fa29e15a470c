// kubectl proxy: an HTTP server that forwards requests to the API server with the credentials of the user that started
// it.
import http, { createServer, type IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { LocalProxyResponse, ProxyService } from '#kubernetes/client/localPortServices.ts';
import { tryOr } from '#lib/errors.ts';
import { hardenServer } from './harden.ts';
import { handleHttpRequest } from './http/handler.ts';
import type { ServerContext } from './serverContext.ts';
import type { ClusterTurnQueue } from './turnQueue.ts';
import { handleUpgrade } from './websocket/upgrade.ts';

function createServerContext(service: ProxyService, turns: ClusterTurnQueue): ServerContext {
  return {
    turns,
    transport: () => tryOr(() => service.transport(), undefined),
    sign: (request) => service.prepare(request),
    unreachable: (_, response) => {
      const text = `${service.failed()}\n`;
      if (response instanceof ServerResponse) sendResponse(response, { code: 500, text });
      else
        response.end(
          `HTTP/1.1 500 Internal Server Error\r\nConnection: close\r\nContent-Length: ${text.length}\r\n\r\n${text}`,
        );
    },
  };
}

interface ProxyResponse extends LocalProxyResponse {
  location?: string;
}

function sendResponse(response: ServerResponse, { code, text, contentType, location }: ProxyResponse): void {
  response.writeHead(code, {
    ...(location === undefined ? {} : { Location: location }),
    'Content-Type': contentType ?? 'text/plain; charset=utf-8',
    'Content-Length': typeof text === 'string' ? Buffer.byteLength(text) : text.length,
  });
  response.end(text);
}

/** Removes empty, `.` and `..` segments like Go's path.Clean, but keeps a trailing slash. */
function cleanPath(path: string): string {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}${path.endsWith('/') && parts.length > 0 ? '/' : ''}`;
}

/**
 * Ensures that the filters see the same path as the API server: paths are decoded first, and noncanonical ones are
 * redirected (upstream: http.ServeMux).
 */
function route(service: ProxyService, incoming: IncomingMessage): ProxyResponse | { path: string } {
  const url = (incoming.url ?? '/').replace(/^https?:\/\/[^/?#]*/i, '') || '/';
  const end = url.indexOf('?');
  const [raw, rest] = end < 0 ? [url, ''] : [url.slice(0, end), url.slice(end)];
  const path = tryOr(() => decodeURIComponent(raw), undefined);
  if (path === undefined || !raw.startsWith('/')) return { code: 400, text: '400 Bad Request' };

  const canonical = cleanPath(raw);
  if (canonical !== raw)
    return {
      code: 301,
      text: `<a href="${encodeURI(canonical)}${rest && encodeURI(rest)}">Moved Permanently</a>.\n\n`,
      contentType: 'text/html; charset=utf-8',
      location: `${canonical}${rest}`,
    };

  const routed = service.route({ method: incoming.method ?? 'GET', path, host: incoming.headers.host ?? '' });
  return 'path' in routed ? { path: `${routed.path.split('/').map(encodeURIComponent).join('/')}${rest}` } : routed;
}

/** Returns a handler for incoming connections. */
export function createProxyHandler(service: ProxyService, turns: ClusterTurnQueue): (socket: Socket) => void {
  const serverContext = createServerContext(service, turns);
  const server = hardenServer(createServer());
  server.on('request', (incoming: IncomingMessage, response: ServerResponse) => {
    const routed = route(service, incoming);
    if (!('path' in routed)) return sendResponse(response, routed);
    incoming.url = routed.path;
    void handleHttpRequest(serverContext, incoming, response);
  });
  server.on('upgrade', (incoming: IncomingMessage, socket: Duplex, head: Buffer) => {
    const routed = route(service, incoming);
    if (!('path' in routed))
      return socket.end(
        `HTTP/1.1 ${routed.code} ${http.STATUS_CODES[routed.code]}\r\nConnection: close\r\n\r\n${routed.text}`,
      );
    incoming.url = routed.path;
    handleUpgrade(serverContext, incoming, socket, head);
  });
  return (socket) => void server.emit('connection', socket);
}
