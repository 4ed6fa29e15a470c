// Tests PersistentVolumeClaims and PersistentVolumes through kubectl.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';

const { cluster, type, pass, apply } = createKubectlTerminal();

const claim = (name: string, spec: string): string => `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${name}}
spec: {resources: {requests: {storage: 1Gi}}, ${spec}}
---
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec: {containers: [{name: a, image: nginx}], volumes: [{name: v, persistentVolumeClaim: {claimName: ${name}}}]}
`;

test.each([
  [
    'rwx',
    'accessModes: [ReadWriteMany]',
    'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes',
  ],
  ['chosen', 'accessModes: [ReadWriteOnce], selector: {matchLabels: {a: b}}', 'claim.Spec.Selector is not supported'],
])('the local path provisioner rejects claims that a node-local directory cannot satisfy: %s', (name, spec, why) => {
  apply(claim(name, spec));
  expect(type(`get pvc,pod ${name} -o jsonpath={.items[*].status.phase}`)).toBe('Pending Pending');
  expect(type(`events --for pvc/${name} --types=Warning --no-headers`)).toMatch(
    new RegExp(
      ` ProvisioningFailed +PersistentVolumeClaim/${name} +failed to provision volume with StorageClass "[a-z-]+": ${why.replace(/[()+.]/g, '\\$&')}\n`,
    ),
  );
});

test('the local path provisioner fails with Immediate binding, because no node is selected', () => {
  apply(`
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: at-once}
provisioner: rancher.io/local-path
${claim('early', 'storageClassName: at-once, accessModes: [ReadWriteOnce]').replace('\n', '---\n')}`);
  expect(type('get pvc early -o jsonpath={.status.phase}')).toBe('Pending');
  expect(type('events --for pvc/early --types=Warning --no-headers')).toContain(
    'failed to provision volume with StorageClass "at-once": configuration error, no node was specified\n',
  );
});

test("an ephemeral volume's claim is created and deleted with its Pod", () => {
  apply(`
apiVersion: v1
kind: Pod
metadata: {name: e}
spec:
  containers: [{name: a, image: nginx, volumeMounts: [{name: s, mountPath: /s}]}]
  volumes: [{name: s, ephemeral: {volumeClaimTemplate: {metadata: {labels: {a: b}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]
`);
  expect(type('get pvc -l a=b -o jsonpath={.items[*].metadata.name}/{.items[*].status.phase}')).toBe('e-s/Bound');
  expect(type('get pod e -o jsonpath={.status.phase}')).toBe('Running');
  type('delete pod e');
  pass(5);
  expect(type('get pvc e-s')).toBe('Error from server (NotFound): persistentvolumeclaims "e-s" not found\n[1]\n');
});

test('a volume with the Recycle policy is scrubbed by a Pod and becomes available again', () => {
  apply(`
apiVersion: v1
kind: PersistentVolume
metadata: {name: round}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Recycle, storageClassName: again, hostPath: {path: /srv/round, type: DirectoryOrCreate}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: first}
spec: {accessModes: [ReadWriteOnce], storageClassName: again, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: writer}
spec:
  nodeName: node01
  restartPolicy: Never
  containers: [{name: a, image: busybox, command: [sh, -c, 'mkdir /v/d; echo x > /v/d/y'], volumeMounts: [{name: v, mountPath: /v}]}]
  volumes: [{name: v, persistentVolumeClaim: {claimName: first}}]
`);
  const files = (): string[] =>
    Object.keys(cluster.state.hosts.find(({ name }) => name === 'node01')?.files ?? {}).filter((path) =>
      path.startsWith('/srv/round/'),
    );
  expect(files()).toContain('/srv/round/d/y');
  type('cordon node02');
  type('delete pod writer');
  type('delete pvc first');
  pass(30);
  type('uncordon node02');
  expect(type('get pv round -o jsonpath={.status.phase}{.spec.claimRef}')).toBe('Available');
  expect(type('events --for pv/round --no-headers')).toMatch(
    /Normal +VolumeRecycled +PersistentVolume\/round +Volume recycled\n/,
  );
  expect(files()).toEqual([]);
});

test('an expanded claim waits for an external resizer', () => {
  apply(`
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: grows}
provisioner: rancher.io/local-path
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
---${claim('larger', 'accessModes: [ReadWriteOnce], storageClassName: grows')}`);
  type('patch pvc larger -p {"spec":{"resources":{"requests":{"storage":"2Gi"}}}}');
  expect(type('events --for pvc/larger --no-headers')).toMatch(
    /Normal +ExternalExpanding +PersistentVolumeClaim\/larger +waiting for an external controller to expand this PVC\n/,
  );
});

test('a block volume cannot be used as a directory', () => {
  apply(`
apiVersion: v1
kind: PersistentVolume
metadata: {name: raw}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], volumeMode: Block, storageClassName: raw, hostPath: {path: /dev/loop0}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: raw}
spec: {accessModes: [ReadWriteOnce], volumeMode: Block, storageClassName: raw, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: mounts}
spec: {containers: [{name: a, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, persistentVolumeClaim: {claimName: raw}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: device}
spec: {containers: [{name: a, image: nginx, volumeDevices: [{name: v, devicePath: /dev/xvda}]}], volumes: [{name: v, persistentVolumeClaim: {claimName: raw}}]}
`);
  expect(type('get pod mounts --no-headers')).toMatch(/^mounts +0\/1 +ContainerCreating /);
  expect(type('events --for pod/mounts --no-headers')).toMatch(
    /FailedMount .*: volume v has volumeMode Block, but is specified in volumeMounts\n/,
  );
  expect(type('exec device -- ls /dev/xvda')).toBe('/dev/xvda\n');
});

test.each([
  ['late', 20, 'Bound Pending'],
  ['fast', 0, 'Lost Bound'],
])('a volume whose claimRef is removed is bound to only one PVC: the second is %s', (name, seconds, phases) => {
  const spec = 'accessModes: [ReadWriteOnce], storageClassName: manual';
  const createClaim = (suffix: string) =>
    apply(`
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${name}-${suffix}}
spec: {${spec}, volumeName: ${name}, resources: {requests: {storage: 1Gi}}}
`);
  apply(`
apiVersion: v1
kind: PersistentVolume
metadata: {name: ${name}}
spec: {${spec}, capacity: {storage: 1Gi}, hostPath: {path: /srv/${name}}}
`);
  createClaim('a');
  pass(1);
  type(`patch pv ${name} -p {"spec":{"claimRef":null}}`);
  pass(seconds);
  createClaim('b');
  pass(20);
  expect(type(`get pvc ${name}-a ${name}-b -o jsonpath={.items[*].status.phase}`)).toBe(phases);
});
