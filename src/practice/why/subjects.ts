// The first question about an object, and the workloads and PVCs that are unhealthy.
import { controllerOf, type KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isMirror } from '#kubernetes/apis/core/pod/drain.ts';
import type { PersistentVolumeClaim, Pod, Service } from '#kubernetes/apis/types.ts';
import { isStuckInDeletion } from './deletion.ts';
import { findTopOwner, subjectOf } from './objects.ts';
import { isPodHealthy } from './pods/index.ts';
import { isClaimHealthy } from './storage.ts';
import type { Question, Symptom, WhyContext } from './types.ts';
import { isApiServiceHealthy, isAutoscalerHealthy } from './workloads/autoscaling.ts';
import { isWorkloadHealthy, workloadResources } from './workloads/index.ts';

const isPod = (object: KubeObject): object is Pod => object.kind === 'Pod';
const isClaim = (object: KubeObject): object is PersistentVolumeClaim => object.kind === 'PersistentVolumeClaim';
const isService = (object: KubeObject): object is Service => object.kind === 'Service' && object.apiVersion === 'v1';
const isWorkload = ({ kind }: KubeObject): boolean =>
  workloadResources.some((resource) => resource.replace(/\..*/, '') === `${kind.toLowerCase()}s`);

/** Returns undefined for a kind that has no explainer of its own, such as a ConfigMap. */
export function askAbout(object: KubeObject): Question | undefined {
  const { kind, metadata } = object;
  if (isStuckInDeletion(object)) return { about: 'deletion', object };
  if (isPod(object)) return { about: 'pod', pod: object };
  if (isClaim(object)) return { about: 'claim', claim: object };
  if (isService(object)) return { about: 'service', service: object };
  if (isWorkload(object)) return { about: 'workload', object };
  if (kind === 'HorizontalPodAutoscaler') return { about: 'autoscaler', object };
  if (kind === 'APIService') return { about: 'apiService', name: metadata.name };
  if (kind === 'Node') return { about: 'node', name: metadata.name };

  const isRoute =
    /^(Ingress|Gateway|HTTPRoute|GRPCRoute)$/.test(kind) && object.apiVersion.includes('networking.k8s.io/');
  return isRoute ? { about: 'route', object } : undefined;
}

/** Knows only the kinds that `listUnhealthyWorkloads` examines. */
export function isObjectHealthy(object: KubeObject, context: WhyContext): boolean {
  if (isStuckInDeletion(object)) return false;
  if (isPod(object)) return isPodHealthy(object, context);
  if (isClaim(object)) return isClaimHealthy(object, context);
  if (isWorkload(object)) return isWorkloadHealthy(object, context);
  if (object.kind === 'APIService') return isApiServiceHealthy(object);
  return object.kind !== 'HorizontalPodAutoscaler' || isAutoscalerHealthy(object);
}

/** Lists the outermost objects only. The cluster's own add-ons come first, because applications depend on them. */
export function listUnhealthyWorkloads(context: WhyContext): Symptom[] {
  const { client, cluster } = context;
  if (!cluster.transport) return [];
  const resources = [
    ...workloadResources,
    'pods',
    'persistentvolumeclaims',
    'apiservices.apiregistration.k8s.io',
    'horizontalpodautoscalers.autoscaling',
  ];
  const isAddOn = ({ metadata }: KubeObject): boolean =>
    /^(kube-|local-path-storage$|calico-|ingress-nginx$)/.test(metadata.namespace ?? '');
  return resources
    .flatMap((resource): KubeObject[] => client.list(resource))
    .filter((object) => !(isPod(object) && isMirror(object)))
    .filter((object) => !controllerOf(object) || isClaim(object) || findTopOwner(object, client) === object)
    .filter((object) => !isObjectHealthy(object, context))
    .sort((a, b) => Number(isAddOn(b)) - Number(isAddOn(a)))
    .flatMap((object) => {
      const question = askAbout(object);
      return question ? [{ subject: subjectOf(object), question }] : [];
    });
}
