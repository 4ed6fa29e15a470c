// Implements `npm run fixture -- [CHECKOUT]`: uses a built release as a user would, and keeps its data for the upgrade tests.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { writeArchive } from '../test/app/store/savedData.ts';
import { openAppTerminal } from './appTerminal.ts';

const program = resolve(process.argv[2] ?? '.', 'bin', 'cka-lab.js');
const root = mkdtempSync(join(tmpdir(), 'fixture-'));
process.once('exit', () => rmSync(root, { recursive: true, force: true }));
let home = join(root, 'lab');
/** The user begins in the past, so that a retest is due today. */
let daysAgo = 3;

const createEnv = (): Record<string, string> => ({
  HOME: root,
  CKA_LAB_HOME: home,
  TZ: 'UTC',
  LANG: 'C.UTF-8',
  NODE_OPTIONS: `--require ${JSON.stringify(join(import.meta.dirname, 'shiftedClock.cjs'))}`,
  CLOCK_SHIFT: String(-daysAgo * 86_400_000),
});

function run(line: string, { input = '', status: expected = 0 } = {}): string {
  const env = createEnv();
  const args = [program, ...line.split(' ')];
  const { stdout, stderr, status } = spawnSync(process.execPath, args, { cwd: root, env, input, encoding: 'utf8' });
  if (status !== expected) throw new Error(`cka-lab ${line} exited with ${status}:\n${stdout}${stderr}`);
  return stdout;
}

/** Leaves the current data directory as it is, and continues in a copy. */
function continueInCopy(name: string): void {
  cpSync(home, join(root, name), { recursive: true });
  home = join(root, name);
}

function findValues(task: string, pattern: RegExp): string[] {
  const match = pattern.exec(task.replaceAll('`', '').replace(/\s+/g, ' '));
  if (!match) throw new Error(`${pattern} does not match the task:\n${task}`);
  return match.slice(1);
}

const findHost = (task: string): string | undefined => findValues(task, /ssh (cka\d+)/)[0];

const annotation = 'storageclass.kubernetes.io/is-default-class';
const demoteClass = `kubectl annotate sc slowdisk ${annotation}-\n`;

function solveDefaultClass(task: string): string {
  const [name] = findValues(task, /StorageClass named ([\w-]+)/);
  return `echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ${name}},
    provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}' | sed '1i ---' | kubectl apply -f -
    kubectl annotate sc ${name} ${annotation}=true
    ${demoteClass}`;
}

/** Leaves out the scale-down behavior. */
function answerAutoscaler(task: string): string {
  const pattern = /Deployment ([\w-]+) in namespace ([\w-]+).*replicas to (\d+) and the maximum to (\d+).*?(\d+%)/;
  const [name, namespace, min, max, cpu] = findValues(task, pattern);
  return `kubectl autoscale deployment ${name} -n ${namespace} --min ${min} --max ${max} --cpu ${cpu}\n`;
}

function answerExamTask(n: number, answer: (task: string) => string): void {
  const task = run(`exam task ${n}`);
  run(`ssh ${findHost(task)}`, { input: answer(task) });
}

/** Has each step completed, with Skip in the menu. */
async function finishTutorial(id: string): Promise<void> {
  const terminal = openAppTerminal([program, 'tutorial', id], { cols: 100, rows: 40, cwd: root, env: createEnv() });
  try {
    const start = await terminal.send('', /TUTORIAL.* 1\/\d+.*:~\$.*Menu *$/s);
    const count = Number(findValues(start, / 1\/(\d+)/)[0]);
    for (let step = 1; step <= count; step += 1) {
      await terminal.send('\x07k', /Skip this step/);
      const next = step < count ? `TUTORIAL.* ${step + 1}/${count}` : 'Enter +Finish';
      await terminal.send('y', new RegExp(`${next}.*Menu *$`, 's'));
    }
    await terminal.send('\r', /F6 Home/);
  } finally {
    terminal.kill();
  }
}

await finishTutorial('configuration');
run('kubectl create configmap kept --from-literal=text=sandbox');

// The slip is a misspelled name, which the user corrects after a check.
const solution = solveDefaultClass(run('start st-default-class'));
const [name = ''] = findValues(solution, /name: ([\w-]+)/);
run('ssh base', { input: solution.replaceAll(` ${name}`, ` ${name}x`) });
run('check', { status: 1 });
run('ssh base', { input: `kubectl delete sc ${name}x\n${solution}` });
run('check');
run('review');
run('stop');

run('drill dr-uncordon', { input: 'kubectl uncordon controlplane node01 node02\n' });
run('drill dr-run-pod', { input: 'kubectl run wrong --image=nginx\n', status: 1 });

run('exam start mock-a --seed 1');
answerExamTask(5, (task) => solveDefaultClass(task).replace(demoteClass, ''));
answerExamTask(1, answerAutoscaler);
run('exam finish');
run(`ssh ${findHost(run('exam repair --task 5'))}`, { input: demoteClass });
run('check');

// The retest closes the loss of the StorageClass, and the autoscaler remains an open loss.
daysAgo = 0;
run('ssh base', { input: solveDefaultClass(run('test st-default-class')) });
run('submit');
run('stop');

run('ssh base', { input: answerAutoscaler(run('start wl-hpa-behavior')) });
continueInCopy('exam');
const labPoints: number = JSON.parse(run('check --json', { status: 1 })).points;

run('exam start mock-a --seed 2');
answerExamTask(5, solveDefaultClass);
answerExamTask(1, answerAutoscaler);
continueInCopy('finished');
run('exam finish');

const report: { score: number; tasks: { n: number; points: number }[] } = JSON.parse(run('report --json'));
const taskPoints = Object.fromEntries(report.tasks.map(({ n, points }) => [n, points]));
const header = JSON.parse(readFileSync(join(home, 'cluster.json'), 'utf8').split('\n', 1).join());
writeArchive(`${header.version}-format-${header['cka-lab']}`, root, { labPoints, examScore: report.score, taskPoints });
console.log(`Saved the data of ${header.version}: ${labPoints} points in the lab, and ${report.score} in the exam.`);
