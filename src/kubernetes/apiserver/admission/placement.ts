// Admission plugins that affect Pod placement based on namespace annotations, extended resource requests or
// anti-affinity. All are disabled by default.
import { deepEqual } from '#lib/json.ts';
import { forbidden, genericServerError } from '../../apimachinery/status.ts';
import type { Container, Pod, Toleration } from '../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader, isRequestFor, isWrite } from './types.ts';

const isNewPod = (request: AdmissionRequest): request is AdmissionRequest<Pod> =>
  request.operation === 'CREATE' && isRequestFor(request, 'pods') && request.subresource === '';

const annotationOf = (request: AdmissionRequest, name: string): string | undefined =>
  createAdmissionReader(request).find('namespaces', request.namespace ?? '')?.metadata.annotations?.[name];

/** Parses a label list such as `a=b, c=d`. */
function parseLabelList(text: string): Record<string, string> {
  const pairs = text
    .split(',')
    .map((pair) => pair.split('=').map((part) => part.trim()))
    .filter(([key]) => key);
  return Object.fromEntries(pairs.map(([key = '', value = '']) => [key, value]));
}

export const podNodeSelector: AdmissionPlugin = {
  name: 'PodNodeSelector',
  offByDefault: true,
  mutate(request) {
    if (!isNewPod(request)) return;
    const requirements = parseLabelList(annotationOf(request, 'scheduler.alpha.kubernetes.io/node-selector') ?? '');
    const own: Record<string, string> = request.object.spec.nodeSelector ?? {};
    if (Object.entries(requirements).some(([key, value]) => own[key] !== undefined && own[key] !== value))
      throw forbidden(
        request.resource,
        request.name,
        'pod node label selector conflicts with its namespace node label selector',
      );
    if (Object.keys(requirements).length > 0) request.object.spec.nodeSelector = { ...own, ...requirements };
  },
};

/** Whether the first toleration tolerates every taint that the second one tolerates. */
function coversToleration(by: Toleration, covered: Toleration): boolean {
  if (by.key && by.key !== covered.key) return false;
  if (by.effect && by.effect !== covered.effect) return false;
  if (
    by.tolerationSeconds !== undefined &&
    (covered.tolerationSeconds === undefined || covered.tolerationSeconds > by.tolerationSeconds)
  )
    return false;
  return (
    by.operator === 'Exists' ||
    ((covered.operator ?? 'Equal') !== 'Exists' && (by.value ?? '') === (covered.value ?? ''))
  );
}

const hasComputeResources = ({ resources }: Container): boolean =>
  Object.keys({ ...resources?.requests, ...resources?.limits }).some((name) => name === 'cpu' || name === 'memory');
const isBestEffort = ({ spec }: Pod): boolean =>
  ![...(spec.initContainers ?? []), ...(spec.containers ?? [])].some(hasComputeResources);

/** Parses the tolerations in a namespace annotation. */
function readNamespaceTolerations(request: AdmissionRequest, name: string): Toleration[] | undefined {
  const text = annotationOf(request, `scheduler.alpha.kubernetes.io/${name}`);
  if (!text) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined; // An annotation that is not valid JSON is ignored.
  }
}

function throwTolerationConflict(): never {
  const message =
    'pod tolerations (possibly merged with namespace default tolerations) conflict with its namespace whitelist';
  throw genericServerError(message);
}

export const podTolerationRestriction: AdmissionPlugin = {
  name: 'PodTolerationRestriction',
  offByDefault: true,
  mutate(request) {
    if (!isNewPod(request)) return;
    const { spec } = request.object;
    const pressure: Toleration[] = isBestEffort(request.object)
      ? []
      : [{ key: 'node.kubernetes.io/memory-pressure', operator: 'Exists', effect: 'NoSchedule' }];
    const all: Toleration[] = [
      ...(readNamespaceTolerations(request, 'defaultTolerations') ?? []),
      ...(spec.tolerations ?? []),
      ...pressure,
    ];
    // Drop tolerations that another one already covers.
    const merged = all.filter(
      (each, i) =>
        !all.some((other, j) => j !== i && coversToleration(other, each) && !(coversToleration(each, other) && i < j)),
    );
    if (merged.length > 0) spec.tolerations = merged;
  },
  validate(request) {
    if (!isNewPod(request)) return;
    const allowed = readNamespaceTolerations(request, 'tolerationsWhitelist');
    if (
      allowed?.length &&
      (request.object.spec.tolerations ?? []).some((each) => !allowed.some((by) => coversToleration(by, each)))
    )
      throwTolerationConflict();
  },
};

/**
 * Whether the name is an extended resource, outside the kubernetes.io domain, such as those that device plugins
 * advertise.
 */
const isExtended = (name: string): boolean =>
  name.includes('/') && !name.startsWith('requests.') && !/(^|\.)kubernetes\.io\//.test(name);

export const extendedResourceToleration: AdmissionPlugin = {
  name: 'ExtendedResourceToleration',
  offByDefault: true,
  mutate(request) {
    if (!isRequestFor(request, 'pods') || request.subresource || !isWrite(request)) return;
    const { spec } = request.object;
    const names = new Set<string>(
      [...(spec.initContainers ?? []), ...(spec.containers ?? [])].flatMap((c) =>
        Object.keys(c.resources?.requests ?? {}).filter(isExtended),
      ),
    );
    const tolerations: Toleration[] = [...names]
      .sort()
      .map((key) => ({ key, operator: 'Exists', effect: 'NoSchedule' }));
    const added = tolerations.filter((each) => !(spec.tolerations ?? []).some((own) => deepEqual(own, each)));
    if (added.length > 0) spec.tolerations = [...(spec.tolerations ?? []), ...added];
  },
};

const hostname = 'kubernetes.io/hostname';

export const limitPodHardAntiAffinityTopology: AdmissionPlugin = {
  name: 'LimitPodHardAntiAffinityTopology',
  offByDefault: true,
  validate(request) {
    if (!isRequestFor(request, 'pods') || request.subresource || !isWrite(request)) return;
    const terms = request.object.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    const wrong = terms.find(({ topologyKey }) => topologyKey !== hostname);
    if (wrong)
      throw forbidden(
        request.resource,
        request.name,
        `affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey ${wrong.topologyKey} but only key ${hostname} is allowed`,
      );
  },
};
