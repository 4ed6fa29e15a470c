// Suggests commands for an unknown command name.

import { editDistance } from '#lib/formats/editDistance.ts';
import { getOwn } from '#lib/json.ts';

/**
 * Returns the "Did you mean this?" text that Cobra appends to its error. `suggestedFor` maps a command to dissimilar
 * names that should also suggest it.
 */
export function suggestionsFor(
  typed: string,
  names: readonly string[],
  suggestedFor: Readonly<Record<string, readonly string[]>> = {},
): string {
  const word = typed.toLowerCase();
  const near = names.filter(
    (name) => editDistance(word, name) <= 2 || name.startsWith(word) || getOwn(suggestedFor, name)?.includes(word),
  );
  return near.length === 0 ? '' : `\n\nDid you mean this?\n${near.map((name) => `\t${name}\n`).join('')}`;
}
