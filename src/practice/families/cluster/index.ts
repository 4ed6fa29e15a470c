// The family `gen-cluster`: install, configure and maintain a cluster and its hosts.
import type { TaskFamily } from '../family.ts';
import { certificatesGoal } from './certificates.ts';
import { installCniGoal } from './cni.ts';
import { controlPlaneNodesGoal } from './controlPlaneNodes.ts';
import { installCsiGoal } from './csi.ts';
import { drainGoal } from './drain.ts';
import { backupGoal } from './etcd.ts';
import { restoreGoal } from './etcdRestore.ts';
import { prepareHostGoal } from './host.ts';
import { initGoal } from './init.ts';
import { joinWorkerGoal } from './join.ts';
import { kubeconfigGoal } from './kubeconfig.ts';
import { settingsGoal } from './settings.ts';
import { staticPodGoal } from './staticPod.ts';
import { upgradeGoal } from './upgrade.ts';

export const clusterFamily: TaskFamily = {
  id: 'gen-cluster',
  title: 'Cluster installation and maintenance',
  domain: 'cluster-architecture',
  skills: [
    'certificates',
    'cluster-upgrade',
    'etcd-backup',
    'extension-interfaces',
    'high-availability',
    'host-preparation',
    'kubeadm',
    'kubelet',
    'kubeconfig',
    'node-maintenance',
    'static-pods',
    'storage-classes',
  ],
  checksOfSkills: {
    'cluster-upgrade': ['configuration', 'kubelet', 'packages', 'components'],
    'node-maintenance': ['drained'],
    kubeadm: ['joined', 'ready', 'mark', 'settings', 'kubeconfig', 'schedulable', 'worker', 'node', 'host'],
    'high-availability': ['joined', 'old-member', 'members'],
    'host-preparation': ['joined', 'persistent', 'kernel*', 'swap*', 'packages', 'containerd'],
    'extension-interfaces': [
      'containerd',
      'cri-dockerd*',
      'plugin',
      'network',
      'nodes',
      'traffic',
      'requirement',
      'driver',
    ],
    'storage-classes': ['class*', 'rollout', 'default'],
    'static-pods': ['directories'],
  },
  goals: [
    upgradeGoal,
    joinWorkerGoal,
    controlPlaneNodesGoal,
    drainGoal,
    backupGoal,
    restoreGoal,
    certificatesGoal,
    kubeconfigGoal,
    settingsGoal,
    staticPodGoal,
    prepareHostGoal,
    initGoal,
    installCniGoal,
    installCsiGoal,
  ],
};
