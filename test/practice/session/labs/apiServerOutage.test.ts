// Tests in which modes the API server is slow to return after an edit of its manifest.
import { expect, it } from 'vitest';
import { workHostOf } from '#cluster/state.ts';
import type { Lab } from '#practice/labs/index.ts';
import { Session } from '#practice/session/index.ts';
import { enterTest } from '#practice/session/labs/enter.ts';
import { endTest } from '#practice/session/labs/grading.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { reviewExam, reviewLabs } from '../../../app/store/attempts/reviewLab.ts';
import { initialClusterState } from '../../labs/learner.ts';

const labs = reviewLabs.map((lab): Lab => ({ ...lab, profile: 'standard' }));
const lab = labs[0] as Lab;

function createSession() {
  const now = () => Date.parse('2026-03-02T18:00:00Z');
  const store = createMemorySessionStore(labs, initialClusterState, now, { exams: [reviewExam] });
  const run = (script: string): string =>
    store.withCluster((cluster) => {
      const shells = [{ host: workHostOf(cluster.state).name, user: 'candidate', cwd: '/home/candidate' }];
      return runScript(cluster, script, { shells }).stdout;
    });
  const edit = (): void => {
    const host = store.withCluster(({ state }) => state.hosts[0]?.name);
    run(`ssh ${host} "sudo sed -i '/allow-privileged/p' /etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 1`);
  };
  const measureOutage = (): number => {
    edit();
    return Number(run('n=1; until kubectl get ns > /dev/null; do sleep 1; n=$((n+1)); done; echo $n'));
  };
  return { store, session: new Session(store), run, edit, measureOutage };
}

it('is down for about 25 seconds in a test, and briefly once the test has become a lab', () => {
  const { store, run, edit, measureOutage } = createSession();
  enterTest(store, lab);
  expect(measureOutage()).toBeCloseTo(25, -1);
  run(lab.solution);
  edit();
  expect(endTest(store)?.points).toBe(100);
  run('sleep 60');
  expect(measureOutage()).toBeLessThan(5);
});

it('grades a test in which the API server gets no sandbox, because a hostPath is missing', () => {
  const { store, run } = createSession();
  enterTest(store, lab);
  run('kubectl create configmap offers -n shop');
  run(`ssh controlplane sudo sed -i -e 's,/etc/ssl/certs,/etc/ssl/cert,' -e s/DirectoryOrCreate/Directory/ \\
    /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 60`);

  expect(endTest(store)?.points).toBe(0);
});

it('is down for about 25 seconds in an exam', () => {
  const { session, measureOutage } = createSession();
  session.exam.start(reviewExam.id);
  session.exam.open(1);
  expect(measureOutage()).toBeCloseTo(25, -1);
});
