// Selects the passages of Docs for the first open item of a task. It reads only the task's data, and needs no diagnosis.
import type { CheckResult, Lab } from '../labs/index.ts';
import { findItemPassageId } from '../labs/items/passages.ts';
import type { PassageId } from '../labs/pages/references.ts';
import { checkStatusOf, sortFailures } from '../labs/score.ts';
import { hidesFault, isStated } from './hidden.ts';

export interface ItemPassages {
  /** May be displayed before any work. For a hidden fault, it is that of the symptom. */
  first?: PassageId | undefined;
  /** For a hidden fault: display it only once the cause is named. With several faults, each `PlannedFault` has its own. */
  cause?: PassageId | undefined;
}

/** A check or its result. */
type OpenCheck = Pick<CheckResult, 'id' | 'items'>;

/** A check that is linked to no items stands for the whole task, and a constraint has none. */
const itemOf = ({ items = [1] }: OpenCheck): number | undefined => items[0];

/** Returns the failed checks as the user works on them. Without results, no work is done, so all checks are open. */
export function listOpenChecks(lab: Lab, results: readonly CheckResult[] = []): OpenCheck[] {
  if (results.length > 0) return sortFailures(results.filter((result) => checkStatusOf(result) === 'failed'));

  const positionOf = (check: OpenCheck): number => itemOf(check) ?? Number.MAX_SAFE_INTEGER;
  return lab.checks.toSorted((a, b) => positionOf(a) - positionOf(b));
}

/** Returns the passages of the item of the first check in `open`. They are undefined if the task names none. */
export function selectPassages(lab: Lab, open: readonly OpenCheck[]): ItemPassages {
  const [check] = open;
  const item = check && itemOf(check);
  if (!check || item === undefined) return {};

  const own = findItemPassageId(lab, item);
  if (!hidesFault(lab) || isStated(lab, check)) return { first: own };

  const ofItem = open.filter((each) => itemOf(each) === item);
  const symptom = lab.symptoms?.find(({ checks }) => ofItem.some(({ id }) => checks.includes(id)));
  const [fault, otherFault] = lab.incident?.faults ?? [];
  return { first: symptom?.passage, cause: otherFault ? undefined : (fault?.passage ?? own) };
}

/** Whether one named cause leaves no other passage to keep secret. */
export const hasOneCause = (lab: Lab): boolean =>
  new Set(lab.checks.flatMap((check) => selectPassages(lab, [check]).cause ?? [])).size === 1;
