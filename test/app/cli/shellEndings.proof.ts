// Tests what the simulated shell does with a question after sudo, and with input after its end.
import { expect, it, onTestFinished } from 'vitest';
import { node, programs } from '../../shipped/package.ts';
import { ShellUser } from '../../shipped/shellUser.ts';

function createUser(): ShellUser {
  const user = new ShellUser([node, programs['cka-lab']]);
  onTestFinished(() => user.close());
  return user;
}

it.runIf(process.platform !== 'win32')('asks after sudo, and drops the lines that follow the last exit', async () => {
  const user = createUser();
  user.run(['start', 'st-default-class']);
  await user.open(['shell']);
  await user.type('kubectl create namespace plover');

  expect(await user.type('sudo cka-lab stop')).toMatch(
    /^Your work in the current lab, ".*", will be lost\. Continue\? \[y\/N] ?$/,
  );
  expect(await user.type('n')).toBe('');

  await user.leaveWithPaste(
    'exit\nkubectl get nodes',
    'cka-lab: the remaining lines were not run, because the shell has exited.',
  );
});
