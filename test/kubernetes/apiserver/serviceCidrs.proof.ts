// Cluster IPs: their allocation from ServiceCIDRs, their IPAddress objects, and the deletion of a range.
import { expect, it } from 'vitest';
import { reconcileBootstrapObjects } from '#cluster/bootstrap.ts';
import { Cluster } from '#cluster/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../../initialClusters.ts';

const createCluster = (): Cluster => new Cluster(settledClusterState('solo', '2026-03-02T10:00:00Z'));

async function run(cluster: Cluster, script: string): Promise<string> {
  return (await runScript(cluster, `exec 2>&1\n${script}`)).stdout;
}

const create = (kind: string, name: string, spec: string): string =>
  `echo '{apiVersion: networking.k8s.io/v1, kind: ${kind}, metadata: {name: ${name}}, spec: ${spec}}' | yq -P | kubectl create -f - >/dev/null`;
const createRange = (name: string, cidr: string): string => create('ServiceCIDR', name, `{cidrs: [${cidr}]}`);
const createService = (name: string, ip = ''): string =>
  `kubectl create service clusterip ${name} --tcp=80 --clusterip=${ip} >/dev/null`;

it('keeps one IPAddress for each cluster IP', async () => {
  const list = 'kubectl get ipaddresses --no-headers | grep default/; echo';
  const script = `${createService('web', '10.96.0.50')}; ${createService('headless', 'None')}; ${list}
    kubectl delete ipaddress 10.96.0.50 --wait=false >/dev/null; ${list}
    kubectl patch service web -p '{"spec":{"type":"ExternalName","externalName":"example.com"}}' >/dev/null; ${list}
    ${createService('next', '10.96.0.50')}; ${list}
    kubectl delete service next >/dev/null; ${list}`;
  const own = '10.96.0.1 services/default/kubernetes\n';
  const web = '10.96.0.50 services/default/web\n';
  expect((await run(createCluster(), script)).replace(/ +/g, ' ')).toBe(
    [own + web, own + web, own, `${own}10.96.0.50 services/default/next\n`, own, ''].join('\n'),
  );
});

it('adds the IPAddresses to a cluster that was saved without them', async () => {
  const cluster = createCluster();
  const before = await run(cluster, 'kubectl get ipaddresses');
  const { etcd } = cluster.server;
  cluster.state.running = [];
  for (const { key } of [...etcd.entriesUnder('/registry/ipaddresses/')]) etcd.delete(key);
  expect(etcd.entriesUnder('/registry/ipaddresses/')).toEqual([]);
  reconcileBootstrapObjects(cluster);
  expect(before).toContain('services/kube-system/kube-dns');
  expect(await run(cluster, 'kubectl get ipaddresses')).toBe(before);
});

it('leaves the etcd of saved hosts without a cluster empty, because its Service CIDR is not chosen yet', () => {
  const cluster = new Cluster(settledClusterState('bare', '2026-03-02T10:00:00Z'));
  reconcileBootstrapObjects(cluster);
  expect(Object.keys(cluster.state.etcd.keys)).toEqual([]);
});

it('allocates only free addresses of ready ranges', async () => {
  const script = `${createService('early', '10.200.0.1')}
    ${createRange('small', '10.200.0.0/30')}
    kubectl delete servicecidr kubernetes --wait=false >/dev/null
    ${create('IPAddress', '10.200.0.1', '{parentRef: {resource: gateways, name: edge}}')}
    ${createService('old', '10.96.0.50')}; ${createService('reserved', '10.200.0.1')}
    ${createService('last')}; kubectl get service last -o jsonpath='{.spec.clusterIP}{"\\n"}'
    ${createService('full')}`;
  const invalid = (name: string, ip: string, why: string): string =>
    `error: failed to create ClusterIP service: Service "${name}" is invalid: spec.clusterIPs: Invalid value: ["${ip}"]: failed to allocate IP ${ip}: ${why}\n`;
  const outside = 'the provided network does not match the current range';
  expect(await run(createCluster(), script)).toBe(
    invalid('early', '10.200.0.1', outside) +
      invalid('old', '10.96.0.50', outside) +
      invalid('reserved', '10.200.0.1', 'provided IP is already allocated') +
      '10.200.0.2\n' +
      'error: failed to create ClusterIP service: Internal error occurred: failed to allocate a serviceIP: range is full\n',
  );
});

it('keeps a deleted range until its last address is released', async () => {
  const show = `kubectl get servicecidr extra -o jsonpath='{.status.conditions[0].status} {.status.conditions[0].reason}{"\\n"}'`;
  const script = `${createRange('extra', '10.200.0.0/24')}; ${createService('web', '10.200.0.7')}; ${show}
    kubectl delete servicecidr extra --wait=false >/dev/null; sleep 60; ${show}
    kubectl delete service web >/dev/null; ${show}`;
  expect(await run(createCluster(), script)).toBe(
    'True \nFalse Terminating\nError from server (NotFound): servicecidrs.networking.k8s.io "extra" not found\n',
  );
});

it('recreates the default range and the kubernetes Service from a changed flag', async () => {
  const script = `ssh controlplane "sudo sed -i s,10.96.0.0/12,10.200.0.0/16, /etc/kubernetes/manifests/kube-apiserver.yaml"
    sleep 60
    kubectl get events --field-selector involvedObject.kind=ServiceCIDR -o jsonpath='{.items[*].message}{"\\n"}'
    kubectl delete servicecidr kubernetes --wait=false >/dev/null
    kubectl delete services --all -A >/dev/null; sleep 60
    kubectl get ipaddresses`;
  expect(await run(createCluster(), script)).toBe(
    `The default ServiceCIDR [10.96.0.0/12] does not match the controller flag configurations [10.200.0.0/16]
NAME         PARENTREF
10.200.0.1   services/default/kubernetes
`,
  );
});
