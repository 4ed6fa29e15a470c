import { expect, it } from 'vitest';
import { setSlowApiServer } from '#cluster/apiServerOutage.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { createRunsOf } from '../../tasks/runs.ts';

it('grades a right answer the same while etcd restarts after an edit of its manifest', { tags: ['nightly'] }, () => {
  const runs = createRunsOf('gen-services/service-cidr', 414616);
  const run = runs.fork();
  const edit = 's/^    - etcd$/&\\n    - --log-level=warn/';
  runScript(run.cluster, runs.lab.solution);
  runScript(run.cluster, `ssh controlplane 'sudo sed -i "${edit}" /etc/kubernetes/manifests/etcd.yaml'`);

  for (let second = 0; second < 4; second++) {
    expect(run.grade().points, `after ${second} s`).toBe(100);
    runScript(run.cluster, 'sleep 1');
  }
});

it('grades a right answer the same during the outage of a slow API server', () => {
  const runs = createRunsOf('gen-rbac/audit', 197280);
  const run = runs.fork();
  const edit = 's/^    - kube-apiserver$/&\\n    - --v=2/';
  runScript(run.cluster, runs.lab.solution);
  setSlowApiServer(run.cluster.state.hosts, true);
  runScript(run.cluster, `ssh controlplane 'sudo sed -i "${edit}" /etc/kubernetes/manifests/kube-apiserver.yaml'`);

  for (const seconds of [0, 1, 5, 30]) {
    runScript(run.cluster, `sleep ${seconds}`);
    expect(run.grade().points, `after ${seconds} s more`).toBe(100);
  }
});
