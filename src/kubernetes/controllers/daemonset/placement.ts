// Decides which nodes a DaemonSet runs on, and builds the Pod for a node.

import { deepCopy } from '#lib/json.ts';
import { controllerReference } from '../../apimachinery/object.ts';
import { matchesRequiredNodeAffinity, tolerates } from '../../apis/support/selectors.ts';
import type { DaemonSet, Node, NodeSelectorTerm, Pod, PodSpec, Taint, Toleration } from '../../apis/types.ts';
import { type NewPod, podFromTemplate } from '../shared/pods.ts';
import { revisionLabel } from '../shared/revisions.ts';
import { taintsOf } from '../shared/taints.ts';

const tolerationFor = (key: string, effect: Taint['effect']): Toleration => ({ key, operator: 'Exists', effect });

/** Tolerations added to every DaemonSet Pod so that it runs on unhealthy and cordoned nodes. */
const daemonTolerations: readonly Toleration[] = [
  tolerationFor('node.kubernetes.io/not-ready', 'NoExecute'),
  tolerationFor('node.kubernetes.io/unreachable', 'NoExecute'),
  tolerationFor('node.kubernetes.io/disk-pressure', 'NoSchedule'),
  tolerationFor('node.kubernetes.io/memory-pressure', 'NoSchedule'),
  tolerationFor('node.kubernetes.io/pid-pressure', 'NoSchedule'),
  tolerationFor('node.kubernetes.io/unschedulable', 'NoSchedule'),
];

const isSameToleration = (a: Toleration, b: Toleration): boolean =>
  a.key === b.key && a.operator === b.operator && a.effect === b.effect && (a.value ?? '') === (b.value ?? '');

function tolerationsOf(spec: PodSpec): Toleration[] {
  const more = spec.hostNetwork ? [tolerationFor('node.kubernetes.io/network-unavailable', 'NoSchedule')] : [];
  const added = [...daemonTolerations, ...more];
  return [
    ...(spec.tolerations ?? []).filter((own) => !added.some((toleration) => isSameToleration(own, toleration))),
    ...added,
  ];
}

export interface DaemonPlacement {
  run: boolean;
  /** Whether a Pod that is already on the node may keep running. */
  keep: boolean;
}

export function getDaemonPlacement(set: DaemonSet, node: Node): DaemonPlacement {
  const { spec } = set.spec.template;
  const { name, labels = {} } = node.metadata;
  if ((spec.nodeName && spec.nodeName !== name) || !matchesRequiredNodeAffinity(spec, labels, name))
    return { run: false, keep: false };
  const tolerations = tolerationsOf(spec);
  const refused = taintsOf(node).filter(
    (taint) => taint.effect !== 'PreferNoSchedule' && !tolerations.some((t) => tolerates(t, taint)),
  );
  return { run: refused.length === 0, keep: !refused.some(({ effect }) => effect === 'NoExecute') };
}

export function buildDaemonPod(set: DaemonSet, node: string, hash: string, generation: string): NewPod {
  const pod = podFromTemplate(set.spec.template, set, controllerReference(set));
  pod.metadata.labels = { ...pod.metadata.labels, [revisionLabel]: hash, 'pod-template-generation': generation };
  pod.spec.tolerations = tolerationsOf(pod.spec);

  const terms: NodeSelectorTerm[] = [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] }];
  const affinity = deepCopy(pod.spec.affinity ?? {});
  affinity.nodeAffinity = {
    ...affinity.nodeAffinity,
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms },
  };

  pod.spec.affinity = affinity;
  return pod;
}

/** Returns the node that a Pod is bound to, or else the one that its node affinity targets. */
export function getTargetNodeName(pod: Pod): string {
  if (pod.spec.nodeName) return pod.spec.nodeName;
  const terms =
    pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  for (const term of terms)
    for (const field of term.matchFields ?? [])
      if (field.key === 'metadata.name' && field.operator === 'In') return field.values![0]!;
  return '';
}
