// What public courses assume of a cluster, typed in the sandbox.
import { expect, it } from 'vitest';
import type { ProfileName } from '#cluster/profiles/names.ts';
import { initialClusterState } from '../practice/labs/learner.ts';
import { TerminalDriver } from '../terminalUser.ts';

const type = (lines: string[], profile: ProfileName = 'standard'): Promise<string> =>
  new TerminalDriver({ ...initialClusterState(profile), isSandbox: true }).session(lines);

it('connects the nodes with each other', async () => {
  expect(
    await type([
      'ssh controlplane',
      'ssh node01 -- hostname; ssh -- root@node02 id -un',
      'scp -q /etc/hostname node01: && ssh node01 cat hostname',
      'ssh vagrant@node01',
      'for n in 0 1 99; do ping -c1 -W1 10.244.1.$n | grep -oE "ttl=[0-9]+|[0-9] received"; done',
    ]),
  ).toMatchSnapshot();
});

it('joins with a token of digits, after the kubelet has missed its Node', async () => {
  expect(
    await type([
      'kubectl delete node node02; sleep 60; ssh root@node02',
      'journalctl -u kubelet | grep "not found" | tail -2 | sed "s/.*] //"',
      'kubeadm reset -f &> /dev/null',
      '$(ssh controlplane kubeadm token create 123456.1234567890123456 --print-join-command) 2>&1 | grep "has joined"',
    ]),
  ).toMatchSnapshot();
});

it('has the ServiceAccounts of the controllers after kubeadm init', async () => {
  expect(
    await type([
      'ssh root@controlplane',
      '(kubeadm reset -f; kubeadm init) &> /dev/null',
      'kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system get sa -o name | grep job',
    ]),
  ).toMatchSnapshot();
});

it('installs stand-in charts with a notice and with their claims', async () => {
  expect(
    await type([
      'helm repo add bitnami https://charts.bitnami.com/bitnami',
      'for chart in mysql postgresql redis wordpress; do helm install $chart bitnami/$chart > /dev/null; done',
      'helm upgrade --install redis bitnami/redis > /dev/null; sleep 90',
      'kubectl get pvc -o custom-columns=NAME:.metadata.name,PHASE:.status.phase,SIZE:.status.capacity.storage',
      'kubectl get sts,deploy -o custom-columns=NAME:.metadata.name,READY:.status.readyReplicas',
      'for value in enabled=false existingClaim=own storageClass=-; do helm template bitnami/mysql --set primary.persistence.$value | tail -2; done',
      'helm install a bitnami/nginx --set replicaCount=2 --dry-run=client --debug | grep -A1 VALUES',
    ]),
  ).toMatchSnapshot();
});

it('reports the errors of nginx', async () => {
  const spec = {
    nodeName: 'node01',
    volumes: [{ name: 'site', hostPath: { path: '/srv/site' } }],
    containers: [
      {
        name: 'web',
        image: 'nginx',
        ports: [{ containerPort: 80, hostPort: 80 }],
        volumeMounts: [{ name: 'site', mountPath: '/usr/share/nginx/html' }],
      },
    ],
  };
  expect(
    await type([
      'ssh root@node01 "mkdir -p /srv/site; echo hi > /srv/site/index.html"',
      `kubectl run web --image=nginx --overrides='${JSON.stringify({ spec })}'; sleep 30`,
      'curl node01; curl https://node01:80; curl -k https://node01:80; wget https://node01:80 2>&1 | tail -2',
      'ssh node01 curl -sSk https://localhost:10248/healthz',
      'curl -f node01/app; ssh root@node01 chmod 750 /srv/site; curl -f node01',
      'kubectl logs web | grep -F [error] | cut -d" " -f6-',
    ]),
  ).toMatchSnapshot();
});

it('rewrites the requests for the default backend of a host', async () => {
  expect(
    await type(
      [
        'kubectl run web --image=nginx --port=80 --expose',
        'kubectl create ingress web --class=edge --rule=web/app=web:80 --default-backend=web:80 --annotation nginx.ingress.kubernetes.io/rewrite-target=/index.html; sleep 70',
        'kubectl exec web -- curl -s -H Host:web ingress-nginx-controller.ingress-nginx/other | grep title',
      ],
      'ing',
    ),
  ).toMatchSnapshot();
});
