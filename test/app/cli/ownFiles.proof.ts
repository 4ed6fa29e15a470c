// Tests that the default shell and scp leave the user's computer alone, and help to copy the user's files.
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { node, programs } from '../../shipped/package.ts';
import { ShellUser } from '../../shipped/shellUser.ts';

function createUser(files: Record<string, string> = {}): ShellUser {
  const user = new ShellUser([node, programs['cka-lab']]);
  onTestFinished(() => user.close());
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(user.home, name)), { recursive: true });
    writeFileSync(join(user.home, name), text);
  }
  return user;
}

const configMap = (name: string) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}\n`;
const reason = 'Permission denied (cka-lab does not read or change your own ~/.kube, which may have real credentials)';

it('runs piped input in the simulated bash', () => {
  const user = createUser();
  expect(user.run(['shell'], { input: 'hostname\necho text > ~/made\n' })).toEqual({
    stdout: 'base\n',
    stderr: '',
    status: 0,
  });
  expect(existsSync(join(user.home, 'made'))).toBe(false);
});

describe.runIf(process.platform !== 'win32')('the files of the user', () => {
  it('are offered for copying when kubectl or helm lacks them', async () => {
    const user = createUser({
      'my map.yaml': configMap('first'),
      'app/maps/second.yaml': configMap('second'),
      'chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
      'notes.txt': 'text\n',
      'a:b.yaml': configMap('third'),
      '.kube/work': '',
    });
    const advice = (name: string, args: string) =>
      `cka-lab: ${name} is on your own computer. To copy it here, run \`cka-lab scp ${args}\`.\n`;
    const missing = (path: string) => `error: the path "${path}" does not exist\n`;

    expect(await user.open(['shell'])).toBe(
      'This is a simulated computer, without your own files, aliases and programs: for those, use `cka-lab shell --native`.\n`cka-lab scp FILE base:` copies a file here, and `exit` leaves.\n',
    );
    expect(await user.type("k apply -f 'my map.yaml' > log 2>&1")).toBe(advice('my map.yaml', "'my map.yaml' base:"));
    expect(await user.type('cat log')).toBe(missing('my map.yaml'));
    await user.type("cka-lab scp ~/'my map.yaml' base:");
    expect(await user.type("kubectl apply -f 'my map.yaml'")).toBe('configmap/first created\n');

    expect(await user.type("kubectl apply -f 'my map.yaml' -f other.yaml 2> log")).toBe('');
    expect(await user.type('kubectl apply -f a:b.yaml 2> log')).toBe(advice('a:b.yaml', './a:b.yaml base:'));

    expect(await user.type('helm template ./chart 2> log')).toBe(advice('chart', '-r chart base:'));
    for (const path of ['/home/candidate/notes.txt', 'other.yaml', '.kube/work'])
      expect(await user.type(`kubectl apply -f ${path}`)).toBe(missing(path));
    expect(await user.type('cat notes.txt')).toBe('cat: notes.txt: No such file or directory\n');

    await user.type('ssh controlplane');
    await user.type('sudo -i');
    await user.type('cd /tmp');
    expect(await user.type('kubectl create configmap c --from-file=key=notes.txt 2> log')).toBe(
      advice('notes.txt', 'notes.txt root@controlplane:/tmp'),
    );
    expect(await user.type('kubectl apply -f app/maps/second.yaml')).toBe(
      missing('app/maps/second.yaml') + advice('app/maps/second.yaml', '-r app root@controlplane:/tmp'),
    );
    await user.type('cka-lab scp -r app root@controlplane:/tmp');
    expect(await user.type('kubectl apply -f app/maps/second.yaml')).toBe('configmap/second created\n');
  });

  it('in ~/.kube are refused by scp in both directions, also through links', () => {
    const user = createUser({ 'dotfiles/kubeconfig': 'real\n', '.kube/cache/name': '' });
    symlinkSync('../dotfiles/kubeconfig', join(user.home, '.kube/config'));
    symlinkSync('.kube', join(user.home, 'link'));
    symlinkSync('.kube/new', join(user.home, 'broken'));
    const scp = (...args: string[]) => {
      const { status, stderr } = user.run(['scp', ...args]);
      return `${status} ${stderr.split('\n')[0]}`;
    };

    for (const path of ['.kube/config', 'link/other', 'broken', 'dotfiles/kubeconfig'])
      expect(scp('base:/etc/hosts', path)).toBe(`1 scp: open local "${path}": ${reason}`);
    expect(scp('-r', 'base:.kube', '.')).toBe(`1 scp: open local "./.kube/config": ${reason}`);
    expect(scp('link/config', 'base:copy')).toBe(`1 scp: open local "link/config": ${reason}`);
    expect(scp('-r', '.kube', 'base:copy')).toBe(`1 scp: local opendir ".kube": ${reason}`);
    expect(scp('base:/etc/hosts', '.kube-hosts')).toBe('0 ');

    symlinkSync('loop', join(user.home, 'loop'));
    expect(scp('base:/etc/hosts', 'loop')).toBe('1 scp: open local "loop": Too many levels of symbolic links');

    expect(readFileSync(join(user.home, '.kube/config'), 'utf8')).toBe('real\n');
    expect(readdirSync(join(user.home, '.kube')).sort()).toEqual(['cache', 'config']);
  });
});
