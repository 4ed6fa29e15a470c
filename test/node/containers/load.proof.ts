// Tests a load generator that sends requests without a pause.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../../initialClusters.ts';

function startLoad(condition = 'true', onSuccess = 'echo ok') {
  const cluster = new Cluster(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  const run = (script: string) => runScript(cluster, script).stdout;
  run(`kubectl create deployment web --image=nginx; kubectl set resources deployment web --requests=cpu=5m
    kubectl expose deployment web --port=80; sleep 30
    kubectl run load --image=busybox -- sh -c 'while ${condition}; do wget -qO/dev/null web && ${onSuccess}; done'; sleep 10`);
  return { cluster, run };
}

it.each(['true', 'sleep 0.01'])(
  '"while %s" runs a few times per second, and scales a Deployment',
  { tags: ['nightly'] },
  (condition) => {
    const { run } = startLoad(condition);
    const replicas = 'kubectl get deployment web -o jsonpath={.spec.replicas}';
    run('kubectl autoscale deployment web --max=2; sleep 100');
    expect(run(replicas)).toBe('2');
    expect(Number(run('kubectl logs load --since=10s | wc -l')) / 10).toBeCloseTo(4, 0);

    run('kubectl delete pod load --now; sleep 420');
    expect(run(replicas)).toBe('1');
  },
);

it('writes the same log however often it is read', { tags: ['nightly'] }, () => {
  const [once, often] = [1, 100].map((reads) => {
    const { cluster, run } = startLoad();
    const start = cluster.now;
    for (let i = 1; i <= reads; i++) {
      cluster.advance(start + (17_000 * i) / reads);
      run('kubectl logs load');
    }
    return run('kubectl logs load --timestamps | head -80');
  });
  expect(once!.split('\n')).toHaveLength(81);
  expect(often).toBe(once);
});

it('simulates only the end of a long pause, unless the loop writes a file', { tags: ['nightly'] }, () => {
  const countOldLines = (onSuccess: string): number => {
    const { cluster, run } = startLoad('true', onSuccess);
    run('kubectl logs load');
    cluster.advance(cluster.now + 90_000);
    const count = (since: string): number => Number(run(`kubectl logs load --since=${since} | wc -l`));
    expect(count('20s') / 20).toBeCloseTo(4, 0);
    return count('80s') - count('40s');
  };

  expect(countOldLines('echo ok')).toBe(0);
  expect(countOldLines('echo ok | tee /tmp/last')).toBeGreaterThan(100);
});

it('handles a signal on time if it arrives during a long pause', () => {
  const { cluster, run } = startLoad();
  const container = {
    name: 'load',
    image: 'busybox',
    command: ['sh', '-c', 'trap "echo stopping" TERM; while true; do wget -qO/dev/null web; done'],
    lifecycle: { preStop: { sleep: { seconds: 20 } } },
  };
  run(`kubectl delete pod load --now
    kubectl run load --image=busybox --overrides='${JSON.stringify({ spec: { containers: [container] } })}'; sleep 10`);

  const deletedAt = cluster.now;
  run('kubectl delete pod load --grace-period=120 --wait=false');
  cluster.advance(cluster.now + 90_000);

  const [time = '', line] = run('kubectl logs load --timestamps').split(' ');
  expect(line).toBe('stopping\n');
  expect((Date.parse(time) - deletedAt) / 1000).toBeCloseTo(20, -1);
});
