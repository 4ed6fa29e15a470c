// Keeps the dashboard's view of the cluster up to date while it is open.
import { errorMessage } from '#lib/errors.ts';
import { type ClusterOverview, ClusterOverviewReader, createApiGetter } from '#practice/live/dashboard/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { ClusterPoller } from './clusterPoller.ts';
import type { LabLease } from './index.ts';
import { withLease } from './lease.ts';

/**
 * The interval between metrics reads, one node at a time; metrics-server itself scrapes kubelets every 15 seconds. The
 * second, shorter interval applies until every node has been read once.
 */
const metricsInterval = 5000;
const initialMetricsInterval = 200;

const administrator = { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] } as const;

export class Dashboard {
  overview: ClusterOverview | undefined;
  /** The reason that the last refresh failed. */
  error: string | undefined;
  private readonly observer = new ClusterOverviewReader();
  private readonly poller: ClusterPoller;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly lease: LabLease,
    private readonly changed: () => void,
  ) {
    this.poller = new ClusterPoller(lease);
    this.poller.watch(() => this.refresh());
    this.refresh();
    this.measureIn(initialMetricsInterval);
  }

  /** The current cluster time. */
  get now(): number {
    return this.lease.due();
  }

  private measureIn(milliseconds: number): void {
    this.timer = setTimeout(() => {
      this.refresh(true);
      this.measureIn(this.observer.hasMeasured ? metricsInterval : initialMetricsInterval);
    }, milliseconds).unref();
  }

  private refresh(measures = false): void {
    try {
      this.error = withLease(this.lease, () => this.read(measures));
    } catch (error) {
      this.error = errorMessage(error);
    }
    this.changed();
  }

  /** Refreshes the overview. Returns the reason if that is not possible. */
  private read(measures: boolean): string | undefined {
    const { transport } = this.lease.cluster;
    if (!transport) return 'the API server is not responding';
    const get = createApiGetter(transport, administrator);
    if (measures) this.observer.measure(get);
    this.overview = this.observer.read(get);
    return undefined;
  }

  /** Returns the output of `kubectl describe`. */
  describe(args: readonly string[]): string {
    const { stdout, stderr } = withLease(this.lease, () =>
      createLabWorld(this.lease.cluster).kubectl(['describe', ...args], {}),
    );
    return stdout + stderr;
  }

  close(): void {
    clearTimeout(this.timer);
    this.poller.close();
  }
}
