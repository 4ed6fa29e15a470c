// Tests a user-installed CSI driver: it is registered on a node while it runs, and it respects its declared capacity.
// The CSI lab's proof covers the rest.
import { expect, it } from 'vitest';
import { readSources } from '#app/content/scenarioDirectory.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { TerminalDriver } from '../../../terminalUser.ts';

const driver = new TerminalDriver(initialClusterState('standard'));
const texts = Object.fromEntries(readSources('labs/cluster-architecture/ca-csi-driver-install/files', ''));
const storageClass = `
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: vault-fast}
provisioner: vault.csi.example.com
parameters: {kind: gold}
---
`;
const claim = (name: string, size: string): string => `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${name}}
spec: {storageClassName: vault-fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: ${size}}}}
---`;

async function after(seconds: number, line: string): Promise<string> {
  const screen = await driver.session([line]);
  driver.cluster.advance(driver.cluster.now + seconds * 1000);
  return screen;
}

it('registers on the nodes of its Pods and provisions volumes while capacity remains', async () => {
  driver.cluster.state.base.files['/home/candidate/all.yaml'] = {
    text: [
      ...Object.entries(texts).flatMap(([path, text]) => (path.startsWith('csi/') ? [text] : [])),
      storageClass,
      claim('small', '2Gi'),
      claim('large', '30Gi'),
    ].join('\n---\n'),
    mode: 0o644,
    owner: 'candidate',
  };
  await after(60, 'kubectl apply -f all.yaml');
  const drivers = "kubectl get csinode --no-headers -o custom-columns='N:.metadata.name,D:.spec.drivers[*].name'";
  expect(await after(0, drivers)).toMatch(
    /controlplane +<none>\nnode01 +vault.csi.example.com\nnode02 +vault.csi.example.com\n/,
  );
  expect(await after(0, 'kubectl get pvc')).toMatch(/large +Pending .*\nsmall +Bound /);
  expect(await after(0, 'kubectl describe pvc large')).toContain(
    'failed to provision volume with StorageClass "vault-fast": rpc error: code = ResourceExhausted desc = requested capacity 32212254720 exceeds remaining capacity for "gold", ',
  );
  await after(40, 'kubectl delete pvc small');
  expect(await after(0, 'kubectl get pv')).toContain('No resources found');
  await after(60, 'kubectl delete daemonset vault-csi -n vault-csi');
  expect(await after(0, drivers)).not.toContain('vault');
});
