// Finds the word that the user has misspelled in the command of a tutorial step.
import { isTypo } from '#lib/formats/editDistance.ts';
import type { TutorialStep } from '../../labs/index.ts';

export interface StepTypo {
  typed: string;
  wanted: string;
}

/** Shorter words are too often similar by chance. */
const listWords = (text: string): string[] => text.match(/[a-z][a-z\d]{3,}/gi) ?? [];

/** kubectl accepts both the singular and the plural. */
const isMisspelling = (typed: string, wanted: string): boolean =>
  typed !== `${wanted}s` && wanted !== `${typed}s` && isTypo(typed, wanted);

export function findStepTypo(
  { solution = '', also = {}, challenge }: TutorialStep,
  line: string,
): StepTypo | undefined {
  const words = listWords(line);
  const known = listWords([solution, ...Object.values(also)].join(' '));
  // In a challenge, choosing between node01 and node02 can be the task.
  const missing = known.filter((word) => !words.includes(word) && !(challenge && /\d/.test(word)));
  return words
    .filter((typed) => !known.includes(typed))
    .flatMap((typed) =>
      missing.filter((wanted) => isMisspelling(typed, wanted)).map((wanted) => ({ typed, wanted })),
    )[0];
}
