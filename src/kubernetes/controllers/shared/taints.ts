// Taint and toleration matching for controllers.
import type { Node, Taint, Toleration } from '../../apis/types.ts';

export const taintsOf = (node: Node): readonly Taint[] => node.spec?.taints ?? [];
export const noExecuteTaints = (node: Node): Taint[] => taintsOf(node).filter(({ effect }) => effect === 'NoExecute');

export function tolerates(toleration: Toleration, taint: Taint): boolean {
  if (toleration.effect && toleration.effect !== taint.effect) return false;
  if (toleration.key && toleration.key !== taint.key) return false;
  if (!toleration.key && toleration.operator !== 'Exists') return false;
  if (toleration.operator === 'Exists') return true;
  if (toleration.operator === 'Gt' || toleration.operator === 'Lt') {
    const have = Number(taint.value);
    const bound = Number(toleration.value);
    return Number.isInteger(have) && (toleration.operator === 'Gt' ? have > bound : have < bound);
  }
  return (toleration.value ?? '') === (taint.value ?? '');
}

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
