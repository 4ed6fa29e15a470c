// The kubeconfig files of a control plane node, with the user and API server URL of each.
import { controlPlaneUrlOf, type InitConfiguration, localApiServerUrl } from './configuration.ts';

export interface KubeadmKubeconfigSpec {
  file: string;
  /** The name of the kubeadm phase that creates it. */
  phase: string;
  /** The description of its client certificate. */
  description: string;
  user(config: Pick<InitConfiguration, 'nodeRegistration'>): string;
  groups: readonly string[];
  /** Whether it points to the API server on the same node, as those of control plane components do. */
  isLocal: boolean;
}

export const adminGroup = 'kubeadm:cluster-admins';

const embedded = 'certificate embedded in the kubeconfig file for the';

export const kubeconfigs: readonly KubeadmKubeconfigSpec[] = [
  {
    file: 'admin.conf',
    phase: 'admin',
    description: `${embedded} admin to use and for kubeadm itself`,
    user: () => 'kubernetes-admin',
    groups: [adminGroup],
    isLocal: false,
  },
  {
    file: 'super-admin.conf',
    phase: 'super-admin',
    description: `${embedded} super-admin`,
    user: () => 'kubernetes-super-admin',
    groups: ['system:masters'],
    isLocal: false,
  },
  {
    file: 'kubelet.conf',
    phase: 'kubelet',
    description: '',
    user: ({ nodeRegistration }) => `system:node:${nodeRegistration.name}`,
    groups: ['system:nodes'],
    isLocal: false,
  },
  {
    file: 'controller-manager.conf',
    phase: 'controller-manager',
    description: `${embedded} controller manager to use`,
    user: () => 'system:kube-controller-manager',
    groups: [],
    isLocal: true,
  },
  {
    file: 'scheduler.conf',
    phase: 'scheduler',
    description: `${embedded} scheduler manager to use`,
    user: () => 'system:kube-scheduler',
    groups: [],
    isLocal: true,
  },
];

export const kubeconfigServerUrlOf = ({ isLocal, file }: KubeadmKubeconfigSpec, config: InitConfiguration): string =>
  isLocal || file === 'kubelet.conf' ? localApiServerUrl(config.localAPIEndpoint) : controlPlaneUrlOf(config);
