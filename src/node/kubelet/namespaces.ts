// The Linux PID and network namespaces that a container shares with its Pod or its host.
import type { Container, EphemeralContainer } from '#kubernetes/apis/types.ts';
import {
  type ContainerRun,
  type HostProcess,
  linksOf,
  podLinksOf,
  podRoutesOf,
  processesOf,
  readPodCapture,
  routesOf,
  uidOf,
} from '#linux/host/index.ts';
import type { ContainerStartContext, SharedProcess } from '../containers/index.ts';
import type { PodSyncContext } from './podSyncContext.ts';

/** The container's view of the network: the Pod's network namespace, or the host's with hostNetwork. */
function networkOf(
  { host, record, spec, now }: PodSyncContext,
  run: ContainerRun,
  before: number,
): Pick<ContainerStartContext, 'links' | 'routes' | 'sockets' | 'wire'> {
  const ip = record.sandbox?.ip ?? '';
  if (!spec.hostNetwork)
    return {
      links: () => podLinksOf(host, ip),
      routes: () => podRoutesOf(host, ip),
      wire: { until: now, heard: () => readPodCapture(host, ip, now) },
    };
  // A socket's owner is shown only if that process is visible in the container.
  const seenAs = (pid: number): { pid?: number } =>
    spec.hostPID ? { pid } : pid === run.pid ? { pid: before + 1 } : {};
  return {
    links: () => linksOf(host),
    routes: () => routesOf(host, []),
    wire: { until: now, heard: () => readPodCapture(host, host.facts.address, now) },
    sockets: () =>
      processesOf(host, now).flatMap(({ pid, sockets }) => sockets.map((socket) => ({ ...socket, ...seenAs(pid) }))),
  };
}

/** The other processes that a container can see, and `base`, the offset between host PIDs and PIDs in its namespace. */
function visibleProcesses(
  { host, spec, record, now }: PodSyncContext,
  container: EphemeralContainer,
): { others: readonly HostProcess[]; base: number } | undefined {
  const target = container.targetContainerName;
  if (!spec.hostPID && !spec.shareProcessNamespace && target === undefined) return undefined;
  const others = processesOf(host, now).filter((each) => each.pod !== record.uid || each.container !== container.name);
  if (spec.hostPID) return { others, base: 0 };
  const inPod = others.filter(({ pod, comm }) => pod === record.uid && comm !== 'containerd-shim');
  // An ephemeral container with a target sees the processes of the target container.
  const seen = spec.shareProcessNamespace ? inPod : inPod.filter((each) => each.container === target);
  return { others: seen, base: (seen[0]?.pid ?? 1) - 1 };
}

export function sharedNamespacesOf(
  sync: PodSyncContext,
  container: Container,
  run: ContainerRun,
  inspectContainer: (name: string) => ContainerStartContext | undefined,
): Pick<
  ContainerStartContext,
  'companions' | 'containerOfProcess' | 'before' | 'links' | 'routes' | 'sockets' | 'wire'
> {
  const { host } = sync;
  const shared = visibleProcesses(sync, container);
  if (!shared) return networkOf(sync, run, 0);

  const { others, base } = shared;
  const before = Math.max(0, (run.pid ?? base + 1) - base - 1);
  const companions = (): SharedProcess[] =>
    others.map(({ pid, ppid, argv, user, since, container: name }) => ({
      pid: pid - base,
      ppid: Math.max(0, ppid - base),
      argv,
      user: Number(uidOf(host, user)),
      since,
      // Signals can reach the other containers of the same Pod.
      ...(name !== undefined && !sync.spec.hostPID ? { outside: pid } : {}),
    }));
  const containerOfProcess = (pid: number): ContainerStartContext | undefined => {
    const name = others.find((each) => each.pid === pid + base && each.pod === sync.record.uid)?.container;
    return name === undefined ? undefined : inspectContainer(name);
  };
  return { before, companions, containerOfProcess, ...networkOf(sync, run, before) };
}
