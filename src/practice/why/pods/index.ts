// Why a Pod is not ready: finds the first stage of its lifecycle that it has not passed.
import { createKubeletContext } from '#cluster/kubeletContext.ts';
import { conditionOf, isReady } from '#kubernetes/apimachinery/conditions.ts';
import { isMirror } from '#kubernetes/apis/core/pod/drain.ts';
import type { Container, Pod } from '#kubernetes/apis/types.ts';
import { findHostOfNode } from '#linux/host/index.ts';
import { createPodSyncContext, type PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { findHostQuestion } from '../hosts/node.ts';
import { blameField, describeStep, explainMissingObject, locatePodField, quoteMessage, withSteps } from '../objects.ts';
import { kubectlCommand, printingError, sentence, step } from '../steps.ts';
import type { Answer, Explainer, WhyContext } from '../types.ts';
import { explainExit, explainWaitingProgram, hasFailedRun } from './exits.ts';
import { explainMounts } from './mounts.ts';
import { explainProbes, isFailingProbe } from './probes.ts';
import { explainStart } from './start.ts';

/** Returns the kubelet's view of the Pod, if the kubelet has seen it. */
export function findSyncContext(pod: Pod, context: WhyContext): PodSyncContext | undefined {
  const { uid, name, namespace } = pod.metadata;
  const host = findHostOfNode(context.cluster.state.hosts, pod.spec.nodeName);
  const record =
    host?.pods[uid] ??
    Object.values(host?.pods ?? {}).find((each) => each.manifest && each.name === name && each.namespace === namespace);
  if (!host || !record) return undefined;
  return createPodSyncContext(host, pod, record, {
    ...createKubeletContext(host, context.cluster),
    client: context.client,
  });
}

const containersOf = ({ spec }: Pod): Container[] => [...(spec.initContainers ?? []), ...(spec.containers ?? [])];

/** A Pod that is ready between two restarts is not healthy. */
export function isPodHealthy(pod: Pod, context: WhyContext): boolean {
  if (pod.metadata.deletionTimestamp) return false;
  if (pod.status?.phase === 'Succeeded') return true;
  const sync = isReady(pod) ? findSyncContext(pod, context) : undefined;
  return (
    isReady(pod) && !(sync && containersOf(pod).some((each) => hasFailedRun(sync, each) || isFailingProbe(sync, each)))
  );
}

export const explainPod: Explainer<'pod'> = ({ pod }, context) => {
  if (isPodHealthy(pod, context)) return { steps: [], state: 'healthy' };
  if (isMirror(pod)) return { steps: [], next: { about: 'mirrorPod', pod } };

  const { name, deletionTimestamp, finalizers } = pod.metadata;
  const { nodeName } = pod.spec;
  if (deletionTimestamp && finalizers?.length) return explainFinalizers(pod);
  if (!nodeName) return { steps: [], next: { about: 'scheduling', pod } };

  const placed = step(
    sentence('pods.assigned', { name, node: nodeName }),
    kubectlCommand('get', pod, '-o wide'),
    nodeName,
  );
  const node = context.client.find('nodes', nodeName);
  if (!node) {
    const missing = { kind: 'Node', resource: 'nodes', name: nodeName, namespace: undefined };
    return withSteps([placed], explainMissingObject(missing, locatePodField(pod, 'nodeName', context), context));
  }

  const onHost = pod.status?.phase === 'Failed' ? undefined : findHostQuestion(pod, context);
  if (onHost) return { steps: onHost.about === 'node' ? [placed] : [], next: onHost };
  if (pod.status?.phase === 'Failed' && pod.status.reason) return explainRejection(pod, nodeName, context);

  const sync = findSyncContext(pod, context);
  if (!sync || deletionTimestamp || !isReady(node)) return { steps: [placed], next: { about: 'node', name: nodeName } };

  return explainOnNode(sync, context) ?? { steps: [placed], next: { about: 'node', name: nodeName, pod } };
};

/** Returns undefined if the Pod waits for its node. */
function explainOnNode(sync: PodSyncContext, context: WhyContext): Answer | undefined {
  const { pod, record } = sync;
  if (!record.mounted) return explainMounts(sync, context);
  if (!record.sandbox && pod.status?.phase !== 'Failed') return undefined;

  const started = containersOf(pod).filter(({ name }) => Object.hasOwn(record.containers, name));
  for (const explain of [explainStart, explainProbes, explainExit, explainWaitingProgram])
    for (const container of started) {
      const answer = explain(sync, container, context);
      if (answer) return answer;
    }

  const gate = pod.spec.readinessGates?.find(({ conditionType }) => conditionOf(pod, conditionType)?.status !== 'True');
  if (!gate) return undefined;

  const text = sentence('pods.readinessGate', { name: pod.metadata.name, gate: gate.conditionType });
  return {
    steps: [describeStep(text, pod, gate.conditionType)],
    cause: { text, where: [locatePodField(pod, 'readinessGates', context)] },
  };
}

function explainFinalizers(pod: Pod): Answer {
  const finalizers = (pod.metadata.finalizers ?? []).join(', ');
  const text = sentence('pods.finalizers', { name: pod.metadata.name, finalizers });
  return blameField(text, pod, 'metadata.finalizers', 'finalizers:');
}

/** The kubelet has rejected, evicted or stopped the whole Pod. */
function explainRejection(pod: Pod, node: string, context: WhyContext): Answer {
  const { reason = '', message = '' } = pod.status ?? {};
  const params = { name: pod.metadata.name, node, reason, message: quoteMessage(message) };
  const steps = [printingError(describeStep(sentence('pods.failed', params), pod, reason))];
  const blame = (key: string, field: string): Answer => ({
    steps,
    cause: { text: sentence(`pods.${key}`, params), where: [locatePodField(pod, field, context)] },
  });
  if (reason === 'DeadlineExceeded') return blame('deadline', 'activeDeadlineSeconds');
  if (/^(OutOf|NodeAffinity|NodePorts)/.test(reason) && !conditionOf(pod, 'PodScheduled'))
    return blame('rejected', 'nodeName');
  if (reason === 'Evicted' && /exceed(s|ed) (the|its)/.test(message) && !message.includes('The node'))
    return blame('storageLimit', /EmptyDir/i.test(message) ? 'volumes' : 'containers');

  return { steps, next: { about: 'node', name: node } };
}
