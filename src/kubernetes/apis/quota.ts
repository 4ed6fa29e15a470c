// Computes the ResourceQuota usage of objects. The admission plugin and the quota controller share this table of
// evaluators.

import { deepEqual, getOwn, type Json, mapValues } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import { parseQuantity, Quantity } from '../apimachinery/quantity.ts';
import { isSidecar } from './core/pod/context.ts';
import { isPodTerminal } from './core/pod/phase.ts';

export type QuotaUsage = Record<string, Quantity>;

/** Quota logic for a specific kind. Kinds without an evaluator are only counted under `count/<resource>`. */
interface Evaluator {
  /** Returns the object's usage in addition to its `count/...` entry. */
  usage(object: Json): QuotaUsage;
  /** Whether the object matches a quota scope. If omitted, no scope matches. */
  inScope?(object: Json, scope: QuotaScopeRequirement): boolean;
}

export interface QuotaScopeRequirement {
  scopeName: string;
  operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist';
  values?: readonly string[];
}

const one = (): Quantity => Quantity.of(1);

type ResourceList = Record<string, string | number>;
type Amounts = Map<string, Quantity>;

const amounts = (list: ResourceList | undefined): Amounts =>
  new Map(Object.entries(list ?? {}).map(([name, value]) => [name, parseQuantity(value)]));

function add(to: Amounts, more: Amounts): void {
  for (const [name, value] of more) to.set(name, to.get(name)?.add(value) ?? value);
}

function raiseToAtLeast(to: Amounts, floor: Amounts): void {
  for (const [name, value] of floor) if (value.compare(to.get(name) ?? Quantity.of(0)) >= 0) to.set(name, value);
}

/**
 * Returns a Pod's effective requests or limits: the sum over its containers, or the peak during initialization if that
 * is higher. `defaults` applies to each container that does not set a resource.
 */
export function podResources(
  pod: Json,
  which: 'requests' | 'limits',
  defaults?: ResourceList,
): ReadonlyMap<string, Quantity> {
  const amountsOf = (container: Json): Amounts => amounts({ ...defaults, ...container.resources?.[which] });
  const total: Amounts = new Map();
  const sidecars: Amounts = new Map();
  const init: Amounts = new Map();
  for (const container of pod.spec.containers ?? []) add(total, amountsOf(container));
  for (const container of pod.spec.initContainers ?? []) {
    const own = amountsOf(container);
    if (isSidecar(container)) {
      add(total, own);
      add(sidecars, own);
      raiseToAtLeast(init, sidecars);
    } else {
      add(own, sidecars);
      raiseToAtLeast(init, own);
    }
  }

  raiseToAtLeast(total, init);
  for (const [name, value] of amounts(pod.spec.resources?.[which])) total.set(name, value);
  for (const [name, value] of amounts(pod.spec.overhead))
    if (which === 'requests' || total.has(name)) total.set(name, total.get(name)?.add(value) ?? value);
  return total;
}

function podUsage(pod: Json): QuotaUsage {
  if (isPodTerminal(pod)) return {};
  const usage: QuotaUsage = { pods: one() };
  for (const [name, value] of podResources(pod, 'requests')) {
    if (['cpu', 'memory', 'ephemeral-storage'].includes(name) || name.startsWith('hugepages-')) usage[name] = value;
    usage[`requests.${name}`] = value;
  }
  for (const [name, value] of podResources(pod, 'limits'))
    if (['cpu', 'memory', 'ephemeral-storage'].includes(name)) usage[`limits.${name}`] = value;
  return usage;
}

const podScopes: Readonly<Record<string, (pod: Json, requirement: QuotaScopeRequirement) => boolean>> = {
  Terminating: (pod) => (pod.spec.activeDeadlineSeconds ?? -1) >= 0,
  NotTerminating: (pod) => (pod.spec.activeDeadlineSeconds ?? -1) < 0,
  BestEffort: (pod) => isBestEffort(pod),
  NotBestEffort: (pod) => !isBestEffort(pod),
  PriorityClass: (pod, requirement) => matches(pod.spec.priorityClassName, requirement),
  CrossNamespacePodAffinity: (pod) =>
    affinityTerms(pod).some((term) => term.namespaces?.length > 0 || term.namespaceSelector),
};

const isBestEffort = (pod: Json): boolean =>
  ![...(pod.spec.containers ?? []), ...(pod.spec.initContainers ?? []), pod.spec].some((part) =>
    Object.keys({ ...part.resources?.requests, ...part.resources?.limits }).some(
      (name) => name === 'cpu' || name === 'memory',
    ),
  );

function affinityTerms(pod: Json): Json[] {
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {};
  return [podAffinity, podAntiAffinity].flatMap((affinity) => [
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      (weighted: Json) => weighted.podAffinityTerm,
    ),
  ]);
}

function matches(value: string | undefined, { operator, values }: QuotaScopeRequirement): boolean {
  if (operator === 'Exists') return Boolean(value);
  if (operator === 'DoesNotExist') return !value;
  return (value !== undefined && (values ?? []).includes(value)) === (operator === 'In');
}

function serviceUsage({ spec }: Json): QuotaUsage {
  const usage: QuotaUsage = {
    services: one(),
    'services.nodeports': Quantity.of(0),
    'services.loadbalancers': Quantity.of(0),
  };
  const ports: Json[] = spec.ports ?? [];
  if (spec.type === 'NodePort') usage['services.nodeports'] = Quantity.of(ports.length);
  if (spec.type === 'LoadBalancer') {
    usage['services.loadbalancers'] = one();
    usage['services.nodeports'] = Quantity.of(
      spec.allocateLoadBalancerNodePorts === false ? ports.filter((port) => port.nodePort).length : ports.length,
    );
  }
  return usage;
}

function claimUsage(claim: Json): QuotaUsage {
  const requested = parseQuantity(claim.spec.resources?.requests?.storage ?? '0');
  const usage: QuotaUsage = { persistentvolumeclaims: one(), 'requests.storage': requested };
  const storageClass =
    claim.metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? claim.spec.storageClassName;
  if (!storageClass) return usage;
  usage[`${storageClass}.storageclass.storage.k8s.io/persistentvolumeclaims`] = one();
  usage[`${storageClass}.storageclass.storage.k8s.io/requests.storage`] = requested;
  return usage;
}

const objectCountEvaluator = (resource: string): Evaluator => ({ usage: () => ({ [resource]: one() }) });

const evaluators: Readonly<Record<string, Evaluator>> = {
  pods: {
    usage: podUsage,
    inScope: (pod, requirement) => podScopes[requirement.scopeName]?.(pod, requirement) ?? false,
  },
  services: { usage: serviceUsage },
  persistentvolumeclaims: {
    usage: claimUsage,
    inScope: (claim, r) => r.scopeName === 'VolumeAttributesClass' && matches(claim.spec.volumeAttributesClassName, r),
  },
  configmaps: objectCountEvaluator('configmaps'),
  secrets: objectCountEvaluator('secrets'),
  replicationcontrollers: objectCountEvaluator('replicationcontrollers'),
  resourcequotas: objectCountEvaluator('resourcequotas'),
};

/** Returns the total quota usage of an object of the given resource (`pods`, `deployments.apps`). */
export const computeQuotaUsage = (resource: string, object: Json): QuotaUsage => ({
  ...getOwn(evaluators, resource)?.usage(object),
  [`count/${resource}`]: one(),
});

const claimNames =
  /(^requests\.storage$|\.storageclass\.storage\.k8s\.io\/(persistentvolumeclaims|requests\.storage)$)/;

/** Returns the API resource whose objects count toward the quota entry `name`, or undefined if there is none. */
export function resourceForQuotaName(name: string): string | undefined {
  if (name.startsWith('count/')) return name.slice('count/'.length);
  if (getOwn(evaluators, name)) return name;
  if (name.startsWith('services.')) return 'services';
  if (claimNames.test(name)) return 'persistentvolumeclaims';
  return /^(cpu|memory|ephemeral-storage|hugepages-.+|requests\..+|limits\..+)$/.test(name) ? 'pods' : undefined;
}

const scopesOf = (quota: KubeObject): QuotaScopeRequirement[] => [
  ...(quota.spec.scopes ?? []).map((scopeName: string) => ({ scopeName, operator: 'Exists' })),
  ...(quota.spec.scopeSelector?.matchExpressions ?? []),
];

/** Whether the object matches all scopes of the quota. */
export const matchesQuotaScopes = (quota: KubeObject, resource: string, object: Json): boolean =>
  scopesOf(quota).every((requirement) => getOwn(evaluators, resource)?.inScope?.(object, requirement) ?? false);

/** Whether an update changes the object's quota usage. */
export function hasQuotaUsageChanged(resource: string, old: Json, object: Json): boolean {
  if (!getOwn(evaluators, resource)) return false;
  if (resource === 'pods' && old.spec === object.spec && isPodTerminal(old) === isPodTerminal(object)) return false;
  const format = (each: Json): Record<string, string> => formatQuotaUsage(computeQuotaUsage(resource, each));
  return !deepEqual(format(old), format(object));
}

export const formatQuotaUsage = (usage: QuotaUsage): Record<string, string> =>
  mapValues(usage, (value) => value.toString());
