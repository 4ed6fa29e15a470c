// Counts a controller's Pods by phase for `kubectl describe`.
import { formatSelector, fromLabelSelector } from '../../apimachinery/labels.ts';
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts';
import type { LabelSelector } from '../types.ts';
import type { DescribeReader } from './contract.ts';

/**
 * Returns `2 Running / 0 Waiting / 0 Succeeded / 0 Failed`. Orphaned Pods and Pods of other controllers are not
 * counted.
 */
export function formatPodCounts(
  reader: DescribeReader,
  { metadata }: KubeObject,
  selector: LabelSelector | undefined,
): string {
  const pods = reader.list('pods', {
    namespace: metadata.namespace,
    labelSelector: formatSelector(fromLabelSelector(selector)),
  });
  const phases = pods.filter((pod) => controllerOf(pod)?.uid === metadata.uid).map((pod) => pod.status?.phase);
  const count = (phase: string): number => phases.filter((each) => each === phase).length;
  return `${count('Running')} Running / ${count('Pending')} Waiting / ${count('Succeeded')} Succeeded / ${count('Failed')} Failed`;
}
