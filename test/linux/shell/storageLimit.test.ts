// A cluster stores a limited amount of file contents. A write beyond it fails and changes nothing.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

/** Creates a file of 20 MiB. */
const createFile = 'echo 1234567890123456789 > a; for i in $(seq 20); do cat a a > b; mv b a; done';

async function expectScreen(user: TerminalDriver, line: string, screen: string): Promise<void> {
  const { prompt } = user.terminal;
  expect(await user.type(line)).toBe(`${prompt}${line}\n${screen}`);
}

it('shares the limit between the hosts of a cluster', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  const full = 'No space left on device (cka-lab stores at most 64 MiB of files per cluster)';
  await expectScreen(user, createFile, '');
  await user.type('ssh node01');
  await expectScreen(user, `${createFile}; cp a b; echo kept > note`, '');
  await expectScreen(user, 'cp a note; head -n 1 note', `cp: cannot create regular file 'note': ${full}\nkept\n`);
  await expectScreen(user, 'cat a >> note; head -n 1 note', `cat: ${full}\nkept\n`);
  await expectScreen(user, 'kubectl apply -f - < a', 'error: STDIN exceeds the cka-lab limit of 16 MiB per manifest\n');
});

it('stops an endless pipeline at the limit, and stores a large stream whole', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type('ssh node01');
  await expectScreen(user, 'yes ab | head -c 3M > big; wc -lc < big', '1048576 3145728\n');
  await expectScreen(
    user,
    'yes | head -c 70M > big',
    'head: No space left on device (cka-lab stores at most 64 MiB of files per cluster)\n',
  );
});

it('limits the files of a container', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type('kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web');
  await expectScreen(
    user,
    `kubectl exec web -- sh -c '${createFile}; cp a b; cp a c; cp a d'`,
    "cp: cannot create regular file 'd': No space left on device (cka-lab stores at most 64 MiB of files per container)\ncommand terminated with exit code 1\n",
  );
});
