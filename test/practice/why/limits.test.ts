// `why` names the simulator as the cause of the failures that it causes.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { findImageNotice } from '#node/containers/index.ts';
import { commandOnHost, traceCommand } from '#practice/diagnosis/why/context.ts';
import { initialClusterState } from '../labs/learner.ts';
import { askWhy, newSandbox, runSetup } from './sandbox.ts';

const run = (cluster: Cluster, line: string): string => traceCommand(cluster, commandOnHost('base', line)).output;
const countEvents = 'kubectl get events | grep -c NotSimulated';

it.each([
  'git clone https://github.com/kubernetes/autoscaler.git',
  'strace ls',
  'kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v1.5.1/deploy/crds.yaml',
])('explains the notice of %s', (line) => {
  expect(askWhy(newSandbox(), `-- ${line}`)).toMatchSnapshot();
});

it('explains a download from a site that the lab lacks', () => {
  const cluster = newSandbox();
  cluster.state.isSandbox = true;
  expect(askWhy(cluster, '-- kubectl apply -f https://course.training/pod.yaml')).toMatchSnapshot();
});

it('tells an image that may exist from a near miss', () => {
  const others = [
    'quay.io/coreos/kube-state-metrics:v1.8.0',
    'someone/shop:1',
    'registry.example.org/app',
    'kong',
    'nginx-exporter',
  ];
  const mistakes = [
    'ngnix',
    'nginxx',
    'nginx123',
    'busyboxxxx',
    'rediss:7',
    'nginx:1.999',
    'hashicorp/htp-echo',
    'registry.lab/a/b',
    'UPPER',
    'nginx',
  ];
  expect([...others, ...mistakes].filter((image) => findImageNotice(image, { isSandbox: true }))).toEqual(others);
});

it.each([true, false])('explains an unknown image (sandbox: %s)', (isSandbox) => {
  const cluster = newSandbox();
  if (isSandbox) cluster.state.isSandbox = true;
  runSetup(cluster, 'kubectl create deployment app --image=someone/shop:1; sleep 30');
  expect(run(cluster, countEvents)).toBe(isSandbox ? '1\n' : '0\n');
  expect(run(cluster, 'ssh node01 sudo crictl pull someone/shop:1').includes('the image someone/shop is not')).toBe(
    isSandbox,
  );
  expect(askWhy(cluster, 'deployment/app')).toMatchSnapshot();
});

it('explains an annotation that is not simulated, until it is removed', () => {
  const cluster = new Cluster(initialClusterState('ing'));
  const annotate = (text: string): void =>
    runSetup(cluster, `kubectl annotate ingress web nginx.ingress.kubernetes.io/${text}; sleep 5`);
  runSetup(
    cluster,
    `kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
    kubectl create ingress web --class=edge --rule='web.example/*=web:80'; sleep 70`,
  );
  annotate('limit-rps=1');
  expect(askWhy(cluster, 'ingress/web')).toMatchSnapshot();
  annotate('limit-rps-');
  expect(askWhy(cluster, 'ingress/web')).toMatchSnapshot();
  annotate('backend-protocol=HTTPS');
  const address = run(
    cluster,
    'kubectl -n ingress-nginx get service ingress-nginx-controller -o jsonpath={.spec.clusterIP}',
  );
  expect(run(cluster, `ssh node01 "curl -so /dev/null -w '%{http_code}' -H 'Host: web.example' ${address}"`)).toBe(
    '502',
  );
});

it('names a memory limit of the whole Pod that is too low for its sandbox', () => {
  const cluster = newSandbox();
  const spec = { resources: { limits: { memory: '2Mi' } } };
  runSetup(cluster, `kubectl run tiny --image=nginx --overrides='${JSON.stringify({ spec })}'; sleep 20`);
  expect(askWhy(cluster, 'pod/tiny')).toMatchSnapshot();
});

it('tells a misspelled image in a task from one that is not simulated', () => {
  const cluster = newSandbox();
  runSetup(cluster, 'kubectl run typo --image=ngnix; kubectl run other --image=couchdb; sleep 30');
  expect(askWhy(cluster, 'pod/typo')).toMatchSnapshot();
  expect(askWhy(cluster, 'pod/other')).toMatchSnapshot();
});

it.each([
  ['a long argument', 'x=$(seq -s . 900); kubectl get deployment coredns -n kube-systm --cache-dir=$x'],
  ['an assignment', 'n=kube-systm; kubectl get deployment coredns -n $n'],
])('explains a failed line with %s', (_, line) => {
  expect(askWhy(newSandbox(), '', { command: commandOnHost('base', line), isLatest: true })).toMatchSnapshot();
});
