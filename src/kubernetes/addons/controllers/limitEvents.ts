// Lets a controller report, as an Event, that an object asks for something that the lab does not simulate.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { type ComponentContext, type ComponentInstance, recordEvent } from '../../client/index.ts';

export interface ObjectLimit {
  involvedObject: KubeObject;
  /** From `formatLimitNotice`. */
  notice: string;
}

/** Records an Event for each limit that is not in `reported`. Returns the value of `reported` for the next sync. */
export function reportLimits(
  { client, log }: ComponentInstance,
  context: ComponentContext,
  component: string,
  limits: readonly ObjectLimit[],
  reported: readonly string[] = [],
): string[] {
  return limits.map(({ involvedObject, notice }) => {
    const message = notice.trimEnd();
    const key = `${involvedObject.metadata.uid} ${message}`;
    if (reported.includes(key)) return key;
    log(message);
    recordEvent({ ...context, client }, component, {
      involvedObject,
      type: 'Warning',
      reason: 'NotSimulated',
      message,
    });
    return key;
  });
}

/**
 * Returns the notices that still apply to an object, which its Events do not show. A controller keeps the result of
 * `reportLimits` as its memory, or in the field `limits` of it.
 */
export function listReportedLimits(memory: Json, { metadata: { uid } }: KubeObject): string[] {
  const keys: readonly string[] = Array.isArray(memory) ? memory : (memory?.limits ?? []);
  return keys.flatMap((key) => (String(key).startsWith(`${uid} `) ? [key.slice(`${uid} `.length)] : []));
}
