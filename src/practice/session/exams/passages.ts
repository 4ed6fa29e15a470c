// The passages of Docs that an exam's report names for the lost items of a task.
import { deepEqual } from '#lib/json.ts';
import { selectPassages } from '../../diagnosis/passages.ts';
import { type CheckResult, checkStatusOf, type DocsPage, type Lab, sortFailures } from '../../labs/index.ts';
import { type DocsPassage, findPassage } from '../../labs/pages/passages.ts';
import type { TaskRecord } from '../../progress/index.ts';
import type { SavedDiagnosis } from '../../review/record.ts';

/** By the ID of a failed check. */
export type CheckPassages = Readonly<Record<string, DocsPassage>>;

export interface TaskPassages {
  /** Undefined if the task was never displayed. */
  passages?: CheckPassages;
  /** Those of hidden faults. They replace `passages` once the report names the cause of a task that the user has changed. */
  causePassages?: CheckPassages | undefined;
}

const listFailures = (results: readonly CheckResult[]): CheckResult[] =>
  sortFailures(results.filter((result) => checkStatusOf(result) === 'failed'));

export function listTaskPassages(lab: Lab, { opened, results }: TaskRecord, pages: readonly DocsPage[]): TaskPassages {
  if (!opened) return {};

  // An update may have renumbered the items, but the IDs of the checks stay.
  const checks = listFailures(results).flatMap(({ id }) => lab.checks.find((check) => check.id === id) ?? []);
  const collect = (kind: 'first' | 'cause'): CheckPassages => {
    const entries = checks.flatMap((check) => {
      const passage = findPassage(pages, selectPassages(lab, [check])[kind]);
      return passage ? [[check.id, passage] as const] : [];
    });
    // The checks of an incident share their cause.
    return Object.fromEntries(lab.incident && kind === 'cause' ? entries.slice(0, 1) : entries);
  };

  return { passages: collect('first'), causePassages: collect('cause') };
}

/** The item with the diagnosed mistake gets the passage of the hints, which has the wrong field. */
export function addDiagnosedPassages(
  { passages, causePassages, results }: TaskPassages & Pick<TaskRecord, 'results'>,
  { diagnosis, chain, hasStarted }: SavedDiagnosis,
): TaskPassages {
  const isCauseNamed = hasStarted && Boolean(diagnosis?.isHidden || chain);
  const { check, passage } = diagnosis?.gap ?? {};
  const { items = [] } = results.find(({ id }) => id === check) ?? {};
  const ofItem = results.filter((result) => result.id === check || result.items?.some((item) => items.includes(item)));

  return {
    passages: {
      ...passages,
      ...(isCauseNamed && causePassages),
      ...(passage && Object.fromEntries(listFailures(ofItem).map(({ id }) => [id, passage]))),
    },
  };
}

/** Returns the distinct passages of these checks, in the order of their items. */
export const listLostPassages = (passages: CheckPassages | undefined, results: readonly CheckResult[]): DocsPassage[] =>
  listFailures(results)
    .flatMap(({ id }) => passages?.[id] ?? [])
    .filter((passage, i, all) => all.findIndex((other) => deepEqual(other, passage)) === i);
