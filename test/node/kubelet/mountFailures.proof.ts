// Tests volumes that cannot be mounted: the Pod waits and its Events give the reason.
import { expect, test } from 'vitest';
import { makeDirectory } from '#linux/host/index.ts';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

const pod = (name: string, volume: string, mount = '{name: v, mountPath: /v}', more = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${more}containers: [{name: c, image: nginx, volumeMounts: [${mount}]}], volumes: [{name: v, ${volume}}]}}\n---\n`;
const bound = (name: string, source: string): string => `
{apiVersion: v1, kind: PersistentVolume, metadata: {name: ${name}}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: none, ${source}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {accessModes: [ReadWriteOnce], storageClassName: none, volumeName: ${name}, resources: {requests: {storage: 1Gi}}}}
---
`;
const onNode = (name: string): string =>
  `nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [${name}]}]}]}}`;
const events = 'get events --field-selector type=Warning --no-headers -o custom-columns=R:.reason,M:.message';

test.each([
  [
    'csi: {driver: no.such.driver}',
    'kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name no.such.driver not found in the list of registered CSI drivers',
  ],
  [
    'gitRepo: {repository: "https://example.com/x"}',
    'git-repo volume plugin has been disabled; if necessary, it may be re-enabled by enabling the feature-gate `GitRepoVolumeDriver`',
  ],
  ['nfs: {server: files.example, path: /x}', 'mount failed: exit status 32...'],
])('%s', (volume, why) => {
  const { type, apply } = createKubectlTerminal();
  apply(pod('p', volume));
  expect(type('get pods --no-headers')).toMatch(/^p +0\/1 +ContainerCreating +0 +30s\n$/);
  expect(type('get events --field-selector reason=FailedMount --no-headers')).toMatch(
    new RegExp(`pod/p +MountVolume.SetUp failed for volume "v" : ${why.replace(/[.()]/g, '\\$&')}\n$`),
  );
});

test('a Pod starts only once its local volume path exists', () => {
  const { cluster, type, apply, pass } = createKubectlTerminal();
  apply(
    bound('disk', `local: {path: /mnt/disk}, ${onNode('node01')}`) +
      pod('p', 'persistentVolumeClaim: {claimName: disk}'),
  );
  expect(type(events)).toBe(
    'FailedMount   MountVolume.NewMounter initialization failed for volume "disk" : path "/mnt/disk" does not exist\n',
  );
  const node = cluster.state.hosts.find(({ name }) => name === 'node01');
  if (node) makeDirectory(node, '/mnt/disk');
  pass(60);
  expect(type('get pods --no-headers')).toMatch(/^p +1\/1 +Running/);
});

test("a Pod that sets nodeName cannot mount another node's volume or an unbound PVC", () => {
  const { type, apply } = createKubectlTerminal();
  apply(
    bound('disk', `local: {path: /mnt}, ${onNode('node01')}`) +
      pod('p', 'persistentVolumeClaim: {claimName: disk}', undefined, 'nodeName: node02, '),
  );
  apply(pod('q', 'persistentVolumeClaim: {claimName: none}', undefined, 'nodeName: node02, '));
  const unprocessed =
    'Unable to attach or mount volumes: unmounted volumes=[v], unattached volumes=[], failed to process volumes=[v]';
  expect(
    type(events),
  ).toBe(`FailedMount   MountVolume.NodeAffinity check failed for volume "disk" : no matching NodeSelectorTerms
FailedMount   ${unprocessed}: error processing PVC default/none: failed to fetch PVC from API server: persistentvolumeclaims "none" not found
`);
});

test('a Pod waits for a volume whose CSI driver is not installed', () => {
  const { type, apply, pass } = createKubectlTerminal();
  apply(
    bound('remote', 'csi: {driver: disks.example.com, volumeHandle: vol-1}') +
      pod('p', 'persistentVolumeClaim: {claimName: remote}'),
  );
  expect(type(events)).toBe('');
  pass(100);
  expect(type(events)).toBe(
    'FailedAttachVolume   AttachVolume.Attach failed for volume "remote" : timed out waiting for external-attacher of disks.example.com CSI driver to attach volume vol-1\n',
  );
  expect(type('get volumeattachments --no-headers')).toMatch(/^csi-\w{64} +disks.example.com +remote +node0\d +false/);
  type('delete pod p');
  pass(40);
  expect(type('get volumeattachments')).toBe('No resources found\n');
});

test('a missing subPath key becomes a directory that cannot be mounted over a file, nor a file over a directory', () => {
  const { type, apply } = createKubectlTerminal();
  const volume = 'configMap: {name: kube-root-ca.crt}';
  const once = 'restartPolicy: Never, ';
  apply(
    pod('file', volume, '{name: v, mountPath: /etc/nginx/nginx.conf, subPath: nope}', once) +
      pod('folder', volume, '{name: v, mountPath: /usr/share/nginx/html, subPath: ca.crt}', once) +
      pod('new', volume, '{name: v, mountPath: /etc/nginx/more, subPath: nope}', once),
  );
  expect(
    type('get pods --no-headers -o wide')
      .replace(/ {2,}/g, ' ')
      .replace(/ 30s.*/g, ''),
  ).toBe('file 0/1 StartError 0\nfolder 0/1 StartError 0\nnew 1/1 Running 0\n');
  expect(type('get pod file -o jsonpath={.status.containerStatuses[0].state.terminated.message}')).toMatch(
    /error mounting "(\/var\/lib\/kubelet\/pods\/[\w-]+\/volume-subpaths\/v\/c\/0)" to rootfs at "\/etc\/nginx\/nginx.conf": mount \1:\/etc\/nginx\/nginx.conf \(via \/proc\/self\/fd\/6\), flags: 0x5001: not a directory$/,
  );
});

test('evicts a Pod that exceeds a volume or container storage limit', () => {
  const { type, apply, pass } = createKubectlTerminal();
  const writer = (name: string, to: string, more = ''): string =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: c, image: busybox, command: [sh, -c, "sleep 20; dd if=/dev/zero of=${to} bs=1M count=20; sleep 1d"], ${more}volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, emptyDir: {sizeLimit: 15Mi}}]}}\n---\n`;
  apply(
    writer('volume', '/v/f') +
      writer('layer', '/f', 'resources: {limits: {ephemeral-storage: 10Mi}}, ') +
      writer('neither', '/f'),
  );
  pass(60);
  expect(
    type('get pods --no-headers -o custom-columns=N:.metadata.name,P:.status.phase,R:.status.reason,M:.status.message'),
  ).toBe(
    `layer     Failed    Evicted   Pod ephemeral local storage usage exceeds the total limit of containers 10Mi. 
neither   Running   <none>    <none>
volume    Failed    Evicted   Usage of EmptyDir volume "v" exceeds the limit "15Mi". 
`,
  );
});

test('a memory-backed volume cannot exceed its size limit', () => {
  const { type, apply } = createKubectlTerminal();
  apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: busybox, command: [sleep, 1d], volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, emptyDir: {medium: Memory, sizeLimit: 10Mi}}]}}',
  );
  expect(type('exec p -- dd if=/dev/zero of=/v/f bs=1M count=8')).toBe('8+0 records in\n8+0 records out\n');
  expect(type('exec p -- dd if=/dev/zero of=/v/g bs=1M count=8')).toBe(
    "dd: error writing '/v/g': No space left on device\n3+0 records in\n2+0 records out\ncommand terminated with exit code 1\n[1]\n",
  );
  expect(type("exec p -- sh -c 'echo x > /v/h'")).toMatch(/No space left on device\n/);
});

test('accepts names that match Object.prototype properties', () => {
  const { type, apply } = createKubectlTerminal();
  apply(`{apiVersion: v1, kind: ConfigMap, metadata: {name: empty}}
---
apiVersion: v1
kind: Pod
metadata: {name: constructor}
spec:
  containers: [{name: constructor, image: busybox, command: [sh, -c, 'echo kept > /v/toString; sleep 1d'], volumeMounts: [{name: constructor, mountPath: /v}]}]
  volumes: [{name: constructor, emptyDir: {sizeLimit: 1Mi}}]
---
apiVersion: v1
kind: Pod
metadata: {name: keyless}
spec: {containers: [{name: c, image: busybox, env: [{name: A, valueFrom: {configMapKeyRef: {name: empty, key: constructor}}}]}]}
`);
  expect(type('exec constructor -- grep -r . /v')).toBe('/v/toString:kept\n');
  expect(type('get pod keyless -o jsonpath={.status.containerStatuses[0].state.waiting.message}')).toBe(
    "couldn't find key constructor in ConfigMap default/empty",
  );
});
