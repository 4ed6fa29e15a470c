// The clusters that Killercoda scenarios expect: every node accepts ordinary Pods, root can connect from one node to
// another with ssh, and there is no metrics-server.
import { kubeadm } from './kubeadm.ts';
import type { ClusterProfile } from './profile.ts';
import { standard } from './standard.ts';

const withNodes = (count: number): ClusterProfile => ({
  ...standard,
  nodes: standard.nodes.slice(0, count).map((node) => (node.controlPlane ? { ...node, isUntainted: true } : node)),
  addons: standard.addons.filter((addon) => addon !== 'metrics-server'),
  rootKey: kubeadm.rootKey,
});

export const playground1 = withNodes(1);
export const playground2 = withNodes(2);
