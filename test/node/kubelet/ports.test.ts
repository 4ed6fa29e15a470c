// Tests port conflicts: containers in a Pod share its address, so the first to bind a port owns it.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

test('a second server on a port does not start until the first is gone', () => {
  const { type, pass, apply } = createKubectlTerminal();
  apply(`
apiVersion: v1
kind: Pod
metadata: {name: both}
spec: {containers: [{name: one, image: nginx}, {name: two, image: nginx}, {name: three, image: nginxinc/nginx-unprivileged}]}
`);
  pass(20);
  expect(type('get pod both -o jsonpath={.status.containerStatuses[*].ready}')).toBe('true true false');
  expect(type('logs both -c two --tail=1')).toBe('nginx: [emerg] still could not bind()\n');
  expect(type('exec both -c three -- curl -so /dev/null localhost:8080')).toBe('');
});

const pod = (name: string, spec: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {restartPolicy: Never, ${spec}}}\n---\n`;
const statusOf = (screen: string): string[] => screen.split('\n').flatMap((line) => line.split(/ +/)[2] ?? []);

test('hostNetwork Pods share ports with each other and with host processes', () => {
  const { type, apply } = createKubectlTerminal();
  apply(pod('one', 'nodeName: node01, hostNetwork: true, containers: [{name: a, image: redis}]'));
  apply(
    pod('two', 'nodeName: node01, hostNetwork: true, containers: [{name: a, image: redis}]') +
      pod('elsewhere', 'nodeName: node02, hostNetwork: true, containers: [{name: a, image: redis}]'),
  );
  expect(statusOf(type('get pods one two elsewhere --no-headers'))).toEqual(['Running', 'Error', 'Running']);
  expect(type('logs two --tail=1')).toMatch(/ # Failed listening on port 6379 \(tcp\), aborting.\n$/);
});
