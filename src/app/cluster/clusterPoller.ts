// Watches the cluster while other processes use it. Holds the lock only long enough to read changes.
import { readObservations } from '#cluster/observations.ts';
import { observeTraffic } from '#cluster/trafficLog.ts';
import type { Cluster, HostCommandLine, RequestTrace } from '#practice/live/trace/index.ts';
import { runScriptOnHost } from '#practice/runner/scripts/run.ts';
import { catchUpIfDue, catchUpQuietly } from './background.ts';
import type { LabLease } from './index.ts';
import { withLease } from './lease.ts';

/** The polling interval, in milliseconds. */
const pollInterval = 100;

const pollsPerSecond = 10;

interface ObservedState {
  cluster: Cluster;
  revision: number;
  programs: string;
  /** The most recently captured network exchange. */
  lastFlow: unknown;
  lastRequest: unknown;
  observations: unknown;
}

export function readLastRequest(lease: LabLease): RequestTrace | undefined {
  if (lease.isStale()) catchUpQuietly(lease);
  return lease.isStale() ? undefined : lease.cluster.state.lastRequest;
}

export class ClusterPoller {
  private seen: ObservedState | undefined;
  private timer: NodeJS.Timeout | undefined;
  /** Whether to capture network traffic as well. */
  listens = false;
  private pollCount = 0;

  constructor(private readonly lease: LabLease) {}

  /** The cluster as of the last poll. */
  get cluster(): Cluster {
    return this.lease.cluster;
  }

  /** Starts polling and calls `changed` on each change. */
  watch(changed: () => void): void {
    this.close();
    withLease(this.lease, () => {});
    this.poll();
    this.timer = setInterval(() => {
      if (this.poll()) changed();
    }, pollInterval).unref();
  }

  close(): void {
    clearInterval(this.timer);
    this.timer = undefined;
  }

  /** Polls once. Returns whether anything changed. */
  private poll(): boolean {
    if (this.lease.isStale()) catchUpQuietly(this.lease);
    else catchUpIfDue(this.lease);
    if (this.listens && this.pollCount++ % pollsPerSecond === 0) this.listen();

    const { cluster, seen } = this;
    const { etcd, programs, trafficLog, lastRequest } = cluster.state;
    const now = {
      cluster,
      revision: etcd.revision,
      programs,
      lastFlow: trafficLog?.flows.at(-1),
      lastRequest,
      observations: readObservations(cluster.state),
    };
    const isNew = !seen || Object.entries(now).some(([name, value]) => seen[name as keyof ObservedState] !== value);
    if (isNew) this.seen = now;
    return isNew;
  }

  /** Captures traffic and runs the programs in containers up to the current time. */
  private listen(): void {
    withLease(this.lease, () => {
      observeTraffic(this.cluster.state);
      this.cluster.catchUp();
    });
  }

  /** Runs command lines as root on their hosts. Returns the stderr of the first one that fails. */
  type(lines: readonly HostCommandLine[]): string | undefined {
    return withLease(this.lease, () => {
      for (const { host, line } of lines) {
        const { status, stderr } = runScriptOnHost(this.cluster, host, line);
        if (status !== 0) return stderr.trim();
      }
      return undefined;
    });
  }
}
