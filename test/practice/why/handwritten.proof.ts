// Mistakes in what kubectl cannot generate, and commands on the wrong host, with the whole answer of `why`.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import {
  commandInShell,
  commandOnHost,
  copyCluster,
  traceCommand,
  type UserCommand,
} from '#practice/diagnosis/why/context.ts';
import { initialClusterState } from '../labs/learner.ts';
import { askWhy, askWhyLater, runSetup } from './sandbox.ts';

const files = `mkdir base overlay
kubectl create deployment shop --image=nginx:1.29 --replicas=0 --dry-run=client -o yaml > base/shop.yaml
echo 'resources: [shop.yaml]' > base/kustomization.yaml
printf 'resources:\\n- ../base\\nimages:\\n- name: nginx\\n  newTag: "1.28"\\npatches:\\n- path: tty.yaml\\n' > overlay/kustomization.yaml
cat > overlay/tty.yaml <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  template:
    spec:
      containers:
      - name: nginx
        tty: true
EOF
cat > route.yaml <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  hostnames:
  - shop.example.com
  rules:
  - matches:
    - path:
        value: /
    backendRefs:
    - name: shop
      port: 80
EOF`;

let prepared: Cluster | undefined;

function prepare(setup: string): Cluster {
  if (!prepared) {
    prepared = new Cluster(initialClusterState('gw'));
    runSetup(prepared, files);
  }
  const cluster = copyCluster(prepared.state);
  runSetup(cluster, setup);
  return cluster;
}

function explain(command: UserCommand, setup = 'true'): string {
  const cluster = prepare(setup);
  const trace = traceCommand(cluster, command);
  expect(trace.status).toBeGreaterThan(0);
  return askWhyLater(cluster, command, trace);
}

it.each([
  ['a misspelled field', 's/backendRefs/backendRef/'],
  ['a block that is indented too far', '12,14s/^/  /'],
  ['no dash', 's/- name: shop/  name: shop/'],
  ['a string for a number', 's/80/"80"/'],
  ['the group of an Ingress', 's/gateway.networking/networking/'],
])('finds the line of %s in an HTTPRoute', (_, edit) => {
  expect(
    explain(commandOnHost('base', 'kubectl apply -f route.yaml'), `sed -i '${edit}' route.yaml`),
  ).toMatchSnapshot();
});

it.each([
  ['a number for a tag', 's/"//g'],
  ['a file name for a patch', 's/path: //'],
  ['a field at the wrong level', 's/  newTag/newTag/'],
  ['a patch for another container', '8s/nginx/web/'],
])('finds the line of %s in an overlay', (_, edit) => {
  expect(explain(commandOnHost('base', 'kubectl apply -k overlay'), `sed -i '${edit}' overlay/*`)).toMatchSnapshot();
});

const patchContainer = (name: string): string =>
  `-p '{"spec":{"template":{"spec":{"containers":[{"name":"${name}","tty":true}]}}}}'`;

it.each([
  'kubectl apply -f overlay',
  'kubectl apply -k overlay/kustomization.yaml',
  `kubectl patch gatewayclass edge -p '{"spec":{"description":"public"}}'`,
  `kubectl patch deployment shop --type merge ${patchContainer('nginx')}`,
  `kubectl patch deployment shop --type json ${patchContainer('nginx')}`,
  `kubectl patch deployment shop ${patchContainer('web')}`,
  `kubectl patch deployment shop -p '[{"op":"add","path":"/spec/paused","value":true}]'`,
  `kubectl patch deployment shop --type json -p '[{"op":"add","path":"/spec/template/spec/nodeSelector/a","value":"b"}]'`,
])('explains %s', (line) => {
  expect(explain(commandOnHost('base', line), 'kubectl apply -k base')).toMatchSnapshot();
});

it('explains a request for the hostname of a route', () => {
  expect(explain(commandOnHost('base', 'curl -sS shop.example.com'), 'kubectl apply -f route.yaml')).toMatchSnapshot();
});

const etcdctl = 'etcdctl member list --cacert=/etc/kubernetes/pki/etcd/ca.crt';
const clientFlags = '--cert=/etc/kubernetes/pki/etcd/peer.crt --key=/etc/kubernetes/pki/etcd/peer.key';
const conflict = 'ETCDCTL_ENDPOINTS=127.0.0.1:2379';

it.each([
  ['node01', 'candidate', 'sudo kubeadm upgrade plan'],
  ['node01', 'root', 'kubectl get pods'],
  ['node01', 'root', etcdctl],
  ['controlplane', 'root', `export ${conflict}; ${etcdctl} ${clientFlags} --endpoints=127.0.0.1:2379`],
])('explains a command on %s as %s: %s', (host, user, line) => {
  expect(explain(commandInShell({ host, user, cwd: '/tmp' }, line))).toMatchSnapshot();
});

it('explains two autoscalers for the same Pods', () => {
  const setup = `kubectl create deployment web --image=nginx
for name in a b; do kubectl autoscale deployment web --name=$name --max=3; done; sleep 40`;
  expect(askWhy(prepare(setup), 'hpa/a')).toMatchSnapshot();
});

it('does not trace a Job whose cause is gone', () => {
  const cluster =
    prepare(`kubectl create cronjob probe --image=busybox:1.37 --schedule='0 0 1 1 *' -- wget -qO- -T 2 web
kubectl patch cronjob probe -p '{"spec":{"jobTemplate":{"spec":{"backoffLimit":0}}}}'
kubectl create job probe-1 --from=cronjob/probe; sleep 30
kubectl run web --image=nginx --port=80 --expose; sleep 20`);
  expect(['', 'cronjob/probe'].map((args) => askWhy(cluster, args)).join('\n\n')).toMatchSnapshot();
});
