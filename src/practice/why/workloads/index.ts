// Why a workload lacks ready Pods: follows its controllers down to a Pod, or to the reason that none can be created.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { matchesRequiredNodeAffinity } from '#kubernetes/apis/support/selectors.ts';
import type { DaemonSet, Deployment, StatefulSet } from '#kubernetes/apis/types.ts';
import { getDaemonPlacement } from '#kubernetes/controllers/daemonset/placement.ts';
import { isComplete } from '#kubernetes/controllers/deployment/conditions.ts';
import { revisionOf } from '#kubernetes/controllers/deployment/revision.ts';
import { isControlledBy } from '#kubernetes/controllers/shared/owners.ts';
import { isActive } from '#kubernetes/controllers/shared/pods.ts';
import { revisionOfPod } from '#kubernetes/controllers/statefulset/identity.ts';
import { blameField, describeStep, locatePodField, nameOf, withSteps, yamlStep } from '../objects.ts';
import { isPodHealthy } from '../pods/index.ts';
import { kubectlCommand, locate, sentence, step } from '../steps.ts';
import type { Answer, Explainer, WhyContext } from '../types.ts';
import { explainCronJob, explainJob, isCronJobHealthy, isJobHealthy } from './jobs.ts';
import { explainMissingPods, listOwnedPods } from './replicas.ts';

export const workloadResources = [
  'daemonsets.apps',
  'deployments.apps',
  'statefulsets.apps',
  'replicasets.apps',
  'replicationcontrollers',
  'cronjobs.batch',
  'jobs.batch',
] as const;

const isDeployment = (object: KubeObject): object is Deployment => object.kind === 'Deployment';
const isDaemonSet = (object: KubeObject): object is DaemonSet => object.kind === 'DaemonSet';
const isStatefulSet = (object: KubeObject): object is StatefulSet => object.kind === 'StatefulSet';

/** Returns the controllers of the workload's Pods, the newest revision first. */
function listPodOwners(object: KubeObject, { client }: WhyContext): KubeObject[] {
  if (!isDeployment(object)) return [object];
  return client
    .list('replicasets.apps', { namespace: object.metadata.namespace })
    .filter((set) => isControlledBy(set, object))
    .sort((a, b) => revisionOf(b) - revisionOf(a));
}

const countDesired = (object: KubeObject, { client }: WhyContext): number =>
  isDaemonSet(object)
    ? client.list('nodes').filter((node) => getDaemonPlacement(object, node).run).length
    : (object.spec.replicas ?? 1);

/** Zero replicas are not a failure. */
export function isWorkloadHealthy(object: KubeObject, context: WhyContext): boolean {
  if (object.kind === 'Job') return isJobHealthy(object, context);
  if (object.kind === 'CronJob') return isCronJobHealthy(object, context);
  if (isDeployment(object) && !isComplete(object, object.status ?? {})) return false;
  const pods = listPodOwners(object, context).flatMap((owner) => listOwnedPods(owner, context).filter(isActive));
  const desired = countDesired(object, context);
  return (
    pods.length >= desired && (desired > 0 || !isDaemonSet(object)) && pods.every((pod) => isPodHealthy(pod, context))
  );
}

export const explainWorkload: Explainer<'workload'> = ({ object }, context) => {
  if (object.kind === 'Job') return explainJob(object, context);
  if (object.kind === 'CronJob') return explainCronJob(object, context);

  const desired = countDesired(object, context);
  if (isDaemonSet(object) && desired === 0) return explainUnplacedDaemonSet(object, context);
  if (isWorkloadHealthy(object, context))
    return desired === 0 ? { ...explainZeroReplicas(object), state: 'healthy' } : { steps: [], state: 'healthy' };

  const owners = listPodOwners(object, context);
  const pods = owners.flatMap((owner) => listOwnedPods(owner, context));
  const [newest] = owners;
  const current = newest ? listOwnedPods(newest, context).filter(isActive) : [];
  const ready = current.filter((pod) => isPodHealthy(pod, context)).length;
  const key = pods.filter(isActive).length > current.length ? 'rollout' : 'ready';
  const params = { object: nameOf(object), ready, desired };
  const first = step(sentence(`workloads.${key}`, params), kubectlCommand('get', object), object.metadata.name);
  const failing = current.find((pod) => !isPodHealthy(pod, context));
  if (
    object.spec.paused &&
    (object.status?.updatedReplicas ?? 0) < desired &&
    !(failing && object.status?.updatedReplicas)
  )
    return explainPaused(object);

  if (failing && isStatefulSet(object) && object.status?.updateRevision !== revisionOfPod(failing)) {
    const text = sentence('workloads.outdatedPod', { object: nameOf(object), pod: failing.metadata.name });
    return { steps: [first, yamlStep(text, object, 'updateRevision')], cause: { text, where: [locate(failing)] } };
  }

  if (failing) return { steps: [first], next: { about: 'pod', pod: failing } };
  const stuck = pods.find((pod) => (isActive(pod) || pod.metadata.deletionTimestamp) && !isPodHealthy(pod, context));
  const failed = pods.findLast((pod) => pod.status?.phase === 'Failed');
  const isShort = newest && current.length < (newest === object ? desired : newest.spec.replicas);
  const refusal = isShort ? explainMissingPods(newest, context) : undefined;
  const pod = stuck ?? (isShort ? failed : undefined);
  return withSteps(
    [first],
    refusal ?? {
      steps: [],
      next: pod
        ? { about: 'pod', pod }
        : {
            about: 'component',
            name: 'kube-controller-manager',
            controller: `${(isShort && newest ? newest : object).kind.toLowerCase()}-controller`,
          },
    },
  );
};

/** Zero replicas are the cause only for something that needs the Pods. */
const explainZeroReplicas = (object: KubeObject): Answer =>
  blameField(sentence('workloads.zero', { object: nameOf(object) }), object, 'spec.replicas', 'replicas: 0');

const explainPaused = (object: KubeObject): Answer =>
  blameField(sentence('workloads.paused', { object: nameOf(object) }), object, 'spec.paused', 'paused: true');

function explainUnplacedDaemonSet(set: DaemonSet, context: WhyContext): Answer {
  const { spec } = set.spec.template;
  const selected = context.client
    .list('nodes')
    .filter(({ metadata }) => matchesRequiredNodeAffinity(spec, metadata.labels ?? {}, metadata.name));

  // Such a taint follows from the node's conditions.
  const broken = selected.find((node) =>
    node.spec?.taints?.some(({ key }) => /^node\.kubernetes\.io\/(?!unschedulable)/.test(key)),
  );
  if (broken) return { steps: [], next: { about: 'node', name: broken.metadata.name } };

  const isSelected = selected.length > 0;
  const field = isSelected ? 'tolerations' : spec.nodeSelector ? 'nodeSelector' : 'affinity.nodeAffinity';
  const object = nameOf(set);
  return {
    steps: [describeStep(sentence('workloads.noNodes', { object }), set, 'Desired Number of Nodes Scheduled: 0')],
    cause: {
      text: sentence(isSelected ? 'workloads.allTainted' : 'workloads.noneSelected', { object, field }),
      where: [locatePodField(set, field, context)],
    },
  };
}
