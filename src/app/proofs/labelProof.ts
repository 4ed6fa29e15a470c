// Proves that a wrong answer crosses exactly the items that its label names.
import { isQuickCheck, scoreFindings } from '#practice/labs/grade.ts';
import { listItemsOfCheck } from '#practice/labs/items/labels.ts';
import { groupByItem } from '#practice/labs/items/results.ts';
import type { BrokenItem, Lab } from '#practice/labs/lab.ts';
import { isCrossed } from '#practice/labs/score.ts';
import type { ProofRun } from './runs.ts';

/** Leaves out the slow checks of the items that a quick check has crossed, because they cannot change a mark. */
function selectDecidingChecks({ checks }: Lab, run: ProofRun): Lab['checks'] {
  const crossed = run
    .listFailures(checks.filter(isQuickCheck))
    .filter(({ after, items = [] }) => !after && items.length < 2)
    .flatMap(listItemsOfCheck);

  return checks.filter(
    (check) => isQuickCheck(check) || listItemsOfCheck(check).some((item) => !crossed.includes(item)),
  );
}

/** Describes each mark that contradicts the label. */
export function listLabelMismatches(lab: Lab, run: ProofRun, label: readonly BrokenItem[]): string[] {
  const failed = run.listFailures(selectDecidingChecks(lab, run));
  const score = scoreFindings(
    lab,
    failed.map((check) => ({ id: check.id, findings: run.listFindings([check]) })),
  );

  return (groupByItem(lab.task, score.results) ?? []).flatMap(({ item, status, after, results }) => {
    const name = item ? `item ${item.number}` : 'constraints';
    const isNamed = label.includes(item?.number ?? 'constraints');
    if (isNamed === (status === 'failed')) return [];
    if (isNamed) return `${name}: in breaks, but ${after ? `waiting for item ${after.join(', ')}` : 'not crossed'}`;

    const reasons = results
      .filter(isCrossed)
      .flatMap(({ id, findings }) =>
        findings.map(({ expected, found }) => `${id}: Expected: ${expected}. Found: ${found}`),
      );
    return [`${name}: crossed, but not in breaks`, ...reasons];
  });
}
