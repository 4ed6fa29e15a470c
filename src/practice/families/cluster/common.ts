// Commands and checks that several goals of the family use.
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { expectThat, type TaskCheck } from '../checks.ts';

export const workerNodes = ['node01', 'node02'] as const;

export const kubernetesPackages = ['kubeadm', 'kubelet', 'kubectl'];

export const etcdctl =
  'etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key';

/** The files of a control plane node that contain a certificate that kubeadm manages. */
export const certificateFiles = [
  ...[
    'ca',
    'apiserver',
    'apiserver-kubelet-client',
    'apiserver-etcd-client',
    'front-proxy-ca',
    'front-proxy-client',
  ].map((name) => `pki/${name}.crt`),
  ...['ca', 'server', 'peer', 'healthcheck-client'].map((name) => `pki/etcd/${name}.crt`),
  ...['admin', 'super-admin', 'scheduler', 'controller-manager'].map((name) => `${name}.conf`),
].map((file) => `/etc/kubernetes/${file}`);

export const isReady: CheckCondition = expectThat(
  'object.status.conditions.exists(c, c.type == "Ready" && c.status == "True")',
  'a Ready node',
  'the node is not Ready',
);

export const isSchedulable: CheckCondition = expectThat(
  '!isCordoned(object)',
  'a node that is not cordoned',
  'the node is cordoned (spec.unschedulable is true)',
);

/** Reads the lines of a file in a `host` check. A missing file has none. */
export const linesOf = (path: string): string => `host.files[?"${path}"].?lines.orValue([])`;

/** Describes the content of an answer file in a `host` check. */
export const describeFile = (path: string): string =>
  `"${path}" in host.files ? (${linesOf(path)} + ["the file is empty"])[0] + (size(${linesOf(path)}) > 1 ? " (and more lines)" : "") : "the file does not exist"`;

export function createPackagesCheck(host: string, version: string): TaskCheck {
  const packages = JSON.stringify(kubernetesPackages);
  return {
    id: 'packages',
    kind: 'host',
    title: 'The packages have the required version and are held',
    why: 'Without a hold, a routine system upgrade changes the Kubernetes packages without running kubeadm.',
    weight: 25,
    host,
    conditions: [
      {
        that: `${packages}.all(p, host.packages[?p].?version.orValue("").startsWith("${version}-"))`,
        expect: `kubeadm, kubelet and kubectl ${version}`,
        found: `${packages}.map(p, p + " " + host.packages[?p].?version.orValue("is not installed"))`,
      },
      {
        that: `${packages}.all(p, host.packages[?p].?held.orValue(false))`,
        expect: 'all three packages on hold',
        found: `${packages}.filter(p, !host.packages[?p].?held.orValue(false)).map(p, p + " is not held")`,
      },
    ],
  };
}
