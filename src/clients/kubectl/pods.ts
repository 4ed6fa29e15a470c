// Selects a Pod of an object, and a container of a Pod. Mirrors upstream's polymorphichelpers, podcmd and podutils.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { podSelectorOf } from '#kubernetes/apis/podSelectors.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { type Json, parseTime } from '#lib/json.ts';
import type { KubectlCall, Program } from './call.ts';
import { CommandError } from './errors.ts';
import type { ResourceInfo } from './resources/index.ts';

export const isPod = ({ mapping }: Pick<ResourceInfo, 'mapping'>): boolean => formatGroupResource(mapping) === 'pods';

const readyCondition = ({ status }: KubeObject): Json =>
  status?.conditions?.find((c: Json) => c.type === 'Ready' && c.status === 'True');
const phases: Readonly<Record<string, number>> = { Running: 0, Unknown: 1, Pending: 2 };
const restartsOf = ({ status }: KubeObject): number =>
  Math.max(0, ...(status?.containerStatuses ?? []).map((c: Json) => c.restartCount ?? 0));
const readySince = (pod: KubeObject): number => parseTime(readyCondition(pod)?.lastTransitionTime) || 0;

/** Pod sort keys in order of precedence; lower is better. */
const podSortKeys: readonly ((pod: KubeObject) => number)[] = [
  (pod) => (pod.spec.nodeName ? 0 : 1),
  (pod) => phases[pod.status?.phase] ?? 0,
  (pod) => (readyCondition(pod) ? 0 : 1),
];

function compareBy(a: KubeObject, b: KubeObject, values: readonly ((pod: KubeObject) => number)[]): number {
  for (const value of values) {
    const difference = value(a) - value(b);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Sorts the Pod with the most useful logs first. Ties go to the Pod that has been ready the longest. */
export const comparePodsForLogging = (a: KubeObject, b: KubeObject): number =>
  compareBy(a, b, [
    ...podSortKeys,
    readySince,
    (pod) => -restartsOf(pod),
    (pod) => parseTime(pod.metadata.creationTimestamp),
  ]);

/** Sorts first the Pod that a controller would delete last. */
export const comparePodsByActivity = (a: KubeObject, b: KubeObject): number =>
  compareBy(a, b, [
    ...podSortKeys,
    (pod) => (pod.metadata.deletionTimestamp ? 1 : 0),
    readySince,
    restartsOf,
    (pod) => parseTime(pod.metadata.creationTimestamp),
  ]);

/** Returns --pod-running-timeout, which is validated even if it is not needed. */
export function podRunningTimeout({ flags }: Pick<KubectlCall, 'flags'>): number {
  const timeout = flags.duration('pod-running-timeout');
  if (timeout <= 0) throw new CommandError('--pod-running-timeout must be higher than zero');
  return timeout;
}

/**
 * Returns the object's Pods, best first, waiting until at least one exists. `errorPrefix` starts the error message for
 * kinds that have no Pods.
 */
export function* waitForPodsOf(
  call: KubectlCall,
  info: ResourceInfo,
  order: (a: KubeObject, b: KubeObject) => number,
  timeout: number,
  errorPrefix: string,
): Program<KubeObject[]> {
  const { mapping } = info;
  const type = `*${mapping.version}.${mapping.kind}`;
  const labelSelector = selectorText(info, `${errorPrefix} ${type}: `, type);
  const end = call.environment.now() + timeout;
  for (;;) {
    const { items } = call.factory.request('GET', `/api/v1/namespaces/${info.namespace}/pods`, {
      query: { labelSelector },
    });
    if (items.length > 0) return [...items].sort(order);
    if (call.environment.now() >= end) throw new CommandError('timed out waiting for the condition');
    yield { for: 'change', until: end };
  }
}

function selectorText({ mapping, object }: ResourceInfo, before: string, type: string): string {
  const selector = podSelectorOf(formatGroupResource(mapping));
  if (!selector) throw new CommandError(`${before}selector for ${type} not implemented`);
  return withErrorPrefix(before, () => selector(object), CommandError);
}

const defaultContainer = 'kubectl.kubernetes.io/default-container';
const lists = ['containers', 'initContainers', 'ephemeralContainers'] as const;

export interface PodContainerRef {
  spec: Json;
  /** The Pod spec field that contains the container. */
  list: (typeof lists)[number];
}

export const containersOf = ({ spec }: KubeObject, ...which: readonly PodContainerRef['list'][]): PodContainerRef[] =>
  which.flatMap((list) => (spec[list] ?? []).map((container: Json) => ({ spec: container, list })));

export const findContainerByName = (pod: KubeObject, name: string): PodContainerRef | undefined =>
  containersOf(pod, ...lists).find(({ spec }) => spec.name === name);

const listSuffixes = { containers: '', ephemeralContainers: ' (ephem)', initContainers: ' (init)' } as const;

/** `web, debugger (ephem), setup (init)` */
const formatContainerNames = (pod: KubeObject): string =>
  containersOf(pod, 'containers', 'ephemeralContainers', 'initContainers')
    .map(({ spec, list }) => spec.name + listSuffixes[list])
    .join(', ');

export const annotatedContainer = ({ metadata }: KubeObject): string => metadata.annotations?.[defaultContainer] ?? '';

export function requireContainer(pod: KubeObject, name: string): PodContainerRef {
  const found = findContainerByName(pod, name);
  if (!found)
    throw new CommandError(
      `container ${name} is not valid for pod ${pod.metadata.name} out of: ${formatContainerNames(pod)}`,
    );
  return found;
}

export const defaultedContainerMessage = (pod: KubeObject): string =>
  `Defaulted container ${goQuote(pod.spec.containers[0].name)} out of: ${formatContainerNames(pod)}`;
export const hasSeveralContainers = ({ spec }: KubeObject): boolean =>
  spec.containers.length > 1 || spec.initContainers?.length > 0 || spec.ephemeralContainers?.length > 0;

/** Returns the named container, else the one in the default-container annotation, else the first. */
export function findOrDefaultContainer(
  call: KubectlCall,
  pod: KubeObject,
  name: string,
  quiet: boolean,
): PodContainerRef {
  const requested = name || annotatedContainer(pod);
  if (requested) return requireContainer(pod, requested);
  if (!quiet && hasSeveralContainers(pod)) call.printError(defaultedContainerMessage(pod));
  return { spec: pod.spec.containers[0], list: 'containers' };
}
