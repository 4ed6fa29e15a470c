// Gives the API server access to Pod ports: raw bytes for port-forward, HTTP for the proxy subresource.

import { createApiError } from '#kubernetes/apimachinery/status.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import type { HostState } from '#linux/host/index.ts';
import type { ContainerRequest, ContainerResponse } from '../containers/index.ts';
import { findHostListener, findPodListener } from './listeners.ts';
import type { KubeletContext } from './podSyncContext.ts';
import { findPodRecord } from './staticPods.ts';

function findListener(host: HostState, pod: Pod, port: number, context: KubeletContext) {
  return pod.spec.hostNetwork
    ? findHostListener(host, port, context.now, context, true)
    : findPodListener(host, pod, port, context.now, context);
}

export const sendHttpToPod = (
  host: HostState,
  pod: Pod,
  port: number,
  request: ContainerRequest,
  context: KubeletContext,
): ContainerResponse | undefined => findListener(host, pod, port, context)?.respond?.(request);

const phrases: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  301: 'Moved Permanently',
  302: 'Found',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  500: 'Internal Server Error',
  503: 'Service Unavailable',
};

/** Parses a raw HTTP request. */
function parseHttpRequest(data: string, client: string): ContainerRequest {
  const [head = '', ...rest] = data.split('\r\n\r\n');
  const [first = '', ...lines] = head.split('\r\n');
  const [method = 'GET', path = '/'] = first.split(' ');
  const headers = Object.fromEntries(
    lines.map((line) => [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 1).trim()]),
  );
  return { method, path, headers, tls: false, client, body: rest.join('\r\n\r\n') };
}

function serializeHttpResponse({ status, body, headers = {} }: ContainerResponse, method: string, now: number): string {
  const bytes = Buffer.from(body, 'utf8').toString('latin1');
  const type = /^\s*[{[]/.test(body) ? 'application/json' : /^\s*</.test(body) ? 'text/html' : 'text/plain';
  // The Server header comes first; the other headers follow in the server's order.
  const named: Readonly<Record<string, string>> = headers.Server ? { Server: headers.Server } : {};
  const all = {
    ...named,
    Date: new Date(now).toUTCString(),
    'Content-Type': type,
    'Content-Length': String(bytes.length),
    ...headers,
    Connection: headers.Connection ?? 'close',
  };
  const head = `HTTP/1.1 ${status} ${phrases[status] ?? 'Unknown'}\r\n${Object.entries(all)
    .map(([name, value]) => `${name}: ${value}\r\n`)
    .join('')}\r\n`;
  return method === 'HEAD' ? head : head + bytes;
}

/** Returns the response of the program that listens on the port. Throws the runtime's error if there is no listener. */
export function forwardToPodPort(
  host: HostState,
  pod: Pod,
  port: number,
  data: string,
  context: KubeletContext,
): string {
  const found = findListener(host, pod, port, context);
  const sandbox = findPodRecord(host, pod)?.sandbox?.id ?? '';
  if (!found) {
    const space = `/var/run/netns/cni-${(pod.metadata.uid).replace(/^(.{8}-.{4}-.{4}-.{4}-.{12}).*/, '$1')}`;
    const dial = (version: 4 | 6, address: string): string =>
      `dial tcp${version} ${address}:${port}: connect: connection refused`;
    throw createApiError(
      500,
      'InternalError',
      `failed to execute portforward in network namespace "${space}": failed to connect to localhost:${port} inside namespace "${sandbox}", IPv4: ${dial(4, '127.0.0.1')} IPv6 ${dial(6, '[::1]')} `,
    );
  }
  if (!found.respond) return '';
  const request = parseHttpRequest(data, '127.0.0.1');
  return serializeHttpResponse(found.respond(request), request.method, context.now);
}
