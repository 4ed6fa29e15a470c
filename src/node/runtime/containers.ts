// Converts a host's containers to CRI messages.
import { sortKeys } from '#lib/json.ts';
import { logPathOf } from '#linux/host/index.ts';
import type {
  ContainerMetadata,
  CriContainer,
  CriContainerStatus,
  CriMount,
  CriVerboseInfo,
  ImageSpec,
  LinuxContainerResources,
} from './cri.ts';
import { attemptOf, containerLabels, createdAt, type RuntimeContainer, toNanoseconds } from './inventory.ts';
import { buildRuntimeSpec, type ImageNames } from './spec.ts';

const spec = (image: string, userSpecifiedImage = ''): ImageSpec => ({
  image,
  annotations: {},
  userSpecifiedImage,
  runtimeHandler: '',
  imageRef: '',
});
const metadataOf = (stored: RuntimeContainer): ContainerMetadata => ({ name: stored.name, attempt: attemptOf(stored) });

export const toContainer = (stored: RuntimeContainer, image: ImageNames): CriContainer => ({
  id: stored.run.id,
  podSandboxId: stored.sandbox.id,
  metadata: metadataOf(stored),
  image: spec(image.id, image.tag),
  imageRef: image.id,
  state: stored.state,
  createdAt: toNanoseconds(createdAt(stored.run) || stored.sandbox.readyAt),
  labels: containerLabels(stored),
  annotations: sortKeys(stored.run.config?.annotations),
  imageId: '',
});

const mountsOf = ({ run }: RuntimeContainer): CriMount[] =>
  (run.config?.mounts ?? []).map(({ containerPath, hostPath, readonly = false }) => ({
    containerPath,
    hostPath,
    readonly,
    selinuxRelabel: false,
    propagation: 'PROPAGATION_PRIVATE',
    uidMappings: [],
    gidMappings: [],
    recursiveReadOnly: false,
    image: null,
    imageSubPath: '',
  }));

function resourcesOf({ run }: RuntimeContainer): LinuxContainerResources {
  const { cpuShares = 2, cpuQuota = 0, memory = 0, oomScoreAdj = 0 } = run.config?.resources ?? {};
  return {
    cpuPeriod: '100000',
    cpuQuota: String(cpuQuota),
    cpuShares: String(cpuShares),
    memoryLimitInBytes: String(memory),
    oomScoreAdj: String(oomScoreAdj),
    cpusetCpus: '',
    cpusetMems: '',
    hugepageLimits: [],
    unified: { 'memory.oom.group': '1', 'memory.swap.max': '0' },
    memorySwapLimitInBytes: String(memory),
  };
}

const logPath = (stored: RuntimeContainer): string =>
  stored.run.log ?? logPathOf(stored.pod, stored.name, attemptOf(stored));

export function toContainerStatus(stored: RuntimeContainer, image: ImageNames): CriContainerStatus {
  const { run, state } = stored;
  const exit = state === 'CONTAINER_EXITED' ? run.exit : undefined;
  return {
    id: run.id,
    metadata: metadataOf(stored),
    state,
    createdAt: toNanoseconds(createdAt(run) || stored.sandbox.readyAt),
    startedAt: toNanoseconds(run.startedAt),
    finishedAt: toNanoseconds(exit?.at ?? 0),
    exitCode: exit?.code ?? 0,
    image: spec(image.tag),
    imageRef: image.digest,
    reason: exit?.reason ?? '',
    message: exit?.reason === 'StartError' ? (exit.message ?? '') : '',
    labels: containerLabels(stored),
    annotations: sortKeys(run.config?.annotations),
    mounts: mountsOf(stored),
    logPath: logPath(stored),
    resources: { linux: resourcesOf(stored), windows: null },
    imageId: '',
    user: { linux: { uid: String(run.user ?? 0), gid: '0', supplementalGroups: ['0'] } },
    stopSignal: 'RUNTIME_DEFAULT',
  };
}

/** The verbose info of a container's status: containerd's configuration and the spec passed to runc. */
export function containerInfo(stored: RuntimeContainer, image: ImageNames, pid: number): CriVerboseInfo {
  const { run, sandbox, name } = stored;
  return {
    info: {
      sandboxID: sandbox.id,
      pid,
      removing: false,
      snapshotKey: run.id,
      snapshotter: 'overlayfs',
      runtimeType: 'io.containerd.runc.v2',
      runtimeOptions: { binary_name: '', cgroup: '', systemd_cgroup: true },
      config: {
        metadata: { name, ...(attemptOf(stored) ? { attempt: attemptOf(stored) } : {}) },
        image: { image: image.id, user_specified_image: image.tag },
        command: run.argv,
        envs: Object.entries(run.env).map(([key, value]) => ({ key, value })),
        mounts: (run.config?.mounts ?? []).map(({ containerPath, hostPath, readonly }) => ({
          container_path: containerPath,
          host_path: hostPath,
          ...(readonly ? { readonly } : {}),
        })),
        labels: containerLabels(stored),
        annotations: sortKeys(run.config?.annotations),
        log_path: logPath(stored).split('/').slice(-2).join('/'),
        linux: { resources: run.config?.resources ?? {} },
      },
      runtimeSpec: buildRuntimeSpec(stored, image, pid),
    },
  };
}
