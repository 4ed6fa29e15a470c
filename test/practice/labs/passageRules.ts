// The rules for the passages of a built-in lab or goal.
import { readPages, readTutorials } from '#app/content/labs.ts';
import { hidesFault, isStated } from '#practice/diagnosis/hidden.ts';
import { selectPassages } from '#practice/diagnosis/passages.ts';
import type { Lab } from '#practice/labs/index.ts';
import { listTaskItems } from '#practice/labs/items/text.ts';
import { findPassage } from '#practice/labs/pages/passages.ts';

function listItemProblems(lab: Lab, item: number): string[] {
  const check = lab.checks.find(({ items }) => items?.includes(item));
  // An item such as "Find the cause" is never open, and the symptom teaches it.
  if (!check && hidesFault(lab)) return [];

  const open = { id: check?.id ?? '', items: [item] };
  const { first, cause } = selectPassages(lab, [open]);
  const needed = hidesFault(lab) && !isStated(lab, open) ? { symptom: first, cause } : { item: first };
  return Object.entries(needed)
    .filter(([, id]) => !findPassage(readPages(), id))
    .map(([kind, id = 'none']) => `item ${item} has no passage for the ${kind}: ${id}`);
}

export function listPassageProblems(lab: Lab): string[] {
  const { symptoms = [] } = lab;
  const unknown = symptoms.flatMap(({ tutorial }) =>
    tutorial === undefined || readTutorials().some(({ id }) => id === tutorial) ? [] : tutorial,
  );

  return [
    ...listTaskItems(lab.task).flatMap(({ number }) => listItemProblems(lab, number)),
    ...unknown.map((tutorial) => `there is no tutorial ${tutorial}`),
    ...(symptoms.length > 0 && !hidesFault(lab) ? ['it has symptoms, but hides no fault'] : []),
  ].map((problem) => `${lab.id}: ${problem}`);
}
