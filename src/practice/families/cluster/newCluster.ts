// What the goals that start from blank hosts share: the preparation of a host, and the manifests of Pod networks.
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { kubernetesDocs } from '../docs.ts';
import type { TaskDraw } from '../draw.ts';
import { onHost } from '../scripts.ts';

const repository = 'https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/';
const keyring = '/etc/apt/keyrings/kubernetes-apt-keyring.gpg';

export const flannelUrl = 'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml';
export const flannelCidr = '10.244.0.0/16';

/** Overlaps neither the default Service CIDR nor the network of the hosts. */
export const drawPodCidr = (draw: TaskDraw): string => `10.${draw.int(16, 56)}.0.0/16`;

/** A setup step after which the host passes the preflight checks of kubeadm. */
export const prepareForKubeadm = (host: string): string =>
  onHost(
    host,
    [
      'swapoff -a && sed -i /swap/d /etc/fstab',
      'printf "overlay\\nbr_netfilter\\n" > /etc/modules-load.d/k8s.conf && modprobe -a overlay br_netfilter',
      'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system',
      `curl -fsSL ${repository}Release.key | gpg --dearmor -o ${keyring}`,
      `echo "deb [signed-by=${keyring}] ${repository} /" > /etc/apt/sources.list.d/kubernetes.list`,
      'apt-get update && apt-get install -y containerd kubelet kubeadm kubectl && apt-mark hold kubelet kubeadm kubectl',
    ].join(' && '),
  );

/** For a check of all nodes. */
export const nodesAreReady: CheckCondition = {
  that: 'size(objects) > 0 && objects.all(n, hasCondition(n, "Ready"))',
  expect: 'only Ready nodes',
  found: 'objects.map(n, n.metadata.name + " has " + describeCondition(n, "Ready"))',
};

export const dnsTarget = { resource: 'deployments.apps', namespace: 'kube-system', name: 'coredns' };

/** For a check that has `dnsTarget` as `dns`. */
export const dnsIsAvailable: CheckCondition = {
  that: 'rolloutComplete(dns)',
  expect: 'all CoreDNS replicas available',
  main: true,
};

export const createClusterDocs = (section: string) =>
  kubernetesDocs(
    'Creating a cluster with kubeadm',
    'setup/production-environment/tools/kubeadm/create-cluster-kubeadm',
    'create cluster kubeadm',
    section,
  );

export const flannelConfigTarget = { resource: 'configmaps', namespace: 'kube-flannel', name: 'kube-flannel-cfg' };

/** CEL for the end of a Found line, in a check that has `flannelConfigTarget` as `config`. */
export const describeFlannelNetwork =
  '(config == null ? "" : "; the Network in net-conf.json is " + config.data[?"net-conf.json"].orValue("").find("[0-9.]+/[0-9]+"))';
