import { expect, it } from 'vitest';
import { waitForNodeMonitor } from '#practice/runner/nodeMonitor.ts';
import { User } from '../../damage/user.ts';

it('waits only until a Node shows that its kubelet has stopped', () => {
  const user = new User();
  const measureWait = (): number => {
    const { now } = user.cluster;
    waitForNodeMonitor(user.cluster);
    return user.cluster.now - now;
  };
  expect(measureWait()).toBe(0);

  user.succeed('systemctl stop kubelet', 'node01');
  expect(measureWait()).toBeLessThan(60_000);
  expect(user.output('kubectl get node node01 --no-headers').split(/ +/)[1]).toBe('NotReady');
});
