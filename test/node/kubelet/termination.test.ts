// Tests graceful container termination: scripts that trap SIGTERM and those that ignore it.
import { describe, expect, test } from 'vitest';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

const { type, pass, apply } = createKubectlTerminal();

const pod = (name: string, script: string): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec:
  terminationGracePeriodSeconds: 6
  containers: [{name: c, image: busybox, command: [sh, -c, '${script}']}]
`;

apply(
  [
    pod('polite', 'trap "echo heard; sleep 2; echo bye; exit 3" TERM; echo up; while true; do sleep 1; done'),
    pod('waiting', 'trap "echo heard; exit 0" TERM; sleep infinity & wait $!'),
    pod('deaf', 'sleep infinity'),
  ].join('---'),
);

describe('a container without a liveness probe is killed from inside', () => {
  test('runs its signal handler before exiting', () => {
    type('exec polite -- kill 1');
    pass(8);
    expect(type('logs polite --previous')).toBe('up\nheard\nbye\n');
    expect(type('get pod polite -o jsonpath={.status.containerStatuses[0].lastState.terminated.exitCode}')).toBe('3');
  });
});

describe('a deleted Pod', () => {
  test.each([
    ['waiting', 2],
    ['polite', 4],
    ['deaf', 7],
  ])('%s is gone within %i seconds', (name, seconds) => {
    type(`delete pod ${name} --wait=false`);
    pass(seconds - 2);
    if (name !== 'waiting') expect(type(`get pod ${name} --no-headers`)).toContain('Terminating');
    pass(2);
    expect(type(`get pod ${name}`)).toBe(`Error from server (NotFound): pods "${name}" not found\n[1]\n`);
  });
});
