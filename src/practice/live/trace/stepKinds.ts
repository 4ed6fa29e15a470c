// Classifies a trace step by its actor and the change it made. The first matching kind selects the messages
// `parts.what.NAME` and `parts.why.NAME`; several kinds may share an explanation.

import { conditionOf, isReady } from '#kubernetes/apimachinery/conditions.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import type { ObjectChange } from '#kubernetes/client/index.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import type { MessageParams } from '../../i18n/index.ts';
import type { WriteActor } from './actor.ts';

export interface AttributedChange extends ObjectChange {
  actor: WriteActor;
  /** The resource name with its group, such as `pods` or `deployments.apps`. */
  resource: string;
}

interface StepKind {
  name: string;
  /** The key of a shared explanation. Defaults to `name`. */
  why?: string;
  /** Marks routine bookkeeping that the user can ignore. */
  isMinor?: true;
  /** Returns the placeholder values for this kind's messages, or false if the change does not match. */
  of(change: AttributedChange): MessageParams | false;
}

const none: MessageParams = {};
const isByKubelet = ({ actor }: AttributedChange): boolean => actor.component.startsWith('kubelet/');
const isByController = ({ actor }: AttributedChange, name?: string): boolean =>
  actor.component === 'kube-controller-manager' && (name === undefined || actor.name === name);
const isPodChange = ({ resource }: AttributedChange): boolean => resource === 'pods';
const isDeletion = ({ type, object, old }: AttributedChange): boolean =>
  type === 'DELETED' ||
  (object.metadata.deletionTimestamp !== undefined && old?.metadata.deletionTimestamp === undefined);

const containersOf = (pod: KubeObject | undefined): Json[] => [
  ...(pod?.status?.initContainerStatuses ?? []),
  ...(pod?.status?.containerStatuses ?? []),
];
const countRestarts = (pod: KubeObject | undefined): number =>
  containersOf(pod).reduce((sum, { restartCount }) => sum + restartCount, 0);

/** Returns the reason that a container is waiting, unless it is a normal startup stage. */
const waitingReasonOf = (pod: KubeObject | undefined): string | undefined =>
  containersOf(pod).flatMap(({ state }) =>
    state?.waiting && !['ContainerCreating', 'PodInitializing'].includes(state.waiting.reason)
      ? [state.waiting.reason]
      : [],
  )[0];

/** Returns a workload's number of ready or succeeded Pods, from whichever status field its kind uses. */
function countReady({ status = {} }: KubeObject): number {
  return status.readyReplicas ?? status.numberReady ?? status.succeeded ?? 0;
}
const countDesired = ({ spec, status = {} }: KubeObject): number =>
  status.desiredNumberScheduled ?? spec?.completions ?? spec?.replicas ?? 1;

const countReadyEndpoints = (slice: KubeObject): number =>
  (slice.endpoints ?? []).filter(({ conditions }: Json) => conditions?.ready !== false).length;

const imagesOf = ({ spec }: KubeObject): string =>
  [...new Set(spec.containers.map(({ image }: Json) => image))].join(', ');

const matchScaling: StepKind['of'] = ({ object, old }) =>
  old?.spec?.replicas !== undefined && object.spec?.replicas !== old.spec.replicas && { count: object.spec?.replicas };

const matchPodCount: StepKind['of'] = ({ type, object, old }) =>
  type === 'MODIFIED' &&
  old !== undefined &&
  countReady(object) !== countReady(old) && { count: countReady(object), wanted: countDesired(object) };

/** Step kinds for actions by the user. */
const userKinds: readonly StepKind[] = [
  {
    name: 'cordon',
    of: ({ resource, object, old }) =>
      resource === 'nodes' &&
      old !== undefined &&
      Boolean(object.spec?.unschedulable) &&
      !old.spec?.unschedulable &&
      none,
  },
  { name: 'scaled', why: 'asked', of: matchScaling },
  { name: 'deleted', of: (change) => isDeletion(change) && none },
  { name: 'created', why: 'asked', of: ({ type }) => type === 'ADDED' && none },
  { name: 'changed', why: 'asked', of: () => none },
];

const schedulerKinds: readonly StepKind[] = [
  {
    name: 'bind',
    of: ({ resource, object, old }) =>
      resource === 'pods' && !old?.spec.nodeName && Boolean(object.spec.nodeName) && { node: object.spec.nodeName },
  },
  {
    name: 'unschedulable',
    of: (change) =>
      isPodChange(change) &&
      conditionOf<Json>(change.object, 'PodScheduled')?.status === 'False' && {
        reason: String(conditionOf<Json>(change.object, 'PodScheduled').message ?? '').split('. ')[0] ?? '',
      },
  },
  { name: 'preempt', of: (change) => isPodChange(change) && isDeletion(change) && none },
];

const kubeletKinds: readonly StepKind[] = [
  { name: 'mirror', of: (change) => isPodChange(change) && change.type === 'ADDED' && none },
  { name: 'gone', of: (change) => isPodChange(change) && change.type === 'DELETED' && none },
  {
    name: 'stopped',
    why: 'gone',
    of: (change) =>
      isPodChange(change) &&
      change.object.metadata.deletionTimestamp !== undefined &&
      isPodTerminal(change.object) &&
      !isPodTerminal(change.old) &&
      none,
  },
  {
    name: 'ended',
    of: (change) =>
      isPodChange(change) &&
      isPodTerminal(change.object) &&
      !isPodTerminal(change.old) && { phase: change.object.status.phase },
  },
  {
    name: 'failing',
    of: (change) => {
      if (!isPodChange(change)) return false;
      const reason = waitingReasonOf(change.object);
      return reason !== undefined && reason !== waitingReasonOf(change.old) && { reason };
    },
  },
  {
    name: 'restarted',
    why: 'failing',
    of: (change) =>
      isPodChange(change) &&
      countRestarts(change.object) > countRestarts(change.old) && { count: countRestarts(change.object) },
  },
  { name: 'running', of: (change) => isPodChange(change) && isReady(change.object) && !isReady(change.old) && none },
  {
    name: 'unready',
    of: (change) =>
      isPodChange(change) &&
      !isReady(change.object) &&
      isReady(change.old) &&
      change.object.metadata.deletionTimestamp === undefined &&
      none,
  },
  {
    name: 'starting',
    of: (change) =>
      isPodChange(change) &&
      containersOf(change.object).length > 0 &&
      containersOf(change.old).length === 0 && { image: imagesOf(change.object) },
  },
  { name: 'joined', why: 'node', of: ({ resource, type }) => resource === 'nodes' && type === 'ADDED' && none },
  {
    name: 'nodeReady',
    why: 'node',
    of: ({ resource, object, old }) => resource === 'nodes' && isReady(object) && !isReady(old) && none,
  },
];

const countTaints = (node: KubeObject | undefined): number => node?.spec?.taints?.length ?? 0;

const controllerKinds: readonly StepKind[] = [
  // Endpoints objects only duplicate EndpointSlices for legacy clients.
  { name: 'noted', why: 'other', isMinor: true, of: ({ resource }) => resource === 'endpoints' && none },
  {
    name: 'nodeLost',
    of: ({ resource, object, old }) =>
      resource === 'nodes' &&
      conditionOf<Json>(object, 'Ready')?.status === 'Unknown' &&
      conditionOf<Json>(old, 'Ready')?.status !== 'Unknown' &&
      none,
  },
  {
    name: 'untainted',
    why: 'tainted',
    of: ({ resource, object, old }) => resource === 'nodes' && countTaints(object) < countTaints(old) && none,
  },
  {
    name: 'tainted',
    of: ({ resource, object, old }) =>
      resource === 'nodes' && !deepEqual(object.spec?.taints, old?.spec?.taints) && none,
  },
  {
    name: 'evicted',
    of: (change) => isPodChange(change) && isByController(change, 'node controller') && isDeletion(change) && none,
  },
  {
    name: 'unready',
    of: (change) =>
      isPodChange(change) &&
      isByController(change, 'node controller') &&
      isReady(change.old) &&
      !isReady(change.object) &&
      none,
  },
  { name: 'garbage', of: (change) => /garbage/.test(change.actor.name) && isDeletion(change) && none },
  { name: 'replicaset', of: ({ resource, type }) => resource === 'replicasets.apps' && type === 'ADDED' && none },
  {
    name: 'resized',
    of: ({ resource, object, old }) =>
      resource === 'replicasets.apps' &&
      old !== undefined &&
      object.spec.replicas !== old.spec.replicas && { count: object.spec.replicas },
  },
  { name: 'pod', of: (change) => isPodChange(change) && change.type === 'ADDED' && none },
  { name: 'fewer', of: (change) => isPodChange(change) && isDeletion(change) && none },
  { name: 'job', of: ({ resource, type }) => resource === 'jobs.batch' && type === 'ADDED' && none },
  {
    name: 'endpoints',
    of: ({ resource, type, object, old }) =>
      resource === 'endpointslices.discovery.k8s.io' &&
      type !== 'DELETED' &&
      (!old || !deepEqual(object.endpoints, old.endpoints)) && { count: countReadyEndpoints(object) },
  },
  { name: 'counted', of: (change) => change.resource.endsWith('.apps') && matchPodCount(change) },
  { name: 'completed', why: 'counted', of: (change) => change.resource === 'jobs.batch' && matchPodCount(change) },
  {
    name: 'volume',
    of: ({ resource, type, object, old }) =>
      /^persistentvolume/.test(resource) &&
      type !== 'DELETED' &&
      object.status?.phase === 'Bound' &&
      old?.status?.phase !== 'Bound' &&
      none,
  },
  {
    name: 'furnished',
    of: ({ resource, type, object }) =>
      type === 'ADDED' &&
      ['serviceaccounts/default', 'configmaps/kube-root-ca.crt'].includes(`${resource}/${object.metadata.name}`) &&
      none,
  },
];

/** Fallback kinds that match any actor. */
const fallbackKinds: readonly StepKind[] = [
  // An IPAddress only records the cluster IP that its Service already shows.
  {
    name: 'noted',
    why: 'other',
    isMinor: true,
    of: ({ resource }) => resource === 'ipaddresses.networking.k8s.io' && none,
  },
  { name: 'scaled', why: 'other', of: matchScaling },
  { name: 'made', why: 'other', of: ({ type }) => type === 'ADDED' && none },
  { name: 'removed', why: 'other', of: (change) => isDeletion(change) && none },
  { name: 'noted', why: 'other', isMinor: true, of: () => none },
];

const kindsFor = (change: AttributedChange): readonly StepKind[] => {
  if (change.actor.component === 'you') return userKinds;
  if (change.actor.component === 'kube-scheduler') return [...schedulerKinds, ...fallbackKinds];
  return [...(isByKubelet(change) ? kubeletKinds : isByController(change) ? controllerKinds : []), ...fallbackKinds];
};

export interface StepClassification {
  kind: string;
  why: string;
  params: MessageParams;
  isMinor: boolean;
}

export function classifyStep(change: AttributedChange): StepClassification {
  for (const { name, why = name, isMinor = false, of } of kindsFor(change)) {
    const params = of(change);
    if (params) return { kind: name, why, params, isMinor };
  }
  throw new Error(`no message is defined for a write by ${change.actor.component}`);
}
