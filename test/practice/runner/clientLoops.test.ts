// Tests which programs the copies of an incident do without.
import { expect, it } from 'vitest';
import { openClusterCopy } from '#cluster/fork.ts';
import { pauseClientLoops } from '#practice/runner/clientLoops.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from '../labs/learner.ts';

it('pauses a loop that only reads, and none that writes or ends', () => {
  const scripts = {
    reads: 'while true; do wget -qO- web; echo; sleep 5; done',
    posts: 'while true; do wget -qO- --post-data=a web; echo; sleep 5; done',
    writes: 'while true; do wget -qO- web > /tmp/page; echo; sleep 5; done',
    ends: 'for i in $(seq 20); do wget -qO- web; echo; sleep 5; done',
  };
  const cluster = openClusterCopy(initialClusterState('standard'));
  const runs = Object.entries(scripts).map(([name, text]) => `kubectl run ${name} --image=busybox -- sh -c '${text}'`);
  runScript(cluster, ['kubectl run web --image=nginx --port=80 --expose; sleep 15', ...runs, 'sleep 15'].join('\n'));

  const copy = openClusterCopy(pauseClientLoops(cluster.state));
  const readLogs = (): string[] => Object.keys(scripts).map((name) => runScript(copy, `kubectl logs ${name}`).stdout);
  const before = readLogs();
  runScript(copy, 'sleep 10');
  const after = readLogs();

  expect(Object.keys(scripts).filter((_, i) => after[i] === before[i])).toEqual(['reads']);
});
