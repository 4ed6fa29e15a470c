// The LimitRanger admission plugin: applies the default requests and limits of LimitRanges and enforces their bounds.

import { joinErrorMessages } from '#lib/errors.ts';
import { canonicalizeQuantity, parseQuantity, type Quantity } from '../../apimachinery/quantity.ts';
import { forbidden } from '../../apimachinery/status.ts';
import { podResources } from '../../apis/quota.ts';
import type { Container, LimitRangeItem, PersistentVolumeClaimSpec, Pod } from '../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader, isRequestFor } from './types.ts';

type Amounts = Record<string, string>;

const annotation = 'kubernetes.io/limit-ranger';

const limitsOf = (request: AdmissionRequest): LimitRangeItem[] =>
  createAdmissionReader(request)
    .list('limitranges', request.namespace)
    .flatMap((range) => range.spec.limits ?? []);

/**
 * Fills in the missing values from the defaults, and returns the result with the names of the resources that were set.
 */
function applyDefaultAmounts(
  amounts: Amounts | undefined,
  defaults: Amounts | undefined,
): { amounts: Amounts; set: string[] } {
  const set = Object.keys(defaults ?? {})
    .filter((name) => amounts?.[name] === undefined)
    .sort();
  return { amounts: { ...amounts, ...Object.fromEntries(set.map((name) => [name, defaults?.[name] as string])) }, set };
}

function defaultContainer(container: Container, limits: readonly LimitRangeItem[], kind: string): string[] {
  const notes: string[] = [];
  for (const limit of limits.filter((l) => l.type === 'Container')) {
    const resources = container.resources ?? {};
    const requests = applyDefaultAmounts(resources.requests, limit.defaultRequest);
    const max = applyDefaultAmounts(resources.limits, limit.default);
    container.resources = {
      ...resources,
      ...(Object.keys(max.amounts).length > 0 ? { limits: max.amounts } : {}),
      ...(Object.keys(requests.amounts).length > 0 ? { requests: requests.amounts } : {}),
    };
    if (requests.set.length > 0) notes.push(`${requests.set.join(', ')} request for ${kind} ${container.name}`);
    if (max.set.length > 0) notes.push(`${max.set.join(', ')} limit for ${kind} ${container.name}`);
  }
  return notes;
}

function mutatePod(pod: Pod, limits: readonly LimitRangeItem[]): void {
  const notes = [
    ...(pod.spec.containers ?? []).flatMap((c) => defaultContainer(c, limits, 'container')),
    ...(pod.spec.initContainers ?? []).flatMap((c) => defaultContainer(c, limits, 'init container')),
  ];
  if (notes.length > 0)
    pod.metadata.annotations = {
      ...pod.metadata.annotations,
      [annotation]: `LimitRanger plugin set: ${notes.join('; ')}`,
    };
}

interface TypedResources {
  type: string;
  requests: Amounts;
  limits: Amounts;
}

const quantity = (amounts: Amounts | undefined, name: string): Quantity | undefined =>
  amounts?.[name] === undefined ? undefined : parseQuantity(amounts[name]);

/** Returns all violations of one limit, in upstream's order: minimum, maximum, ratio. */
const violations = (limit: LimitRangeItem, typedResources: TypedResources): { resource: string; message: string }[] =>
  (
    [
      [limit.min, belowMinimum],
      [limit.max, aboveMaximum],
      [limit.maxLimitRequestRatio, aboveRatio],
    ] as const
  ).flatMap(([bounds, check]) =>
    Object.keys(bounds ?? {})
      .sort()
      .flatMap((resource) => check(limit, typedResources, resource).map((message) => ({ resource, message }))),
  );

function aboveMaximum(limit: LimitRangeItem, typedResources: TypedResources, name: string): string[] {
  const bound = parseQuantity(limit.max![name]!);
  const requested = quantity(typedResources.requests, name);
  const limitValue = quantity(typedResources.limits, name);
  const head = `maximum ${name} usage per ${limit.type} is ${canonicalizeQuantity(limit.max![name]!)}`;
  const hasLimits = limit.type !== 'PersistentVolumeClaim';
  if (hasLimits && !limitValue) return [`${head}. No limit is specified`];
  if (hasLimits && limitValue && limitValue.compare(bound) > 0)
    return [`${head}, but limit is ${canonicalizeQuantity(typedResources.limits[name] as string)}`];

  return requested && requested.compare(bound) > 0
    ? [`${head}, but request is ${canonicalizeQuantity(typedResources.requests[name] as string)}`]
    : [];
}

function belowMinimum(limit: LimitRangeItem, typedResources: TypedResources, name: string): string[] {
  const bound = parseQuantity(limit.min![name]!);
  const head = `minimum ${name} usage per ${limit.type} is ${canonicalizeQuantity(limit.min![name]!)}`;
  const requested = quantity(typedResources.requests, name);
  const limitValue = quantity(typedResources.limits, name);
  if (!requested) return [`${head}. No request is specified`];
  if (requested.compare(bound) < 0)
    return [`${head}, but request is ${canonicalizeQuantity(typedResources.requests[name] as string)}`];
  if (limitValue && limitValue.compare(bound) < 0)
    return [`${head}, but limit is ${canonicalizeQuantity(typedResources.limits[name] as string)}`];

  return [];
}

function aboveRatio(limit: LimitRangeItem, typedResources: TypedResources, name: string): string[] {
  const requested = quantity(typedResources.requests, name);
  const limitValue = quantity(typedResources.limits, name);
  const head = `${name} max limit to request ratio per ${limit.type} is ${canonicalizeQuantity(limit.maxLimitRequestRatio![name]!)}`;
  if (!requested || requested.isZero) return [`${head}, but no request is specified or request is 0`];
  if (!limitValue || limitValue.isZero) return [`${head}, but no limit is specified or limit is 0`];
  const ratio = limitValue.milliValue() / requested.milliValue();
  return ratio > parseQuantity(limit.maxLimitRequestRatio![name]!).milliValue() / 1000
    ? [`${head}, but provided ratio is ${ratio.toFixed(6)}`]
    : [];
}

const toTypedResources = (type: string, { resources }: Container | PersistentVolumeClaimSpec): TypedResources => ({
  type,
  requests: resources?.requests ?? {},
  limits: resources?.limits ?? {},
});

/** Returns the sum over the Pod's containers, or the init container peak if that is higher. Excludes Pod overhead. */
function sumPodResources({ spec }: Pod, which: 'requests' | 'limits'): Amounts {
  const bare = { spec: { containers: spec.containers, initContainers: spec.initContainers } };
  return Object.fromEntries([...podResources(bare, which)].map(([name, amount]) => [name, amount.toString()]));
}

function collectTypedResources(request: AdmissionRequest): TypedResources[] {
  if (isRequestFor(request, 'persistentvolumeclaims'))
    return [toTypedResources('PersistentVolumeClaim', request.object.spec)];
  if (!isRequestFor(request, 'pods')) return [];
  const { object } = request;
  const containers: TypedResources[] = (object.spec.containers ?? []).map((c) => toTypedResources('Container', c));
  const init: TypedResources[] = (object.spec.initContainers ?? []).map((c) => toTypedResources('Container', c));
  return [
    ...containers,
    ...init,
    { type: 'Pod', requests: sumPodResources(object, 'requests'), limits: sumPodResources(object, 'limits') },
  ];
}

/** Pods are checked on create and on resize. */
const applies = ({ operation, resourceText, subresource, old }: AdmissionRequest): boolean =>
  (resourceText === 'pods' && operation === 'UPDATE' && subresource === 'resize') ||
  (!subresource &&
    ((resourceText === 'pods' && operation === 'CREATE') ||
      (resourceText === 'persistentvolumeclaims' &&
        (operation === 'CREATE' || (operation === 'UPDATE' && !old?.metadata.deletionTimestamp)))));

export const limitRanger: AdmissionPlugin = {
  name: 'LimitRanger',
  mutate(request) {
    if (applies(request) && isRequestFor(request, 'pods') && !request.subresource)
      mutatePod(request.object, limitsOf(request));
  },
  validate(request) {
    if (!applies(request)) return;
    const resourceSets = collectTypedResources(request);
    const broken = createAdmissionReader(request)
      .list('limitranges', request.namespace)
      .flatMap(({ metadata: { name }, spec }) =>
        (spec.limits ?? []).flatMap((limit) =>
          resourceSets
            .filter((typedResources) => typedResources.type === limit.type)
            .flatMap((typedResources) => violations(limit, typedResources))
            .map((violation) => ({ ...violation, name, limitType: limit.type })),
        ),
      );
    const [first] = broken;
    if (!first) return;
    const message = joinErrorMessages(broken.map((each) => each.message));
    throw forbidden(request.resource, request.name, message).because({ type: 'limitRange', ...first });
  },
};
