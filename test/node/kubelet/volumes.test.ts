// Tests which mounted ConfigMap files are updated when the ConfigMap changes.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

const { type, pass, apply } = createKubectlTerminal();

const configMaps = (text: string): string => `
apiVersion: v1
kind: ConfigMap
metadata: {name: loose}
data: {text: ${text}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: frozen}
immutable: true
data: {text: ${text}}
`;

apply(`${configMaps('old')}
---
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  containers:
    - name: c
      image: busybox
      command: [sleep, 1d]
      volumeMounts:
        - {name: loose, mountPath: /whole}
        - {name: loose, mountPath: /part/text, subPath: text}
        - {name: frozen, mountPath: /frozen}
  volumes:
    - {name: loose, configMap: {name: loose}}
    - {name: frozen, configMap: {name: frozen}}
`);
pass(10);

const readFiles = 'exec reader -- grep . /whole/text /part/text /frozen/text';

test('a ConfigMap change reaches running and new Pods according to their mounts', () => {
  // Updates a mounted directory, but not subPath mounts or immutable ConfigMaps.
  expect(type(readFiles)).toBe('/whole/text:old\n/part/text:old\n/frozen/text:old\n');
  type('delete configmap loose frozen');
  apply(configMaps('new'));
  pass(120);
  expect(type(readFiles)).toBe('/whole/text:new\n/part/text:old\n/frozen/text:old\n');

  // Updates on the next Pod sync: after about a minute, or when the Pod changes.
  const text = (): string => type('exec reader -- cat /whole/text');
  const patch = (to: string): string => type(`patch configmap loose -p {"data":{"text":"${to}"}}`);
  patch('newer');
  expect(text()).toBe('new');
  pass(90);
  expect(text()).toBe('newer');
  patch('newest');
  expect(text()).toBe('newer');
  type('annotate pod reader now=please');
  expect(text()).toBe('newest');
  type('delete configmap loose');
  pass(90);
  expect(text()).toBe('newest');
  apply(configMaps('new'));

  // A new Pod sees the current data in every mount.
  type('delete pod reader --now');
  apply(`
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  containers:
    - {name: c, image: busybox, command: [sleep, 1d], volumeMounts: [{name: loose, mountPath: /part/text, subPath: text}, {name: frozen, mountPath: /frozen}]}
  volumes:
    - {name: loose, configMap: {name: loose}}
    - {name: frozen, configMap: {name: frozen}}
`);
  pass(10);
  expect(type('exec reader -- grep . /part/text /frozen/text')).toBe('/part/text:new\n/frozen/text:new\n');
});

const site = (text: string): string => `
apiVersion: v1
kind: ConfigMap
metadata: {name: site}
data:
  default.conf: |
    server { listen 80; location / { return 200 "${text}"; } }
`;

test('nginx keeps its old configuration until it is reloaded', () => {
  apply(`${site('old')}
---
apiVersion: v1
kind: Pod
metadata: {name: server}
spec:
  containers: [{name: c, image: nginx, volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]}]
  volumes: [{name: site, configMap: {name: site}}]
`);
  apply(site('new'));
  pass(120);
  expect(type('exec server -- grep -o new /etc/nginx/conf.d/default.conf')).toBe('new\n');
  expect(type('exec server -- curl -s localhost')).toBe('old');
  type('exec server -- nginx -s reload');
  expect(type('exec server -- curl -s localhost')).toBe('new');
});

test("volume directories have the mode of their volume type and propagate the Pod's fsGroup", () => {
  const volumes =
    'volumes: [{name: c, configMap: {name: site}}, {name: s, projected: {sources: [{configMap: {name: site}}]}}, {name: e, emptyDir: {}}, {name: h, hostPath: {path: /srv/h, type: DirectoryOrCreate}}]';
  const mounted =
    'volumeMounts: [{name: c, mountPath: /v/c}, {name: s, mountPath: /v/s}, {name: e, mountPath: /v/e}, {name: h, mountPath: /v/h}]';
  const pod = (name: string, context: string): string =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {securityContext: {${context}}, containers: [{name: a, image: busybox, command: [sleep, 1d], ${mounted}}], ${volumes}}}`;
  apply(`${site('x')}---\n${pod('plain', '')}\n---\n${pod('grouped', 'runAsUser: 1000, fsGroup: 2000')}\n`);
  const listed = (name: string): string =>
    type(`exec ${name} -- ls -l /v`)
      .replaceAll(/ +\w{3} +\d+ \d\d:\d\d/g, '')
      .replaceAll(/ +/g, ' ');
  expect(listed('plain')).toBe(
    'total 12\ndrwxrwxrwx 3 root root 4096 c\ndrwxrwxrwx 2 root root 4096 e\ndrwxr-xr-x 2 root root 4096 h\ndrwxrwxrwt 3 root root 100 s\n',
  );
  expect(listed('grouped')).toBe(
    'total 12\ndrwxrwsrwx 3 root 2000 4096 c\ndrwxrwsrwx 2 root 2000 4096 e\ndrwxr-xr-x 2 root root 4096 h\ndrwxrwsrwt 3 root 2000 100 s\n',
  );
  expect(type('exec grouped -- touch /v/e/x /v/h/x')).toBe(
    'touch: /v/h/x: Permission denied\ncommand terminated with exit code 1\n[1]\n',
  );
});
