// Interactive sessions in containers: attach, entrypoint scripts, and processes that inherit the terminal.
import { describe, expect, test } from 'vitest';
import { createKubectlTerminal } from './clusterSession.ts';

const { type, apply } = createKubectlTerminal();

apply(`
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: web, image: "nginx:1.27"}]
---
apiVersion: v1
kind: Pod
metadata: {name: cache}
spec:
  containers: [{name: cache, image: redis}]
---
apiVersion: v1
kind: Pod
metadata: {name: waiting}
spec:
  restartPolicy: Never
  containers:
  - name: waiting
    image: busybox
    stdin: true
    tty: true
    command: [sh, -c, 'echo started; echo run >> /tmp/runs; mkdir /work && cd /work && X=1 sh; echo "left with $?"']
`);

describe('kubectl run -it', () => {
  test.each([
    ['curlimages/curl', 'sh', '/ $ '],
    ['nginx', 'bash', 'root@once:/# '],
    ['postgres', 'bash', 'root@once:/# '],
    ['mysql', 'sh', '# '],
  ])('opens a shell in %s through its entrypoint', (image, shell, prompt) => {
    const screen = type(`run once -it -q --rm --restart=Never --image=${image} -- ${shell}`, ['echo $((6*7))', 'exit']);
    expect(screen).toBe(`${prompt}echo $((6*7))\n42\n${prompt}exit\n`);
  });

  test('opens a database client through its entrypoint', () => {
    const ip = type('get pod cache -o jsonpath={.status.podIP}');
    expect(type(`run once -it -q --rm --restart=Never --image=redis -- redis-cli -h ${ip}`, ['ping', 'exit'])).toBe(
      `${ip}:6379> ping\nPONG\n${ip}:6379> exit\n`,
    );
  });
});

test('attach continues the running process instead of starting it again', () => {
  expect(type('attach -it -q waiting', ['cat /tmp/runs; echo $X', 'exit 3'])).toBe(
    '/work # cat /tmp/runs; echo $X\nrun\n1\n/work # exit 3\nleft with 3\n',
  );
  expect(type('logs waiting')).toBe('started\nrun\n1\nleft with 3\n');
});

describe('child processes inherit the terminal', () => {
  test.each([
    'bash',
    'command -v bash >/dev/null && exec bash || exec sh',
    '(zsh 2>/dev/null || bash || sh)',
    'env A=1 bash',
    '/docker-entrypoint.sh bash',
  ])('sh -c %s', (script) => {
    expect(type(`exec -it web -- sh -c '${script}'`, ['echo in', 'exit'])).toBe(
      'root@web:/# echo in\nin\nroot@web:/# exit\n',
    );
  });

  test('the caller continues after the shell exits, without repeating its earlier commands', () => {
    const screen = type(
      "exec -it web -- sh -c 'echo one | tee -a /tmp/log; mkdir /tmp/d && bash; echo $?; cat /tmp/log'",
      ['echo two >> /tmp/log; exit 4'],
    );
    expect(screen).toBe('one\nroot@web:/# echo two >> /tmp/log; exit 4\n4\none\ntwo\n');
  });

  test('a nested shell has its own variables and directory', () => {
    const screen = type('exec -it web -- sh', [
      'a=1; export b=2; cd /tmp && bash',
      'echo "[$a$b]"; b=3; cd /etc',
      'exit',
      'echo $a$b; pwd',
      'exit',
    ]);
    expect(screen).toBe(
      '# a=1; export b=2; cd /tmp && bash\nroot@web:/tmp# echo "[$a$b]"; b=3; cd /etc\n[2]\nroot@web:/etc# exit\n# echo $a$b; pwd\n12\n/tmp\n# exit\n',
    );
  });

  test('a client that a script starts shows its prompt', () => {
    expect(type("exec -it cache -- sh -c 'redis-cli; echo done'", ['ping', 'quit'])).toBe(
      '127.0.0.1:6379> ping\nPONG\n127.0.0.1:6379> quit\ndone\n',
    );
  });

  test('commands read lines from the terminal until Ctrl-D, and Ctrl-C ends them', () => {
    const screen = type('exec -it web -- sh', [
      'cat > /tmp/f',
      'a',
      'b',
      '\x04',
      'read x; echo $x; cat /tmp/f',
      'c',
      'cat',
      '\x03',
      'echo $?',
      'exit',
    ]);
    expect(screen).toBe(
      '# cat > /tmp/f\na\nb\n\x04\n# read x; echo $x; cat /tmp/f\nc\nc\na\nb\n# cat\n\x03\n# echo $?\n130\n# exit\n',
    );
  });
});
