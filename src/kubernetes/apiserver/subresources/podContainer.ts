// Resolves the container that a Pod subresource request targets and the kubelet that runs it.
import type { Json } from '#lib/json.ts';
import { hasLength } from '#lib/tuples.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { badRequest, notFound } from '../../apimachinery/status.ts';
import { getQueryParam, type KubeletClient, type ResourceContext } from '../context.ts';

/**
 * The response to a successful preflight request, which a client sends to get any error as a plain response before it
 * opens a stream.
 */
export const preflightOkResponse = { code: 200, body: {} };

/** Returns the container named in the query, or the Pod's only container. */
export function resolveContainerName(context: ResourceContext, pod: KubeObject): string {
  const names = (field: string): string[] => (pod.spec[field] ?? []).map((c: Json) => c.name);
  const containers = names('containers');
  const init = names('initContainers');
  const ephemeral = names('ephemeralContainers');
  const requested = getQueryParam(context, 'container');
  if (requested) {
    if (![...containers, ...init, ...ephemeral].includes(requested))
      throw badRequest(`container ${requested} is not valid for pod ${pod.metadata.name}`);
    return requested;
  }

  if (hasLength(containers, 1)) return containers[0];
  const hint = init.length > 0 ? ` or one of the init containers: [${init.join(' ')}]` : '';
  throw badRequest(
    `a container name must be specified for pod ${pod.metadata.name}, choose one of: [${containers.join(' ')}]${hint}`,
  );
}

export function kubeletFor({ server }: ResourceContext, nodeName: string): KubeletClient {
  const nodes = server.resourceNamed('nodes');
  const node = nodes && server.storage.get(nodes, undefined, nodeName);
  if (!node) throw notFound({ group: '', resource: 'nodes' }, nodeName);
  return server.options.kubelet(node);
}

/** Throws BadRequest if the Pod is not scheduled. */
export function kubeletOfPod(context: ResourceContext, pod: KubeObject): KubeletClient {
  if (!pod.spec.nodeName) throw badRequest(`pod ${pod.metadata.name} does not have a host assigned`);
  return kubeletFor(context, pod.spec.nodeName);
}
