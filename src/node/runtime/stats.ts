// Converts the resource usage of containers and Pods to CRI stats.
import { sortKeys } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { ContainerStats, CpuUsage, MemoryUsage, PodSandboxStats } from './cri.ts';
import {
  attemptOf,
  containerLabels,
  createdAt,
  type RuntimeContainer,
  type RuntimeSandbox,
  toNanoseconds,
} from './inventory.ts';
import { toPodSandbox } from './sandboxes.ts';

/** CPU in nanocores and memory in bytes. */
export interface ContainerResourceUsage {
  cpu: number;
  memory: number;
}

const value = (amount: number): { value: string } => ({ value: String(Math.round(amount)) });

const cpuUsage = ({ cpu }: ContainerResourceUsage, since: Instant, now: Instant): CpuUsage => ({
  timestamp: toNanoseconds(now),
  usageCoreNanoSeconds: value((cpu * (now - since)) / 1000),
  usageNanoCores: value(cpu),
  psi: null,
});

const memoryUsage = ({ memory }: ContainerResourceUsage, now: Instant): MemoryUsage => ({
  timestamp: toNanoseconds(now),
  workingSetBytes: value(memory),
  availableBytes: value(0),
  usageBytes: value(memory * 1.06),
  rssBytes: value(memory * 0.82),
  pageFaults: value(memory / 4096),
  majorPageFaults: value(0),
  psi: null,
});

export const containerStats = (
  stored: RuntimeContainer,
  use: ContainerResourceUsage,
  now: Instant,
): ContainerStats => ({
  attributes: {
    id: stored.run.id,
    metadata: { name: stored.name, attempt: attemptOf(stored) },
    labels: containerLabels(stored),
    annotations: sortKeys(stored.run.config?.annotations),
  },
  cpu: cpuUsage(use, createdAt(stored.run), now),
  memory: memoryUsage(use, now),
  writableLayer: {
    timestamp: toNanoseconds(now),
    fsId: { mountpoint: '/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs' },
    usedBytes: value(36_864),
    inodesUsed: value(13),
  },
  swap: { timestamp: toNanoseconds(now), swapAvailableBytes: value(0), swapUsageBytes: value(0) },
  io: null,
});

export function podSandboxStats(
  stored: RuntimeSandbox,
  containers: readonly { stored: RuntimeContainer; use: ContainerResourceUsage }[],
  now: Instant,
): PodSandboxStats {
  const { id, metadata, labels, annotations } = toPodSandbox(stored);
  // The initial memory value accounts for the sandbox's pause process.
  const whole = containers.reduce((sum, { use }) => ({ cpu: sum.cpu + use.cpu, memory: sum.memory + use.memory }), {
    cpu: 0,
    memory: 229_376,
  });
  return {
    attributes: { id, metadata, labels, annotations },
    linux: {
      cpu: cpuUsage(whole, stored.sandbox.readyAt, now),
      memory: memoryUsage(whole, now),
      network: null,
      process: { timestamp: toNanoseconds(now), processCount: value(containers.length + 1) },
      containers: containers.map((each) => containerStats(each.stored, each.use, now)),
      io: null,
    },
    windows: null,
  };
}
