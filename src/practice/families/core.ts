// The core goals and the core faults, which exams and the plan prefer. The choice of the goals is model-labelled: it
// follows the published curriculum, with most weight on what it added in 2025.
import type { SkillId } from './skills.ts';

/**
 * Each goal with its main skill. Half of a domain's tasks in an exam come from its core goals, so a shorter list makes
 * each one more frequent. With fewer than these, a goal would get more than twice its even share of its domain.
 */
export const coreGoals: Readonly<Record<string, SkillId>> = {
  'gen-packaging/install': 'helm',
  'gen-packaging/template': 'helm',
  'gen-packaging/create-overlay': 'kustomize',
  'gen-packaging/discovery': 'api-discovery',
  'gen-packaging/operator': 'crds',
  'gen-cluster/prepare-host': 'host-preparation',
  'gen-cluster/install-cni': 'extension-interfaces',
  'gen-cluster/join-worker': 'kubeadm',
  'gen-cluster/upgrade': 'cluster-upgrade',
  'gen-rbac/grant': 'rbac',

  'gen-services/expose-clusterip': 'services',
  'gen-services/expose-nodeport': 'external-services',
  'gen-routing/gateway': 'gateways',
  'gen-routing/migrate': 'gateways',
  'gen-routing/create-httproute': 'http-routes',
  'gen-network-policy/restrict-ingress': 'network-policies',
  'gen-network-policy/choose': 'network-policies',

  'gen-workloads/autoscale': 'autoscaling',
  'gen-workloads/sidecar': 'pods',
  'gen-workloads/config-file': 'configmaps',
  'gen-workloads/update': 'rollouts',
  'gen-scheduling/priority': 'pod-placement',
  'gen-scheduling/divide-node': 'resources',
  'gen-scheduling/taint': 'taints',

  'gen-storage/class': 'storage-classes',
  'gen-storage/rebind': 'reclaim-policies',
};

export const isCoreGoal = (family: string, goal: string): boolean => Object.hasOwn(coreGoals, `${family}/${goal}`);

/**
 * The faults of incidents that kubernetes.io and ten public courses teach most often, for each competency of the
 * curriculum's troubleshooting domain. Every symptom has one. The counts behind this choice are model-labelled.
 */
export const coreFaults: readonly string[] = [
  'node-taint',
  'kubelet-stopped',
  'kubelet-client-ca',
  'kubelet-server-port',
  'disruption-budget',

  'image-tag',
  'container-command',
  'node-selector',
  'claim-access-mode',
  'secret-key',
  'readiness-port',
  'default-class',

  'scheduler-kubeconfig',
  'controller-manager-missing',
  'apiserver-flag',
  'apiserver-yaml',
  'apiserver-etcd-port',
  'etcd-key-path',

  'memory-limit',
  'requests-too-large',
  'disk-full',
  'metrics-server-tls',

  'role-verb',
  'kubelet-port-blocked',

  'service-selector',
  'ingress-denied',
  'service-target-port',
  'cni-config-missing',
  'kube-proxy-config',
  'coredns-stopped',
];

export const hasCoreFault = (faults: readonly string[]): boolean => faults.some((id) => coreFaults.includes(id));
