// Attributes a write to a cluster component, based on the username of the API request.
import type { WriteRecord } from '#kubernetes/apiserver/index.ts';

/** A component as shown in the cluster diagram. Each node's kubelet is separate. */
type ActorComponent =
  'you' | 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler' | 'containers' | `kubelet/${string}`;

export interface WriteActor {
  component: ActorComponent;
  /** The name of the controller, node, ServiceAccount or user. */
  name: string;
}

const serviceAccountPrefix = 'system:serviceaccount:';
/** The usernames in the admin kubeconfigs. */
const administrators = new Set(['kubernetes-admin', 'kubernetes-super-admin']);

/** Converts a ServiceAccount name such as `generic-garbage-collector` to a display name such as `garbage collector`. */
const controllerName = (account: string): string => account.replace(/^generic-/, '').replace(/-/g, ' ');

export function identifyWriteActor({ by, with: program }: WriteRecord): WriteActor {
  if (by.startsWith('system:node:')) {
    const name = by.slice('system:node:'.length);
    return { component: `kubelet/${name}`, name };
  }
  if (by === 'system:kube-scheduler') return { component: 'kube-scheduler', name: '' };
  if (by === 'system:apiserver') return { component: 'kube-apiserver', name: '' };
  if (program === 'kube-controller-manager')
    return {
      component: 'kube-controller-manager',
      name: controllerName(by.replace(`${serviceAccountPrefix}kube-system:`, '').replace(/^system:kube-/, '')),
    };
  if (by.startsWith(serviceAccountPrefix) && program !== 'kubectl')
    return { component: 'containers', name: by.slice(serviceAccountPrefix.length).replace(':', '/') };
  return { component: 'you', name: administrators.has(by) ? '' : by };
}
