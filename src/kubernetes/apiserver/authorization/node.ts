// The Node authorizer: grants a kubelet access to its Node, its Lease, its Pods and the objects that those Pods
// reference.

import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { containersOf } from '../../apis/core/pod/context.ts';
import type { AuthorizationAttributes, AuthorizerObjectLister, RequestAuthorizer } from './types.ts';

const nodePrefix = 'system:node:';

/** Resources that kubelets may read (plugin/pkg/auth/authorizer/node and the rules of system:node). */
const readable = new Set([
  'services',
  'nodes',
  'pods',
  'secrets',
  'configmaps',
  'persistentvolumeclaims',
  'persistentvolumes',
  'endpoints',
  'csidrivers',
  'csinodes',
  'volumeattachments',
  'runtimeclasses',
  'leases',
  'serviceaccounts',
  'resourceslices',
  'resourceclaims',
  'certificatesigningrequests',
  'clustertrustbundles',
]);

const writable: Readonly<Record<string, readonly string[]>> = {
  nodes: ['create', 'update', 'patch'],
  'nodes/status': ['update', 'patch'],
  pods: ['create', 'delete'],
  'pods/status': ['update', 'patch'],
  'pods/eviction': ['create'],
  events: ['create', 'update', 'patch'],
  leases: ['create', 'update', 'patch', 'delete'],
  csinodes: ['create', 'update', 'patch', 'delete'],
  'serviceaccounts/token': ['create'],
  certificatesigningrequests: ['create'],
  tokenreviews: ['create'],
  subjectaccessreviews: ['create'],
  localsubjectaccessreviews: ['create'],
};

const isNode = ({ user }: AuthorizationAttributes): boolean =>
  user.name.startsWith(nodePrefix) && user.groups.includes('system:nodes');

const volumesOf = (pod: KubeObject): Json[] =>
  (pod.spec.volumes ?? []).flatMap((volume: Json) => [volume, ...(volume.projected?.sources ?? [])]);

/** Returns the names of the Secrets or ConfigMaps that the Pod's containers reference in env and envFrom. */
const envReferenceNames = (pod: KubeObject, keyRef: string, ref: string): (string | undefined)[] =>
  containersOf(pod.spec).flatMap(({ container: c }) => [
    ...(c.env ?? []).map((e: Json) => e.valueFrom?.[keyRef]?.name),
    ...(c.envFrom ?? []).map((e: Json) => e[ref]?.name),
  ]);

const claimsOf = (pod: KubeObject): (string | undefined)[] =>
  volumesOf(pod).map(
    (volume) =>
      volume.persistentVolumeClaim?.claimName ?? (volume.ephemeral ? `${pod.metadata.name}-${volume.name}` : undefined),
  );

/** For each resource, returns the names that a Pod references and that its kubelet may therefore read. */
const podReferencesByResource: Readonly<
  Record<string, (pod: KubeObject, objects: AuthorizerObjectLister) => (string | undefined)[]>
> = {
  secrets: (pod) => [
    ...volumesOf(pod).flatMap((v) => [
      v.secret?.secretName ?? v.secret?.name,
      ...Object.values<Json>(v).map((source) => source?.secretRef?.name ?? source?.nodePublishSecretRef?.name),
    ]),
    ...envReferenceNames(pod, 'secretKeyRef', 'secretRef'),
    ...(pod.spec.imagePullSecrets ?? []).map((ref: Json) => ref.name),
  ],
  configmaps: (pod) => [
    ...volumesOf(pod).map((v) => v.configMap?.name),
    ...envReferenceNames(pod, 'configMapKeyRef', 'configMapRef'),
  ],
  persistentvolumeclaims: (pod) => claimsOf(pod),
  persistentvolumes: (pod, objects) =>
    objects('persistentvolumeclaims', pod.metadata.namespace).flatMap((claim) =>
      claimsOf(pod).includes(claim.metadata.name) ? [claim.spec.volumeName] : [],
    ),
};

/**
 * Returns the reason to deny a read of another Node, or of an object that no Pod on the node references. Returns
 * undefined if the read is not restricted.
 */
function checkNodeRelationship(
  { user, resource, namespace, name, subresource }: AuthorizationAttributes,
  objects: AuthorizerObjectLister,
): string | undefined {
  const node = user.name.slice(nodePrefix.length);
  if (resource === 'nodes' && name !== node)
    return `node '${node}' cannot read ${name ? `'${name}'` : 'all nodes'}, only its own Node object`;
  const names = podReferencesByResource[resource];
  if (!names) return undefined;
  if (subresource) return 'cannot read subresource';
  if (!name) return 'No Object name found';
  return objects('pods', namespace).some((pod) => pod.spec.nodeName === node && names(pod, objects).includes(name))
    ? undefined
    : `no relationship found between node '${node}' and this object`;
}

export const nodeAuthorizer: RequestAuthorizer = (attributes, _rules, objects) => {
  if (!isNode(attributes) || !attributes.isResource) return undefined;
  const { verb, resource, subresource } = attributes;
  const resourcePath = subresource ? `${resource}/${subresource}` : resource;
  const { name, user } = attributes;
  if (resource === 'leases' && name && name !== user.name.slice(nodePrefix.length))
    return { allowed: false, reason: 'can only access node lease with the same name as the requesting node' };

  const reads = ['get', 'list', 'watch'].includes(verb) && readable.has(resource);
  const reason = reads ? checkNodeRelationship(attributes, objects) : undefined;
  if (reason) return { allowed: false, reason };

  const writes = writable[resourcePath]?.includes(verb) ?? false;
  return reads || writes ? { allowed: true, reason: '' } : undefined;
};
