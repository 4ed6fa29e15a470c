// Decides which items of a lab are ticked while the user works.
import { unopenedScore } from '../../labs/grade.ts';
import { checkStatusOf, type Lab, type LabScore } from '../../labs/index.ts';
import { groupByItem, type ItemResult } from '../../labs/items/results.ts';

export interface ItemMark extends Pick<ItemResult, 'item' | 'status'> {
  /** False for an item without checks. */
  isGraded: boolean;
}

export interface KnownScores {
  start: LabScore | undefined;
  /** Undefined if the present state could not be graded. */
  latest: LabScore | undefined;
  /** The user's last check. */
  checked: LabScore | undefined;
  /** Whether the failures of that check are still true. */
  hasCrosses: boolean;
}

/** Returns undefined if the lab's checks are not linked to its items. */
export function listItemMarks(lab: Lab, { start, latest, checked, hasCrosses }: KnownScores): ItemMark[] | undefined {
  const { results } = latest ?? unopenedScore(lab);
  const rows = groupByItem(lab.task, results)?.filter(({ item }) => item);
  const checkedRows = checked && groupByItem(lab.task, checked.results);
  const selectOwn = (all: LabScore['results'], { item }: ItemResult): LabScore['results'] =>
    all.filter(({ items }) => item && items?.includes(item.number));

  // A tick for an item that held from the start is no progress, and would show where a hidden fault is not.
  const work = rows?.filter((row) =>
    selectOwn(start?.results ?? [], row).some((one) => checkStatusOf(one) === 'failed'),
  );
  const isWorkDone = latest?.passed || (Boolean(work?.length) && work?.every(({ status }) => status === 'passed'));

  return rows?.map((row, i) => {
    const { item, status } = row;
    const isShown =
      status === 'passed'
        ? isWorkDone || work?.includes(row) || checkedRows?.[i]?.status === 'passed'
        : hasCrosses && checkedRows?.[i]?.status === 'failed';
    return { item, status: isShown ? status : 'not scored', isGraded: selectOwn(results, row).length > 0 };
  });
}

export const failsOnlyConstraints = ({ passed, results }: LabScore): boolean =>
  !passed && results.every((result) => result.items?.length === 0 || checkStatusOf(result) !== 'failed');
