// Tests changing the image of a container in an existing Pod.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

const { type, pass } = createKubectlTerminal();

const summary = (pod: string): string =>
  type(
    `get pod ${pod} -o jsonpath={.status.containerStatuses[0].image},{.status.containerStatuses[0].restartCount},{.status.containerStatuses[0].ready},{.status.containerStatuses[0].state.waiting.reason}`,
  );

test.each(['Always', 'Never'])('restarts a running container with the restart policy %s', (policy) => {
  const pod = policy.toLowerCase();
  type(`run ${pod} --image=nginx:1.27 --restart=${policy}`);
  pass(20);
  type(`set image pod ${pod} ${pod}=nginx:1.28`);
  pass(20);
  expect(summary(pod)).toBe('docker.io/library/nginx:1.28,1,true,');
  expect(type(`get events --field-selector involvedObject.name=${pod},reason=Killing -o jsonpath={..message}`)).toBe(
    `Container ${pod} definition changed, will be restarted`,
  );
});

test('stops the container for an image that does not exist, and ends the back-off when it is corrected', () => {
  type('run typo --image=nginx:1.27');
  pass(20);
  type('set image pod typo typo=ngnix:1.27');
  pass(400);
  expect(summary('typo')).toBe('docker.io/library/nginx:1.27,0,false,ImagePullBackOff');
  type('set image pod typo typo=nginx:1.27');
  pass(3);
  expect(summary('typo')).toBe('docker.io/library/nginx:1.27,1,true,');
});

test('does not run a completed container again', () => {
  type('run once --image=busybox:1.36 --restart=Never -- true');
  pass(20);
  type('set image pod once once=busybox:1.37');
  pass(20);
  expect(summary('once')).toBe('docker.io/library/busybox:1.36,0,false,');
});
