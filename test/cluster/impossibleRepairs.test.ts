// Tests changes that look like repairs, but that a real cluster undoes or refuses.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from '../practice/labs/learner.ts';

const run = (script: string): string =>
  runScript(new Cluster(initialClusterState('standard'), false), `{ ${script}\n} 2>&1`).stdout;

it('a kubelet restores the labels of its platform, but not its hostname label', () => {
  expect(
    run(`kubectl label node node01 --overwrite kubernetes.io/arch=arm64 kubernetes.io/os=windows kubernetes.io/hostname=a
      sleep 15
      kubectl get node node01 -o json | jq -r '.metadata.labels | .["kubernetes.io/arch", "kubernetes.io/os", "kubernetes.io/hostname"]'`),
  ).toBe('node/node01 labeled\namd64\nlinux\na\n');
});

it('an API server without a certificate file signs its own, which no client trusts', () => {
  expect(
    run(`ssh controlplane "sudo sed -i '/--tls-cert-file/d; /--tls-private-key-file/d' /etc/kubernetes/manifests/kube-apiserver.yaml"
      sleep 150
      kubectl get nodes 2>&1 | tail -n 1
      kubectl get namespace default -o name --insecure-skip-tls-verify
      ssh node01 sudo journalctl -u kubelet -n 5 | grep -q 'signed by unknown authority' && echo refused by the kubelet`),
  ).toBe(
    'Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority\nnamespace/default\nrefused by the kubelet\n',
  );
});
