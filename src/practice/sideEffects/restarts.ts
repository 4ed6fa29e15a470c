// Replaces the Pods that work only because they are older than a change.

import type { Cluster, ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import { fromLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Json } from '#lib/json.ts';
import { listWorkloads } from '../runner/healthFacts.ts';
import { createLabWorld } from '../runner/world.ts';

const isSelectedByService = ({ metadata }: Json, matchLabels: Record<string, string> | undefined): boolean =>
  fromLabelSelector(matchLabels && { matchLabels }).matches(metadata?.labels);

/** Returns the etcd keys of the ConfigMaps and Secrets that the Pods of a workload read. */
function listConfigurationKeys({ metadata: { namespace }, spec }: KubeObject): string[] {
  const { containers = [], initContainers = [], volumes = [] } = spec.template.spec;
  const sources = [
    ...volumes.flatMap((volume: Json) => volume.projected?.sources ?? volume),
    ...[...containers, ...initContainers].flatMap(({ env = [], envFrom = [] }) => [
      ...envFrom,
      ...env.flatMap(({ valueFrom }: Json) => valueFrom ?? []),
    ]),
  ];
  return sources.flatMap((source) => {
    const configMap = source.configMap ?? source.configMapRef ?? source.configMapKeyRef;
    const secret = source.secret ?? source.secretRef ?? source.secretKeyRef;
    if (configMap) return `/registry/configmaps/${namespace}/${configMap.name}`;
    return secret ? `/registry/secrets/${namespace}/${secret.name ?? secret.secretName}` : [];
  });
}

/** Returns the Pods that have read an earlier configuration, or whose replacements a Service would not select. */
function listOutdatedPods(start: ClusterState, state: ClusterState, workload: KubeObject): KubeObject[] {
  const { metadata, spec } = workload;
  const { keys } = state.etcd;
  const inNamespace = (kind: string): KubeObject[] =>
    listStoredObjects(state, kind).filter((each) => each.metadata.namespace === metadata.namespace);
  const revisions = listConfigurationKeys(workload)
    .filter((key) => keys[key]?.modRevision !== start.etcd.keys[key]?.modRevision)
    .map((key) => keys[key]?.modRevision ?? Number.POSITIVE_INFINITY);
  const selectors = inNamespace('Service')
    .map((service) => service.spec?.selector)
    .filter((selector) => !isSelectedByService(spec.template, selector));
  return inNamespace('Pod').filter((pod) => {
    if (!fromLabelSelector(spec.selector).matches(pod.metadata.labels) || !pod.metadata.ownerReferences) return false;
    const created = keys[`/registry/pods/${metadata.namespace}/${pod.metadata.name}`]?.createRevision ?? 0;
    return (
      revisions.some((revision) => revision > created) ||
      selectors.some((selector) => isSelectedByService(pod, selector))
    );
  });
}

/** Returns the commands that it has run on `copy`, without the word kubectl. */
export function restartOutdatedWorkloads(start: ClusterState, copy: Cluster): string[] {
  const world = createLabWorld(copy);
  return listWorkloads(copy.state).flatMap((workload) => {
    const pods = listOutdatedPods(start, copy.state, workload).map(({ metadata }) => metadata.name);
    if (pods.length === 0) return [];
    const { name, namespace = '' } = workload.metadata;
    const restart = ['rollout', 'restart', workload.kind.toLowerCase(), name, '-n', namespace];
    world.kubectl(restart, {});
    // A rollout whose new Pods fail would keep the old ones.
    world.kubectl(['delete', 'pods', ...pods, '-n', namespace, '--wait=false'], {});
    return restart.join(' ');
  });
}
