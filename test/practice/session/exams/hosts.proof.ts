// Tests exam navigation between the base host, each task's host, and nodes.

import { describe, expect, it } from 'vitest';
import { migrateSaved } from '#app/store/migrations.ts';
import type { ExamPlan, Lab } from '#practice/labs/index.ts';
import { assignTaskHostnames } from '#practice/session/exams/hosts.ts';
import type { ExamTask } from '#practice/session/index.ts';
import { Candidate } from './candidate.ts';

const labOf = (id: string, checks: readonly object[]): Lab => ({
  id,
  title: id,
  domain: 'troubleshooting',
  competency: 'Any',
  difficulty: 1,
  minutes: 5,
  profile: 'standard',
  task: 'Do it.',
  hints: ['No.'],
  prepare: [],
  given: ['note.txt'],
  files: { 'note.txt': 'given\n' },
  solution: '',
  wrong: {},
  also: {},
  explanation: 'Why.',
  checks: checks as Lab['checks'],
});

const map = {
  id: 'map',
  kind: 'object',
  title: 'The map',
  weight: 50,
  resource: 'configmaps',
  namespace: 'default',
  name: 'map',
  conditions: [{ that: 'true', expect: 'it' }],
};
const answer = {
  id: 'answer',
  kind: 'file',
  title: 'The answer',
  weight: 50,
  path: 'answer.txt',
  as: 'word',
  conditions: [{ that: 'value == "3"', expect: '3' }],
};
const labs = [
  labOf('ts-map', [map, answer]),
  {
    ...labOf('ts-node', [
      {
        id: 'node01-marked',
        kind: 'host',
        title: 'The node',
        weight: 100,
        host: 'node01',
        conditions: [{ that: '"/opt/seen" in host.files', expect: '/opt/seen' }],
      },
    ]),
    host: 'node01',
    task: 'Mark `node01`, but not `controlplane`.',
    solution: 'ssh node01 sudo touch /opt/seen\n',
  },
];

const plan: ExamPlan = {
  id: 'mock-x',
  title: 'Mock exam X',
  minutes: 120,
  pass: 66,
  tasks: [
    { n: 1, lab: 'ts-map', weight: 50, minutes: 5, domain: 'troubleshooting' },
    { n: 2, lab: 'ts-node', weight: 50, minutes: 5, domain: 'troubleshooting' },
  ],
};

const [first, second] = [...assignTaskHostnames('mock-x', 1, plan.tasks).values()] as [string, string];

/** Joins lines into an expected screen. */
const screen = (...lines: string[]): string => `${lines.join('\n')}\n`;

const startCandidate = (): Candidate => {
  const candidate = new Candidate(labs, plan);
  candidate.open(1);
  return candidate;
};

it("starts on a base host without cluster tools, which can reach the task's host and the nodes", async () => {
  const candidate = startCandidate();
  expect(
    await candidate.type(
      'kubectl get nodes',
      'k get nodes; helm list',
      'etcdctl version',
      `ssh ${first}`,
      'k get nodes -o name; cat note.txt /etc/hostname',
      'exit',
      `ssh ${first}-node01 hostname; ssh node01`,
    ),
  ).toBe(
    screen(
      'candidate@base:~$ kubectl get nodes',
      '-bash: kubectl: command not found',
      'candidate@base:~$ k get nodes; helm list',
      '-bash: k: command not found',
      '-bash: helm: command not found',
      'candidate@base:~$ etcdctl version',
      '-bash: etcdctl: command not found',
      `candidate@base:~$ ssh ${first}`,
      `candidate@${first}:~$ k get nodes -o name; cat note.txt /etc/hostname`,
      `node/${first}`,
      `node/${first}-node01`,
      `node/${first}-node02`,
      'given',
      first,
      `candidate@${first}:~$ exit`,
      'logout',
      `Connection to ${first} closed.`,
      `candidate@base:~$ ssh ${first}-node01 hostname; ssh node01`,
      `${first}-node01`,
      'ssh: Could not resolve hostname node01: Name or service not known',
    ),
  );
});

it("allows ssh from a task's host to its other nodes, but not from them or to the base host", async () => {
  const node = `${first}-node01`;
  const lines = [
    `ssh ${first}`,
    `scp -q note.txt ${node}:; ssh ${node} cat note.txt`,
    'ssh base',
    `sudo ssh ${node} whoami`,
    `ssh ${node} ssh ${first}`,
  ];
  expect(await startCandidate().type(...lines)).toBe(
    screen(
      `candidate@base:~$ ${lines[0]}`,
      `candidate@${first}:~$ ${lines[1]}`,
      'given',
      `candidate@${first}:~$ ${lines[2]}`,
      'candidate@base: Permission denied (publickey).',
      'cka-lab: as in the exam, connect only from base. Run "exit" to return there.',
      `candidate@${first}:~$ ${lines[3]}`,
      'root',
      `candidate@${first}:~$ ${lines[4]}`,
      `candidate@${first}: Permission denied (publickey).`,
      'cka-lab: as in the exam, connect only from base. Run "exit" to return there.',
    ),
  );
});

it("makes the lab's node the task's host, with kubectl, and uses its name in the task and the report", async () => {
  const candidate = startCandidate();
  candidate.open(2);
  const { hosts, lab } = candidate.session.exam.running().tasks[1] as ExamTask;
  expect([hosts, lab.task]).toEqual([[second], `Mark \`${second}\`, but not \`${second}-controlplane\`.`]);
  const line = 'k get nodes -o name; systemctl is-active kubelet; ls /etc/kubernetes/manifests';
  expect(await candidate.type(`ssh ${second}`, line)).toBe(
    screen(
      `candidate@base:~$ ssh ${second}`,
      `candidate@${second}:~$ ${line}`,
      `node/${second}`,
      `node/${second}-controlplane`,
      `node/${second}-node02`,
      'active',
    ),
  );
  expect(candidate.session.exam.finish().tasks[1]).toMatchObject({
    hosts: [second],
    solution: `ssh ${second} sudo touch /opt/seen\n`,
    results: [{ id: 'node01-marked' }],
  });
});

it('continues an exam that was started before task hosts were nodes', async () => {
  const candidate = new Candidate(labs, plan);
  candidate.store.changeExam((exam) => {
    for (const task of exam?.tasks ?? []) delete task.hostnames;
    return exam;
  });
  candidate.open(2);
  const lines = [`ssh ${second} 'kubectl get nodes -o name | head -1; ssh node01'`, 'ssh node01 sudo touch /opt/seen'];
  expect(await candidate.type(...lines)).toBe(
    screen(
      `candidate@base:~$ ${lines[0]}`,
      'node/controlplane',
      'candidate@node01: Permission denied (publickey).',
      'cka-lab: as in the exam, connect only from base. Run "exit" to return there.',
      `candidate@base:~$ ${lines[1]}`,
    ),
  );
  expect(candidate.session.exam.finish().tasks[1]).toMatchObject({ hosts: [second, 'node01'], points: 100 });
});

it("ssh to another task's host from the base host connects to that task", async () => {
  const candidate = startCandidate();
  expect(
    await candidate.type(
      `ssh ${second}`,
      'k get nodes -o name | head -1',
      `ssh ${first}`,
      'exit',
      `ssh ${first}`,
      'sudo -i',
      'exit',
      'exit',
      `ssh ${second}`,
    ),
  ).toBe(
    screen(
      `candidate@base:~$ ssh ${second}`,
      `candidate@${second}:~$ k get nodes -o name | head -1`,
      `node/${second}`,
      `candidate@${second}:~$ ssh ${first}`,
      `ssh: Could not resolve hostname ${first}: Name or service not known`,
      `candidate@${second}:~$ exit`,
      'logout',
      `Connection to ${second} closed.`,
      `candidate@base:~$ ssh ${first}`,
      `candidate@${first}:~$ sudo -i`,
      `root@${first}:~# exit`,
      'logout',
      `candidate@${first}:~$ exit`,
      'logout',
      `Connection to ${first} closed.`,
      `candidate@base:~$ ssh ${second}`,
    ),
  );
  expect(candidate.session.exam.running().current).toBe(2);
  await candidate.type('exit');
  expect(await candidate.type(`ssh ${first} hostname`)).toBe(screen(`candidate@base:~$ ssh ${first} hostname`, first));
});

describe('a task is solved', () => {
  const points = (candidate: Candidate): number[] => candidate.session.exam.finish().tasks.map((task) => task.points);

  it.each([
    ['on its host', [`ssh ${first}`, 'k create configmap map', 'k get nodes --no-headers | wc -l > answer.txt']],
    [
      'from the first machine',
      [`ssh ${first} 'kubectl create configmap map; kubectl get nodes --no-headers | wc -l > answer.txt'`],
    ],
    [
      'as root',
      [
        `ssh ${first}`,
        'sudo -i',
        'kubectl create configmap map',
        'kubectl get nodes --no-headers | wc -l > /home/candidate/answer.txt',
      ],
    ],
    [
      'with files from elsewhere',
      [
        'echo 3 > answer.txt',
        `scp answer.txt ${first}:`,
        `ssh ${first}`,
        'k create configmap map --dry-run=client -o yaml > map.yaml',
        'k apply -f map.yaml',
      ],
    ],
  ])('%s', async (_, lines) => {
    const candidate = startCandidate();
    await candidate.type(...lines);
    expect(points(candidate)).toEqual([100, 0]);
  });

  it('on a node', async () => {
    const candidate = startCandidate();
    candidate.open(2);
    await candidate.type(`ssh ${second}`, 'sudo touch /opt/seen');
    expect(points(candidate)).toEqual([0, 100]);
  });

  it('not on the wrong host, which the report identifies by its exam hostname', async () => {
    const candidate = startCandidate();
    await candidate.type('echo 3 > answer.txt');
    candidate.open(2);
    await candidate.type(`ssh ${second}-node02 sudo touch /opt/seen`);
    const found = candidate.session.exam.finish().tasks.map(({ results }) => results.at(-1)?.findings[0]?.found);
    expect(found).toEqual([
      'the file is on the wrong host: base:/home/candidate/answer.txt',
      `this was done on ${second}-node02 instead of ${second}`,
    ]);
  });
});

it('keeps the shell on the base host across tasks, and the history of each host', async () => {
  const candidate = startCandidate();
  await candidate.type(
    'alias ll="ls -l"; echo mine > file',
    'cd /tmp',
    `ssh ${first}`,
    'alias kn="kubectl get nodes -o name"',
    'sudo -i',
    'x=1',
  );
  candidate.open(2);
  expect(await candidate.type('cat ~/file; history', `ssh ${second}`, 'history', 'kn')).toBe(
    screen(
      'candidate@base:/tmp$ cat ~/file; history',
      'mine',
      '    1  alias ll="ls -l"; echo mine > file',
      '    2  cd /tmp',
      `    3  ssh ${first}`,
      '    4  cat ~/file; history',
      `candidate@base:/tmp$ ssh ${second}`,
      `candidate@${second}:~$ history`,
      '    1  history',
      `candidate@${second}:~$ kn`,
      '-bash: kn: command not found',
    ),
  );
  candidate.open(1);
  expect(await candidate.type(`ssh ${first}`, 'history')).toBe(
    screen(
      `candidate@base:/tmp$ ssh ${first}`,
      `candidate@${first}:~$ history`,
      '    1  alias kn="kubectl get nodes -o name"',
      '    2  sudo -i',
      '    3  history',
    ),
  );
});

it('continues with the terminal that an earlier release saved for the open task', async () => {
  const candidate = new Candidate(labs, plan);
  candidate.session.exam.open(1);
  const shellOn = (host: string, cwd: string) => ({ host, user: 'candidate', cwd });
  candidate.store.changeExam((exam) => {
    if (!exam?.tasks[0]) return exam;
    delete exam.displays;
    exam.tasks[0].terminal = { shells: [shellOn('base', '/'), shellOn(first, '/opt')] };
    const saved = { ...exam, shell: shellOn('base', '/tmp') };
    return migrateSaved('exam', saved, { format: 15 });
  });
  candidate.session.exam.display(2);
  expect(candidate.session.exam.running()).toMatchObject({ current: 2, connected: 1 });
  expect(candidate.session.terminal()).toEqual({ shells: [shellOn('base', '/tmp'), shellOn(first, '/opt')] });
});

it('restores its terminal after a pause spent in the sandbox', async () => {
  const candidate = new Candidate(labs, plan, { practice: true });
  candidate.open(1);
  await candidate.type(`ssh ${first}`, 'x=kept');
  candidate.leave();
  candidate.session.exam.pause();
  expect(candidate.session.terminal()).toBeUndefined();
  candidate.session.saveTerminal({ shells: [{ host: 'base', user: 'root', cwd: '/opt' }] });
  candidate.session.exam.resume();
  candidate.open(1);
  expect(await candidate.type('echo $x')).toBe(screen(`candidate@${first}:~$ echo $x`, 'kept'));
});

it('resumes an exam that was started without task hosts', async () => {
  const candidate = new Candidate(labs, plan);
  candidate.store.changeExam((exam) => {
    for (const task of exam?.tasks ?? []) {
      delete task.host;
      delete task.hostnames;
    }
    return exam;
  });
  candidate.open(1);
  expect(
    await candidate.type('k get nodes -o name | head -1; cat note.txt', 'k create configmap map; echo 3 > answer.txt'),
  ).toBe(
    screen(
      'candidate@base:~$ k get nodes -o name | head -1; cat note.txt',
      'node/controlplane',
      'given',
      'candidate@base:~$ k create configmap map; echo 3 > answer.txt',
      'configmap/map created',
    ),
  );
  candidate.open(2);
  expect(await candidate.type('k get configmap map')).toBe(
    screen('candidate@base:~$ k get configmap map', 'Error from server (NotFound): configmaps "map" not found'),
  );
  // Each task has its own terminal.
  candidate.store.changeExam((exam) => {
    for (const task of exam?.tasks ?? [])
      if (task.n === 1)
        task.terminal = { shells: [{ host: 'base', user: 'candidate', cwd: '/opt', history: ['k get pods'] }] };
    return exam;
  });
  candidate.open(1);
  expect(await candidate.type('history')).toBe(
    screen('candidate@base:/opt$ history', '    1  k get pods', '    2  history'),
  );
  expect(candidate.session.exam.running().tasks.map(({ hosts }) => hosts)).toEqual([[], ['node01']]);
  expect(candidate.session.exam.finish().tasks.map((task) => task.points)).toEqual([100, 0]);
});
