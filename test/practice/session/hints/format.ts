// Writes a hint with its pointers, for the tests that compare all of it.
import { loadTranslations } from '#app/content/translations.ts';
import { assembleHint, formatHint, joinParagraphs } from '#practice/session/hints/text.ts';
import type { Hint } from '#practice/session/hints/types.ts';

export function formatWholeHint(hint: Hint): string {
  const words = loadTranslations('en');
  const labels = assembleHint(hint, words).pointers.map(({ label }) => `[${label}]`);
  return joinParagraphs([formatHint(hint, words), labels.join(' ')]);
}
