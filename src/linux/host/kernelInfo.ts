// The system information that a host's kernel reports. Containers see the same values.
import type { Instant } from '#lib/sim/index.ts';
import { kernelBuild } from './disk/index.ts';
import { getMemoryStats, type HostMemoryStats, systemMemoryBytes } from './memory.ts';
import { processesOf } from './processes.ts';
import { type ContainerUsageLookup, getProcessUsage } from './processUsage.ts';
import type { HostState } from './state.ts';

export interface KernelInfo {
  /** The release and version, as printed by `uname`. */
  release: string;
  version: string;
  bootedAt: Instant;
  /** The number of CPU cores available to processes. */
  cores: number;
  readonly memory: HostMemoryStats;
  /** The current CPU usage, in cores. */
  busy(): number;
  /** The load averages over 1, 5 and 15 minutes. */
  load(): readonly [number, number, number];
}

/** The figure of `kubectl top node`, by which the kubelet evicts Pods. */
const measureUsedMemory = ({ pods }: HostState, measured: ContainerUsageLookup): number =>
  Object.values(pods)
    .flatMap(({ containers }) => Object.values(containers))
    .reduce((sum, { run }) => sum + ((run && measured(run.id)?.memory) ?? 0), systemMemoryBytes);

export function getKernelInfo(host: HostState, now: Instant, measured?: ContainerUsageLookup): KernelInfo {
  const busy = (): number =>
    processesOf(host, now).reduce((sum, process) => sum + getProcessUsage(host.name, process, measured).share, 0);
  return {
    release: host.facts.kernelVersion,
    version: kernelBuild,
    bootedAt: host.bootedAt,
    cores: Math.max(1, Number(host.facts.cpu)),
    get memory() {
      return getMemoryStats(host, measured && measureUsedMemory(host, measured));
    },
    busy,
    load() {
      const load = 0.02 + busy();
      return [load, load * 0.9, load * 0.8];
    },
  };
}
