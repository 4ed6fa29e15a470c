// cluster-proportional-autoscaler: scales one workload, usually CoreDNS, with the number of nodes and cores.
import { formatKlogHeader } from '#lib/go/klog.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { parseQuantity } from '../../apimachinery/quantity.ts';
import { ApiError } from '../../apimachinery/status.ts';
import type { Node } from '../../apis/types.ts';
import type { Component, ComponentInstance } from '../../client/index.ts';
import { createAddonComponent } from './addonController.ts';

const pollPeriodMs = 10_000;

const targetResources: Readonly<Record<string, string>> = {
  deployment: 'deployments.apps',
  replicaset: 'replicasets.apps',
  statefulset: 'statefulsets.apps',
  replicationcontroller: 'replicationcontrollers',
};

/** The highest step of a ladder whose threshold is reached, or the lowest step if none is. */
function replicasFromLadder(steps: Json, count: number): number {
  const sorted: number[][] = Array.isArray(steps) ? steps.filter(Array.isArray).sort(([a], [b]) => a - b) : [];
  return (sorted.findLast(([threshold = 0]) => threshold <= count) ?? sorted[0])?.[1] ?? 0;
}

/** In linear mode, replicas = max(ceil(cores / coresPerReplica), ceil(nodes / nodesPerReplica)), within min and max. */
function computeReplicas(mode: string, parameters: Json, all: readonly Node[]): number {
  const nodes = all.filter(({ spec }) => parameters.includeUnschedulableNodes || !spec?.unschedulable);
  const cores = nodes.reduce((sum, { status }) => sum + parseQuantity(status?.allocatable?.cpu ?? '0').value(), 0);
  if (mode === 'ladder')
    return Math.max(
      replicasFromLadder(parameters.coresToReplicas, cores),
      replicasFromLadder(parameters.nodesToReplicas, nodes.length),
    );
  const share = (count: number, perReplica: Json): number =>
    perReplica > 0
      ? Math.max(parameters.min || 1, Math.min(parameters.max || Infinity, Math.ceil(count / perReplica)))
      : 1;
  const redundant = parameters.preventSinglePointFailure && nodes.length > 1 ? 2 : 0;
  return Math.max(share(cores, parameters.coresPerReplica), share(nodes.length, parameters.nodesPerReplica), redundant);
}

/** Reads the ConfigMap, and creates it from --default-params if it does not exist. */
function loadParameters({ client, flags }: ComponentInstance, namespace: string): Record<string, string> {
  const name = flags.text('configmap') ?? '';
  const found = client.find('configmaps', name, namespace);
  if (found) return found.data ?? {};
  const defaults = Object.entries(JSON.parse(flags.text('default-params') ?? '{}') ?? {});
  const data = Object.fromEntries(defaults.map(([mode, parameters]) => [mode, JSON.stringify(parameters)]));
  if (defaults.length > 0)
    client.create('configmaps', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data });
  return data;
}

function scaleTarget(instance: ComponentInstance, nodes: readonly Node[], now: number): void {
  const { client, flags, log } = instance;
  const namespace = flags.text('namespace') ?? 'default';
  const [kind = '', name = ''] = (flags.text('target') ?? '').toLowerCase().split('/');
  const resource = getOwn(targetResources, kind);
  const [[mode, text] = ['', '{}']] = Object.entries(loadParameters(instance, namespace));
  if (!resource || (mode !== 'linear' && mode !== 'ladder'))
    throw new SyntaxError(`not a supported control mode: ${mode}`);

  const replicas = computeReplicas(mode, JSON.parse(text) ?? {}, nodes);
  client.replace(
    resource,
    { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata: { name, namespace }, spec: { replicas } },
    'scale',
  );

  if (instance.memory === replicas) return;
  instance.memory = replicas;
  log(`${formatKlogHeader('I', now, 1, 'k8sclient.go:273')} Replicas of ${kind}/${name}: ${replicas}`);
}

export const proportionalAutoscaler: Component = createAddonComponent({
  name: 'cluster-proportional-autoscaler',
  watches: { nodes: '*v1.Node' },
  sync(instance, cache, { now }) {
    try {
      scaleTarget(instance, cache('nodes'), now);
    } catch (error) {
      if (!(error instanceof ApiError || error instanceof SyntaxError)) throw error;
      instance.log(`${formatKlogHeader('E', now, 1, 'autoscaler_server.go:120')} Update failure: ${error.message}`);
    }
    return now + pollPeriodMs;
  },
});
