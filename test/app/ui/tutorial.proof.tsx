// Tests full frames of the first tutorial: pending and completed steps, help, recovery, and skipping time.
import { expect, it } from 'vitest';
import { openTutorial } from '#app/ui/screens/sandbox/open.ts';
import { keys, openTestApp } from './window.tsx';

async function openFirstStep(columns = 80, rows = 24) {
  const window = openTestApp(columns, rows);
  openTutorial(window.app);
  await window.type('');
  return window;
}

it.each([
  [80, 24],
  [120, 35],
])('shows a step beside the terminal at %dx%d', async (columns, rows) => {
  const { frame, type, deps } = await openFirstStep(columns, rows);
  expect(frame()).toMatchSnapshot('to be typed');
  deps.tutorial.completeStep();
  await type('');
  expect(frame()).toMatchSnapshot('done');
});

it('Enter advances after a completed step, and Ctrl-G k skips a wait', async () => {
  const { frame, type, deps } = await openFirstStep();
  await type(keys.f7);
  expect(frame()).toContain('This step is not complete yet');
  deps.tutorial.completeStep();
  await type('');
  await type('\r');
  expect(frame()).toMatch(/\n After 50 seconds\n.*\^G k {2}Skip 50 seconds/s);
  await type(`${keys.menu}k`);
  expect(frame()).toMatch(/\n ✓ After 50 seconds\n.*Enter {2}Finish/s);
});

it('warns only when the result differs, and keeps the title and the command on the screen', async () => {
  const { frame, type, deps } = await openFirstStep();
  deps.tutorial.status = { kind: 'partial' };
  await type('1\r2\r3\r4\r5\r');
  expect(frame()).not.toContain('Not complete yet');
  deps.tutorial.status = { kind: 'incomplete' };
  await type('6\r');
  expect(frame()).toMatch(
    /\n Create a Deployment\n.*\$ kubectl create .*\n ~ Not complete yet\. Expected: Deployment hello with 2 replicas\.\n/s,
  );
  deps.shell.remoteHost = 'node02';
  await type('ssh node02\r');
  expect(frame()).toContain(' You are logged in to node02. Run exit first.\n');
});

it('offers a hint and the solution, and restores or skips the step', { tags: ['nightly'] }, async () => {
  const { frame, type, deps } = await openFirstStep();
  await type(keys.f3);
  expect(frame()).toContain('\n Hint ─');
  await type(keys.f4, keys.shiftTab);
  expect(frame()).toMatch(/\n Solution ─.*base:~\$ kubectl create deployment hello/s);
  deps.tutorial.status = { kind: 'broken' };
  await type(keys.escape, '\r');
  expect(frame()).toMatchSnapshot('broken');
  await type(`${keys.menu}r`, '\r');
  expect(frame()).not.toContain('The command failed');
  await type(`${keys.menu}k`, '\r');
  expect(frame()).toMatch(/\n After 50 seconds\n.*prevented a full restore/s);
});

it('reports a failed command without repeating its error, until the next command starts', async () => {
  const { frame, type, deps } = await openFirstStep();
  const cause = {
    kind: 'echo' as const,
    text: { key: 'requests.rejected', params: { line: 'unknown flag' } },
    where: [],
  };
  Object.assign(deps, { openWhy: () => () => ({ steps: [], cause }) });
  deps.tutorial.status = { kind: 'broken' };
  deps.shell.status = 1;
  await type('kubectl create\r');
  expect(frame().match(/×.*/g)).toEqual(['× The command failed. Read its error message, or get a hint (F3).']);
  await type('watch\r');
  expect(frame().match(/×.*/g)).toBeNull();
});

it('restarts on a new cluster on request', async () => {
  const { frame, type, deps } = await openFirstStep(100, 30);
  deps.tutorial.completeStep();
  await type(`${keys.menu}r`, 'r');
  expect(frame()).toContain(' Delete the sandbox cluster and restart the tutorial?');
  await type('y');
  expect(frame()).toContain('\n Create a Deployment\n');
});

it('shows the command that restarts stopped services when the user leaves', async () => {
  const { frame, type, deps } = await openFirstStep();
  deps.tutorial.off = ['ssh node02 sudo systemctl start kubelet'];
  await type(keys.f6);
  expect(frame()).toContain('   ssh node02 sudo systemctl start kubelet\n');
});
