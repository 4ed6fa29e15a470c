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

it('stops an endless pipeline at the limit, and stores a large stream whole', { tags: ['nightly'] }, async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type('ssh node01');
  await expectScreen(user, 'yes ab | head -c 3M > big; wc -lc < big', '1048576 3145728\n');
  await expectScreen(
    user,
    'yes | head -c 70M > big',
    'head: No space left on device (cka-lab stores at most 64 MiB of files per cluster)\n',
  );
});

const stopped = 'No space left on device (cka-lab stores at most 64 MiB of files per cluster)';

it('keeps the earlier text of a file, and only the size of a stream of text that reaches the limit', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type(`${createFile}; echo kept > note`);
  await expectScreen(user, 'cat a a a >> note', `cat: ${stopped}\n`);
  await expectScreen(
    user,
    'find note -size +30M; cat note; truncate -s 5 note; cat note',
    'note\ncat: note: File too large (cka-lab: only the size of filler over 4 MiB is stored)\nkept\n',
  );
});

it.each([
  ['cat /dev/zero > big', `cat: ${stopped}`],
  ['cat /dev/zero | tee big >/dev/null', `tee: ${stopped}`],
  ['cat /dev/zero | cat >> big', `cat: ${stopped}`],
  ['yes > big', `yes: ${stopped}`],
  ['yes | dd of=big status=none', `dd: error writing 'big': ${stopped}`],
  ['cp /dev/zero big', "cp: cannot create regular file 'big': No space left on device"],
])('stores only the size of the endless output of %s', async (line, message) => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type('ssh node01');
  await expectScreen(user, line, `${message}\n`);
  await expectScreen(
    user,
    'find big -size +50M; cat big',
    'big\ncat: big: File too large (cka-lab: only the size of filler over 4 MiB is stored)\n',
  );
});

it('keeps the text of a file to which an endless stream is appended', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await expectScreen(
    user,
    'echo kept > note; cat /dev/zero >> note; truncate -s 5 note; cat note',
    `cat: ${stopped}\nkept\n`,
  );
});

it("stays small if a container's own command writes without end", async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type(
    "kubectl run fill --image=busybox:1.37 --restart=Never -- sh -c 'cat /dev/zero > /tmp/big'; sleep 20",
  );
  await expectScreen(user, 'kubectl logs fill', `cat: ${stopped.replace('cluster', 'container')}\n`);
  expect(JSON.stringify(user.cluster.state).length).toBeLessThan(16 * 1024 * 1024);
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

it.each([
  ['an archive', 'seq 800000 > n; tar cf - n > n.tar; tar tf n.tar', 'n\n'],
  ['an archive from another host', 'seq 800000 > n; tar cf - n | ssh node01 "tee t > /dev/null; tar tf t"', 'n\n'],
  ['text beside an endless job', '(yes > /dev/null &) ; seq 800000 > n; pkill yes; tail -n 1 n', '800000\n'],
  ['what dd appends', 'echo a > f; echo b | dd of=f oflag=append conv=notrunc status=none; cat f', 'a\nb\n'],
])('keeps %s', async (_, line, screen) => {
  await expectScreen(new TerminalDriver(initialClusterState('standard')), line, screen);
});

it('says when it stores only the size of a stream that has ended', async () => {
  await expectScreen(
    new TerminalDriver(initialClusterState('standard')),
    'yes | head -c 5M > /tmp/big',
    'cka-lab: only the size of /tmp/big is stored, because it has over 4 MiB from an endless source\n',
  );
});

it.each(['grep x', 'awk 1', 'read line'])('ends %s at a line without end', async (command) => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await expectScreen(user, `${command} < /dev/zero`, `${command.split(' ')[0]}: memory exhausted\n`);
});

it('lets Ctrl-C end awk before it has read many records', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  const screen = await user.type(`seq 9999999999 | awk 'NR == 100000 { print "too" " late"; exit }'`, {
    interruptAfter: 0,
  });
  expect(screen).not.toContain('too late');
});
