// Restricts a lab on a real cluster to creating new objects and working in the namespaces that it created. All other
// writes are rejected.

import { parseRequestInfo } from '#kubernetes/apiserver/route.ts';
import type { ApiRequest, ApiResponse, Transport } from '#kubernetes/client/index.ts';
import { deepCopy, getOwn, type Json } from '#lib/json.ts';
import type { ClusterObjectRef } from '../../progress/index.ts';

/** The label on every object that a lab creates. Its value identifies the attempt. */
export const attemptLabel = 'cka-lab/attempt';

/** The Pod Security Admission label, which limits a lab's Pods' access to the nodes. The API server enforces it. */
const podSecurity = 'pod-security.kubernetes.io/enforce';

/** Returns the names of the Namespaces among these objects. */
export const namespacesIn = (made: readonly ClusterObjectRef[]): string[] =>
  made.flatMap(({ resource, name }) => (resource === 'namespaces' ? [name] : []));

/** Thrown for a request that would affect objects outside the lab. */
class OutOfBoundsError extends Error {
  override name = 'OutOfBounds';
}

interface RequestTarget extends Omit<ClusterObjectRef, 'name'> {
  name?: string;
}

/** Returns the target of a request. A subresource maps to its parent object, and a Namespace is cluster-scoped. */
function requestTargetOf(request: ApiRequest): RequestTarget {
  const { group, resource, namespace, name } = parseRequestInfo(request);
  const isWithin = namespace !== undefined && resource !== 'namespaces';
  return {
    resource: group ? `${resource}.${group}` : resource,
    ...(isWithin ? { namespace } : {}),
    ...(name ? { name } : {}),
  };
}

/** Whether a request persists no changes: a GET, an authentication or authorization review, or a dry run. */
const isReadOnlyRequest = ({ method, path, query }: ApiRequest): boolean =>
  method === 'GET' ||
  /^\/apis\/(?:authorization|authentication)\.k8s\.io\//.test(path) ||
  String(query?.dryRun) === 'All';

const harmless = (): undefined => undefined;

/**
 * The resources allowed in a lab's namespace, each with a check that returns a reason to reject the object. Objects
 * must not be visible or have effects outside the namespace.
 */
const allowedNamespaced: Readonly<Record<string, (object: string) => string | undefined>> = {
  configmaps: harmless,
  'cronjobs.batch': harmless,
  'deployments.apps': harmless,
  endpoints: harmless,
  'horizontalpodautoscalers.autoscaling': harmless,
  'jobs.batch': harmless,
  limitranges: harmless,
  'networkpolicies.networking.k8s.io': harmless,
  persistentvolumeclaims: harmless,
  'poddisruptionbudgets.policy': harmless,
  pods: harmless,
  'replicasets.apps': harmless,
  resourcequotas: harmless,
  'rolebindings.rbac.authorization.k8s.io': harmless,
  'roles.rbac.authorization.k8s.io': harmless,
  secrets: harmless,
  serviceaccounts: harmless,
  services: (object) =>
    /"(?:LoadBalancer|NodePort)"|"externalIPs"/.test(object) ? 'would be exposed outside the cluster' : undefined,
  'statefulsets.apps': harmless,
};

/** The allowed cluster-scoped resources, each with a check that returns a reason to reject the object. */
const allowedClusterScoped: Readonly<Record<string, (object: Json) => string | undefined>> = {
  namespaces: harmless,
  'clusterroles.rbac.authorization.k8s.io': ({ metadata }) =>
    /"rbac.authorization.k8s.io\/aggregate-to-/.test(JSON.stringify(metadata))
      ? 'would change existing ClusterRoles through aggregation'
      : undefined,
  persistentvolumes({ spec = {} }) {
    if (spec.hostPath || spec.local) return "would use a node's local disk";
    // A PersistentVolume without a StorageClass can be bound by any PVC that requests no class.
    return spec.storageClassName ? undefined : 'could be bound by a PersistentVolumeClaim outside the lab';
  },
};

const formatTarget = ({ resource, namespace, name }: RequestTarget): string =>
  `${resource}${name ? `/${name}` : ''}${namespace ? ` in namespace ${namespace}` : ''}`;

export class RealClusterGuard {
  /** The created objects, in creation order. */
  readonly created: ClusterObjectRef[] = [];

  /** `attempt` is the value of the attempt label. */
  constructor(private readonly attempt: string) {}

  /** Wraps a transport to enforce the restrictions. A forbidden request throws OutOfBoundsError and is not sent. */
  around(server: Transport): Transport {
    return {
      ...server,
      poll: (cursor) => server.poll(cursor),
      request: (request) => (isReadOnlyRequest(request) ? server.request(request) : this.write(server, request)),
    };
  }

  private write(server: Transport, request: ApiRequest): ApiResponse {
    const place = requestTargetOf(request);
    const isNew = request.method === 'POST' && place.name === undefined;
    const target: RequestTarget = isNew
      ? { ...place, ...(request.body?.metadata?.name ? { name: request.body.metadata.name } : {}) }
      : place;
    const why = this.whyNot(target, isNew, request.body);
    if (why) throw new OutOfBoundsError(`${formatTarget(target)} ${why}`);
    if (!isNew) return server.request(request);

    const response = server.request({ ...request, body: this.marked(request.body, target) });
    const { name } = response.body?.metadata ?? {};
    if (response.code < 300 && name) this.created.push({ ...target, name });
    return response;
  }

  private whyNot({ resource, namespace, name }: RequestTarget, isNew: boolean, body: Json): string | undefined {
    const owns = (of: ClusterObjectRef): boolean =>
      of.resource === resource && of.namespace === undefined && of.name === name;
    if (namespace === undefined) {
      if (!isNew) return this.created.some(owns) ? undefined : 'does not belong to the lab';
      return (getOwn(allowedClusterScoped, resource) ?? (() => 'would affect the whole cluster'))(body);
    }
    if (!this.created.some((of) => of.resource === 'namespaces' && of.name === namespace))
      return 'does not belong to the lab';
    const text = JSON.stringify(body) ?? '';
    if (/"priorityClassName"/.test(text)) return 'could preempt existing Pods';
    return (getOwn(allowedNamespaced, resource) ?? (() => 'could have effects outside its namespace'))(text);
  }

  private marked(object: Json, { resource }: RequestTarget): Json {
    const copy = deepCopy(object);
    const labels = {
      ...(resource === 'namespaces' ? { [podSecurity]: 'baseline' } : {}),
      ...copy.metadata?.labels,
      [attemptLabel]: this.attempt,
    };
    return { ...copy, metadata: { ...copy.metadata, labels } };
  }
}

/** Wraps a transport for read-only callers. */
export const readOnlyTransport = (server: Transport): Transport => new RealClusterGuard('').around(server);
