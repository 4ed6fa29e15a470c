// Builds the OCI runtime spec that runc receives for a container, limited to the fields that users inspect.

import { defaultContainerCapabilities } from './capabilities.ts';
import { attemptOf, type RuntimeContainer } from './inventory.ts';

/** The ID, tag and digest of a container's image. */
export interface ImageNames {
  id: string;
  tag: string;
  digest: string;
}

const capabilities = defaultContainerCapabilities.map((name) => `CAP_${name}`);

const kernelMounts = [
  { destination: '/proc', type: 'proc', source: 'proc', options: ['nosuid', 'noexec', 'nodev'] },
  {
    destination: '/dev',
    type: 'tmpfs',
    source: 'tmpfs',
    options: ['nosuid', 'strictatime', 'mode=755', 'size=65536k'],
  },
  {
    destination: '/dev/pts',
    type: 'devpts',
    source: 'devpts',
    options: ['nosuid', 'noexec', 'newinstance', 'ptmxmode=0666', 'mode=0620', 'gid=5'],
  },
  { destination: '/dev/mqueue', type: 'mqueue', source: 'mqueue', options: ['nosuid', 'noexec', 'nodev'] },
  { destination: '/sys', type: 'sysfs', source: 'sysfs', options: ['nosuid', 'noexec', 'nodev', 'ro'] },
  {
    destination: '/sys/fs/cgroup',
    type: 'cgroup',
    source: 'cgroup',
    options: ['nosuid', 'noexec', 'nodev', 'relatime', 'ro'],
  },
];

/** A container joins its sandbox's namespaces, except those that the Pod shares with the host. */
function namespacesOf({ sandbox }: RuntimeContainer, pid: number): object[] {
  const shared = sandbox.config?.host ?? [];
  const inSandbox = (type: string): object => ({ type, path: `/proc/${pid}/ns/${type === 'network' ? 'net' : type}` });
  return [
    ...(shared.includes('pid') ? [] : [{ type: 'pid' }]),
    ...(shared.includes('ipc') ? [] : [inSandbox('ipc')]),
    inSandbox('uts'),
    { type: 'mount' },
    ...(shared.includes('network') ? [] : [inSandbox('network')]),
    { type: 'cgroup' },
  ];
}

export function buildRuntimeSpec(stored: RuntimeContainer, image: ImageNames, pid: number): object {
  const { run, pod, sandbox, name } = stored;
  const { cpuShares = 2, cpuQuota = 0, memory = 0, oomScoreAdj = 0 } = run.config?.resources ?? {};
  const slice = (sandbox.config?.cgroupParent ?? '').split('/').at(-1);
  return {
    ociVersion: '1.2.1',
    process: {
      user: { uid: run.user ?? 0, gid: 0, additionalGids: [0] },
      args: run.argv,
      env: Object.entries(run.env).map(([key, value]) => `${key}=${value}`),
      cwd: '/',
      capabilities: { bounding: capabilities, effective: capabilities, permitted: capabilities },
      oomScoreAdj,
    },
    root: { path: 'rootfs' },
    mounts: [
      ...kernelMounts,
      ...(run.config?.mounts ?? []).map(({ containerPath, hostPath, readonly }) => ({
        destination: containerPath,
        type: 'bind',
        source: hostPath,
        options: ['rbind', 'rprivate', readonly ? 'ro' : 'rw'],
      })),
    ],
    annotations: {
      'io.kubernetes.cri.container-name': name,
      'io.kubernetes.cri.container-type': 'container',
      'io.kubernetes.cri.image-name': image.tag,
      'io.kubernetes.cri.sandbox-id': sandbox.id,
      'io.kubernetes.cri.sandbox-name': pod.name,
      'io.kubernetes.cri.sandbox-namespace': pod.namespace,
      'io.kubernetes.cri.sandbox-uid': pod.uid,
      ...(attemptOf(stored) ? { 'io.kubernetes.cri.container-attempt': String(attemptOf(stored)) } : {}),
    },
    linux: {
      resources: {
        memory: memory ? { limit: memory, swap: memory } : {},
        cpu: { shares: cpuShares, ...(cpuQuota ? { quota: cpuQuota } : {}), period: 100_000 },
      },
      cgroupsPath: `${slice}:cri-containerd:${run.id}`,
      namespaces: namespacesOf(stored, pid),
    },
  };
}
