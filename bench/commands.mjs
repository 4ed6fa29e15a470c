// Scenarios that run commands as separate processes, on the default cluster with running Pods.
import { median } from './build.mjs';

const repeat = (count, work) => Array.from({ length: count }, (_, index) => work(index));
const sum = (results, field) => results.reduce((total, result) => total + result[field], 0);
const combine = (...results) =>
  Object.fromEntries(['ratio', 'wall', 'cpu', 'otherCpu'].map((field) => [field, sum(results, field)]));

/** A report row with the medians of several measurements. */
export const ratioRow = (label, results, aim) => ({
  label,
  value: median(results.map(({ ratio }) => ratio)),
  unit: 'x node',
  wall: median(results.map(({ wall }) => wall)),
  cpu: median(results.map(({ cpu }) => cpu)),
  otherCpu: median(results.map(({ otherCpu }) => otherCpu)),
  aim,
});

/** Starts a few Pods, which also fills the code cache. */
export function startSomePods(build) {
  for (let i = 0; i < 4; i++) {
    build.run(`kubectl create deployment warm${i} --image=nginx`);
    build.run('cka-lab clock advance 1m');
    build.run('kubectl get pods');
  }
}

export function createWebDeployment(build) {
  build.run('kubectl create deployment web --image=nginx');
  build.run('cka-lab clock advance 1m');
}

/** Scales the Deployment and waits until its Pods are ready. Returns the measurements of both commands. */
export function scaleUntilReady(build, replicas) {
  const scale = build.measure(`kubectl scale deployment web --replicas=${replicas}`);
  const wait = build.measure('cka-lab clock advance 3m');
  const ready = build.run('kubectl get deployment web -o jsonpath={.status.readyReplicas}').stdout;
  if (ready !== String(replicas)) throw new Error(`only ${ready || 0} of ${replicas} replicas are ready`);
  return { scale, total: combine(scale, wait) };
}

export function getPods(build) {
  startSomePods(build);
  const results = repeat(9, () => build.measure('kubectl get pods'));
  return [
    ratioRow('get pods', results, 2.3),
    { label: 'peak memory of get pods', value: median(results.map(({ megabytes }) => megabytes)), unit: 'MB', aim: 80 },
  ];
}

export function createDeployment(build) {
  startSomePods(build);
  const results = repeat(5, (i) => {
    const result = build.measure(`kubectl create deployment web${i} --image=nginx --replicas=3`);
    build.run('cka-lab clock advance 1m');
    return result;
  });
  return [ratioRow('create deployment with 3 replicas', results, 4)];
}

export function scale(build) {
  createWebDeployment(build);
  const { scale, total } = scaleUntilReady(build, 100);
  return [ratioRow('scale to 100 replicas returns', [scale], 4), ratioRow('all 100 Pods are ready', [total], 45)];
}

/** One simulated minute with an autoscaler, before and after a load generator has started. */
export function load(build) {
  createWebDeployment(build);
  build.run('kubectl set resources deployment web --requests=cpu=10m');
  build.run('kubectl expose deployment web --port=80');
  build.run('kubectl autoscale deployment web --max=4');
  const measureMinute = () => combine(build.measure('cka-lab clock advance 1m'), build.measure('kubectl top pod'));
  const measureMedian = () => median(repeat(5, measureMinute).map(({ ratio }) => ratio));

  const idle = measureMedian();
  const input = "kubectl run load --image=busybox -- sh -c 'while true; do wget -q -O- http://web; done'";
  build.run('cka-lab ssh base bash -s', { input });
  const busy = measureMedian();

  if (build.run('kubectl get deployment web -o jsonpath={.spec.replicas}').stdout === '1')
    throw new Error('the autoscaler did not scale up');
  return [{ label: 'a minute under load, in idle minutes', value: busy / idle, unit: 'x', aim: 4 }];
}

const logVolume = 'volumeMounts: [{name: logs, mountPath: /logs}]';
const sidecarPod = `
apiVersion: v1
kind: Pod
metadata: {name: counter}
spec:
  volumes: [{name: logs, emptyDir: {}}]
  containers:
  - {name: count, image: busybox, ${logVolume}, command: [sh, -c, 'while true; do date >> /logs/1.log; sleep 1; done']}
  - {name: follow, image: busybox, ${logVolume}, command: [tail, -n+1, -F, /logs/1.log]}
`;

/** A Pod that has appended to a file every second for a day, and whose sidecar follows the file. */
export function growingFile(build) {
  build.run('kubectl apply -f -', { input: sidecarPod });
  build.run('cka-lab clock advance 24h');
  const toRows = (label, { wall, cpu, otherCpu, megabytes }) => [
    { label, value: cpu / 1000, unit: 's CPU', wall, cpu, otherCpu, aim: 10 },
    { label: 'its peak memory', value: megabytes, unit: 'MB', aim: 500 },
  ];

  const readLog = 'kubectl logs counter -c follow --tail=1';
  return [
    ...toRows('delete the Pod after a day', build.run('kubectl delete pod counter --now', { onCopy: true })),
    ...toRows('read its log instead', build.run(readLog)),
    ratioRow('read the log again', [build.measure(readLog)]),
  ];
}

function raiseMaxPods(build) {
  const script = 'echo "maxPods: 250" | sudo tee -a /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet';
  for (const node of build.run('kubectl get nodes -o jsonpath={.items[*].metadata.name}').stdout.split(' '))
    build.run(['cka-lab', 'ssh', node, script]);
}

export function growth(build) {
  startSomePods(build);
  const sizes = [30, 100, 300].map((replicas) => {
    build.run('cka-lab cluster new');
    if (replicas > 100) raiseMaxPods(build);
    createWebDeployment(build);
    const { total } = scaleUntilReady(build, replicas);
    return { replicas, total, lists: repeat(3, () => build.measure('kubectl get pods')) };
  });
  return [
    ...sizes.map(({ replicas, total }) => ratioRow(`start ${replicas} Pods`, [total])),
    { label: 'CPU time for 300 Pods : 30 Pods', value: sizes[2].total.cpu / sizes[0].total.cpu, unit: 'x', aim: 12 },
    ...sizes.map(({ replicas, lists }) => ratioRow(`get pods with ${replicas} running`, lists)),
  ];
}

const labIds = [
  'ts-three-tier-chain',
  'ca-upgrade-control-plane',
  'sn-ingress-to-gateway',
  'ca-etcd-member-replace',
  'wl-hpa-unknown',
  'st-rebind-released',
  'ts-kubelet-stopped',
];

export function labs(build) {
  const starts = [];
  const checks = [];
  const resets = [];
  for (const id of labIds) {
    starts.push(build.measure(`cka-lab start ${id}`));
    checks.push(build.measure('cka-lab check', { status: 1 }));
    resets.push(build.measure('cka-lab reset'));
  }
  return [
    ratioRow('start a lab, median of 7', starts, 15),
    ratioRow('check a lab, median of 7', checks, 8),
    ratioRow('reset a lab, median of 7', resets, 6),
  ];
}

const familyIds = [
  'gen-cluster',
  'gen-network-policy',
  'gen-routing',
  'gen-workloads',
  'gen-rbac',
  'gen-storage',
  'gen-packaging',
];

export function generatedTasks(build) {
  const starts = familyIds.map((id) => build.measure(`cka-lab start ${id} --seed 1`));
  return [ratioRow(`start a generated task, median of ${starts.length}`, starts, 15)];
}

export function solveOpenLab(build) {
  build.run(['cka-lab', 'ssh', 'base', build.run('cka-lab solution --script').stdout]);
}

/** `index` is from 0 to 2. */
export function startIncident(build, index) {
  build.run(`cka-lab incident --layer ${['services', 'scheduler', 'dns'][index]} --seed 991`);
}

export function incidents(build) {
  const starts = [1, 2, 3].map((level) => build.measure(`cka-lab incident --level ${level} --seed 1`));
  const checks = repeat(3, (index) => {
    startIncident(build, index);
    solveOpenLab(build);
    return build.measure('cka-lab check');
  });
  return [
    ratioRow('start an incident, median of 3', starts, 10),
    ratioRow('check a repaired incident, median of 3', checks, 25),
  ];
}

export function exam(build) {
  const first = combine(build.measure('cka-lab exam start mock-a --seed 1'), build.measure('cka-lab exam task 1'));
  const openTasks = () => [2, 3, 4].map((task) => build.measure(`cka-lab exam task ${task}`));
  return [
    ratioRow('start an exam and open its first task', [first], 20),
    ratioRow('open the next task', openTasks()),
    ratioRow('return to a task', openTasks()),
  ];
}

export function topicSet(build) {
  const measure = (command) =>
    repeat(5, () => {
      const result = build.measure(`cka-lab exam start ${command}`);
      build.run('cka-lab exam cancel');
      return result;
    });
  return [
    ratioRow('start a generated exam', measure('generated')),
    ratioRow('start a set of ten on gateway', measure('gateway --tasks 10')),
    ratioRow('start a set of ten on affinity', measure('affinity --tasks 10')),
    ratioRow('start a set of ten on troubleshooting', measure('troubleshooting --tasks 10')),
  ];
}

export function startup(build) {
  const measure = (command) => repeat(7, () => build.measure(command));
  return [
    ratioRow('cka-lab --help', measure('cka-lab --help')),
    ratioRow('the first screen of the app', measure('cka-lab --first-screen'), 8),
  ];
}

/** Workloads that keep a cluster busy while the user is away. */
const busyWorkloads = `
apiVersion: batch/v1
kind: CronJob
metadata: {name: often}
spec:
  schedule: '*/5 * * * *'
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: [date]}]}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: nginx, resources: {requests: {cpu: 100m}}}]}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
---
apiVersion: v1
kind: Pod
metadata: {name: crash}
spec: {containers: [{name: c, image: busybox, command: [sh, -c, exit 1]}]}
`;

export function resume(build) {
  build.run('kubectl apply -f -', { input: busyWorkloads });
  const minute = 60_000;
  const day = 24 * 60 * minute;
  return Object.entries({ minute, day, year: 365 * day }).map(([name, ahead]) =>
    ratioRow(`the first command after a ${name}`, [build.measure('kubectl get pods', { ahead, onCopy: true })]),
  );
}

const walkthrough = `kubectl apply -f https://k8s.io/examples/application/php-apache.yaml
kubectl autoscale deployment php-apache --cpu=50% --min=1 --max=10
kubectl run load --image=busybox -- sh -c 'while sleep 0.01; do wget -q -O- http://php-apache; done'`;

/** The first command after a break, for which the cluster's ten waking minutes are simulated. */
export function afterBreak(build) {
  const measure = () => repeat(3, () => build.measure('kubectl get pods', { ahead: 15 * 60_000, onCopy: true }));
  build.run('cka-lab ssh base bash -es', { input: walkthrough });
  const busy = measure();

  build.run('cka-lab start ca-rbac-sa-deployer');
  return [ratioRow('after a break in the HPA walkthrough', busy), ratioRow('after a break in an idle lab', measure())];
}

/** `why` should take about as long as a check of the same broken cluster. */
export function why(build) {
  const whys = [];
  const checks = [];
  for (const id of [
    'ts-three-tier-chain',
    'ts-kubelet-stopped',
    'ts-service-selector',
    'wl-hpa-unknown',
    'st-rebind-released',
  ]) {
    build.run(`cka-lab start ${id}`);
    build.run('cka-lab why --all');
    whys.push(build.measure('cka-lab why --all'));
    checks.push(build.measure('cka-lab check', { status: 1 }));
  }
  return [
    ratioRow('why in a broken lab, median of 5', whys, 8),
    ratioRow('check of the same lab, median of 5', checks, 8),
  ];
}

/** In each lab, the solution runs with one replacement. */
const mistakes = {
  'ca-rbac-sa-deployer': [/--serviceaccount[= ][\w-]+:/, '--serviceaccount=default:'],
  'wl-dedicated-node': [/:NoExecute/, ':NoSchedule'],
  'wl-hpa-behavior': [/(stabilizationWindowSeconds"?: ?)/, '$11'],
  'sn-gateway-basic': [/port: 8080/, 'port: 80'],
  'st-static-pv-pod': [/(mountPath"?: ?"?\/)/, '$1x'],
  'ts-error-lines-to-file': [/ -c \S+/g, ''],
  'ca-helm-upgrade-rollback': [/ --reuse-values/, ''],
  'ts-three-tier-chain': [/STORE_HOST=store\./, 'STORE_HOST=shop.'],
};

/** Measures the first check after a mistake as a whole: loading, grading, the diagnosis and the output. */
export function diagnosis(build) {
  const failed = [];
  const passing = [];
  for (const [id, [from, to]] of Object.entries(mistakes)) {
    build.run(`cka-lab start ${id}`);
    const script = build.run('cka-lab solution --script').stdout;
    // The check of a lab whose solution was shown keeps no secret, which would be less work.
    build.run('cka-lab reset');
    build.run('cka-lab ssh base bash -s', { input: `${script.replace(/^#.*\n/gm, '').replace(from, to)}\ntrue\n` });
    // A second check would read the saved diagnosis, so each run gets a copy of the lab home.
    const checks = repeat(3, () => build.measure('cka-lab check --json', { status: 1, onCopy: true }));
    if (!JSON.parse(checks[0].stdout).diagnosis) throw new Error(`The mistake in ${id} has no diagnosis.`);
    failed.push(ratioRow(`  ${id}`, checks));
    build.run('cka-lab reset');
    build.run('cka-lab ssh base bash -s', { input: script });
    passing.push(build.measure('cka-lab check'));
  }
  const results = failed.map((row) => ({ ...row, ratio: row.value }));
  return [
    ratioRow(`a failed check and diagnosis, median of ${failed.length}`, results),
    ...failed,
    ratioRow(`all ${failed.length} together`, [combine(...results)]),
    ratioRow(`a passing check, median of ${passing.length}`, passing),
  ];
}
