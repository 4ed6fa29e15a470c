// Tests that servers without enough memory or a writable directory exit with their real error messages.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from './clusterSession.ts';

const { type, apply } = createKubectlTerminal();
const pod = (name: string, container: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {restartPolicy: Never, containers: [{name: a, ${container}}]}}\n---\n`;
const limit = (memory: string): string => `resources: {limits: {memory: ${memory}}}`;
const password = 'env: [{name: MYSQL_ROOT_PASSWORD, value: x}]';

apply(
  [
    pod('enough', `image: mysql, ${password}, ${limit('512Mi')}`),
    pod('little', `image: mysql, ${password}, ${limit('64Mi')}`),
    // Without a container that has no limit, the sandbox would be killed first.
    pod('nothing', `image: nginx, ${limit('2Mi')}}, {name: b, image: busybox`),
    pod('read-only', 'image: httpd, securityContext: {readOnlyRootFilesystem: true}'),
    pod('somebody', 'image: httpd, securityContext: {runAsUser: 1000}'),
  ].join(''),
);

test.each([
  ['enough', 'Running', ''],
  ['little', 'OOMKilled', '137'],
  ['nothing', 'StartError', '128'],
  ['read-only', 'Error', '1'],
  ['somebody', 'Error', '1'],
])('%s: %s %s', (name, status, code) => {
  expect(type(`get pod ${name} --no-headers`).split(/ +/)[2]).toBe(status);
  expect(type(`get pod ${name} -o jsonpath={.status.containerStatuses[0].state.terminated.exitCode}`)).toBe(code);
});

test('reports the error that each server exits with', () => {
  expect(type('get pod nothing -o jsonpath={.status.containerStatuses[0].state.terminated.message}')).toMatch(
    /unable to start container process: container init was OOM-killed \(memory limit too low\?\)$/,
  );
  expect(type('logs read-only')).toMatch(
    /\(30\)Read-only file system: AH00099: could not create \/usr\/local\/apache2\/logs\/httpd.pid\n/,
  );
  expect(type('logs somebody')).toMatch(/\(13\)Permission denied: AH00099: /);
});
