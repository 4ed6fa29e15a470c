// Finds the protected workloads that have no ready Pod, although they had one at the start.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { LabCluster } from '../../labCluster.ts';
import type { Finding } from '../kind.ts';
import { type CheckTarget, describeTarget, lookUpTarget } from '../target.ts';

export const isReadyWorkload = ({ apiVersion, status }: KubeObject): boolean =>
  apiVersion === 'apps/v1' && Boolean(status?.readyReplicas ?? status?.numberReady);

/** In seconds. Together, they outlast the longest backoff of a container and its next start. */
const waits = [10, 20, 30, 60, 120, 180];

/** A workload may recover by itself, so this waits on a copy. One that was deleted has its own finding. */
export function findUnreadyWorkloads(targets: readonly CheckTarget[], world: LabCluster): Finding[] {
  const selectUnready = (candidates: readonly CheckTarget[], { client }: LabCluster): CheckTarget[] =>
    candidates.filter((target) => {
      const object = lookUpTarget(client, target) as KubeObject | null;
      return object && !isReadyWorkload(object);
    });

  let unready = selectUnready(targets, world);
  let copy: LabCluster | undefined;
  for (const seconds of waits) {
    if (unready.length === 0) break;
    copy ??= world.fork();
    copy.advance(copy.now + seconds * 1000);
    unready = selectUnready(unready, copy);
  }

  return unready.map((target) => ({
    expected: `${describeTarget(target)} is still ready`,
    found: 'it has no ready Pod',
  }));
}
