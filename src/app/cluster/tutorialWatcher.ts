// Watches the user's cluster during a tutorial and checks it against the current step.
import type { Session } from '#practice/session/index.ts';
import { ClusterPoller } from './clusterPoller.ts';
import type { LabLease } from './index.ts';
import { withLease } from './lease.ts';

/** A cluster that is stuck does not change, so a step that waits is also checked at this interval, in milliseconds. */
const waitCheckInterval = 5000;

export class TutorialWatcher {
  /** True as long as the tutorial is on the screen. */
  isOpen = true;
  private readonly poller: ClusterPoller;
  private readonly timer: NodeJS.Timeout;

  /** `onChange` is called when the step is completed or its unmet requirement changes. */
  constructor(
    private readonly lease: LabLease,
    private readonly session: Pick<Session, 'tutorial'>,
    private readonly onChange: () => void,
  ) {
    lease.isInTutorial = true;
    this.poller = new ClusterPoller(lease);
    this.poller.watch(() => this.recheck());
    this.timer = setInterval(() => {
      if (session.tutorial.isWaiting) this.recheck();
    }, waitCheckInterval).unref();
    this.recheck();
  }

  /**
   * Rechecks the step. Cluster changes trigger this automatically; call it after a command line to detect changes on a
   * host.
   */
  recheck(): void {
    // Another window may have started a lab or an exam, in which case the current cluster is not the user's sandbox.
    if (this.lease.isGuest && !this.session.tutorial.isOnOwnCluster) return;
    if (withLease(this.lease, () => this.session.tutorial.recheck(this.lease.cluster))) this.onChange();
  }

  /** Advances the cluster clock ahead of real time. */
  skip(seconds: number): void {
    withLease(this.lease, () => this.lease.skip(seconds * 1000));
    this.recheck();
  }

  close(): void {
    this.isOpen = false;
    this.lease.isInTutorial = false;
    clearInterval(this.timer);
    this.poller.close();
  }
}
