// Builds the HTTP requests of probes and lifecycle hooks from the httpGet action in the Pod spec.
import type { Container, HTTPGetAction } from '#kubernetes/apis/types.ts';
import { type HostState, kubeletVersionOf } from '#linux/host/index.ts';
import type { ContainerRequest } from '../containers/index.ts';
import type { PodSyncContext } from './podSyncContext.ts';

export function resolveContainerPort(container: Container, port: string | number): number {
  if (typeof port === 'number') return port;
  return (container.ports ?? []).find((each) => each.name === port)?.containerPort ?? Number(port);
}

/** Canonicalizes a header name: `x-api-key` → `X-Api-Key`. */
const canonicalHeaderName = (name: string): string =>
  name.toLowerCase().replace(/(^|-)[a-z]/g, (start) => start.toUpperCase());

const userAgent = (purpose: 'probe' | 'lifecycle', host: HostState): string =>
  `kube-${purpose}/${kubeletVersionOf(host).slice(1).split('.', 2).join('.')}`;

/** Like Go's URL, the kubelet adds a missing slash. */
export const toRequestPath = (path = '/'): string => (path.startsWith('/') ? path : `/${path}`);

export function buildHttpGetRequest(
  { host, record }: PodSyncContext,
  container: Container,
  { path, scheme = 'HTTP', port, httpHeaders = [], ...get }: HTTPGetAction,
  purpose: 'probe' | 'lifecycle',
): ContainerRequest {
  const given = Object.fromEntries(httpHeaders.map(({ name, value = '' }) => [canonicalHeaderName(name), value]));
  const headers = {
    Host: `${get.host || (record.sandbox?.ip ?? '')}:${resolveContainerPort(container, port)}`,
    'User-Agent': userAgent(purpose, host),
    Accept: '*/*',
    ...given,
  };
  return { method: 'GET', path: toRequestPath(path), headers, tls: scheme === 'HTTPS', client: host.facts.address };
}
