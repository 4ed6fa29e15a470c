// Pod predicates for draining a node.
import type { Json } from '#lib/json.ts';
import { controllerOf, type KubeObject, type OwnerReference } from '../../../apimachinery/object.ts';

/** Returns the DaemonSet that controls a Pod, if any. It would immediately recreate the Pod on the same node. */
export function daemonSetOwnerOf(pod: KubeObject): OwnerReference | undefined {
  const owner = controllerOf(pod);
  return owner?.kind === 'DaemonSet' && owner.apiVersion === 'apps/v1' ? owner : undefined;
}

/** Whether this is the mirror Pod of a static Pod, which cannot be stopped through the API. */
export const isMirror = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;

export const hasLocalStorage = ({ spec }: Json): boolean =>
  (spec.volumes ?? []).some((volume: Json) => volume.emptyDir !== undefined);
