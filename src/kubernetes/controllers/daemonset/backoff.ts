// Exponential backoff for deleting failed DaemonSet Pods, since a kubelet may reject every replacement. The first
// failed Pod is deleted immediately.
import { parseTime } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { DaemonSet, Pod } from '../../apis/types.ts';
import { type ComponentContext, isBackoffCanceled } from '../../client/index.ts';

const initialBackoffMs = 1_000;
const maxBackoffMs = 900_000;

/**
 * Returns the time until which a failed Pod is kept on a node. The backoff state is derived from earlier
 * FailedDaemonPod Events. Upstream keeps it in memory, so it does not outlast a restart.
 */
export function getFailedPodBackoffEnd(
  { metadata }: DaemonSet,
  pod: Pod,
  node: string,
  context: ComponentContext,
): Instant {
  const { client, startedAt = 0, retriedAt = 0 } = context;
  if (isBackoffCanceled(parseTime(pod.metadata.creationTimestamp), Math.max(startedAt, retriedAt))) return 0;
  const events = client
    .list('events', { namespace: metadata.namespace })
    .filter(({ reason, involvedObject, message }) => {
      return (
        reason === 'FailedDaemonPod' && involvedObject.uid === metadata.uid && message?.includes(` on node ${node}, `)
      );
    });
  const times = events.reduce((sum, { count }) => sum + (count ?? 1), 0);
  return times === 0
    ? 0
    : Math.max(...events.map(({ lastTimestamp }) => parseTime(lastTimestamp))) +
        Math.min(initialBackoffMs * 2 ** (times - 1), maxBackoffMs);
}
