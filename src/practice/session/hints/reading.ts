// Adds the passages of the task's items to a series of hints.
import { subtract } from '../../diagnosis/compare/values.ts';
import { listOpenChecks, selectPassages } from '../../diagnosis/passages.ts';
import { type DocsPassage, findPassage } from '../../labs/pages/passages.ts';
import type { PassageId } from '../../labs/pages/references.ts';
import type { Hint, HintSteps, TaskContext } from './types.ts';

type OpenChecks = ReturnType<typeof listOpenChecks>;

const idOf = ({ page, section }: DocsPassage): PassageId => `${page.id}#${section.id}`;

/** A constraint has no passage. If only constraints fail, the hints have those with which the task begins. */
function listOpenItems({ lab, results }: TaskContext): OpenChecks {
  const open = listOpenChecks(lab, results).filter(({ items }) => items?.length !== 0);
  return open.length > 0 ? open : listOpenChecks(lab).slice(0, 1);
}

/** Returns the passages of each item that has one of these checks. */
const listItemPassages = ({ lab }: TaskContext, checks: OpenChecks) =>
  checks.map((check) =>
    selectPassages(
      lab,
      checks.filter(({ items }) => items?.[0] === check.items?.[0]),
    ),
  );

/** A hint of the task is about its own items, and any other one about the first open item. */
function listChecksOf({ checks }: Hint, open: OpenChecks): OpenChecks {
  const own = open.filter(({ id }) => checks?.includes(id));
  return own.length > 0 ? own : open.filter(({ items }) => items?.[0] === open[0]?.items?.[0]);
}

/** A hint of the task at the end of the way also has the passages of the open items that no hint is about. */
function listWayIds(context: TaskContext, hint: Hint, open: OpenChecks, isEnd: boolean): (PassageId | undefined)[] {
  const checks = [...listChecksOf(hint, open), ...(isEnd && hint.checks ? open : [])];
  return listItemPassages(context, checks).map(({ first }) => first);
}

/** The last hint of a lab can name any of its faults, whereas a chain follows the first one. */
function listCauseIds(context: TaskContext, hint: Hint, open: OpenChecks): (PassageId | undefined)[] {
  return listItemPassages(context, hint.checks ? open : listChecksOf(hint, open)).map(({ cause }) => cause);
}

/** The passage of an item is named once. The last hint before the repair has that of a hidden `fault`. */
export function addReading(context: TaskContext, hints: readonly Hint[], fault: HintSteps['fault']): Hint[] {
  const open = listOpenItems(context);
  const end = hints.findLastIndex(({ repair }) => !repair);
  const named: (PassageId | undefined)[] = [];
  // The first failed check may then have the symptom of another fault.
  const hasSeveralFaults = (context.lab.incident?.faults.length ?? 0) > 1;

  const addPassages = (hint: Hint, i: number): Hint => {
    const hasWay = !hint.passage && (i === 0 || hint.checks);
    const wayIds = hasSeveralFaults ? [fault?.symptomPassage] : listWayIds(context, hint, open, i === end);
    const ways = hasWay ? subtract(wayIds, named) : [];
    const causes = i === end && fault ? [fault.passage, ...listCauseIds(context, hint, open)] : [];
    const own = hint.passage && idOf(hint.passage);
    const ids = subtract([...new Set([...causes, ...ways])], [own]);
    named.push(own, ...ids);

    const found = [hint.passage, ...ids.map((id) => findPassage(context.pages, id))];
    const [passage, ...furtherPassages] = found.filter((each) => each !== undefined);
    return { ...hint, passage, ...(furtherPassages.length > 0 && { furtherPassages }) };
  };

  return hints.map((hint, i) =>
    i > end ? hint : { ...addPassages(hint, i), ...(i === end && fault && { revealsFault: true }) },
  );
}
