// Creates Pods for a controller and records Events on their owner. Mirrors upstream's RealPodControl.
import type { KubeObject } from '../../apimachinery/object.ts';
import { ApiError, isNamespaceTerminating } from '../../apimachinery/status.ts';
import type { Pod } from '../../apis/types.ts';
import type { ComponentContext } from '../../client/index.ts';
import { eventRecorderFor } from './events.ts';
import type { NewPod } from './pods.ts';

/** Returns false if the Namespace is terminating. Any other API error is recorded and rethrown. */
export function createOwnedPod(
  component: string,
  owner: KubeObject,
  draft: NewPod,
  context: ComponentContext,
): boolean {
  const record = eventRecorderFor(component);
  try {
    const pod = context.client.create('pods', draft);
    record(owner, 'Normal', 'SuccessfulCreate', `Created pod: ${pod.metadata.name}`, context);
    return true;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (isNamespaceTerminating(error)) return false;
    record(owner, 'Warning', 'FailedCreate', `Error creating: ${error.message}`, context);
    throw error;
  }
}

export const recordPodDeletion = (component: string, owner: KubeObject, pod: Pod, context: ComponentContext): void =>
  eventRecorderFor(component)(owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`, context);
