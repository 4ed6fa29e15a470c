// An error that a program does not catch terminates that program, and the command line continues.
import { expect, it, onTestFinished } from 'vitest';
import { observeCrashes } from '#lib/crash.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

it.each([
  [new Error('yaml: line 2: did not find expected key'), 'crictl: yaml: line 2: did not find expected key\n1\n', false],
  [new TypeError('x is not a function'), 'crictl: internal error in cka-lab: x is not a function\n70\n', true],
])('%s', async (error, output, isInternal) => {
  const crashes: boolean[] = [];
  const previous = observeCrashes((crash) => crashes.push(crash.isInternal));
  onTestFinished(() => void observeCrashes(previous));
  const driver = new TerminalDriver(initialClusterState('kubeadm'));
  driver.cluster.runtime = () => {
    throw error;
  };
  await driver.session(['ssh node01', 'sudo -i']);
  const line = 'echo kept > note; crictl ps; echo $?; cat note';
  expect(await driver.type(line)).toBe(`root@node01:~# ${line}\n${output}kept\n`);
  expect(crashes).toEqual([isInternal]);
});
