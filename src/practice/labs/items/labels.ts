// The label of a wrong answer, which names the items that it breaks. In a script, it is a line such as `#breaks 2, constraints`.
import { hasItems } from '../grade.ts';
import type { BrokenItem, Lab } from '../lab.ts';

const labelPattern = /^((?:#.*\r?\n)*?)#breaks\b(.*)(?:\r?\n|$)/;

export const formatLabel = (items: readonly (number | string)[]): string => `#breaks ${items.join(', ')}`;

/** Removes duplicates, and puts the constraints last. */
export const sortBrokenItems = (items: readonly BrokenItem[]): BrokenItem[] =>
  [...new Set(items)].sort((a, b) => (a === 'constraints' ? 1 : b === 'constraints' ? -1 : a - b));

/** What a failure of this check can cross. */
export const listItemsOfCheck = ({ items = [] }: Pick<Lab['checks'][number], 'items'>): readonly BrokenItem[] =>
  items.length > 0 ? items : ['constraints'];

function describeInvalidLabel(word: string, graded: readonly BrokenItem[]): string {
  return graded.length > 0
    ? `"${word}" in breaks must be one of ${graded.join(', ')}`
    : 'breaks requires checks that name their items';
}

/** Moves the labels out of the scripts, which learners can see. An invalid label is reported and dropped. */
export function extractLabels(lab: Lab): { lab: Lab; problems: { script: string; message: string }[] } {
  const graded = hasItems(lab.checks) ? sortBrokenItems(lab.checks.flatMap(listItemsOfCheck)) : [];
  const wrong = { ...lab.wrong };
  const breaks: Record<string, BrokenItem[]> = {};
  const problems = Object.entries(lab.also)
    .filter(([, text]) => labelPattern.test(text))
    .map(([name]) => ({ script: `also/${name}`, message: 'only a wrong answer can have breaks' }));

  for (const [script, text] of Object.entries(lab.wrong)) {
    const label = labelPattern.exec(text)?.[2];
    if (label === undefined) continue;

    const words = label.trim().split(/[\s,]+/);
    const invalid = words.find((word) => !graded.map(String).includes(word));
    if (invalid === undefined) breaks[script] = graded.filter((item) => words.includes(String(item)));
    else problems.push({ script: `wrong/${script}`, message: describeInvalidLabel(invalid, graded) });
    wrong[script] = text.replace(labelPattern, '$1');
  }

  return { lab: { ...lab, wrong, ...(Object.keys(breaks).length > 0 && { breaks }) }, problems };
}
