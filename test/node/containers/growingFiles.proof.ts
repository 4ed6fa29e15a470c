// Tests containers that append to a file, and those that follow it. `npm run bench -- growing-file` measures their cost.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import type { ProgramReplayState } from '#node/containers/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../../initialClusters.ts';

const count = 'i=0; while true; do echo line $i >> /logs/a; i=$((i+1)); sleep 1; done';
const follow = 'tail -n+1 -F /logs/a';

/** The last container is `c0`, whose log `readLog` returns. The cluster is saved and loaded before each wait. */
function startPod(...scripts: string[]) {
  const containers = scripts.map((script, i) => ({
    name: `c${scripts.length - 1 - i}`,
    image: 'busybox',
    command: ['sh', '-c', script],
    volumeMounts: [{ name: 'logs', mountPath: '/logs' }],
  }));
  const spec = { containers, volumes: [{ name: 'logs', emptyDir: {} }] };
  let cluster = new Cluster(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  runScript(cluster, `kubectl run app --image=busybox --overrides='${JSON.stringify({ spec })}'; sleep 10`);

  return {
    readLog(afterSeconds: number): string[] {
      cluster = new Cluster(JSON.parse(JSON.stringify(cluster.state)));
      cluster.advance(cluster.now + afterSeconds * 1000);
      const lines = runScript(cluster, 'kubectl logs app -c c0').stdout.trimEnd().split('\n');
      return lines.filter((line) => !line.startsWith('tail: '));
    },
    readReplayState() {
      const pod = cluster.state.hosts.flatMap(({ pods }) => Object.values(pods)).find(({ name }) => name === 'app');
      return pod!.containers.c0!.run!.past as ProgramReplayState;
    },
  };
}

it.each([
  ['a sidecar', [count, follow]],
  ['a copy', [count, `${follow} > /logs/b`, 'tail -n+1 -F /logs/b']],
  ['a pipeline', [count, `${follow} | grep line`]],
  ['the container that writes it in the background', [`touch /logs/a; (${count}) & ${follow}`]],
])('prints each line once in %s, however often the log is read', (_, scripts) => {
  const { readLog } = startPod(...scripts);
  const lines = [0.3, 5, 0.3, 60, 1].map(readLog).at(-1)!;

  expect(lines.length).toBeGreaterThan(66);
  expect(lines).toEqual(lines.map((_, i) => `line ${i}`));
});

it('prints a file that is rewritten with the same length, and joins the parts of a line', () => {
  const write = (name: string): string =>
    `echo ${name} > /logs/a; sleep 2; printf a >> /logs/a; sleep 2; echo b >> /logs/a`;
  const { readLog } = startPod(`sleep 12; ${write('s100')}; sleep 2; ${write('s101')}; sleep 999`, follow);

  const lines = Array.from({ length: 8 }, () => readLog(2.5)).at(-1);
  expect(lines).toEqual(['s100', 'ab', 's101', 'ab']);
});

it('saves no earlier versions of a file that a background loop writes', { tags: ['nightly'] }, () => {
  const { readLog, readReplayState } = startPod(`touch /logs/a; (${count}) & ${follow}`);
  readLog(120);
  expect(JSON.stringify(readReplayState()).match(/line 5\\n/g)).toHaveLength(1);
});

it('replays the lines that a sidecar has printed in one step', () => {
  const { readLog, readReplayState } = startPod(count, follow);
  const [early, late] = [10, 120].map((seconds) => {
    readLog(seconds);
    return readReplayState().inputs!.order.length;
  });
  expect(late).toBe(early);
});

it.each([
  ['toggles it', 'while true; do touch /tmp/ready; sleep 60; rm /tmp/ready; sleep 60; done', 'true false true'],
  ['follows its only write', 'touch /tmp/ready; while true; do date; sleep 10; done', 'true true true'],
  ['never writes it', 'while true; do date; sleep 10; done', 'false false false'],
])('a probe reads a file beside an endless loop that %s', { tags: ['nightly'] }, (_, script, readiness) => {
  const readinessProbe = { exec: { command: ['cat', '/tmp/ready'] }, periodSeconds: 5 };
  const spec = { containers: [{ name: 'c', image: 'busybox', command: ['sh', '-c', script], readinessProbe }] };
  const cluster = new Cluster(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  const { stdout } = runScript(
    cluster,
    `kubectl run app --image=busybox --overrides='${JSON.stringify({ spec })}' > /dev/null; sleep 580
    echo $(for i in 1 2 3; do sleep 60; kubectl get pod app -o jsonpath='{..containerStatuses[0].ready} '; done)`,
  );

  expect(stdout).toBe(`${readiness}\n`);
});
