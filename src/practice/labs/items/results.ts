// Groups the results of checks under the items of their task.
import { type CheckResult, type CheckStatus, checkStatusOf } from '../score.ts';
import { listTaskItems, type TaskItem } from './text.ts';

export interface ItemResult {
  /** Undefined for the constraints. */
  item: TaskItem | undefined;
  status: CheckStatus;
  /** The checks whose points it has. A check that spans several items is under the last of them. */
  results: readonly CheckResult[];
}

function combineStatuses(results: readonly CheckResult[]): CheckStatus {
  const statuses = results.map(checkStatusOf);
  return (['failed', 'passed'] as const).find((status) => statuses.includes(status)) ?? 'not scored';
}

function gradeItem(item: TaskItem, all: readonly CheckResult[]): ItemResult {
  const linked = all.filter(({ items }) => items?.includes(item.number));
  const results = linked.filter(({ items = [] }) => Math.max(...items) === item.number);
  // Only an item without a verdict of its own takes that of the checks which it shares with later items.
  const own = combineStatuses(results);
  return { item, results, status: own === 'not scored' ? combineStatuses(linked) : own };
}

/** The items in order, and then the constraints. Undefined unless all results are linked to items of this task. */
export function groupByItem(task: string | undefined, results: readonly CheckResult[]): ItemResult[] | undefined {
  if (!task || results.length === 0) return undefined;
  const items = listTaskItems(task);
  if (!results.every((result) => result.items?.every((number) => number <= items.length))) return undefined;
  const constraints = results.filter((result) => result.items?.length === 0);
  return [
    ...items.map((item) => gradeItem(item, results)),
    ...(constraints.length > 0
      ? [{ item: undefined, status: combineStatuses(constraints), results: constraints }]
      : []),
  ];
}
