// Tests the renewal of certificates that expire while a cluster sleeps.
import { expect, it } from 'vitest';
import { User } from '../damage/user.ts';

it.each(['base', 'controlplane'])('kubectl works on %s after 400 days', (host) => {
  const user = new User();
  user.cluster.sleep(user.cluster.now + 400 * 24 * 3600_000);
  expect(user.output('kubectl get namespace default -o name', host)).toBe('namespace/default\n');
});
