// Makes the mistakes of a learner in the sandbox, and compares the whole answer of `why`.
import { describe, expect, it } from 'vitest';
import { commandOnHost, traceCommand } from '#practice/diagnosis/why/context.ts';
import { askWhy, expectSameBareAnswer, newSandbox, runSetup } from './sandbox.ts';

const apply = (manifest: string): string => `kubectl apply -f - <<'EOF'\n${manifest}\nEOF\n`;
const pod = (container: string, spec = '', image = 'nginx:1.29'): string =>
  apply(
    `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: app, image: "${image}", ${container}}], ${spec}}}`,
  );
const script = (line: string, spec = ''): string => pod(`command: [sh, -c, "${line}"]`, spec, 'busybox:1.37');
const volume = (spec: string): string =>
  apply(
    `{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, ${spec}}}`,
  );
const claim = (spec: string, modes = 'ReadWriteOnce', size = '1Gi'): string =>
  apply(
    `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [${modes}], resources: {requests: {storage: ${size}}}, ${spec}}}`,
  );
const disk = volume('hostPath: {path: /mnt/data}');
const consumer = pod('', 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]');
const deployment = 'kubectl create deployment web --image=nginx:1.29\n';
const role = 'kubectl create serviceaccount ci\nkubectl create role reader --verb=get,list --resource=pods\n';
const binding = 'kubectl create rolebinding ci --role=reader --serviceaccount=default:ci\n';
const staticPod = (directory: string): string =>
  `kubectl run web --image=nginx:1.29 --dry-run=client -o yaml | ssh node01 'sudo mkdir -p ${directory}; sudo tee ${directory}/site.yaml'`;
const asCi = '--as=system:serviceaccount:default:ci';

/** Each mistake has its script and the arguments of `why`. */
const mistakes: Readonly<Record<string, readonly [setup: string, args: string]>> = {
  'a wrong tag': [`${deployment}sleep 20\nkubectl set image deployment/web nginx=nginx:1.29-alpne`, ''],
  'a private image': [pod('', '', 'registry.lab/team/nginx:1.29'), 'pod/web'],
  'a missing ConfigMap': [
    `kubectl create configmap settings\n${pod('envFrom: [{configMapRef: {name: setings}}]')}`,
    'po web',
  ],
  'a missing key': [
    `kubectl create secret generic db --from-literal=password=x\n${pod('env: [{name: A, value: b}, {name: P, valueFrom: {secretKeyRef: {name: db, key: pass}}}]')}`,
    '',
  ],
  'a Secret in another namespace': [
    `kubectl create secret generic db -n kube-public\n${pod('', 'volumes: [{name: v, secret: {secretName: db}}]')}`,
    '',
  ],
  'a missing host directory': [pod('', 'volumes: [{name: v, hostPath: {path: /data, type: Directory}}]'), ''],
  'root with runAsNonRoot': [pod('securityContext: {runAsNonRoot: true}'), ''],
  'nginx without root': [pod('securityContext: {runAsUser: 1000}'), ''],
  'a read-only root': [pod('securityContext: {readOnlyRootFilesystem: true}'), ''],
  'a missing program': [pod('command: [ngnix]'), ''],
  'a command that finishes': ['kubectl create deployment web --image=busybox:1.37', ''],
  'a script that fails': [script('echo starting; sleep 5; exit 3'), ''],
  'a script with a typo': [script('slep 3600'), ''],
  'an unset variable': [script('test $MODE || { echo no MODE; exit 1; }'), ''],
  'a mount path': [
    `kubectl create configmap a --from-literal=app.conf=x\n${pod('command: [cat, /config/app.conf], volumeMounts: [{name: a, mountPath: /etc/config}]', 'volumes: [{name: a, configMap: {name: a}}]')}`,
    '',
  ],
  'a directory hidden by a mount': [
    `kubectl create configmap a --from-literal=site.conf=x\n${pod('volumeMounts: [{name: a, mountPath: /etc/nginx}]', 'volumes: [{name: a, configMap: {name: a}}]')}`,
    '',
  ],
  'a Job that has deleted its Pod': [
    apply(
      '{apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {backoffLimit: 1, template: {spec: {restartPolicy: OnFailure, containers: [{name: app, image: "busybox:1.37", command: [sh, -c, "ecko hi"]}]}}}}',
    ),
    '',
  ],
  'a probe of another host': [pod('readinessProbe: {httpGet: {host: 10.244.9.9, port: 80}}'), ''],
  'a flag of drain': ['true', '-- kubectl drain node01'],
  'a CronJob': [
    `kubectl create cronjob report --image=busybox:1.37 --schedule='* * * * *' -- sh -c 'exit 2'\nsleep 20`,
    '',
  ],
  'a database without a password': ['kubectl run db --image=mysql:8.4', ''],
  'a low memory limit': [pod('resources: {limits: {memory: 5Mi}}'), ''],
  'a memory limit that is too low for the sandbox': [pod('resources: {limits: {memory: 2Mi}}'), ''],
  'a memory limit in thousandths of a byte': [pod('resources: {limits: {memory: 128m}}'), ''],
  'a static Pod in the wrong directory': [staticPod('/etc/kubernetes/manifest'), '-- kubectl get pod web-node01'],
  'a static Pod path with a space': [
    `${staticPod('/root')}
ssh node01 "sudo mkdir '/etc/static pods'; sudo sed -i 's#/etc/kubernetes/manifests#/etc/static pods#' /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"`,
    'pod/web-node01',
  ],
  'a static Pod in a home directory': [staticPod('/root'), 'pod/web-node01'],
  'an init container that waits for a Service': [
    pod(
      '',
      'initContainers: [{name: wait, image: "busybox:1.28", command: [sh, -c, "until nslookup db; do sleep 2; done"]}]',
    ),
    'pod/web',
  ],
  'two servers on one port': [pod('}, {name: second, image: "nginx:1.29"'), ''],
  'a readiness path': [pod('readinessProbe: {httpGet: {path: /healthz, port: 80}}'), ''],
  'a liveness port': [pod('livenessProbe: {tcpSocket: {port: 8080}}'), ''],
  'a liveness command': [pod('livenessProbe: {exec: {command: [cat, /tmp/healthy]}}'), ''],
  'an init container that never ends': [
    pod('', 'initContainers: [{name: log, image: "busybox:1.37", command: [sleep, infinity]}]'),
    '',
  ],
  'a full quota': [
    `kubectl create quota pods --hard=pods=1\n${deployment}kubectl scale deployment web --replicas=2`,
    '',
  ],
  'a quota that needs requests': [`kubectl create quota cpu --hard=requests.cpu=1\n${deployment}`, ''],
  'a LimitRange': [
    apply(
      '{apiVersion: v1, kind: LimitRange, metadata: {name: cpu}, spec: {limits: [{type: Container, max: {cpu: 200m}}]}}',
    ),
    `-- kubectl run web --image=nginx --overrides='{"spec":{"containers":[{"name":"a","image":"nginx","resources":{"limits":{"cpu":"1"}}}]}}'`,
  ],
  'Pod Security': [`kubectl label namespace default pod-security.kubernetes.io/enforce=restricted\n${deployment}`, ''],
  'a missing ServiceAccount': [`${deployment}kubectl set serviceaccount deployment web app`, 'deploy/web'],
  'a paused Deployment': [
    `${deployment}sleep 20\nkubectl rollout pause deployment web\nkubectl set env deployment web A=b`,
    '-- kubectl rollout status deployment web',
  ],
  'a failing Job': ['kubectl create job once --image=busybox:1.37 -- false', ''],
  'an autoscaler without requests': [`${deployment}kubectl autoscale deployment web --max=3 --cpu=50%`, ''],
  'a nodeSelector': [pod('', 'nodeSelector: {disk: ssd}'), ''],
  'a large request': [pod('resources: {requests: {memory: 64Gi}}'), ''],
  'a cordon and a taint': [
    `kubectl cordon node01\nkubectl taint node node02 team=a:NoSchedule\n${pod('', 'tolerations: [{key: team, value: b}]')}`,
    '',
  ],
  'the control plane taint': [pod('', 'nodeSelector: {kubernetes.io/hostname: controlplane}'), ''],
  'a scheduler name': [pod('', 'schedulerName: custom'), ''],
  'an access mode': [disk + claim('storageClassName: manual', 'ReadWriteMany') + consumer, 'pod/web'],
  'a class and no volume': [claim('storageClassName: localpath'), ''],
  'a released volume': [
    `${disk}${claim('storageClassName: manual')}kubectl delete pvc data\n${claim('storageClassName: manual')}`,
    '',
  ],
  'a shared local-path volume': [claim('', 'ReadWriteMany') + consumer, ''],
  'a missing PVC': [consumer, ''],
  'a verb': [role + binding, `-- kubectl delete pod web ${asCi}`],
  'a resource': [role + binding, `-- kubectl auth can-i list secrets ${asCi}`],
  'a subject': [`${role}kubectl create rolebinding ci --role=reader --user=ci`, `-- kubectl get pods ${asCi}`],
  'a namespace': [role + binding, `-- kubectl get pods -n kube-system ${asCi}`],
  'a role kind': [
    `${role}kubectl create rolebinding ci --clusterrole=reader --serviceaccount=default:ci`,
    `-- kubectl get pods ${asCi}`,
  ],
  'no binding': [role, `-- kubectl get pods ${asCi}`],
  'no binding, and several roles to choose from': [
    `${role}\nkubectl create clusterrole viewer --verb=watch --resource=pods`,
    `-- kubectl get pods ${asCi}`,
  ],
  'a budget': [
    `${deployment}kubectl create pdb web --selector=app=web --min-available=1`,
    '-- kubectl drain node01 node02 --ignore-daemonsets --delete-emptydir-data --timeout=20s',
  ],
  'a name in a command': [deployment, '-- kubectl scale deployment wep --replicas=2'],
  'two faults': [`${pod('', 'nodeSelector: {disk: ssd}')}kubectl create deployment api --image=nginx:nope`, ''],
};

it.each(Object.entries(mistakes))('explains %s', (_, [setup, args]) => {
  const cluster = newSandbox();
  runSetup(cluster, `${setup}\nsleep 70`);
  const answer = askWhy(cluster, args);
  expect(answer).toContain('\nWhere: ');
  expect(answer).toMatchSnapshot();
  expectSameBareAnswer(cluster, args, answer);
});

describe('without a cause', () => {
  const cases: Readonly<Record<string, readonly [setup: string, args: string]>> = {
    'a healthy cluster': [`${claim('')}kubectl run once --image=busybox:1.37 --restart=Never -- true\nsleep 20`, ''],
    'an unused PVC': [`${claim('')}sleep 20`, 'pvc/data'],
    'a Pod that is starting': [pod(''), 'pod/web'],
    'a Pod in backoff after a repair': [
      `${pod('envFrom: [{configMapRef: {name: a}}]')}sleep 30\nkubectl create configmap a`,
      '',
    ],
    'an error that only the program knows': [
      `kubectl create configmap a\n${pod('command: [sh, -c, "echo invalid license; exit 1"], envFrom: [{configMapRef: {name: a}}]')}sleep 60`,
      '',
    ],
    'a static Pod without a manifest': ['true', '-- kubectl get pod web-node01'],
    'a command that succeeds': ['true', '-- kubectl get nodes'],
    'a command that never ends': ['true', '-- kubectl get pods --watch'],
    'a loop that never ends': ['true', '-- while true; do :; done'],
    'a ConfigMap': ['true', 'cm/kube-root-ca.crt'],
  };

  it.each(Object.entries(cases))('answers for %s', (_, [setup, args]) => {
    const cluster = newSandbox();
    runSetup(cluster, setup);
    const answer = askWhy(cluster, args);
    expect(answer).not.toContain('Cause:');
    expect(answer).toMatchSnapshot();
  });

  it.each([
    [
      'deploy/coredns',
      'There is no deploy/coredns -n default. Did you mean `cka-lab why deployment/coredns -n kube-system`?',
    ],
    ['pod/\x1b[2J', 'There is no pod/\\x1b[2J -n default.'],
    ['pdo/web', 'The server does not have a resource type "pdo". Run `kubectl api-resources` to list the types.'],
    ...['pod', 'pod/a/b', '-n', '--', '--nope', 'pod/a -- ls'].map((args) => [args, 'Usage: cka-lab why']),
  ])('rejects %j', (args, message) => {
    expect(() => askWhy(newSandbox(), args)).toThrow(message);
  });
});

it('finds the cause before the Pod has failed', () => {
  const cluster = newSandbox();
  runSetup(cluster, pod('', '', 'nginx:nope'));
  expect(askWhy(cluster, 'pod/web')).toMatchSnapshot();
});

it('does not list the object that it has just explained', () => {
  const cluster = newSandbox();
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
  runSetup(cluster, `ssh controlplane sudo sed -i s/etcd-servers/etcd-server/ ${manifest}\nsleep 30`);
  const answer = askWhy(cluster, '', { command: commandOnHost('base', 'kubectl get nodes'), isLatest: true });
  expect(answer).not.toContain('Other unhealthy objects');
  expect(answer).toMatchSnapshot();
});

it('is not misled by the part of a recorded command that succeeded', () => {
  const cluster = newSandbox();
  const command = commandOnHost(
    'base',
    'kubectl create namespace shop && kubectl create deployment web --image=nginx -n shpo',
  );
  const { output } = traceCommand(cluster, command);
  const failure = { command: { ...command, recordedOutput: output }, isLatest: true };
  expect(askWhy(cluster, '', failure)).toMatchSnapshot();
  expect(askWhy(cluster, '', failure, 'ko')).toMatchSnapshot();
  expect(askWhy(cluster, '', { ...failure, isLatest: false })).toMatch(/^No failure found in the nodes/);
});
