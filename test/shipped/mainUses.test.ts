// Uses the packed program for a lab, a timed exam and a drill.
import { afterAll, expect, it } from 'vitest';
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
