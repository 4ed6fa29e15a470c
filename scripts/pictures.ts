// The pictures of the README and the manual, as the keys that lead to them. Apart from the times, nothing in them depends
// on the clock or on randomness.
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
  /** The arguments of the recorded command. Without any, the app opens. */
  args?: readonly string[];
  steps: readonly Step[];
}

const keys = { f2: '\x1bOQ', f3: '\x1bOR', f6: '\x1b[17~', f9: '\x1b[20~' };
const prompt = /:~\$ *\n/;
const inEightWeeks = new Date(Date.now() + 56 * 86_400_000).toISOString().slice(0, 10);
const setGoal = ['plan', inEightWeeks, '--experience', 'new', '--minutes', '60'];

/** A tick, a mistake, its cause, the repair, and the stars. */
const labSteps: readonly Step[] = [
  ['', /Labs/, 0],
  ['\r', /· 1\..*:~\$ *\n/s, 4],
  [`${addPort}\r`, /✓ 1\..*hatter patched[^$]*:~\$ *\n/s, 3],
  ...typeCommand('k -n arcade create svc nodeport hatter-svc --tcp=80:web --node-port=30180', 'created', 1),
  ...typeCommand('curl node01:30180', 'connect to server', 1.5),
  [keys.f9, /no ready endpoints.*Menu *$/s, 4],
  [keys.f6, /:~\$ *\n.*Menu *$/s, 0],
  [keys.f2, /Check ─.*● .*Menu *$/s, 5],
  [keys.f3, /Hint: the repair ─.*Menu *$/s, 5],
  ...typeCommand('k -n arcade set selector svc hatter-svc shop=hatter', 'selector updated', 0),
  ['', /✓ Solved[^.].*Enter +Result.*Menu *$/s, 4],
  ['\r', /Solved.*Your commands ─+ ! failed · Tab Select *\n.*F6 Home.*Menu *$/s, 5],
  [keys.f6, /Skills.*Menu *$/s, 5],
];

const serviceLab = { columns: 100, rows: 24, setup: [setGoal], args: ['play', 'gen-services-2-174002'] };
const setType = `k -n indigo patch svc orders -p '{"spec":{"type":"LoadBalancer"}}'\r`;

const startSprint: readonly Step[] = [
  ['', /Press Enter/, 0],
  ['\r', /target \d+ s.*:~\$ *\n/s, 0],
];

const sprintAnswers = [
  'k set image deploy tickets -n lagoon app=nginx:1.29',
  `k patch pvc assets -n canyon -p '{"spec":{"resources":{"requests":{"storage":"12Gi"}}}}'`,
  '?',
  'k create cm settings -n summit --from-file=start.html=index.html',
  'k exec deploy/gallery -n summit -- printenv PORT > /opt/drill/out.txt',
  'k create svc externalname outlet -n harbor --external-name=queue.example.net',
  `k patch queue wallet -n mesa --type=merge -p '{"spec":{"size":5}}'`,
  'k get po -A --field-selector spec.nodeName=node02 -o name > /opt/drill/on-node.txt',
  'k autoscale deploy gallery -n meadow --min=2 --max=8 --cpu=65%',
  `k get no node01 -o jsonpath='{.status.conditions[?(@.type=="Ready")].reason}' > /opt/drill/out.txt`,
];
const sprintSteps = sprintAnswers.map(
  (line, i): Step =>
    i === sprintAnswers.length - 1
      ? [`${line}\r`, /drill missed/, 1]
      : [`${line}\r`, new RegExp(`\\(${i + 2} of 10\\).*:~\\$\\s*$`, 's'), 0],
);

const examSetup = [
  setGoal,
  ['exam', 'start', 'a', '--seed', '1'],
  ['exam', 'task', '5'],
  ['kubectl', 'annotate', 'sc', 'slowdisk', 'storageclass.kubernetes.io/is-default-class-'],
];

export const pictures: readonly Picture[] = [
  { name: 'lab.svg', columns: 100, rows: 32, setup: [setGoal, ['start', 'sn-nodeport-named-port']], steps: labSteps },
  { name: 'home.svg', columns: 100, rows: 26, setup: [setGoal], steps: [['', /Skills.*Menu/s, 1]] },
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
      [keys.f9, /Service orders.*Menu *$/s, 1],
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
  {
    name: 'exam.svg',
    columns: 100,
    rows: 32,
    setup: examSetup,
    args: ['open'],
    steps: [
      ['', /Menu *$/, 0],
      ['\x07x', /Finish/, 0],
      ['y', /Not passed.*● .*Menu *$/s, 1],
    ],
  },
];
