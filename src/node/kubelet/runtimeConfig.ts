// Builds the CRI PodSandboxConfig and ContainerConfig that the kubelet passes to the runtime.
import { createHash } from 'node:crypto';
import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { qosClass } from '#kubernetes/apis/core/pod/index.ts';
import type { Container, Volume } from '#kubernetes/apis/types.ts';
import {
  type ContainerConfig,
  type ContainerRun,
  type ContainerSlot,
  listDirectory,
  podLogDirectoryOf,
  type SandboxConfig,
} from '#linux/host/index.ts';
import { isSystemCritical, type PodSyncContext } from './podSyncContext.ts';
import { hostDirectory, isReadOnlyMount, toPathPrefix } from './volumePaths.ts';

/** The systemd slice that contains all of the Pod's processes. */
function cgroupParent({ spec, record }: PodSyncContext): string {
  const quality = qosClass(spec).toLowerCase();
  const outer = quality === 'guaranteed' ? 'kubepods' : `kubepods-${quality}`;
  return `/kubepods.slice/${quality === 'guaranteed' ? '' : `${outer}.slice/`}${outer}-pod${record.uid.replaceAll('-', '_')}.slice`;
}

export function buildSandboxConfig(sync: PodSyncContext): SandboxConfig {
  const { pod, spec, record } = sync;
  const { labels, annotations } = pod.metadata;
  const host = [
    ...(spec.hostNetwork ? (['network'] as const) : []),
    ...(spec.hostPID ? (['pid'] as const) : []),
    ...(spec.hostIPC ? (['ipc'] as const) : []),
  ];
  return {
    attempt: record.stopped ? (record.stopped.config?.attempt ?? 0) + 1 : 0,
    ...(labels ? { labels } : {}),
    ...(annotations ? { annotations } : {}),
    cgroupParent: cgroupParent(sync),
    ...(host.length ? { host } : {}),
  };
}

const containerPrefix = 'io.kubernetes.container.';

function annotationsOf({ pod, spec }: PodSyncContext, container: Container, attempt: number): Record<string, string> {
  const preStop = container.lifecycle?.preStop;
  const grace = pod.metadata.deletionGracePeriodSeconds;
  return {
    [`${containerPrefix}hash`]: createHash('md5').update(JSON.stringify(container)).digest('hex').slice(0, 8),
    ...(container.ports?.length ? { [`${containerPrefix}ports`]: JSON.stringify(container.ports) } : {}),
    ...(preStop ? { [`${containerPrefix}preStopHandler`]: JSON.stringify(preStop) } : {}),
    [`${containerPrefix}restartCount`]: String(attempt),
    [`${containerPrefix}terminationMessagePath`]: container.terminationMessagePath ?? '/dev/termination-log',
    [`${containerPrefix}terminationMessagePolicy`]: container.terminationMessagePolicy ?? 'File',
    ...(grace === undefined ? {} : { 'io.kubernetes.pod.deletionGracePeriod': String(grace) }),
    'io.kubernetes.pod.terminationGracePeriod': String(spec.terminationGracePeriodSeconds ?? 30),
  };
}

/** Maps each volume source field to its plugin's directory name on the host. */
const plugins: Readonly<Record<string, string>> = {
  configMap: 'configmap',
  csi: 'csi',
  downwardAPI: 'downward-api',
  emptyDir: 'empty-dir',
  ephemeral: 'csi',
  nfs: 'nfs',
  persistentVolumeClaim: 'csi',
  projected: 'projected',
  secret: 'secret',
};

function mountsOf(sync: PodSyncContext, container: Container): ContainerConfig['mounts'] {
  const directory = `/var/lib/kubelet/pods/${sync.record.uid}`;
  const volumes: Volume[] = sync.spec.volumes ?? [];
  const own = (container.volumeMounts ?? []).flatMap((mount, index) => {
    const volume = volumes.find(({ name }) => name === mount.name);
    if (!volume || volume.image) return [];
    const plugin = Object.keys(plugins).find((field) => volume[field as keyof Volume] !== undefined);
    const whole =
      hostDirectory(sync, volume) ?? `${directory}/volumes/kubernetes.io~${plugins[plugin ?? 'csi']}/${volume.name}`;
    const isPart = Boolean(mount.subPath || mount.subPathExpr);
    const hostPath = isPart ? `${directory}/volume-subpaths/${volume.name}/${container.name}/${index}` : whole || '/';
    return [
      {
        containerPath: toPathPrefix(mount.mountPath) || '/',
        hostPath,
        ...(isReadOnlyMount(mount, volume) ? { readonly: true as const } : {}),
      },
    ];
  });
  const hosts = own.some(({ containerPath }) => containerPath === '/etc/hosts')
    ? []
    : [{ containerPath: '/etc/hosts', hostPath: `${directory}/etc-hosts` }];
  const mark = createHash('md5').update(`${directory}${container.name}`).digest('hex').slice(0, 8);
  return [
    ...own,
    ...hosts,
    {
      containerPath: container.terminationMessagePath ?? '/dev/termination-log',
      hostPath: `${directory}/containers/${container.name}/${mark}`,
    },
  ];
}

const whole = (quantity: string | undefined, unit: bigint): number =>
  quantity === undefined ? 0 : Number(parseQuantity(quantity).nanos / unit);
const millicores = (quantity: string | undefined): number => whole(quantity, 1_000_000n);
const bytesIn = (quantity: string | undefined): number => whole(quantity, 1_000_000_000n);

/** The oom_score_adj value: the higher it is, the sooner the kernel kills the container when memory is low. */
function oomScore({ spec, host }: PodSyncContext, container: Container): number {
  const quality = qosClass(spec);
  if (quality === 'Guaranteed' || isSystemCritical(spec)) return -997;
  if (quality === 'BestEffort') return 1000;
  const share = Math.floor((1000 * bytesIn(container.resources?.requests?.memory)) / bytesIn(host.facts.memory));
  return Math.min(Math.max(1000 - share, 3), 999);
}

/** A container without its own limit for a resource gets the Pod-level limit. */
export const effectiveLimits = ({ spec }: PodSyncContext, { resources }: Container): Record<string, string> => ({
  ...spec.resources?.limits,
  ...resources?.limits,
});

export function resourcesOf(sync: PodSyncContext, container: Container): ContainerConfig['resources'] {
  const requests = container.resources?.requests ?? {};
  const limits = effectiveLimits(sync, container);
  const cpu = millicores(requests.cpu ?? limits.cpu);
  return {
    cpuShares: Math.min(Math.max(Math.floor((cpu * 1024) / 1000), 2), 262_144),
    cpuQuota: limits.cpu === undefined ? 0 : Math.max(millicores(limits.cpu) * 100, 1000),
    memory: bytesIn(limits.memory),
    oomScoreAdj: oomScore(sync, container),
  };
}

/**
 * The next attempt number: one more than that of the newest container in the runtime or, if there is none, of the
 * newest log file.
 */
export function nextAttempt({ host, record }: PodSyncContext, container: Container, slot: ContainerSlot): number {
  const known = [slot.run, slot.last].find((run): run is ContainerRun => run !== undefined && !run.removed);
  if (known) return (known.config?.attempt ?? slot.restarts) + 1;
  const logs = listDirectory(host, `${podLogDirectoryOf(record)}/${container.name}`) ?? [];
  return Math.max(-1, ...logs.flatMap((name) => (/^\d+\.log/.test(name) ? [Number.parseInt(name, 10)] : []))) + 1;
}

export const buildContainerConfig = (sync: PodSyncContext, container: Container, attempt: number): ContainerConfig => ({
  attempt,
  annotations: annotationsOf(sync, container, attempt),
  mounts: mountsOf(sync, container),
  resources: resourcesOf(sync, container),
});
