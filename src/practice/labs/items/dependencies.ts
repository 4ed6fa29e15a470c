// Decides which failed checks only wait for another item.
import type { CheckSpec } from '../checks/kind.ts';

type LinkedCheck = Pick<CheckSpec, 'items' | 'after'>;

/**
 * Returns the items in the `after` of a failed check that fail too. An item that in turn only waits for this check does
 * not count, so a task that loses points always has a cross.
 */
export function listAwaitedItems(check: LinkedCheck, failed: readonly LinkedCheck[]): number[] {
  const listFailures = (item: number): LinkedCheck[] => failed.filter(({ items }) => items?.includes(item));

  const leadsToCross = (item: number, visited: Set<number>): boolean => {
    if (visited.has(item)) return false;
    visited.add(item);

    return listFailures(item).some(({ after = [] }) => {
      const failing = after.filter((other) => listFailures(other).length > 0);
      return failing.length === 0 || failing.some((other) => leadsToCross(other, visited));
    });
  };

  return [...new Set(check.after)].filter((item) => leadsToCross(item, new Set(check.items))).sort((a, b) => a - b);
}
