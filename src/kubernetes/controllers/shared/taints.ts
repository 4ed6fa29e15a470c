// The taints of a node, and how long a Pod tolerates them.
import { tolerates } from '../../apis/support/selectors.ts';
import type { Node, Taint, Toleration } from '../../apis/types.ts';

export const taintsOf = (node: Node): readonly Taint[] => node.spec?.taints ?? [];
export const noExecuteTaints = (node: Node): Taint[] => taintsOf(node).filter(({ effect }) => effect === 'NoExecute');

/**
 * Returns how long a Pod may stay on a node with these taints: the smallest matching tolerationSeconds, 0 if a taint is
 * not tolerated, or undefined if unlimited.
 */
export function secondsTolerated(tolerations: readonly Toleration[], taints: readonly Taint[]): number | undefined {
  let least: number | undefined;
  for (const taint of taints) {
    const used = tolerations.find((toleration) => tolerates(toleration, taint));
    if (!used) return 0;
    if (used.tolerationSeconds === undefined || used.tolerationSeconds === null) continue;
    least = Math.min(least ?? Number.POSITIVE_INFINITY, Math.max(0, used.tolerationSeconds));
  }
  return least;
}
