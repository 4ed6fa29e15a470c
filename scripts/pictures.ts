// The pictures of the README and the manual, as the keys that lead to them. Apart from the times, nothing in them depends
// on the computer's clock or on randomness.
import { escapeRegExp } from '#lib/strings.ts';

/** The keys to send, the screen to wait for, and how long the animation shows it, if at all. */
type Step = readonly [keys: string, expected: RegExp, seconds: number];

/** Types a command three characters at a time, then waits for its output and the next prompt. */
function typeCommand(line: string, output: string, seconds: number): Step[] {
  const typed = (length: number): string => `:~\\$ ${escapeRegExp(line.slice(0, length).trimEnd())} *\\n`;
  const typing = (line.match(/.{1,3}/g) ?? []).map(
    (keys, index): Step => [keys, new RegExp(typed(3 * index + 3)), 0.13],
  );
  return [...typing, ['\r', new RegExp(`${typed(line.length)}[^$]*${output}[^$]*:~\\$ *\\n`), seconds]];
}

const addPort = `k -n arcade patch deploy hatter -p '{"spec":{"template":{"spec":{"containers":[{"name":"hatter","ports":[{"name":"web","containerPort":8800}]}]}}}}'`;

export interface Picture {
  /** The file in docs/. */
  name: string;
  columns: number;
  rows: number;
  /** The arguments of the commands that run first. */
  setup?: readonly (readonly string[])[];
  /** The days between those commands and the recorded one. */
  daysLater?: number;
  /** The arguments of the recorded command. Without any, the app opens. */
  args?: readonly string[];
  steps: readonly Step[];
}

const keys = { f2: '\x1bOQ', f3: '\x1bOR', f6: '\x1b[17~', f9: '\x1b[20~' };
const prompt = /:~\$ *\n/;
const ruleHint = /Hint: the rule.*Menu *$/s;
export const firstDay = '2027-01-04T10:00:00Z';
const setGoal = ['plan', '2027-03-01', '--experience', 'new', '--minutes', '60'];

/** A tick, a mistake, its cause, the rule, the repair, and the levels. */
const labSteps: readonly Step[] = [
  ['', /Labs/, 0],
  ['\r', /· 1\..*:~\$ *\n/s, 4],
  [`${addPort}\r`, /✓ 1\..*hatter patched[^$]*:~\$ *\n/s, 3],
  ...typeCommand('k -n arcade create svc nodeport hatter-svc --tcp=80:web --node-port=30180', 'created', 1),
  ...typeCommand('curl node01:30180', 'connect to server', 1.5),
  [keys.f9, /no ready endpoints.*Menu *$/s, 4],
  [keys.f6, /:~\$ *\n.*Menu *$/s, 0],
  [keys.f2, /Check ─.*● .*Menu *$/s, 5],
  [keys.f3, ruleHint, 5],
  [keys.f3, /Hint: the repair ─.*Menu *$/s, 5],
  ...typeCommand('k -n arcade set selector svc hatter-svc shop=hatter', 'selector updated', 0),
  ['', /✓ Solved[^.].*Enter +Result.*Menu *$/s, 4],
  ['\r', /Solved.*Your commands ─+ ! failed *\n.*F6 Home.*Menu *$/s, 5],
  [keys.f6, /Skills.*Menu *$/s, 5],
];

const serviceLab = { columns: 100, rows: 24, setup: [setGoal], args: ['play', 'gen-services-2-174002'] };
const setType = `k -n indigo patch svc orders -p '{"spec":{"type":"LoadBalancer"}}'\r`;

const startSprint: readonly Step[] = [
  ['', /Press Enter/, 0],
  ['\r', /target \d+ s.*:~\$ *\n/s, 0],
];

const sprintAnswers = [
  'k get po -n fjord --sort-by=.metadata.creationTimestamp -o name > /opt/drill/age.txt',
  'k create role tracker -n delta --verb=get,list,watch --resource=pods,configmaps',
  '?',
  'k get no node01 -o jsonpath={.status.nodeInfo.kernelVersion} > /opt/drill/kernel.txt',
  `k patch secret keyring -n coast -p '{"stringData":{"user":"grace"}}'`,
  'k get no -o jsonpath={..architecture} > /opt/drill/out.txt',
  'k rollout pause deploy forum -n summit',
  'k run beacon -n harbor --image=nginx:1.29 -l tier=shore',
  'k label no node02 disk=nvme --overwrite',
  'k set image deploy search -n fjord app=nginx:1.29',
];
const sprintSteps = sprintAnswers.map(
  (line, i): Step =>
    i === sprintAnswers.length - 1
      ? [`${line}\r`, /drill missed/, 1]
      : [`${line}\r`, new RegExp(`\\(${i + 2} of 10\\).*:~\\$\\s*$`, 's'), 0],
);

const daemonSet = `---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: invoices, namespace: atlas}, spec: {
  selector: {matchLabels: {app: invoices}}, template: {metadata: {labels: {app: invoices}}, spec: {
    tolerations: [{key: node-role.kubernetes.io/control-plane}], containers: [{name: invoices, image: nginx:1.28}]}}}}`;

const claim = `---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: pricing-data, namespace: prairie}, spec: {
  accessModes: [ReadWriteOnce], storageClassName: durable, resources: {requests: {storage: 3Gi}}}}`;

/** By host. The DaemonSet loses points, because it has the default update strategy. */
const examAnswers = {
  cka9794: 'sudo kubeadm certs renew apiserver-etcd-client; echo etcd-ca | sudo tee /opt/report/cert-issuer.txt',
  cka8175: `for namespace in orbit basalt; do
    kubectl create rolebinding reporter-binding -n $namespace --clusterrole=larch --serviceaccount=nebula:reporter; done`,
  cka6556: `kubectl patch service ratings -n comet -p 'spec: {type: LoadBalancer, sessionAffinity: ClientIP}'`,
  cka4937: `kubectl apply -f - <<< '${daemonSet}'`,
  cka3318: `kubectl replace --force -f - <<< '${claim}'`,
};

const takeExam = [
  ['plan', '2027-03-01', '--experience', 'some', '--minutes', '30'],
  ['exam', 'start', 'placement', '--seed', '7'],
  ...Object.entries(examAnswers).map(([host, answer]) => ['ssh', host, answer]),
];
const setStrategy = `kubectl patch ds invoices -n atlas -p 'spec: {updateStrategy: {type: OnDelete}}'`;
const repairExam = [...takeExam, ['exam', 'finish'], ['exam', 'repair'], ['ssh', 'cka4937', setStrategy], ['check']];

const finishExam: readonly Step[] = [
  ['', /Menu *$/, 0],
  ['\x07x', /Finish/, 0],
];
const examResult = /F8 Docs.*Finish as a lab.*Menu *$/s;
const openRepair: readonly Step[] = [
  ...finishExam,
  ['y', examResult, 0],
  ['\r', /✓ 2\..*cka4937:~\$ *\n.*Skip.*Menu *$/s, 0],
  ['\x0c', /─\s*\ncandidate@cka4937:~\$ *\n/, 0],
];
const nextHint = /Hint: what differs.*Menu *$/s;
const solveRepair: readonly Step[] = [
  [`${setStrategy}\r`, /Enter +Result.*Menu *$/s, 0],
  ['\r', /Solved.*Your commands.*\+22.*F6 Home.*Menu *$/s, 1],
];
const firstExam = { columns: 100, setup: takeExam, args: ['open'] };
const homeScreen: readonly Step[] = [['', /Skills.*Menu/s, 1]];

export const pictures: readonly Picture[] = [
  { name: 'lab.svg', columns: 100, rows: 32, setup: [setGoal, ['start', 'sn-nodeport-named-port']], steps: labSteps },
  { name: 'home.svg', columns: 100, rows: 26, setup: [setGoal], steps: homeScreen },
  {
    name: 'home.ko.svg',
    columns: 100,
    rows: 26,
    setup: [setGoal],
    args: ['--lang', 'ko'],
    steps: [['', /오늘.*메뉴/s, 1]],
  },
  {
    name: 'task.svg',
    ...serviceLab,
    steps: [
      ['', prompt, 0],
      [setType, /✓ 1\..*patched[^$]*:~\$ *\n/s, 1],
    ],
  },
  {
    name: 'live.svg',
    ...serviceLab,
    steps: [
      ['', prompt, 0],
      [keys.f9, /ReplicaSet.*Service orders.*Menu *$/s, 1],
    ],
  },
  {
    name: 'drill.svg',
    columns: 100,
    rows: 10,
    args: ['drill', 'create-deploy', '--seed', '1'],
    steps: [
      ['', prompt, 0],
      ['k create deploy wallet --image=nginx:1.29 --replicas=3\r', /Not yet.*:~\$\s*$/s, 1],
    ],
  },
  {
    name: 'sprint.svg',
    columns: 100,
    rows: 22,
    args: ['drill', 'sprint', '--seed', '1'],
    steps: [...startSprint, ...sprintSteps],
  },
  { name: 'exam.svg', ...firstExam, rows: 24, steps: [...finishExam, ['y', examResult, 1]] },
  { name: 'hint.svg', ...firstExam, rows: 30, steps: [...openRepair, [keys.f3, nextHint, 1]] },
  { name: 'repair.svg', ...firstExam, rows: 24, steps: [...openRepair, [keys.f3, nextHint, 0], ...solveRepair] },
  { name: 'retest.svg', columns: 100, rows: 26, setup: repairExam, daysLater: 3, steps: homeScreen },
];
