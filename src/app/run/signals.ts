// Drives a command that handles SIGINT or SIGTERM, such as helm upgrade. Node runs signal handlers only while nothing
// blocks.
import { setTimeout as sleep } from 'node:timers/promises';
import { type ChangeWait, interruptKey, type WaitResult } from '#lib/sim/index.ts';
import type { LabLease } from '../cluster/index.ts';
import { performWait } from './drive.ts';

/** The longest time between a signal and its delivery. */
const slice = 250;

export class SignalCatcher {
  private isSignaled = false;
  private names: readonly NodeJS.Signals[] = [];
  private readonly handler = (): void => {
    this.isSignaled = true;
  };

  /**
   * Waits for a short while. Returning early is harmless: a program that waits for a change checks its condition again.
   */
  async waitBriefly(wait: ChangeWait, lease: LabLease): Promise<WaitResult> {
    if (this.names.length === 0) {
      this.names = (wait.catches ?? []).map((name) => `SIG${name}` as NodeJS.Signals);
      for (const name of this.names) process.on(name, this.handler);
    }
    performWait(
      { for: 'change', until: Math.min(wait.until ?? Number.POSITIVE_INFINITY, lease.cluster.now + slice) },
      lease,
    );
    await sleep(1);
    if (!this.isSignaled) return undefined;
    this.close();
    return interruptKey;
  }

  /** Restores the default action: the next signal terminates the process. */
  close(): void {
    for (const name of this.names) process.off(name, this.handler);
    this.names = [];
    this.isSignaled = false;
  }
}
