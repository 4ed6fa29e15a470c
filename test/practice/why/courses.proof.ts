// The failures that readers of courses meet in the sandbox, with the whole answer of `why`.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import type { ProfileName } from '#cluster/profiles/names.ts';
import { commandOnHost, traceCommand } from '#practice/diagnosis/why/context.ts';
import { classifyOutcome, mayFailSilently } from '#practice/terminal/lineOutcome.ts';
import { findRemovedUsage, removedUsages } from '#practice/why/input/removed.ts';
import { initialClusterState } from '../labs/learner.ts';
import { apply } from './hostMistakes.ts';
import { askWhy, expectSameBareAnswer, newSandbox, runSetup } from './sandbox.ts';

const object = (apiVersion: string, kind: string, rest: string): string =>
  `${apply(`{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: web}, ${rest}}`)}\n`;
const overlay = (namespace: string): string => `mkdir base overlay
kubectl create configmap a -n shop --dry-run=client -o yaml > base/a.yaml
kubectl create configmap a ${namespace} --dry-run=client -o yaml > overlay/patch.yaml
echo 'resources: [a.yaml]' > base/kustomization.yaml
echo '{resources: [../base], patches: [{path: patch.yaml}]}' > overlay/kustomization.yaml\n`;
const site = object(
  'v1',
  'Pod',
  'spec: {nodeName: node01, volumes: [{name: site, hostPath: {path: /mnt/data}}], containers: [{name: web, image: nginx, volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}]}',
);
const storage = 'accessModes: [ReadWriteOnce], storageClassName:';
const claim = (name: string): string =>
  object('v1', 'PersistentVolumeClaim', `spec: {${storage} ${name}, resources: {requests: {storage: 1Gi}}}`);
const failedVolume = `${object('v1', 'PersistentVolume', `spec: {${storage} manual, capacity: {storage: 1Gi}, hostPath: {path: /mnt}, persistentVolumeReclaimPolicy: Delete}`)}${claim('manual')}sleep 20; kubectl delete pvc web`;
const gatewayApi = 'gateway.networking.k8s.io/v1';
const gateway = (name: string): string =>
  object(
    gatewayApi,
    'Gateway',
    `spec: {gatewayClassName: ${name}, listeners: [{name: http, port: 80, protocol: HTTP}]}`,
  );
const ownClass = `kubectl get gatewayclass -o jsonpath='{.items[0].metadata.name}'`;
const servedGateway = `${gateway('none')}kubectl patch gateway web --type merge -p "spec: {gatewayClassName: $(${ownClass})}"`;
const httpsGateway = `openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop.lab -keyout tls.key -out tls.crt
kubectl create secret tls tls --cert=tls.crt --key=tls.key
${gateway('edge').replace('80, protocol: HTTP', '443, protocol: HTTPS, hostname: shop.lab, tls: {certificateRefs: [{name: tls}]}')}`;
const revoke = (role: string, verb: string): string =>
  `kubectl get clusterrole ${role} -o yaml | sed 's/- ${verb}$/- watch/' | kubectl replace -f -\n`;
const fillEtcd = `ssh controlplane "sudo sed -i '/- etcd$/a\\    - --quota-backend-bytes=1000' /etc/kubernetes/manifests/etcd.yaml"; sleep 60; kubectl create ns a || true`;

type Failure = readonly [setup: string, args: string, profile?: ProfileName];

const common: Readonly<Record<string, Failure>> = {
  'a removed command': ['', '-- ssh controlplane sudo etcdctl snapshot restore s.db --data-dir /tmp/new'],
  'an unknown flag of another program': ['', '-- ssh controlplane sudo kubeadm token list --everything'],
  'a failed volume': [failedVolume, ''],
  'a deleted Node': ['kubectl delete node node02', ''],
  'a refused Gateway controller': [revoke('nginx-gateway', 'create') + servedGateway, 'gateway/web', 'gw'],
  'a kind without an explainer': ['kubectl create pdb web --selector a=b --min-available 1', 'pdb/web'],
};

const rare: Readonly<Record<string, Failure>> = {
  'a removed flag': ['', '-- kubectl version --short'],
  'a removed command in a container': [
    '',
    '-- kubectl -n kube-system exec etcd-controlplane -- etcdctl snapshot status s.db',
  ],
  'an error of several lines': ['', '-- ssh controlplane sudo kubeadm init'],
  'an error of the shell': ['', '-- echo a > /nope/a'],
  'the former taint': ['', '-- kubectl taint node controlplane node-role.kubernetes.io/master-'],
  'a cluster without the Gateway API': ['', '-- kubectl get gateway'],
  'a patch without a namespace': [overlay(''), '-- kubectl apply -k overlay'],
  'a patch with another namespace': [overlay('-n store'), '-- kubectl apply -k overlay'],
  'a base without a kustomization': [`${overlay('')}rm base/kustomization.yaml`, '-- kubectl apply -k overlay'],
  'a missing resource file': [`${overlay('')}rm base/a.yaml`, '-- kubectl apply -k overlay'],
  'an empty document root': [site, '-- kubectl exec web -- curl -s localhost'],
  'an index on another node': [
    `${site}ssh root@node02 'mkdir -p /mnt/data; echo hi > /mnt/data/index.html'`,
    '-- kubectl exec web -- curl -s localhost',
  ],
  'HTTPS to a plain port': [site, '-- kubectl exec web -- curl -s https://localhost:80'],
  'a pending external address': [
    'kubectl run web --image=nginx; kubectl expose pod web --port 80 --type LoadBalancer',
    'service/web',
  ],
  'a full etcd': [fillEtcd, '-- kubectl create ns b'],
  'a restore under a running etcd': [
    `ssh controlplane 'cd /etc/kubernetes/pki/etcd; sudo etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/saved.db'
    ssh controlplane 'sudo mv /var/lib/etcd /var/lib/etcd.old; sudo etcdutl snapshot restore /opt/saved.db --data-dir /var/lib/etcd'`,
    '',
  ],
  'a reservation beyond the capacity': [
    `ssh node01 "echo 'systemReserved: {memory: 256Gi}' | sudo tee -a /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"; sleep 60`,
    'node/node01',
  ],
  'a deleted Node by name': ['kubectl delete node node02', 'node/node02'],
  'a class without a controller': [
    object(gatewayApi, 'GatewayClass', 'spec: {controllerName: example.com/other}') + gateway('web'),
    'gateway/web',
    'gw',
  ],
  'HTTPS to the address of a Gateway': [httpsGateway, '-- curl -sk -H Host:shop.lab https://172.30.1.200', 'gw'],
  'a server name that no listener has': [
    httpsGateway,
    '-- curl -sk --resolve store.lab:443:172.30.1.200 https://store.lab',
    'gw',
  ],
  'a refused built-in controller': [
    `${revoke('system:controller:deployment-controller', 'create')}kubectl create deployment web --image=nginx`,
    'deployment/web',
  ],
  'a refused provisioner': [
    revoke('local-path-provisioner-role', 'create') +
      claim('local-path') +
      site
        .replace('hostPath: {path: /mnt/data}', 'persistentVolumeClaim: {claimName: web}')
        .replace('nodeName: node01, ', ''),
    'pod/web',
  ],
  'hosts without a cluster': ['', '', 'bare'],
};

for (const [name, [setup, args, profile = 'standard']] of Object.entries({ ...common, ...rare }))
  it(`explains ${name}`, () => {
    const cluster = new Cluster({ ...initialClusterState(profile), isSandbox: true });
    if (setup) runSetup(cluster, `${setup}\nsleep 70`);
    const answer = askWhy(cluster, args);
    expect(answer).toMatchSnapshot();
    expectSameBareAnswer(cluster, args, answer);
  });

it('recognizes every removed usage, and none of the replacements', () => {
  const cluster = newSandbox();
  const run = (line: string) => traceCommand(cluster, commandOnHost('controlplane', line));
  for (const [usage, replacement] of Object.entries(removedUsages)) {
    const trace = run(usage);
    expect.soft(findRemovedUsage(trace)?.text.params.usage, trace.output).toBe(usage);
    const outcome = trace.effects && classifyOutcome(trace.status ?? 1, trace.effects);
    expect.soft(outcome === 'failed' || (outcome === 'succeeded' && mayFailSilently(usage)), usage).toBe(true);
    if (!replacement) continue;
    const replaced = run(replacement.startsWith('-') ? usage.replace(/\S+$/, replacement) : replacement);
    expect.soft(replaced.output, replacement).not.toMatch(/unknown (shorthand )?(flag|command)|command not found/);
    expect.soft(findRemovedUsage(replaced), replacement).toBeUndefined();
  }
});
