// Why a Pod is not scheduled. It runs each filter plugin on each node, and explains the nodes that come closest.

import { commandLineFor } from '#cluster/profiles/programs.ts';
import { conditionOf } from '#kubernetes/apimachinery/conditions.ts';
import { claimNameOf } from '#kubernetes/apis/core/pod/claims.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { createSchedulingCycle, runFiltersOnNode } from '#kubernetes/scheduler/cycle.ts';
import { findProfileForPod } from '#kubernetes/scheduler/eventHandlers.ts';
import type { SchedulerPlugin, SchedulingCycle } from '#kubernetes/scheduler/framework.ts';
import { isGated } from '#kubernetes/scheduler/plugins/schedulingGates.ts';
import { isVolumeBindingPending, volumeBinding } from '#kubernetes/scheduler/plugins/volumeBinding.ts';
import { getSchedulerProfiles } from '#kubernetes/scheduler/profiles.ts';
import { createCachingLister, takeSnapshot } from '#kubernetes/scheduler/snapshot.ts';
import { explainNodeRejection, listUntoleratedTaints, type NodeRejection } from './nodeFit.ts';
import { describeStep, explainMissingObject, joinSentences, locatePodField, withSteps, yamlStep } from './objects.ts';
import { printingError, sentence } from './steps.ts';
import type { Answer, Explainer, WhyContext } from './types.ts';

export const explainScheduling: Explainer<'scheduling'> = ({ pod }, context) => {
  const { name } = pod.metadata;
  const blame = (key: string, field: string, value: string): Answer => {
    const text = sentence(`scheduling.${key}`, { name, value });
    return { steps: [yamlStep(text, pod, field)], cause: { text, where: [locatePodField(pod, field, context)] } };
  };
  if (isGated(pod.spec))
    return blame('gated', 'schedulingGates', (pod.spec.schedulingGates ?? []).map((gate) => gate.name).join(', '));

  const flags = commandLineFor('kube-scheduler', context.cluster.state.hosts);
  const profile = findProfileForPod(pod, getSchedulerProfiles({ flags }, 'default-scheduler'));
  const isSeen = conditionOf(pod, 'PodScheduled') !== undefined;
  const { schedulerName = 'default-scheduler' } = pod.spec;
  if (!profile && schedulerName !== 'default-scheduler')
    return isSeen ? { steps: [] } : blame('noScheduler', 'schedulerName', schedulerName);

  const lister = createCachingLister(context.client);
  const cycle = createSchedulingCycle(pod, takeSnapshot(lister), lister);

  // Whatever else is wrong with a Pod, the scheduler has reported nothing until it has examined it.
  if (isVolumeBindingPending(pod, lister) || (isSeen && volumeBinding.prepare(cycle)?.reject !== undefined))
    return explainClaims(pod, context);
  const rejections = profile && isSeen ? findClosestRejections(profile.plugins, cycle) : [];
  if (rejections.length === 0)
    return {
      steps: isSeen ? [] : [describeStep(sentence('scheduling.unseen', { name }), pod, /Node: +<none>/)],
      next: { about: 'component', name: 'kube-scheduler' },
    };

  const first = printingError(describeStep(sentence('scheduling.noNode', { name }), pod, 'FailedScheduling'));
  return withSteps([first], combine(rejections.map((rejection) => explainNodeRejection(rejection, cycle, context))));
};

/** Returns the first rejection of each node that has the fewest. It is empty if the Pod fits on a node. */
function findClosestRejections(plugins: readonly SchedulerPlugin[], cycle: SchedulingCycle): NodeRejection[] {
  let nodes = cycle.nodes.map((info) => {
    const all = plugins.flatMap((plugin): NodeRejection[] => {
      const rejection = runFiltersOnNode([plugin], cycle, info);
      return rejection ? [{ plugin: plugin.name, reasons: rejection.reasons, info }] : [];
    });
    // A cordon also adds a taint, which is not a second reason.
    const taints = listUntoleratedTaints(cycle.pod, info);
    return {
      info,
      taints,
      rejections: all.filter(({ plugin }) => plugin !== 'TaintToleration' || taints.length > 0),
      fits: all.length === 0,
    };
  });
  if (nodes.some(({ fits }) => fits)) return [];

  // A selector or a volume shows which nodes the user intends, and a control plane node is normally not one of them.
  const narrow = (keep: (node: (typeof nodes)[number]) => boolean): void => {
    if (nodes.some(keep)) nodes = nodes.filter(keep);
  };
  const passes = (name: string) => (node: (typeof nodes)[number]) =>
    node.rejections.every(({ plugin }) => plugin !== name);
  if (!nodes.some(passes('NodeAffinity')))
    return nodes.flatMap(({ rejections }) => rejections.filter(({ plugin }) => plugin === 'NodeAffinity')).slice(0, 1);

  narrow(passes('NodeAffinity'));
  narrow(passes('VolumeBinding'));
  narrow(({ taints }) => taints.every(({ key }) => key !== 'node-role.kubernetes.io/control-plane'));

  const fewest = Math.min(...nodes.map(({ rejections }) => rejections.length));
  const closest = nodes.filter(({ rejections }) => rejections.length === fewest);

  // With only one candidate, all of its rejections have to be removed.
  const rejections = closest.flatMap((node) => node.rejections.slice(0, closest.length === 1 ? 2 : 1));
  // A cordon is a setting of one node, and any of them may be the unintended one.
  const isNew = (one: NodeRejection, i: number): boolean =>
    one.plugin === 'NodeUnschedulable' || rejections.findIndex(({ plugin }) => plugin === one.plugin) === i;
  return rejections.filter(isNew).slice(0, 2);
}

/** Nodes can be rejected for different reasons. A node that is broken comes first. */
function combine(answers: readonly Answer[]): Answer {
  const [first, second] = answers;
  const open = answers.find(({ next }) => next) ?? answers.find(({ cause }) => !cause);
  if (open || !first?.cause || !second?.cause) return open ?? first ?? { steps: [] };
  return {
    steps: [...first.steps, ...second.steps],
    cause: {
      text: joinSentences(first.cause.text, second.cause.text),
      where: [...first.cause.where, ...second.cause.where],
    },
  };
}

function explainClaims(pod: Pod, context: WhyContext): Answer {
  const { name, namespace } = pod.metadata;
  for (const [index, volume] of (pod.spec.volumes ?? []).entries()) {
    const claimName = claimNameOf(pod, volume);
    if (claimName === undefined) continue;
    const claim = context.client.find('persistentvolumeclaims', claimName, namespace);
    const first = printingError(describeStep(sentence('scheduling.claim', { name, claim: claimName }), pod, claimName));
    if (!claim) {
      if (volume.ephemeral) return { steps: [first], next: { about: 'component', name: 'kube-controller-manager' } };
      const missing = { kind: 'PersistentVolumeClaim', resource: 'persistentvolumeclaims', name: claimName, namespace };
      const field = locatePodField(pod, `volumes[${index}].persistentVolumeClaim.claimName`, context);
      return withSteps([first], explainMissingObject(missing, field, context));
    }
    // The scheduler is blocked by some of the PVCs, and the others wait for it.
    const alone = { ...pod, spec: { ...pod.spec, volumes: [volume] } };
    const lister = createCachingLister(context.client);
    if (
      volumeBinding.prepare(createSchedulingCycle(alone, [], lister))?.reject ||
      isVolumeBindingPending(alone, lister)
    )
      return { steps: [first], next: { about: 'claim', claim, pod } };
  }
  return { steps: [] };
}
