// Uses the packed program for a lab, a timed exam and a drill, and opens its app. It is the only quick file that needs
// the package, because a second one would wait for the build.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { pty, start } from '../app/ui/ptyApp.ts';
import { recordingStartTime } from '../recorded/recordings.ts';
import { ShippedUser } from './user.ts';

const user = new ShippedUser(recordingStartTime);
afterAll(() => user.leave());

/** Times depend on the number of commands, and suggested commands on the location of the package. */
function run(line: string, input?: string): string {
  const { stdout, stderr, status } = user.run(line.split(' '), input);
  return `${stdout}${stderr}=> ${status}`
    .replace(/\b\d+(:\d\d)+\b|\d+(\.\d)? ?s\b/g, 'TIME')
    .replace(/node \S+cka-lab\.js"?/g, 'cka-lab');
}

it('grades a lab, and then names the mistake or the side effect', () => {
  run('start gen-rbac-1-1');
  const bind = 'kubectl create rolebinding alder --clusterrole=alder --group=finance';
  run('ssh base bash -s', `kubectl delete clusterrolebinding alder\n${bind}\n`);
  expect(run('check')).toMatchSnapshot('mistake');
  run('ssh base bash -s', `kubectl delete rolebinding alder\n${bind} -n lagoon\nkubectl cordon node01\n`);
  expect(run('check')).toMatchSnapshot('solved');
  const sideEffects = [
    { kind: 'schedulable', text: 'node node01 is no longer schedulable', command: 'kubectl get node node01' },
  ];
  for (const command of ['check', 'review'])
    expect(JSON.parse(user.run([command, '--json']).stdout)).toMatchObject({ points: 100, sideEffects });
});

it('ends an exam when its time is up', () => {
  run('exam start mock-a --seed 1');
  expect(run('exam task 1')).toMatchSnapshot();
  user.wait(3 * 3600);
  run('exam finish');
  expect(JSON.parse(user.run(['exam', 'report', '--json']).stdout)).toMatchObject({
    score: 0,
    passed: false,
    time: 7_200_000,
  });
});

it('runs a drill', () => {
  expect(run('drill dr-uncordon', 'kubectl uncordon node01 node02\n')).toMatchSnapshot();
});

/** A minimal editor that shows the file and replaces a word on input. */
const editor = `#!/bin/sh
[ "$1" = --version ] && exit
printf 'EDITING %s' "$(cat "$1")"
head -n 1 >/dev/null
sed -i.bak s/before/after/ "$1"
`;

it.skipIf(!pty || process.platform === 'win32')(
  'in the app, runs kubectl, a pipe and an editor, restores the screen on exit, and resumes where it left off',
  async () => {
    const first = start();
    const { child, see, isAlternate, exit, screen, home } = first;
    writeFileSync(join(home, 'vi'), editor, { mode: 0o755 });
    await see(/Where do you want to begin\?/);
    expect(isAlternate()).toBe(true);
    child.write('2');
    await see('Search');
    child.write('\r');
    await see('base:~$');
    child.write('kubectl get nodes -o name\rk get nodes -o name | grep -c control\r');
    await see(/node\/controlplane.*-c control\n1\n/s);
    child.write('echo before > x; vi x\r');
    await see('EDITING before');
    expect(isAlternate()).toBe(false);
    child.write('\r');
    await see(/vi x\n[^\n]*:~\$ *\n/);
    expect(isAlternate()).toBe(true);
    child.write('cat x\r');
    await see('\nafter\n');
    child.write('cd /opt\r');
    await see('base:/opt$');
    child.resize(80, 24);
    screen.resize(80, 24);
    await see(/^.{72}\^G Menu/m);
    // A window that has shrunk and grown again has the same size, but other lines.
    screen.write('\x1b[H\x1b[2Jold lines');
    await see('old lines');
    child.kill('SIGWINCH');
    await see(/^(?!.*old lines).*base:\/opt\$/s);
    child.write('\x1b[21~');
    expect(await exit()).toBe(0);
    expect(isAlternate()).toBe(false);
    const again = start(80, 24, home, ['open']);
    await again.see('base:/opt$');
    again.child.write('\x1b[A\x1b[A');
    await again.see('base:/opt$ cat x');
  },
);
