// The lines of a score's checks, grouped under the items of the task.
import { type Lab, type LabScore, withLocalPaths } from '#practice/labs/index.ts';
import { groupByItem } from '#practice/labs/items/results.ts';
import { listShownResults, mergeRepeatedFindings, renderCheckResult } from '../../ui/screens/pager/checks.ts';
import { renderItemRow } from '../../ui/text/items.ts';
import type { TextStyle } from '../../ui/text/textStyle.ts';
import { withLocalFindings } from './localPaths.ts';

export function renderCheckLines(score: LabScore, lab: Lab, style: TextStyle): string[] {
  // A tick would claim too much if a real cluster has graded only some of the checks.
  const items = score.left ? undefined : groupByItem(withLocalPaths(lab.task, lab), score.results);
  const groups = (items ?? [score]).map(({ results }) => listShownResults({ ...score, results }, style.translations));
  const merged = mergeRepeatedFindings(groups.flat());
  return groups
    .flatMap(({ length }, i) => [
      ...(items?.[i] ? renderItemRow(items[i], style) : []),
      ...merged.splice(0, length).flatMap((result) => renderCheckResult(withLocalFindings(result, lab), style)),
    ])
    .filter((line) => line !== '');
}
