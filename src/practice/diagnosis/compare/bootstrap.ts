// Finds the mistakes in `kubeadm init` and `kubeadm join` that only a reset of the host can repair.
import type { ClusterState } from '#cluster/index.ts';
import { fileAt, type HostState } from '#linux/host/index.ts';
import { candidateHome } from '../../runner/userFiles.ts';
import { hadFile } from '../files.ts';
import type { DiagnosedTask } from '../types.ts';
import type { BootstrapDifference } from './difference.ts';
import { indexObjects } from './objects.ts';

const kubeletConfig = '/etc/kubernetes/kubelet.conf';

const readFile = (host: HostState, path: string): string | undefined => fileAt(host, `/etc/kubernetes/${path}`)?.text;

/** Where `kubeadm init` writes the flags that cannot be changed later. */
const initFlags = [
  { flag: '--pod-network-cidr', file: 'manifests/kube-controller-manager.yaml', pattern: /--cluster-cidr=(\S+)/ },
  { flag: '--service-cidr', file: 'manifests/kube-apiserver.yaml', pattern: /--service-cluster-ip-range=(\S+)/ },
  { flag: '--control-plane-endpoint', file: 'admin.conf', pattern: /server: https:\/\/([a-z][^\s:]*)/ },
] as const;

/** Returns `worker`, `separate`, or the flag of `kubeadm init` that lacked the task's value. */
function findMistake(
  { lab, start }: DiagnosedTask,
  mine: HostState,
  reference: HostState,
): BootstrapDifference['mistake'] | undefined {
  const [own, wanted] = [mine, reference].map((host) => readFile(host, 'pki/ca.crt'));
  if (!wanted) return undefined;
  if (start.hosts.some((host) => readFile(host, 'pki/ca.crt') === wanted)) {
    if (readFile(mine, 'admin.conf')) return own && own !== wanted ? 'separate' : undefined;
    return readFile(reference, 'manifests/kube-apiserver.yaml') ? 'worker' : undefined;
  }
  return initFlags.find(({ file, pattern }) => {
    const [value, needed] = [mine, reference].map((host) => pattern.exec(readFile(host, file) ?? '')?.[1]);
    return readFile(mine, file) && needed && needed !== value && lab.task.includes(needed);
  })?.flag;
}

export function compareBootstrap(
  task: DiagnosedTask,
  mine: HostState,
  reference: HostState,
): BootstrapDifference | undefined {
  const host = mine.name;
  const isNew = fileAt(mine, kubeletConfig) && !hadFile(task, host, kubeletConfig);
  const mistake = isNew ? findMistake(task, mine, reference) : undefined;
  if (mistake === undefined) return undefined;
  return { type: 'bootstrap', host, subject: kubeletConfig, mistake };
}

/** `kubeadm reset` leaves the Node object, which prevents another join, and a kubeconfig for the old cluster. */
export function listResetCommands(state: ClusterState, { host: name, mistake }: BootstrapDifference): string[] {
  const host = state.hosts.find((each) => each.name === name);
  const hasNode = mistake === 'worker' && indexObjects(state).has(`Node//${name}`);
  const hasKubeconfig = mistake !== 'worker' && host && fileAt(host, `${candidateHome}/.kube/config`);
  return [
    `ssh ${name} sudo kubeadm reset -f`,
    ...(hasNode ? [`kubectl delete node ${name}`] : []),
    ...(hasKubeconfig ? [`ssh ${name} rm -f .kube/config`] : []),
  ];
}
