// Converts a host's Pod sandboxes to CRI messages.
import { sortKeys } from '#lib/json.ts';
import { podLogDirectoryOf } from '#linux/host/index.ts';
import type { CriVerboseInfo, NamespaceMode, PodSandbox, PodSandboxMetadata, PodSandboxStatus } from './cri.ts';
import { type RuntimeSandbox, sandboxLabels, toNanoseconds } from './inventory.ts';

const metadataOf = ({ pod, sandbox }: RuntimeSandbox): PodSandboxMetadata => ({
  name: pod.name,
  uid: pod.uid,
  namespace: pod.namespace,
  attempt: sandbox.config?.attempt ?? 0,
});

export const toPodSandbox = (stored: RuntimeSandbox): PodSandbox => ({
  id: stored.sandbox.id,
  metadata: metadataOf(stored),
  state: stored.isReady ? 'SANDBOX_READY' : 'SANDBOX_NOTREADY',
  createdAt: toNanoseconds(stored.sandbox.readyAt),
  labels: sandboxLabels(stored),
  annotations: sortKeys(stored.sandbox.config?.annotations),
  runtimeHandler: '',
});

export function toPodSandboxStatus(stored: RuntimeSandbox): PodSandboxStatus {
  const { id, metadata, state, createdAt, ...rest } = toPodSandbox(stored);
  const { host = [] } = stored.sandbox.config ?? {};
  const mode = (name: (typeof host)[number], own: NamespaceMode): NamespaceMode => (host.includes(name) ? 'NODE' : own);
  return {
    id,
    metadata,
    state,
    createdAt,
    network: { ip: host.includes('network') || !stored.isReady ? '' : stored.sandbox.ip, additionalIps: [] },
    linux: {
      namespaces: {
        options: {
          network: mode('network', 'POD'),
          pid: mode('pid', 'CONTAINER'),
          ipc: mode('ipc', 'POD'),
          targetId: '',
          usernsOptions: null,
        },
      },
    },
    ...rest,
  };
}

export function sandboxInfo(stored: RuntimeSandbox, pid: number): CriVerboseInfo {
  const { sandbox, pod, isReady } = stored;
  const { labels, annotations, metadata } = toPodSandbox(stored);
  return {
    info: {
      pid,
      processStatus: isReady ? 'running' : 'deleted',
      netNamespaceClosed: !isReady,
      image: 'registry.k8s.io/pause:3.10.2',
      snapshotKey: sandbox.id,
      snapshotter: 'overlayfs',
      runtimeHandler: '',
      runtimeType: 'io.containerd.runc.v2',
      runtimeOptions: { binary_name: '', cgroup: '', systemd_cgroup: true },
      config: {
        metadata,
        hostname: pod.name,
        log_directory: podLogDirectoryOf(pod),
        dns_config: {},
        labels,
        annotations,
        linux: {
          cgroup_parent: sandbox.config?.cgroupParent ?? '',
          security_context: { namespace_options: { pid: 1 }, seccomp: {} },
        },
      },
    },
  };
}
