// Types commands and manifests that kubectl rejects, and compares the whole answer of `why`.
import { beforeAll, describe, expect, it } from 'vitest';
import { readLab, readTutorials } from '#app/content/labs.ts';
import type { Cluster } from '#cluster/index.ts';
import { commandOnHost, copyCluster, traceCommand } from '#practice/diagnosis/why/context.ts';
import type { Lab } from '#practice/labs/index.ts';
import { positionAt, saveTutorialPosition } from '#practice/progress/index.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import type { RecordedFailure } from '#practice/session/why/index.ts';
import { classifyOutcome } from '#practice/terminal/lineOutcome.ts';
import { initialClusterState } from '../labs/learner.ts';
import { askWhy, askWhyIn, askWhyLater, newSandbox, runSetup } from './sandbox.ts';

let prepared: Cluster;

beforeAll(() => {
  prepared = newSandbox();
  runSetup(
    prepared,
    `kubectl run web --image=nginx:1.29
kubectl create deployment shop --image=nginx:1.29
mkdir notes
kubectl run blog --image=nginx:1.29 --dry-run=client -o yaml > notes/blog.yaml
sleep 30`,
  );
});

function explainInput(line: string, setup = 'true'): string {
  const cluster = copyCluster(prepared.state);
  runSetup(cluster, setup);
  const command = commandOnHost('base', line);
  const trace = traceCommand(cluster, command);
  const { status = 0, effects = { programs: [] } } = trace;
  expect(classifyOutcome(status, effects)).toBe('failed');
  return askWhyLater(cluster, command, trace);
}

it.each([
  'kubeclt get pods',
  'kubectl create deploymnet api --image=nginx',
  'kubectl create secret db --from-literal=a=b',
  'kubectl get pdos',
  'kubectl get pods -o yml',
  'kubectl run api --imgae=nginx',
  'kubectl run api -image=nginx',
  'kubectl run api nginx',
  'kubectl exec web nginx -v',
  'kubectl exec web wget -qO- http://orders',
  `kubectl patch deployment shop -p '{"spec": {"replicas": 2}'`,
  'kubectl logs pod web',
  'kubectl delete web',
  'kubectl cordon node node02',
  'kubectl cordon node03',
  'kubectl get pod pod/web',
  'kubectl logs shop',
  'kubectl run pod/api --image=nginx',
  'kubectl events --for pod web',
  'kubectl taint node/node01 a=b:NoSchedule',
  'kubectl label pod web tier: web',
  'kubectl set image deployment shop nginx:1.28',
  'kubectl explain pod.spec.restartpolicy',
  'kubectl apply notes/blog.yaml',
  'kubectl apply -f blog.yml',
  'kubectl get deployment coredns',
  'KUBE_EDITOR="sed -i s/Always/Never/" kubectl edit pod web',
])('explains %s', (line) => {
  expect(explainInput(line).replace(/edit-\d+/g, 'edit-0')).toMatchSnapshot();
});

it.each(['kubectl get vpa', 'kubectl get pod -n kube-system api', 'kubectl create deployment api --image nginx 3'])(
  'does not guess a correction of %s',
  (line) => {
    expect(explainInput(line)).toMatchSnapshot();
  },
);

it.each([
  ['no space after a colon', 's/run: blog/tier:web/'],
  ['a tab', 's/^    name/\\tname/'],
  ['one space too many', 's/^    name/     name/'],
  ['no dash', 's/^  - image/    image/'],
  ['a number for a string', 's/run: blog/version: 2/'],
  ['a number in a list', 's/resources: {}/command: ["sleep", 900]/; /labels\\|run:\\|creationTimestamp/d'],
  ['a string for a list', 's/resources: {}/command: sleep 900/; /labels\\|run:\\|creationTimestamp/d'],
  ['a wrong unit', 's/resources: {}/resources:\\n      limits:\\n        memory: 1GB/'],
  ['a misspelled field', 's/restartPolicy/restartpolicy/'],
  ['a block at the wrong level', 's/^    name: blog/&\\n  ports:\\n  - containerPort: 80/'],
  ['a field that would be valid as a label', 's/^    run: blog/&\\n  nodeName: node01/'],
  ['a lowercase kind', 's/kind: Pod/kind: pod/'],
  [
    'no colon in the second document',
    's/^spec:/spec/; 1i {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\\n---',
  ],
])('finds the line of %s', (_, edit) => {
  expect(explainInput('kubectl apply -f notes/blog.yaml', `sed -i '${edit}' notes/blog.yaml`)).toMatchSnapshot();
});

it.each([
  ['ssh controlplane crictl ps', 'true'],
  ['ssh controlplane kubeadm certs check-expiration', 'true'],
  ["ssh node01 'sudo echo overlay > /etc/modules'", 'true'],
  ['ssh node01 sudo systemctl restart kubelt', 'true'],
  ['mkdir ~/work', 'mkdir ~/work'],
  ["ssh node01 'echo $USER >> /etc/motd'", 'true'],
  ["ssh controlplane 'KUBECONFIG=/etc/kubernetes/admin.conf kubectl get nodes'", 'true'],
  ['kubectl get nodes; kubectl get pdos|grep web', 'true'],
  [
    'helm get manifest site | head -n 60 | grep kind',
    'helm create site; helm install site ./site -n kube-public --set replicaCount=0',
  ],
  ['helm status site -n default', 'helm create site; helm install site ./site -n kube-public --set replicaCount=0'],
  ['kubectl replace -f a.yaml', 'kubectl create cm old; kubectl get cm old -o yaml > a.yaml; kubectl label cm old a=b'],
  [
    'ssh controlplane kubectl apply -f hpa.yaml',
    "printf 'apiVersion: autoscaling/v1\\nkind: HorizontalPodAutoscaler\\nmetadata: {name: a}\\nspec:\\n  targetCPUUtilizationPercentage: 50\\n  behavior: {}\\n' | ssh controlplane tee hpa.yaml",
  ],
])('tries %s again on a copy', (line, setup) => {
  expect(explainInput(line, setup)).toMatchSnapshot();
});

it.each([
  ['grep nope /etc/hosts', 'ordinary'],
  ['ssh node01 ls /nope', 'failed'],
  ['cat /etc/hostz | grep base', 'failed'],
  ['ssh node01 systemctl is-active nope', 'ordinary'],
  ['kubectl get pods | grep nope', 'succeeded'],
  ['ssh controlplane cat /etc/kubernetes/admin.conf', 'failed'],
  ['ssh node01 sudo dpkg -i nope.deb', 'failed'],
  ['ssh nope true', 'failed'],
])('classifies %s as %s', (line, outcome) => {
  const { status = 0, effects } = traceCommand(copyCluster(prepared.state), commandOnHost('base', line));
  expect(effects && classifyOutcome(status, effects)).toBe(outcome);
});

const etcdCa = '--cacert /etc/kubernetes/pki/etcd/ca.crt';
const kubeletClient = '/etc/kubernetes/pki/apiserver-kubelet-client';

it.each([
  'snapshot save /tmp/s.db',
  'member list --cacert /etc/kubernetes/pki/ca.crt',
  `member list ${etcdCa}`,
  `member list ${etcdCa} --cert ${kubeletClient}.crt --key ${kubeletClient}.key`,
  'member list --endpoints https://127.0.0.1:2397',
])('explains the failed connection of etcdctl %s', (args) => {
  expect(askWhy(copyCluster(prepared.state), `-- ssh controlplane sudo etcdctl ${args}`)).toMatchSnapshot();
});

it('explains a PVC whose consumer bypasses the scheduler', () => {
  const cluster = copyCluster(prepared.state);
  runSetup(
    cluster,
    `kubectl create -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
kubectl run db --image=nginx --overrides='{"spec":{"nodeName":"node01","volumes":[{"name":"a","persistentVolumeClaim":{"claimName":"data"}}]}}'
sleep 30`,
  );
  expect(askWhy(cluster, 'pvc/data')).toMatchSnapshot();
});

it('skips an interrupted watch for the failure before it', () => {
  const toFailure = (line: string) => ({ command: commandOnHost('base', line), isLatest: true });
  const failure = { ...toFailure('kubectl get pods -w'), earlier: [toFailure('kubectl get pdos')] };
  expect(askWhy(copyCluster(prepared.state), '', failure)).toMatchSnapshot();
});

it('names a typo or a wrong namespace at once, also if the task hides a fault', () => {
  const lab = { ...(readLab('ca-rbac-sa-deployer') as Lab), hidesFault: true };
  const store = createMemorySessionStore([lab], initialClusterState, () => 0);
  new Session(store).start(lab.id);
  const answers = ['kubectl describe node ndoe01', 'kubectl get deployment coredns', 'cat /etc/hostz'].map((line) =>
    askWhyIn(store, '', { command: commandOnHost('base', line), isLatest: true }),
  );
  expect(answers.join('\n\n')).toMatchSnapshot();
});

describe('without a failure', () => {
  it('explains the tutorial step', () => {
    const store = createMemorySessionStore([], initialClusterState, () => 0, { tutorials: readTutorials() });
    store.enter(newSandbox().state);
    new Session(store).tutorial.enter('pods');
    const answers = [
      'kubectl run homepgae --image=nginx:1.27',
      'kubectl run homepage --image=nginx:1.29',
      'kubectl set image pod homepage homepage=nginx:1.27',
    ].map((line) => {
      store.withCluster((cluster) => runSetup(cluster, `${line}\nsleep 30`));
      return askWhyIn(store, '');
    });
    expect(answers.join('\n\n')).toMatchSnapshot();
  });

  it.each([
    ['rbac', 1, 'kubectl get pods -n studio --as=mia'],
    ['rbac', 2, 'kubectl create role pod-reader --verb=get,list --resource=pods; kubectl run stray --image=nginx:nope'],
    ['rbac', 12, 'kubectl create rolebinding uploader -n studio --clusterrole=edit --user=uploader'],
    ['first', 6, 'for node in node02 node01; do kubectl drain $node --ignore-daemonsets --delete-emptydir-data; done'],
  ])('explains only the present in the tutorial %s, step %i', (id, page, line) => {
    const store = createMemorySessionStore([], initialClusterState, () => 0, { tutorials: readTutorials() });
    store.enter(newSandbox().state);
    const { tutorial } = new Session(store);
    tutorial.enter(id);
    let failure: RecordedFailure | undefined = { command: commandOnHost('base', 'kubectl get pdos'), isLatest: true };
    store.forgetFailure = () => {
      failure = undefined;
    };
    if (page > 1) {
      store.changeProgress((draft) => saveTutorialPosition(draft, tutorial.find(id), positionAt(page - 1)));
      tutorial.skipStep();
    }
    const command = commandOnHost('base', line);
    store.withCluster((cluster) => {
      const { status, output } = traceCommand(cluster, command);
      if (status) failure = { command: { ...command, recordedOutput: output }, isLatest: true };
      tutorial.recordCommand({ line, output, status: status ?? 0 });
      runSetup(cluster, 'sleep 30');
      tutorial.recheck(cluster);
    });
    expect(askWhyIn(store, '', failure)).toMatchSnapshot();
  });

  it('finds the error in the file of a tutorial step', () => {
    const store = createMemorySessionStore([], initialClusterState, () => 0, { tutorials: readTutorials() });
    store.enter(newSandbox().state);
    const { tutorial } = new Session(store);
    tutorial.enter('editor');
    tutorial.skipStep();
    store.withCluster((cluster) => runSetup(cluster, "sed -i 's/name: draft/name:first-draft/' tutorial/insert.yaml"));
    expect(askWhyIn(store, '')).toMatchSnapshot();
  });

  it('explains the first failing check of the lab, also next to an unhealthy Pod', () => {
    const lab = readLab('ca-rbac-sa-deployer') as Lab;
    const store = createMemorySessionStore([lab], initialClusterState, () => 0);
    const session = new Session(store);
    session.start(lab.id);
    const answers = [
      'true',
      'kubectl run stray --image=nginx:nope',
      `kubectl delete pod stray\n${session.solution().script}`,
    ].map((script) => {
      store.withCluster((cluster) => runSetup(cluster, `${script}\nsleep 30`));
      return askWhyIn(store, '');
    });
    expect(answers.join('\n\n')).toMatchSnapshot();
  });
});
