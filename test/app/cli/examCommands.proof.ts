// End-to-end tests of cka-lab exam, report, drill, progress, next and lab. Each runs the built program in a separate
// process; some are killed midway.
// @module-tag nightly
import { spawn, spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { node, programs, shippedPackageDir } from '../../shipped/package.ts';

const home = mkdtempSync(join(tmpdir(), 'exam-commands-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const env = { ...process.env, CKA_LAB_HOME: home, HOME: home, NO_COLOR: '1' };

const argvOf = (line: string): string[] => {
  const [program = '', ...words] = line.split(' ');
  return [join(shippedPackageDir, 'bin', `${program}.js`), ...words];
};

/** Runs a command and returns stdout, then stderr prefixed with `2> `, then the exit status. */
function type(line: string, input = ''): string {
  const { stdout, stderr, status } = spawnSync(node, argvOf(line), { cwd: home, env, encoding: 'utf8', input });
  const errorOutput = stderr.replace(/^(?=.*\n)/gm, '2> ') + (status === 0 ? '' : `=> ${status}\n`);
  // Replace the program's path with `cka-lab`, as a user would see it.
  return (stdout + errorOutput).replaceAll(`node ${programs['cka-lab']}`, 'cka-lab').replaceAll(home, '~');
}

/** Starts a command and kills it after `after` milliseconds. */
const kill = (line: string, after: number): Promise<void> =>
  new Promise((done) => {
    const child = spawn(node, argvOf(line), { cwd: home, env, stdio: 'ignore' });
    child.on('exit', () => done());
    setTimeout(() => child.kill('SIGKILL'), after);
  });

const current = (): string | undefined => /^ *(\d+) +\d+% +\S+ +\S+ +open/m.exec(type('cka-lab exam status'))?.[1];

describe('an exam', () => {
  it('runs from start to report, survives being killed, and is recorded in the progress', async () => {
    // Can be listed and started, and rejects lab-only commands.
    expect(type('cka-lab exam list')).toMatch(
      /^EXAM +TITLE +MIN +TASKS +ATTEMPTS +BEST\nmock-a +Mock exam A: migration, packaging, networking +120 +17/,
    );
    expect(type('cka-lab exam status')).toBe(
      '2> cka-lab: No exam is in progress. Run `cka-lab exam start mock-a` to start one.\n=> 1\n',
    );
    expect(type('cka-lab exam start nope')).toBe(
      '2> cka-lab: Unknown exam or topic "nope". Run `cka-lab exam list` to list the exams.\n=> 1\n',
    );
    type('kubectl create namespace mine');
    expect(type('cka-lab exam start mock-a --seed 1')).toMatch(
      /^As in the real exam, look things up on kubernetes\.io, .*\n+(2:00:00|1:59:5\d) left\n\n +WEIGHT {2}HOST .*\n 1 +5% /,
    );
    for (const command of ['check', 'hint', 'solution', 'cluster new']) {
      expect(type(`cka-lab ${command}`)).toBe(
        '2> cka-lab: An exam is in progress, so this command is not available. Run `cka-lab exam status` to view the exam, `cka-lab exam finish` to finish it, or `cka-lab exam cancel` if you have not begun.\n=> 1\n',
      );
    }
    expect(type('cka-lab exam pause')).toBe(
      '2> cka-lab: Only an exam that was started with --practice can be paused.\n=> 1\n',
    );

    // Has a cluster for each task.
    expect(type('cka-lab exam task 3')).toMatch(/^Task 3 of 17, 8%\n(2:00|1:59):\d\d left\n\n.*\n`ssh cka\d{4}`/);
    expect(type('kubectl get namespace mine')).toContain('NotFound');
    type('kubectl create namespace one');
    type('cka-lab exam task 4');
    type('kubectl create namespace two');
    expect(type('cka-lab exam flag 4')).toBe('Task 4 is flagged.\n');
    expect(type('cka-lab exam answer 3')).toBe('Task 3 is marked as answered.\n');
    expect(type('kubectl get namespace one')).toContain('NotFound');

    // Opens a task that has not been prepared when the user connects to its host.
    const [, host] = /^ 6 +\d+% +(\S+)/m.exec(type('cka-lab exam status')) ?? [];
    expect(type(`cka-lab ssh ${host} kubectl get nodes -o name`)).toBe(
      `node/${host}\nnode/${host}-node01\nnode/${host}-node02\n`,
    );
    expect(current()).toBe('6');
    type('cka-lab exam task 4');

    // Keeps its state after being killed at any point.
    const seen = new Set<string | undefined>();
    for (let i = 0; i < 12; i += 1) {
      await kill(`cka-lab exam task ${(i % 2) + 3}`, 60 + i * 30);
      const here = current();
      seen.add(here);
      const [own, other] = here === '3' ? ['one', 'two'] : ['two', 'one'];
      expect(type(`kubectl get namespace ${own} -o name`)).toBe(`namespace/${own}\n`);
      expect(type(`kubectl get namespace ${other}`)).toContain('NotFound');
    }
    expect([...seen].every((n) => n === '3' || n === '4')).toBe(true);
    expect(type('cka-lab exam status')).toMatch(/^ 4 .* (open )?flag /m);

    expect(type('cka-lab shell --native', 'echo "<$CKA_LAB_SHELL>"\n')).toBe(`<exam task ${current()}>\n`);

    // Ends with a report and restores the sandbox cluster.
    const screen = type('cka-lab exam finish');
    expect(screen).toMatch(
      /^Mock exam A: migration, packaging, networking\n\d+(\.\d)? of 100 points: not passed \(66 to pass\), time \d:\d\d of 2:00:00\n\nTroubleshooting/,
    );
    expect(screen).toMatch(/\nTask 17: [^\n]* never opened\n.*--solutions/s);
    expect(screen).toContain('Run `cka-lab exam report` to also find the mistakes in your unsolved tasks.');
    expect(screen).toMatch(/\n\n\d+ of 100 points: not passed \(66 to pass\)\n$/);
    const report = type('cka-lab exam report');
    expect(report.split('\nTask ')[0]).toBe(screen.split('\nTask ')[0]);
    expect(report).toContain('Not done yet: Continue with item');
    expect(report).not.toContain('Repair:');
    expect(type('kubectl get namespace mine -o name')).toBe('namespace/mine\n');
    expect(JSON.parse(type('cka-lab report --json'))).toMatchObject({
      number: 1,
      exam: 'mock-a',
      seed: 1,
      passed: false,
    });
    expect(type('cka-lab report --markdown').split('\n').slice(0, 2)).toEqual([
      '# Mock exam A: migration, packaging, networking',
      '',
    ]);
    expect(type('cka-lab report 2')).toBe('2> cka-lab: Report 2 not found. There is 1 report.\n=> 1\n');

    // Shows, exports and imports progress, and suggests the next lab.
    const [{ id, title }] = JSON.parse(type('cka-lab report --json')).next;
    expect(type('cka-lab next').split('\n').slice(0, 3)).toEqual([
      `${id}  ${title}`,
      expect.stringMatching(/^You lost [\d.]+ of \d+ points on this task in your last exam\.$/),
      'Run `cka-lab exam repair --task 3` to start it.',
    ]);
    expect(type('cka-lab progress')).toMatch(
      /Previous exams\n {2}[\d-]{10} {2}Mock exam A: migration, packaging, .* \d+(\.\d)? of 100, not passed\n/,
    );
    expect(JSON.parse(type('cka-lab progress --json')).exams).toHaveLength(1);
    expect(type('cka-lab progress export p.json')).toBe('Exported your progress to p.json.\n');
    expect(type('cka-lab progress import p.json')).toBe(
      'Imported 0 lab attempts, 0 drills, and 0 exams from p.json.\n',
    );
    for (const encoding of ['utf8', 'utf16le'] as const) {
      writeFileSync(join(home, 'bom.json'), `\ufeff${readFileSync(join(home, 'p.json'), 'utf8')}`, encoding);
      expect(type('cka-lab progress import bom.json')).toBe(
        'Imported 0 lab attempts, 0 drills, and 0 exams from bom.json.\n',
      );
    }
    writeFileSync(join(home, 'q.json'), readFileSync(join(home, 'p.json'), 'utf8').replace('"seed": 1', '"seed": 2'));
    expect(type('cka-lab progress import q.json')).toBe(
      '2> cka-lab: Cannot import q.json: the file is corrupted (checksum mismatch).\n=> 1\n',
    );
    expect(type('cka-lab progress import none.json')).toBe(
      '2> cka-lab: Cannot read none.json: no such file or directory\n=> 1\n',
    );
  });
});

it('runs a drill in a plain terminal', () => {
  const lines = ['k uncordon controlplane', 'true', 'k cordon node01', '?', 'k uncordon node02'];
  expect(
    type('cka-lab drill uncordon', `${lines.join('\n')}\n`),
  ).toBe(`Run commands to reach the goal. Enter \`?\` for the solution, or Ctrl-D to quit.

dr-uncordon, target 9 s
Mark the node \`node02\` as schedulable again.
candidate@base:~$ k uncordon controlplane
node/controlplane already uncordoned
Still missing: a schedulable node
candidate@base:~$ true
candidate@base:~$ k cordon node01
node/node01 cordoned
× Not yet. You used node01 instead of node02.
candidate@base:~$ ?
Skipped. Type the solution once to continue:
  k uncordon node02
  A drained node stays cordoned until you uncordon it. Evicted Pods do not move back.
candidate@base:~$ k uncordon node02
node/node02 uncordoned
✓ Practiced. The drill returns in the next round.

Missed: dr-uncordon
These come first in the next round. To retry now, run \`cka-lab drill missed\`.
=> 1
`);
  expect(type('cka-lab drills no such words')).toBe('2> cka-lab: No drill matches "no such words".\n=> 1\n');
  expect(type('cka-lab drills')).toMatch(/dr-uncordon .* missed\n/);
});

it("gives a hint, and keeps the user's shortcuts but not the settings of one answer", () => {
  const lines = [
    'hint',
    "export KUBECONFIG=~/team.conf do=-oname; alias g='kubectl get' k='kubectl --context=team'; set -e",
    '?',
    'false',
    'g no node01 $do; k get no node02 $do',
  ];
  const output = type('cka-lab drill sprint --seed 205', `${lines.join('\n')}\n`);
  expect(output).toContain('$ hint\nHint (scores as skipped): create priorityclass\n  A higher value means');
  expect(output).toContain('$do\nnode/node01\nnode/node02\n');
});

it('promises no solution in a sprint, and reports one that was abandoned', () => {
  const lines = type('cka-lab drill sprint --seed 1', '?\n').split('\n');
  expect([lines[0], lines.find((line) => line.startsWith('× Ended')), lines.at(-2)]).toEqual([
    'Run commands to reach the goal. Enter `?` to skip it, or Ctrl-D to quit.',
    '× Ended after 1 of 10 drills',
    '=> 1',
  ]);
});

it('a custom lab can be created, broken, fixed and verified', () => {
  mkdirSync(join(home, 'own'), { recursive: true });
  expect(type('cka-lab lab new wl-mine --domain workloads-scheduling')).toContain(
    'Created a working example lab in workloads-scheduling/wl-mine.',
  );
  const file = join(home, 'workloads-scheduling', 'wl-mine', 'lab.yaml');
  const good = readFileSync(file, 'utf8');
  writeFileSync(file, good.replace('weight: 30', 'weight: 20').replace('kind: file', 'kind: fiel'));
  const line = good.slice(0, good.indexOf('kind: file')).split('\n').length;
  expect(type('cka-lab lab validate workloads-scheduling/wl-mine')).toMatch(
    new RegExp(`^2> workloads-scheduling/wl-mine/lab\\.yaml:${line}:11: kind must be one of object, .*\n=> 1\n$`),
  );
  writeFileSync(file, good);
  expect(type('cka-lab lab validate workloads-scheduling/wl-mine')).toMatch(/: 3 checks, 2 wrong answers, no errors\./);
  const screen = type('cka-lab lab test workloads-scheduling/wl-mine');
  expect(screen.split('\n').slice(0, 2)).toEqual([
    'PASS  untouched, values 1: 0 points',
    'PASS  solution.sh, values 1: 100 points',
  ]);
  expect(screen).toMatch(/\nAll tests passed\.\n$/);
});

describe('an exam whose time runs out while the program is closed', () => {
  const ahead = join(home, 'ahead');
  const clock = join(home, 'clock.mjs');
  /** Runs commands with the clock set `minutes` ahead. */
  const typeAt = (minutes: number, ...lines: string[]): string => {
    writeFileSync(ahead, String(minutes * 60_000));
    return lines.map((line) => type(line)).join('');
  };
  const unmark = (value: boolean): string =>
    `kubectl annotate storageclass slowdisk storageclass.kubernetes.io/is-default-class=${value} --overwrite`;
  const points = (): number => JSON.parse(type('cka-lab report --json')).tasks[4].points;

  it('grades only the work done before the deadline', () => {
    writeFileSync(
      clock,
      `import { readFileSync } from 'node:fs';
const real = Date.now;
const ahead = Number(readFileSync(${JSON.stringify(ahead)}, 'utf8'));
const now = () => real() + ahead;
globalThis.Date = class extends Date { constructor(...args) { args.length === 0 ? super(now()) : super(...args); } static now() { return now(); } };
`,
    );
    Object.assign(env, { NODE_OPTIONS: `--import=${clock}` });
    typeAt(0, 'cka-lab exam start mock-a --seed 1', 'cka-lab exam task 5');
    expect(typeAt(110, 'cka-lab exam status')).toMatch(/^(9:5\d|10:00) left. Less than 15 minutes remaining.\n/);
    expect(typeAt(121, 'cka-lab exam status')).toMatch(/^Time is up. Run `cka-lab exam finish` to see your results.\n/);
    expect(typeAt(122, unmark(false))).toBe('storageclass.storage.k8s.io/slowdisk annotated\n');
    expect(typeAt(123, 'cka-lab exam flag 3')).toBe(
      '2> cka-lab: Time is up. Run `cka-lab exam finish` to see your results.\n=> 1\n',
    );
    expect(typeAt(124, 'cka-lab exam finish')).toContain(', time 2:00:00 of 2:00:00');
    const late = points();
    typeAt(0, 'cka-lab exam start mock-a --seed 1', 'cka-lab exam task 5', unmark(false));
    typeAt(500, unmark(true), 'cka-lab exam finish');
    expect([late, points()]).toEqual([0, 50]);
    delete (env as Record<string, string>).NODE_OPTIONS;
  });
});

it('a lab that breaks a convention gets warnings, and still passes', () => {
  type('cka-lab lab new st-noisy --domain storage');
  const directory = join(home, 'storage', 'st-noisy');
  appendFileSync(join(directory, 'solution.sh'), 'echo no such folder >&2\n');
  const textWarning = '2> storage/st-noisy: warning: replace "folder" with the term that kubernetes.io uses\n';
  const validated = type('cka-lab lab validate storage/st-noisy');
  expect(validated).toContain(textWarning);
  expect(validated).not.toContain('=> ');
  const tested = type('cka-lab lab test storage/st-noisy');
  expect(tested).toContain(textWarning);
  expect(tested).toContain('2> solution.sh, values 1: warning: printed on standard error: no such folder\n');
  expect(tested).toContain('\nAll tests passed.\n');
  expect(tested).not.toContain('=> ');
});

it('a check that never fails is a warning, and does not change the exit status', () => {
  type('cka-lab lab new st-idle --domain storage');
  const file = join(home, 'storage', 'st-idle', 'lab.yaml');
  const idle = `  - {id: idle, kind: absent, title: T, why: W., weight: 5, resource: secrets, namespace: orchard, expect: none}`;
  writeFileSync(file, readFileSync(file, 'utf8').replace('weight: 60', 'weight: 55').replace('checks:', `$&\n${idle}`));
  const tested = type('cka-lab lab test storage/st-idle');
  expect(tested).toContain('\nPASS  after two hours, with test Pods, with test objects, values 1: 100 points\n');
  expect(
    tested
      .split('\n')
      .filter((line) => line !== '' && !line.startsWith('PASS'))
      .sort(),
  ).toEqual([
    '2> coverage, values 1: warning: the check "idle" never fails; add a wrong answer that it detects',
    'All tests passed.',
  ]);
});

it('a new lab goes into labs/ in the root of a clone', () => {
  const schema = join(home, 'labs', 'lab.schema.json');
  mkdirSync(join(home, 'labs'), { recursive: true });
  onTestFinished(() => rmSync(join(home, 'labs'), { recursive: true }));
  writeFileSync(schema, '{}');
  rmSync(join(home, 'lab.schema.json'), { force: true });
  expect(type('cka-lab lab new st-built-in --domain storage')).toContain(
    'Created a working example lab in labs/storage/st-built-in.',
  );
  expect(existsSync(join(home, 'labs', 'storage', 'st-built-in', 'lab.yaml'))).toBe(true);
  expect(existsSync(join(home, 'lab.schema.json'))).toBe(false);
  expect(readFileSync(schema, 'utf8')).toBe('{}');
});
