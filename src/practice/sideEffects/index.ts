// Finds what a solved task has left broken. It runs after the verdict, on copies of the cluster.

import { openClusterCopy } from '#cluster/fork.ts';
import type { Cluster, ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { forkCluster, recordScript } from '../diagnosis/scripts.ts';
import { listFailures } from '../diagnosis/trial.ts';
import type { DiagnosedTask } from '../diagnosis/types.ts';
import {
  formatHealthFact,
  type HealthFactKind,
  healthFactKinds,
  listHealthFacts,
  parseHealthFact,
} from '../runner/healthFacts.ts';
import { findOutages } from './outages.ts';
import { restartOutdatedWorkloads } from './restarts.ts';
import type { SideEffect } from './types.ts';

const maxSideEffects = 3;

interface Damage {
  outages: string[];
  /** The facts that hold only until `restarts` have run. */
  latent: string[];
  restarts: string[];
  copy: Cluster;
}

function examine({ start }: DiagnosedTask, state: ClusterState, expected: readonly string[]): Damage {
  // `forkCluster` would load the code of the diagnosis.
  const copy = openClusterCopy(state);
  const outages = findOutages(copy, expected);
  const restarts = restartOutdatedWorkloads(start, copy);
  const latent =
    restarts.length > 0
      ? findOutages(
          copy,
          expected.filter((fact) => !outages.includes(fact)),
        )
      : [];
  return { outages, latent, restarts, copy };
}

function describeOutage(fact: string): SideEffect {
  const { kind, scope, name, objectKind } = parseHealthFact(fact);
  const commands: Record<HealthFactKind, string> = {
    active: `ssh ${scope} systemctl is-active ${name}`,
    enabled: `ssh ${scope} systemctl is-enabled ${name}`,
    component: `ssh ${scope} sudo crictl ps --name ${name}`,
    api: 'kubectl get nodes',
    defaultClass: 'kubectl get storageclasses',
    ready: `kubectl get node ${scope}`,
    schedulable: `kubectl get node ${scope}`,
    workload: `kubectl get ${objectKind.toLowerCase()} ${name} -n ${scope}`,
    service: `kubectl describe service ${name} -n ${scope}`,
    dns: 'kubectl run dns -n kube-public --image=busybox --restart=Never --rm -i -- nslookup kubernetes.default.svc.cluster.local',
  };
  return { kind, params: { scope, name, objectKind }, command: commands[kind] };
}

/** Returns undefined unless the fact is about an object that no longer exists. */
function describeDeletion(fact: string, state: ClusterState): SideEffect | undefined {
  const { kind, scope, name, ...rest } = parseHealthFact(fact);
  const objectKind = kind === 'service' ? 'Service' : rest.objectKind;
  const exists = listStoredObjects(state, objectKind).some(
    ({ metadata }) => metadata.namespace === scope && metadata.name === name,
  );
  if (objectKind === '' || exists) return undefined;
  return {
    kind: 'deleted',
    params: { scope, name, objectKind },
    command: `kubectl get ${objectKind.toLowerCase()}s -n ${scope}`,
  };
}

function describeLatentOutage(fact: string, restarts: readonly string[]): SideEffect {
  const effect = describeOutage(fact);
  const command = [...restarts.map((each) => `kubectl ${each}`), 'sleep 30', effect.command].join('; ');
  return { ...effect, isLatent: true, command };
}

const rankOf = (fact: string): number => healthFactKinds.indexOf(parseHealthFact(fact).kind);

/** Keeps what works after the solution, and sorts it. A host that the solution leaves out of service does not count. */
function selectUnintended(facts: readonly string[], reference: Damage): string[] {
  const holding = listHealthFacts(reference.copy);
  const isUnusedHost = ({ kind, scope }: ReturnType<typeof parseHealthFact>): boolean =>
    ['active', 'enabled', 'ready'].includes(kind) && !holding.includes(formatHealthFact('schedulable', scope));
  return facts
    .filter(
      (fact) => ![...reference.outages, ...reference.latent].includes(fact) && !isUnusedHost(parseHealthFact(fact)),
    )
    .sort((a, b) => rankOf(a) - rankOf(b));
}

function compareWithSolution(task: DiagnosedTask, state: ClusterState, health: readonly string[]): SideEffect[] {
  const hasDns = health.includes(formatHealthFact('service', 'kube-system', 'kube-dns'));
  const { outages, latent, restarts } = examine(task, state, hasDns ? [...health, 'dns'] : health);
  if (outages.length + latent.length === 0) return [];
  const solved = recordScript(task, task.lab.solution).state;
  if (listFailures(task, forkCluster(solved)).length > 0) return [];
  const reference = examine(task, solved, [...outages, ...latent]);
  return [
    ...selectUnintended(outages, reference).map((fact) => describeDeletion(fact, state) ?? describeOutage(fact)),
    // The others are consequences of the same restart.
    ...selectUnintended(latent, reference)
      .slice(0, 1)
      .map((fact) => describeLatentOutage(fact, restarts)),
  ].slice(0, maxSideEffects);
}

/** `state` must pass all checks. Without a solution that passes too, nothing shows which damage the task requires. */
export function findSideEffects(task: DiagnosedTask, state: ClusterState): SideEffect[] {
  const { health } = task.before;
  return health ? runCancelable(() => compareWithSolution(task, state, health)) : [];
}
