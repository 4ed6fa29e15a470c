// SIGINT and SIGTERM cancel an install or an upgrade. Helm has no such handler for rollback and uninstall.
import { interruptKey, type WaitResult } from '#lib/sim/index.ts';
import type { HelmCall, Program } from '../call.ts';

/**
 * Runs an operation so that a signal makes it fail with Go's "context canceled", and the release is recorded as failed.
 */
export function* cancelable(call: HelmCall, name: string, operation: Program<void>): Program<void> {
  for (let step = operation.next(); !step.done;) {
    const wait = step.value;
    const reply: WaitResult = yield wait.for === 'change' ? { ...wait, catches: ['INT', 'TERM'] } : wait;
    if (reply === interruptKey) {
      call.print(`Release ${name} has been cancelled.\n`);
      throw new Error('context canceled');
    }
    step = operation.next(reply);
  }
}
