// Estimates from its text what a task uses, to decide which tasks can share a cluster. A wrong estimate can make a task
// differ, but not agree, and a task that differs is repeated alone.
import type { ReplayTask } from './items.ts';

export interface Footprint {
  namespaces: string[];
  /** Tasks that run together must have none of these in common. */
  claims: string[];
  /** The claims that deleting the namespaces does not free. */
  lastingClaims: string[];
  /** Whether it uses the hosts, the system's Pods or the nodes' capacity, or reads all namespaces. */
  isExclusive: boolean;
  /** Whether it is about the worker nodes or the placement of Pods. Other tasks also run on a single node. */
  needsWorkers: boolean;
}

const exclusivePattern =
  /\b(?:ssh|scp|kube-system|taint|cordon|drain|label nodes?|all-namespaces|PriorityClass|priorityclass|\w+WebhookConfiguration|ServiceCIDR|api-resources|hostPort|Allocatable|is-default-class)\b|kubectl .* -A\b/;

const workersPattern =
  /node0\d|affinity:|topology|daemonset|nodeSelector|nodeName|hostPort|taint|cordon|drain|allocatable|\bworker/i;

const sharedResources: Readonly<Record<string, RegExp>> = {
  volumes: /kind: (?:PersistentVolume|StorageClass)\b|kubectl \w+ (?:pv|sc|storageclass)\b/,
  'cluster roles': /ClusterRole|clusterrole/,
  definitions: /CustomResourceDefinition|\bcrds?\b/,
};

const namespacePattern = /(?:\s-n |--namespace[= ]|\bnamespace: |create (?:namespace|ns) )([a-z][a-z0-9-]*)/g;

/** The commands and manifests of a task, without comments and without the healthy application of an incident. */
function joinTaskText({ lab }: ReplayTask): string {
  const steps = (lab.incident?.faults ?? []).flatMap(({ inject }) => inject);
  return [
    ...(lab.incident ? [] : lab.prepare),
    ...Object.values(lab.files),
    ...steps.map((step) => (typeof step === 'string' ? step : `ssh ${step.host} ${step.run}`)),
    lab.solution.replace(/^#.*/gm, ''),
  ].join('\n');
}

export function estimateFootprint(task: ReplayTask): Footprint {
  const text = joinTaskText(task);
  const named = [
    task.lab.namespace ?? [],
    ...[...text.matchAll(namespacePattern)].map(([, name]) => name ?? []),
  ].flat();
  const namespaces = [...new Set(named.length > 0 ? named : ['default'])];
  const shared = Object.keys(sharedResources).filter((name) => sharedResources[name]?.test(text));
  const nodePorts = text.match(/\b3[0-2]\d{3}\b/g) ?? [];
  return {
    namespaces,
    claims: [...namespaces, ...shared, ...nodePorts],
    lastingClaims: ['default', ...shared],
    isExclusive: exclusivePattern.test(text) || task.lab.hostFiles !== undefined,
    needsWorkers:
      task.lab.profile !== 'solo' &&
      (workersPattern.test(text) || (!task.fault && /node0\d/.test(JSON.stringify(task.lab.checks)))),
  };
}

/** Deploying an application takes longer than most faults, so a repaired one is reused, unless objects were added to it. */
export function leavesApplicationIntact(task: ReplayTask): boolean {
  const text = joinTaskText(task).replace(/^.*\bkubectl (?:get|describe|logs) [^|\n]*$/gm, '');
  const addsObjects = /kubectl (?:create|apply|replace) /.test(text) && text.includes(task.lab.namespace ?? '');
  return task.fault !== undefined && !addsObjects;
}
