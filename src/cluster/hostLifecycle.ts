// Host-level behavior: booting after a reboot, failing systemd units that cannot run, and restarting them.
import type { Component } from '#kubernetes/client/index.ts';
import { type Instant, seededInt } from '#lib/sim/index.ts';
import {
  findSpawnFailure,
  finishHostReboot,
  type HostState,
  isActive,
  listPendingRestarts,
  nodeNameOf,
  recordUnitExit,
  restartUnitIfDue,
  type UnitExit,
} from '#linux/host/index.ts';
import { findKubeletStartError, runKubeletStartup } from '#node/kubelet/index.ts';
import { hostKey } from '#node/kubelet/key.ts';
import { startContainerd } from '#node/runtime/index.ts';

export const hostProcessName = ({ name }: HostState): string => `machine/${name}`;

/** The time from shutdown until the first service starts after the boot, in milliseconds. */
export const rebootDuration = ({ name, facts }: HostState, seed: string): number =>
  20_000 + seededInt(10_000, seed, 'reboot', name, facts.bootID);

export const createHostComponent = (host: HostState): Component => ({
  name: hostProcessName(host),
  credential: { kind: 'none' },
  watches: [],
  start: () => Object.keys(host.units).filter((unit) => host.units[unit]?.active === 'activating'),
  reconcile(key, { now }) {
    // These keys exist only to make the clock stop at this time.
    if (key === etcdTimeoutKey || key === apiRetryKey) return undefined;
    if (key !== 'boot') return restartUnitIfDue(host, key, now);
    if (host.awayUntil !== undefined && host.awayUntil <= now) finishHostReboot(host, now);
    return undefined;
  },
});

/** Enqueues a key for a process, at the current time by default. */
export type EnqueueReconcile = (processName: string, key: string, at?: Instant) => void;

/** The key enqueued for the time at which a host's API server stops waiting for etcd at startup. */
export const etcdTimeoutKey = 'etcd';
/** The key enqueued for the time at which the clients that cannot use the API server retry. */
export const apiRetryKey = '@api-clients';

/** Has no effect unless the unit was started since the last check. */
function failUnitIfUnstartable(
  host: HostState,
  name: string,
  now: Instant,
  enqueue: EnqueueReconcile,
  start: (host: HostState, now: Instant) => UnitExit | undefined = () => undefined,
): void {
  const unit = host.units[name];
  if (!unit?.fresh || unit.active !== 'active') return;
  delete unit.fresh;
  const end = (host.runtime === 'hollow' ? undefined : findSpawnFailure(host, name)) ?? start(host, now);
  const at = end && recordUnitExit(host, name, now, end);
  if (at !== undefined) enqueue(hostProcessName(host), name, at);
}

/**
 * Fails newly started units that cannot run, before they can be observed as running. Calls `onRenamed` for a kubelet
 * that has started under another node name.
 */
export function failUnstartableUnits(
  hosts: readonly HostState[],
  now: Instant,
  enqueue: EnqueueReconcile,
  onRenamed: (host: HostState, previous: string) => void,
): void {
  for (const host of hosts) {
    if (host.runtime !== 'hollow') failUnitIfUnstartable(host, 'containerd', now, enqueue, startContainerd);
    for (const name in host.units)
      if (name !== 'kubelet' && host.units[name]?.fresh) failUnitIfUnstartable(host, name, now, enqueue);
    const nodeName = nodeNameOf(host);
    failUnitIfUnstartable(host, 'kubelet', now, enqueue, runKubeletStartup);
    if (nodeNameOf(host) !== nodeName) onRenamed(host, nodeName);
  }
}

/** Kubelets that connect through a load balancer lose or regain the API server when this list changes. */
export const runningBalancers = (hosts: readonly HostState[]): string[] =>
  hosts.filter((host) => isActive(host, 'haproxy')).map(({ name }) => `haproxy/${name}`);

/**
 * Returns the keys of Pods with container exits that the kubelet has not seen yet, such as containers stopped through
 * the runtime.
 */
const podsWithUnseenExits = ({ pods }: HostState): string[] =>
  Object.values(pods).flatMap(({ namespace, name, sandbox, containers }) =>
    !sandbox || Object.values(containers).some(({ run }) => run?.exit && !run.areWritesCopied)
      ? [`${namespace}/${name}`]
      : [],
  );

/** Returns the keys of Pods that wait for a back-off of a kubelet that has since been restarted. */
const podsWithStaleBackoffs = ({ pods, units }: HostState): string[] =>
  Object.values(pods).flatMap(({ namespace, name, kubeletStart, containers }) =>
    kubeletStart !== units.kubelet?.since &&
    Object.values(containers).some(({ waiting }) => waiting.reason === 'CrashLoopBackOff')
      ? [`${namespace}/${name}`]
      : [],
  );

/** Returns the work to enqueue after a change on a host: kubelet syncs and pending systemd restarts. */
export const reconcilesAfterHostChange = (
  host: HostState | undefined,
  podKeys: readonly string[] = [],
): [component: string, key: string, at?: Instant][] =>
  host === undefined
    ? []
    : [
        ...[hostKey, ...podKeys, ...podsWithUnseenExits(host), ...podsWithStaleBackoffs(host)].map(
          (key): [string, string] => [`kubelet/${host.name}`, key],
        ),
        ...listPendingRestarts(host).map(([unit, at]): [string, string, Instant] => [hostProcessName(host), unit, at]),
      ];

/** Returns the error that the named host's kubelet reports when started with these arguments. */
export function kubeletStartupError(
  hosts: readonly HostState[],
  name: string,
  args: readonly string[],
  now: Instant,
): string | undefined {
  const host = hosts.find((each) => each.name === name);
  return host && findKubeletStartError(host, args, now);
}

/** Caches a value derived from the hosts until any of their node names changes. */
export function memoizeByNodeNames<Value>(hosts: () => readonly HostState[], make: () => Value): () => Value {
  let kept: { names: readonly string[]; value: Value } | undefined;
  return () => {
    if (kept && hosts().every((host, i) => nodeNameOf(host) === kept?.names[i])) return kept.value;
    kept = { names: hosts().map(nodeNameOf), value: make() };
    return kept.value;
  };
}
