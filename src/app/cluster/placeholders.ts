// The sandbox's switch for placeholders, which the command line and the app share.
import { setPlaceholders } from '#cluster/placeholders.ts';
import { SessionError } from '#practice/session/index.ts';
import type { LabLease } from './index.ts';
import { withLease } from './lease.ts';

/** Returns whether placeholders are on afterward. Without `change`, it only reads the setting. */
export const switchPlaceholders = (lease: LabLease, change?: 'on' | 'off' | 'toggle'): boolean =>
  withLease(lease, () => {
    if (lease.isGuest)
      throw new SessionError(
        'Only the sandbox has placeholders, and a task is open. Run `cka-lab stop` to return to the sandbox.',
      );
    const { cluster } = lease;
    if (change) setPlaceholders(cluster, change === 'toggle' ? !cluster.state.hasPlaceholders : change === 'on');
    return cluster.state.hasPlaceholders === true;
  });
