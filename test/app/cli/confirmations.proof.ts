// Tests the one rule for confirmations: a typed command asks before it loses work, and a script is refused a real change.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { createCommandPublisher } from '#app/cluster/runningCommands.ts';
import { node, programs } from '../../shipped/package.ts';
import { ShellUser } from '../../shipped/shellUser.ts';
import { Computer } from '../ui/simulatedUser/computer.ts';

const labQuestion = /^Your work in the current lab, ".*", will be lost\. Continue\? \[y\/N\]/;
const sandboxQuestion = 'Your objects and files in the sandbox will be lost. Continue? [y/N]';

const work = `clusters: [{name: work, cluster: {server: "https://work.invalid"}}]
contexts: [{name: work, context: {cluster: work}}]
current-context: work
`;

function createUser(): ShellUser {
  const user = new ShellUser([node, programs['cka-lab']]);
  onTestFinished(() => user.close());
  return user;
}

it('keeps the open lab and exits with 1 if the user declines', async () => {
  const computer = new Computer();
  const { session, store } = computer;
  session.exam.start('placement', { seed: 1 });
  session.exam.finish();
  session.start('gen-rbac-1-1');
  computer.type('kubectl create namespace work');
  const { opened } = store.readProgress();

  for (const line of [
    'start wl-rollout-strategy',
    'test gen-rbac-2-1',
    'play --no-app labs/troubleshooting/ts-error-lines-to-file',
    'review --retry 1',
    'exam repair',
    'exam start a',
    'stop',
    'reset',
  ]) {
    const { status, output } = await computer.runAndAnswer('n', ...line.split(' '));
    expect([status, output.replace(labQuestion, 'QUESTION')], line).toEqual([1, 'QUESTION n\n']);
    expect(store.readProgress().opened, line).toEqual(opened);
  }
});

it('says that stopping a test grades it, and does not ask before it refuses a reset', async () => {
  const computer = new Computer();
  computer.session.startTest('gen-rbac-1-1');
  computer.type('kubectl create namespace work');

  expect(await computer.runAndAnswer('n', 'stop')).toMatchSnapshot();
  expect(await computer.runAndAnswer('n', 'reset')).toMatchSnapshot();
  expect(computer.session.current()?.kind).toBe('test');
});

it('exports over another file only if the user agrees', async () => {
  const computer = new Computer();
  const file = join(createUser().home, 'work.yaml');
  writeFileSync(file, work);

  const { status, output } = await computer.runAndAnswer('n', 'progress', 'export', file);
  expect([status, output.replace(file, 'FILE')]).toEqual([
    1,
    'FILE exists and is not an export of cka-lab. Overwrite it? [y/N] n\n',
  ]);
  expect(readFileSync(file, 'utf8')).toBe(work);

  expect((await computer.runAndAnswer('y', 'progress', 'export', file)).status).toBe(0);
  expect(readFileSync(file, 'utf8')).toBe((await computer.run('progress', 'export', '-')).output);
});

it('serves with the kubeconfig of the user after --yes', { skip: process.platform === 'win32' }, async () => {
  const { home } = createUser();
  const file = join(home, 'work.yaml');
  writeFileSync(file, work);
  const env = { PATH: process.env.PATH, HOME: home, CKA_LAB_HOME: join(home, 'lab'), CKA_LAB_PROFILE: 'plain' };
  const child = spawn(node, [programs['cka-lab'], 'serve', '--port', '0', '--kubeconfig', file, '--yes'], { env });
  const exited = once(child, 'exit');

  await Promise.race([once(child.stdout, 'data'), exited]);
  child.kill('SIGTERM');
  await exited;
  expect(readFileSync(file, 'utf8').match(/^current-context: .*/gm)).toEqual(['current-context: cka-lab']);
});

it('does not ask about a lab in which nothing was changed', async () => {
  const computer = new Computer();
  computer.session.start('gen-rbac-1-1');
  computer.type('kubectl get pods');
  expect(await computer.runAndAnswer('n', 'stop')).toEqual({
    status: 0,
    output: 'Stopped gen-rbac-1-1. Switched to the sandbox cluster.\n',
  });
});

describe.runIf(process.platform !== 'win32').each(['--simulated', '--native'])('in cka-lab shell %s', (flag) => {
  it('asks in a typed pipeline, but not in a script', { tags: ['nightly'] }, async () => {
    const user = createUser();
    user.run(['start', 'gen-rbac-1-1']);
    await user.open(['shell', flag]);
    await user.type('kubectl create namespace work');

    // The simulated shell runs the last one in a child process.
    for (const line of ['cka-lab stop | cat', 'true | cka-lab reset > log', 'cka-lab review --retry 1 | head -1']) {
      expect(await user.type(line), line).toMatch(labQuestion);
      expect(await user.type('n'), line).toBe('');
    }
    expect(await user.type('kubectl get namespace work -o name')).toBe('namespace/work\n');

    await user.type("printf 'cka-lab start 2>&1 | cut -c1-44\\ncka-lab stop\\n' > s.sh");
    expect(await user.type('bash s.sh')).toBe(
      'cka-lab: The lab gen-rbac-1-1 is in progress\nStopped gen-rbac-1-1. Switched to the sandbox cluster.\n',
    );
  });

  it('serves nothing if the user keeps the current context of a kubeconfig', { tags: ['nightly'] }, async () => {
    const user = createUser();
    const file = join(user.home, 'work.yaml');
    writeFileSync(file, work);
    await user.open(['shell', flag], 'bash', { CKA_LAB_PROFILE: 'plain' });

    expect((await user.type(`cka-lab serve --port 0 --kubeconfig ${file}`)).replace(file, 'FILE')).toBe(
      'Change the current context of FILE from work to the lab? [y/N]',
    );
    expect(await user.type('n')).toBe('');
    expect(await user.type('echo $?')).toBe('1\n');
    expect(readFileSync(file, 'utf8')).toBe(work);
  });

  it('asks before cluster new only if the sandbox was changed', { tags: ['nightly'] }, async () => {
    const user = createUser();
    const line = 'cka-lab cluster new --profile plain | cut -c1-21';
    const created = 'Created a new cluster\nHosts: base, controlp\n';
    await user.open(['shell', flag], 'bash', { CKA_LAB_PROFILE: 'plain' });
    await user.type('kubectl get pods; kubectl create namespace dry --dry-run=server; ssh base ls');
    expect(await user.type(line)).toBe(created);

    for (const change of ['kubectl create namespace mine', 'ssh base touch notes.md']) {
      await user.type(change);
      expect(await user.type(line), change).toBe(sandboxQuestion);
      expect(await user.type('y'), change).toBe(created);
    }
  });
});

it.runIf(process.platform !== 'win32')('asks on standard error if a script redirects its output', async () => {
  const user = createUser();
  const file = join(user.home, 'work.yaml');
  writeFileSync(file, work);
  writeFileSync(join(user.home, 's.sh'), `cka-lab progress export ${file} > ${join(user.home, 'log')}\n`);
  await user.open(['shell', '--native'], 'bash', { CKA_LAB_PROFILE: 'plain' });

  expect((await user.type('bash ~/s.sh')).replace(file, 'FILE')).toBe(
    'FILE exists and is not an export of cka-lab. Overwrite it? [y/N]',
  );
  expect(await user.type('n')).toBe('');
  expect([readFileSync(file, 'utf8'), readFileSync(join(user.home, 'log'), 'utf8')]).toEqual([work, '']);
});

it.runIf(process.platform !== 'win32')(
  'runs kubectl for another task if the user agrees to stop a command',
  { tags: ['nightly'] },
  async () => {
    const user = createUser();
    const [, second] = user.run(['exam', 'start', 'placement', '--seed', '1']).stdout.match(/cka\d{4}(?= {2})/g) ?? [];
    user.run(['exam', 'task', '1']);
    await user.open(['shell', '--native']);
    await user.type('kubectl get nodes');

    const lease = openLab(user.labHome);
    withLease(lease, () => createCommandPublisher(lease)(['vim pod.yaml']));
    user.run(['exam', 'task', '2']);

    expect(await user.type(`kubectl get node ${second} -o name`)).toBe(
      `Only one task's cluster can run at a time. Connect to the cluster of task 2? This stops "vim pod.yaml" in another window. Unsaved edits are lost. [y/N]`,
    );
    expect(await user.type('y')).toBe(`node/${second}\n`);
  },
);

describe('without a terminal', () => {
  it('does not ask in a script that is piped into the simulated shell', { tags: ['nightly'] }, () => {
    const user = createUser();
    user.run(['start', 'gen-rbac-1-1']);

    const { stdout } = user.run(['shell', '--simulated'], { input: 'kubectl create namespace work\ncka-lab stop\n' });
    expect(stdout).toBe('namespace/work created\nStopped gen-rbac-1-1. Switched to the sandbox cluster.\n');
  });

  it.each([
    [
      'cka-lab progress export FILE',
      'cka-lab: FILE exists and is not an export of cka-lab. Use --yes to overwrite it.',
    ],
    [
      'cka-lab serve --port 0 --kubeconfig FILE',
      'cka-lab: the current context of FILE is work. Use --yes to change it, or specify a different file.',
    ],
    [
      'KUBECONFIG=FILE cka-lab kubectl config set-context --current --namespace lagoon',
      'error: FILE was not changed. To change it in a script, unset KUBECONFIG and use --kubeconfig',
    ],
  ])('%s leaves a real file unchanged', { skip: process.platform === 'win32' }, (line, message) => {
    const user = createUser();
    const file = join(user.home, 'work.yaml');
    writeFileSync(file, work);

    const { stderr, status } = user.run(['shell', '--native'], { input: line.replace('FILE', file) });
    expect([status, stderr.replaceAll(file, 'FILE').trim().split('\n').at(-1)]).toEqual([1, message]);
    expect(readFileSync(file, 'utf8')).toBe(work);
    expect(existsSync(`${file}.lock`)).toBe(false);
  });
});
