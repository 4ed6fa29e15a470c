// Groups the results of checks under the items of their task.
import { type CheckResult, type CheckStatus, checkStatusOf, isCrossed } from '../score.ts';
import { listTaskItems, type TaskItem } from './text.ts';

export interface ItemResult {
  /** Undefined for the constraints. */
  item: TaskItem | undefined;
  status: CheckStatus;
  /** Set if it fails only because these items do. It is then not scored. */
  after?: readonly number[];
  /** The checks whose points it has. In a user's lab, a check can span several items, and is under the last. */
  results: readonly CheckResult[];
}

function markResults(results: readonly CheckResult[]): Pick<ItemResult, 'status' | 'after'> {
  if (results.some(isCrossed)) return { status: 'failed' };

  const after = [...new Set(results.flatMap((result) => result.after ?? []))].sort((a, b) => a - b);
  if (after.length > 0) return { status: 'not scored', after };

  return { status: results.some(({ passed }) => passed) ? 'passed' : 'not scored' };
}

function gradeItem(item: TaskItem, all: readonly CheckResult[]): ItemResult {
  const linked = all.filter(({ items }) => items?.includes(item.number));
  const results = linked.filter(({ items = [] }) => Math.max(...items) === item.number);
  // Only an item without a verdict of its own takes that of the checks which it shares with later items.
  const hasVerdict = results.some((result) => checkStatusOf(result) !== 'not scored');
  return { item, results, ...markResults(hasVerdict ? results : linked) };
}

/** The items in order, and then the constraints. Undefined unless all results are linked to items of this task. */
export function groupByItem(task: string | undefined, results: readonly CheckResult[]): ItemResult[] | undefined {
  if (!task || results.length === 0) return undefined;
  const items = listTaskItems(task);
  if (!results.every((result) => result.items?.every((number) => number <= items.length))) return undefined;
  const constraints = results.filter((result) => result.items?.length === 0);
  return [
    ...items.map((item) => gradeItem(item, results)),
    ...(constraints.length > 0 ? [{ item: undefined, ...markResults(constraints), results: constraints }] : []),
  ];
}
