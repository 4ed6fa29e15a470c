// A solution gets no remark. If a damaging step follows it, the task gets a remark or loses points.
import { expect } from 'vitest';
import { listHealthFacts } from '#practice/runner/healthFacts.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { type Property, pick } from '../../explore/property.ts';
import { listScriptedTaskIds } from '../../tasks/catalog.ts';
import { createRunsOf } from '../../tasks/runs.ts';
import { listSideEffects } from './remarks.ts';

const coreDns = 'workload/kube-system/coredns/Deployment';

/** Each step damages a cluster in which its fact holds. */
const steps = [
  [
    'component/controlplane/kube-scheduler',
    'ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp',
  ],
  [coreDns, 'kubectl scale deployment coredns -n kube-system --replicas=0'],
  [coreDns, 'kubectl delete service kube-dns -n kube-system'],
  [coreDns, `kubectl get cm coredns -n kube-system -o yaml | sed 's/errors/erors/' | kubectl replace -f -`],
  ['schedulable/node01', 'kubectl cordon node01'],
  ['schedulable/node01', 'ssh node01 sudo systemctl stop kubelet'],
  ['schedulable/node01', 'ssh node01 sudo systemctl disable containerd'],
  ['api', 'kubectl create clusterrolebinding all --clusterrole=cluster-admin --group=system:serviceaccounts'],
] as const;

export const sideEffects: Property = {
  name: 'side-effects',
  seconds: 2,
  listSubjects: listScriptedTaskIds,
  examples: [['st-rebind-released', 0]],
  run(id, seed) {
    const runs = createRunsOf(id, seed);
    const run = runs.fork();
    runScript(run.cluster, runs.lab.solution);
    expect(listSideEffects(runs, run)).toEqual([]);
    const working = listHealthFacts(run.cluster).filter((fact) => runs.start.before.health?.includes(fact));
    const possible = steps.filter(([fact]) => working.includes(fact));
    // A task that begins without a cluster has nothing to break.
    if (possible.length === 0) return;
    const [, step] = pick(possible, seed >> 4);
    const { status } = runScript(run.cluster, step);
    // Some solutions switch to a context that may not do this.
    if (status === 0 && run.grade().passed) expect(listSideEffects(runs, run), step).not.toEqual([]);
  },
};
