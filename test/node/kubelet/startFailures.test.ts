// Pods whose containers never start: commands that cannot be executed, and Pods that are deleted while they are
// Pending.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

const { type, apply, pass } = createKubectlTerminal();

const pod = (name: string, spec: string, metadata = ''): string =>
  `---\napiVersion: v1\nkind: Pod\nmetadata: {name: ${name}${metadata}}\nspec: {restartPolicy: Never, ${spec}}\n`;
const running = (command: string, mount = ''): string =>
  `containers: [{name: c, image: busybox, command: [${command}]${mount}}]`;
const shared = ', volumeMounts: [{name: v, mountPath: /v}]';
const prepared = (volume: string, script: string): string =>
  `volumes: [{name: v, ${volume}}], initContainers: [{name: i, image: busybox, command: [sh, -c, 'printf "#!/bin/sh\\necho ran\\n" > /v/run; ${script}']${shared}}], ${running('/v/run', shared)}`;
const held = ', finalizers: [example.com/hold]';

apply(
  [
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: script}\ndata: {run: "#!/bin/sh\\necho ran\\n"}\n',
    pod('data', running('/etc/passwd')),
    pod('directory', running('/tmp')),
    pod(
      'config',
      `volumes: [{name: v, configMap: {name: script}}], containers: [{name: c, image: busybox, workingDir: /v, command: [./run]${shared}}]`,
    ),
    pod('config-x', `volumes: [{name: v, configMap: {name: script, defaultMode: 493}}], ${running('/v/run', shared)}`),
    pod('written', prepared('emptyDir: {}', 'true')),
    pod('written-x', prepared('emptyDir: {}', 'chmod +x /v/run')),
    pod('host', prepared('hostPath: {path: /srv/a, type: DirectoryOrCreate}', 'true')),
    pod('host-x', prepared('hostPath: {path: /srv/b, type: DirectoryOrCreate}', 'chmod +x /v/run')),
    pod('no-image', 'containers: [{name: c, image: "no-such/image:1"}]', held),
    pod('no-volume', `volumes: [{name: v, secret: {secretName: missing}}], ${running('date', shared)}`, held),
    pod('no-init', `initContainers: [{name: i, image: busybox, command: [sleep, "999"]}], ${running('date')}`, held),
  ].join(''),
);

const stateOf = (name: string, field: string): string =>
  type(`get pod ${name} -o jsonpath={.status.containerStatuses[0].state.${field}}`);

test.each([
  ['data', 'exec: "/etc/passwd": permission denied'],
  ['directory', 'exec: "/tmp": is a directory'],
  ['config', 'exec: "./run": permission denied'],
  ['written', 'exec: "/v/run": permission denied'],
  ['host', 'exec: "/v/run": permission denied'],
])('Pod %s gets a StartError', (name, problem) => {
  expect([stateOf(name, 'terminated.reason'), stateOf(name, 'terminated.exitCode')]).toEqual(['StartError', '128']);
  expect(stateOf(name, 'terminated.message').split('unable to start container process: ')[1]).toBe(problem);
});

test.each(['config-x', 'written-x', 'host-x'])('Pod %s runs its executable script', (name) => {
  expect(type(`logs ${name} -c c`)).toBe('ran\n');
});

test.each([
  ['no-image', 'ContainerStatusUnknown'],
  ['no-volume', 'ContainerStatusUnknown'],
  ['no-init', ''],
])('the Pending Pod %s fails when it is deleted', (name, reason) => {
  expect(type(`get pod ${name} -o jsonpath={.status.phase}`)).toBe('Pending');
  type(`delete pod ${name} --wait=false`);
  pass(40);
  expect([type(`get pod ${name} -o jsonpath={.status.phase}`), stateOf(name, 'terminated.reason')]).toEqual([
    'Failed',
    reason,
  ]);
});
