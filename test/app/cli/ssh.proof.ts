// Tests `cka-lab ssh` in the built program, which connects to the lab's hosts from the user's own shell.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { node, programs } from '../../shipped/package.ts';
import { ShellUser } from '../../shipped/shellUser.ts';

const home = mkdtempSync(join(tmpdir(), 'ssh-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const env = { ...process.env, HOME: home, CKA_LAB_HOME: join(home, 'lab') };

function ssh(words: string[], input: string | Buffer = '') {
  const { stdout, stderr, status } = spawnSync(node, [programs['cka-lab'], 'ssh', ...words], {
    env,
    input,
    encoding: 'utf8',
  });
  return { stdout, stderr, status };
}

it('runs a command with its streams and exit status, and persists only files between runs', () => {
  expect(ssh(['root@node01', 'whoami; ls nope; x=1; echo $x > x; exit 3'])).toEqual({
    stdout: 'root\n',
    stderr: "ls: cannot access 'nope': No such file or directory\n",
    status: 3,
  });
  expect(ssh(['node01', 'hostname;', 'pwd; echo "[$x]"; sudo cat /root/x'])).toEqual({
    stdout: 'node01\n/home/candidate\n[]\n1\n',
    stderr: '',
    status: 0,
  });
  expect(ssh(['nope', 'true'])).toEqual({
    stdout: '',
    stderr: 'ssh: Could not resolve hostname nope: Name or service not known\n',
    status: 255,
  });
});

it('passes stdin to the command unchanged, and reads commands from stdin if none is given', {
  tags: ['nightly'],
}, () => {
  const text = 'no end of line, ü'.repeat(9000);
  expect(ssh(['base', 'cat > text; wc -c < text'], text).stdout).toBe(`${Buffer.byteLength(text)}\n`);
  expect(ssh(['root@controlplane'], 'hostname\nwhoami\n').stdout).toBe('controlplane\nroot\n');
  expect(ssh([], 'hostname\nwhoami\n').stdout).toBe('base\ncandidate\n');
  // A hostname from the host's /etc/hosts.
  expect(
    ssh(['root@base', 'echo "$(grep -w node02 /etc/hosts | cut -d" " -f1) worker" >> /etc/hosts; ssh worker hostname'])
      .stdout,
  ).toBe('node02\n');
});

it.skipIf(process.platform === 'win32')(
  "leads to the task's host in a repair, and an open shell keeps its variables",
  { tags: ['nightly'] },
  async () => {
    const user = new ShellUser([node, programs['cka-lab']]);
    onTestFinished(() => user.close());
    user.run(['exam', 'start', 'placement', '--seed', '1']);
    const host = /ssh (cka\d+)/.exec(user.run(['exam', 'task', '4']).stdout)?.[1];
    user.run(['ssh', `${host}`, 'kubectl create namespace work']);
    user.run(['exam', 'finish', '--yes']);

    await user.open(['shell', '--simulated']);
    await user.type('note=kept');
    user.run(['exam', 'repair', '--task', '4']);
    await user.type('true');
    expect(await user.type('echo $(hostname) $note')).toBe(`${host} kept\n`);
    expect(user.run(['ssh'], { input: 'hostname\n' }).stdout).toBe(`${host}\n`);
  },
);
