// Describes a failure as the user would see it: the error that a command prints, or the status in `kubectl get pods`.

import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import { podRow } from '#kubernetes/apis/core/pod/columns.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { printable } from '#lib/formats/printable.ts';
import type { LabCluster, LabCommandResult } from '../../labCluster.ts';

const maxLength = 240;

/** Returns text from the cluster as one short line. */
export function toExcerpt(text: string): string {
  const line = printable(text.replace(/\s+/g, ' ').trim());
  return line.length > maxLength ? `${line.slice(0, maxLength - 3)}...` : line;
}

export function describeCommandError({ status, stderr }: LabCommandResult): string {
  const line = stderr.split('\n').find((each) => each.trim() !== '');
  return line === undefined ? `the command exits with status ${status}` : toExcerpt(line);
}

/** The status of a Pod with these labels that is not ready. Its Events and logs, which show the cause, are omitted. */
export function describeUnreadyPod(world: LabCluster, namespace: string, labelSelector: string): string | undefined {
  const pod = world.client
    .list('pods', { namespace, labelSelector })
    .filter(({ metadata, status }) => !metadata.deletionTimestamp && status?.phase !== 'Succeeded')
    .find((pod) => !isReady(pod));
  return pod && describePodStatus(world, pod);
}

export function describePodStatus({ now }: LabCluster, pod: Pod): string {
  const [, ready, status] = podRow(pod, { now });
  return status === 'Running' ? `Running with ${ready} containers ready` : String(status);
}
