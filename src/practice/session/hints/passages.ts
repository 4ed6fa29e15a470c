// Adds the passages of the task's items to its hints.
import { listOpenChecks, selectPassages } from '../../diagnosis/passages.ts';
import type { CheckResult, DocsPage, Lab } from '../../labs/index.ts';
import { findPassage } from '../../labs/pages/passages.ts';
import type { HintSeries } from './text.ts';

/**
 * The first hint names the passage of the first open item, and a later one that of its own item, if it is another one.
 * Only the last hint names the cause of a hidden fault, and so its passage.
 */
export function addPassages(
  series: HintSeries,
  lab: Lab,
  results: readonly CheckResult[],
  pages: readonly DocsPage[],
): HintSeries {
  const open = listOpenChecks(lab, results);
  const named = new Set<string>();

  const hints = series.hints.map((hint, i) => {
    const own = open.filter(({ id }) => hint.checks?.includes(id));
    const { first, cause } = selectPassages(lab, own.length > 0 ? own : open);
    const causeId = i === series.hints.length - 1 ? series.cause : undefined;
    const id = (causeId === 'ofItem' ? cause : causeId) ?? (i === 0 || own.length > 0 ? first : undefined);
    if (!id || named.has(id)) return hint;

    named.add(id);
    const passage = hint.passage ?? findPassage(pages, id);
    return passage ? { ...hint, passage } : hint;
  });
  return { ...series, hints };
}
