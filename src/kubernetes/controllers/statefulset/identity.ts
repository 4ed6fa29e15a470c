// The stable identity of a StatefulSet's Pods: ordinal, name, PVCs and revision.
import { deepCopy } from '#lib/json.ts';
import { controllerReference } from '../../apimachinery/object.ts';
import type { ControllerRevision, NewObject, PersistentVolumeClaim, Pod, StatefulSet } from '../../apis/types.ts';
import { podFromTemplate } from '../shared/pods.ts';
import { revisionLabel } from '../shared/revisions.ts';

export const startOrdinalOf = (set: StatefulSet): number => set.spec.ordinals?.start ?? 0;
export const replicasOf = (set: StatefulSet): number => set.spec.replicas ?? 1;
export const podName = (set: StatefulSet, ordinal: number): string => `${set.metadata.name}-${ordinal}`;
export const revisionOfPod = (pod: Pod): string => pod.metadata.labels?.[revisionLabel] ?? '';

/** Returns the ordinal in a Pod's name, or -1 if the name does not belong to this StatefulSet. */
export function ordinalOf(set: StatefulSet, pod: NewObject<Pod>): number {
  const parts = /^(.*)-(\d+)$/.exec(pod.metadata.name);
  return parts && parts[1] === set.metadata.name ? Number(parts[2]) : -1;
}

const claimName = (set: StatefulSet, template: PersistentVolumeClaim, ordinal: number): string =>
  `${template.metadata.name}-${set.metadata.name}-${ordinal}`;

/** Builds the PVCs of an ordinal from the volumeClaimTemplates. */
export function buildClaims(set: StatefulSet, ordinal: number): NewObject<PersistentVolumeClaim>[] {
  return (set.spec.volumeClaimTemplates ?? []).map((template) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name: claimName(set, template, ordinal),
      namespace: set.metadata.namespace,
      labels: { ...template.metadata.labels, ...set.spec.selector?.matchLabels },
      ...(template.metadata.annotations ? { annotations: { ...template.metadata.annotations } } : {}),
    },
    spec: deepCopy(template.spec),
  }));
}

/** Builds the Pod of an ordinal from the template stored in a ControllerRevision. */
export function buildStatefulSetPod(
  set: StatefulSet,
  ordinal: number,
  revision: ControllerRevision,
  hash: string,
): NewObject<Pod> {
  const { $patch: _, ...template } = revision.data.spec.template;
  const name = podName(set, ordinal);
  const draft = podFromTemplate(template, set, controllerReference(set), name);
  const pod: NewObject<Pod> = { ...draft, metadata: { ...draft.metadata, name } };
  pod.metadata.labels = {
    ...pod.metadata.labels,
    'statefulset.kubernetes.io/pod-name': pod.metadata.name,
    'apps.kubernetes.io/pod-index': String(ordinal),
    [revisionLabel]: hash,
  };

  pod.spec.hostname = pod.metadata.name;
  if (set.spec.serviceName) pod.spec.subdomain = set.spec.serviceName;

  const templates = set.spec.volumeClaimTemplates ?? [];
  if (templates.length === 0) return pod;

  const own = (pod.spec.volumes ?? []).filter((volume) => !templates.some((t) => t.metadata.name === volume.name));
  pod.spec.volumes = [
    ...templates.map((t) => ({
      name: t.metadata.name,
      persistentVolumeClaim: { claimName: claimName(set, t, ordinal) },
    })),
    ...own,
  ];

  return pod;
}
