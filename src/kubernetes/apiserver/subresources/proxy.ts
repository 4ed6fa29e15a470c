// pods/NAME/proxy, services/NAME/proxy and nodes/NAME/proxy: forwards HTTP requests to a Pod, a Service endpoint or a
// kubelet.
import type { Json } from '#lib/json.ts';
import type { WebResponse } from '#lib/wire/index.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { type ApiError, createApiError, notFound } from '../../apimachinery/status.ts';
import { type ApiHandlerResult, getQueryParam, type ResourceContext } from '../context.ts';
import { kubeletFor } from './podContainer.ts';
import type { SubresourceHandlers } from './types.ts';

interface ProxyTarget {
  tls: boolean;
  name: string;
  port: string;
}

/** Parses `name`, `name:port` or `https:name:port`. */
function parseProxyTarget(text: string): ProxyTarget {
  const parts = text.split(':');
  const tls = parts[0] === 'https' && parts.length === 3;
  const [name = '', port = ''] = parts.length === 3 ? parts.slice(1) : parts;
  return { tls, name, port };
}

function find(context: ResourceContext, resource: string, namespace: string | undefined, name: string): KubeObject {
  const info = context.server.resourceNamed(resource);
  const found = info && context.server.storage.get(info, namespace, name);
  if (!found) throw notFound({ group: '', resource }, name);
  return found;
}

const unavailable = (message: string): ApiError => createApiError(503, 'ServiceUnavailable', message);

const buildQueryString = ({ request }: ResourceContext): string => {
  const pairs = Object.entries(request.query ?? {}).flatMap(([name, values]) =>
    [values].flat().map((value): [string, string] => [name, value]),
  );
  return pairs.length ? `?${new URLSearchParams(pairs)}` : '';
};

function forwardToPod(context: ResourceContext, pod: KubeObject, port: number, tls: boolean): ApiHandlerResult {
  const { request, info } = context;
  const ip = pod.status?.podIP ?? '';
  if (!pod.spec.nodeName || !ip) throw unavailable('address not allowed');

  const path = `/${info.rest}${request.path.endsWith('/') && info.rest ? '/' : ''}${buildQueryString(context)}`;
  const forwarded = {
    method: request.method,
    path,
    headers: {},
    tls,
    client: '',
    ...(request.body === undefined ? {} : { body: JSON.stringify(request.body) }),
  };
  const response: WebResponse | undefined = kubeletFor(context, pod.spec.nodeName).requestPod(pod, port, forwarded);
  if (!response)
    throw unavailable(`error trying to reach service: dial tcp ${ip}:${port}: connect: connection refused`);

  return { code: response.status, body: response.body };
}

const firstPort = ({ spec }: KubeObject): number => spec.containers[0]?.ports?.[0]?.containerPort ?? 80;

function proxyToPod(context: ResourceContext): ApiHandlerResult {
  const { tls, name, port } = parseProxyTarget(context.info.name as string);
  const pod = find(context, 'pods', context.info.namespace, name);
  return forwardToPod(context, pod, port ? Number(port) : firstPort(pod), tls);
}

function proxyToService(context: ResourceContext): ApiHandlerResult {
  const { tls, name, port } = parseProxyTarget(context.info.name as string);
  const service = find(context, 'services', context.info.namespace, name);
  const ports: Json[] = service.spec.ports ?? [];
  const requested = port
    ? ports.find((each) => String(each.port) === port || each.name === port)
    : ports.length === 1
      ? ports[0]
      : ports.find((each) => !each.name);
  if (!requested)
    throw unavailable(`no service port ${JSON.stringify(port)} found for service ${JSON.stringify(name)}`);

  const slices = context.server.resourceNamed('endpointslices.discovery.k8s.io');
  const own = slices
    ? context.server.storage
        .list(slices, context.info.namespace)
        .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
    : [];
  for (const slice of own) {
    const target = (slice.ports ?? []).find((each: Json) => (each.name ?? '') === (requested.name ?? ''))?.port;
    const endpoint = ((slice.endpoints ?? []) as Json[]).find(
      (each) => each.conditions?.ready !== false && each.targetRef?.kind === 'Pod',
    );
    if (target !== undefined && endpoint)
      return forwardToPod(
        context,
        find(context, 'pods', endpoint.targetRef.namespace ?? context.info.namespace, endpoint.targetRef.name),
        target,
        tls,
      );
  }

  throw unavailable(`no endpoints available for service ${JSON.stringify(name)}`);
}

function proxyToNode(context: ResourceContext): ApiHandlerResult {
  const { name } = parseProxyTarget(context.info.name as string);
  const text = kubeletFor(context, name).own(context.info.rest, (key) => getQueryParam(context, key));
  if (text === undefined) return { code: 404, body: '404 page not found\n' };
  return { code: 200, body: text };
}

const proxyHandlers: Readonly<Record<string, (context: ResourceContext) => ApiHandlerResult>> = {
  pods: proxyToPod,
  services: proxyToService,
  nodes: proxyToNode,
};
const handleProxy = (context: ResourceContext): ApiHandlerResult =>
  (proxyHandlers[context.resource.resource] as (context: ResourceContext) => ApiHandlerResult)(context);

export const proxy: SubresourceHandlers = { GET: handleProxy, POST: handleProxy, PUT: handleProxy, PATCH: handleProxy };
