// Best-effort Event recording for controllers. API errors, such as from a terminating Namespace, are ignored.
import type { KubeObject } from '../../apimachinery/object.ts';
import { ApiError } from '../../apimachinery/status.ts';
import { type ComponentContext, type EventToRecord, recordEvent } from '../../client/index.ts';

export function tryRecordEvent(context: ComponentContext, component: string, event: EventToRecord): void {
  try {
    recordEvent(context, component, event);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
  }
}

/** Returns a function that records Events on behalf of one controller. */
export const eventRecorderFor =
  (component: string) =>
  (
    involvedObject: KubeObject,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
    context: ComponentContext,
  ): void =>
    tryRecordEvent(context, component, { involvedObject, type, reason, message });
