// Finds typos in the words of a command line.
import { findSimilarName } from '../objects.ts';

/** Stricter than for object names, because `podmonitors` is not a typo of `pod`, nor `vpa` of `hpa`. */
export const findTypo = (word: string, names: readonly string[]): string | undefined =>
  findSimilarName(
    word,
    names.filter((name) =>
      Math.max(name.length, word.length) > 3
        ? Math.abs(name.length - word.length) <= 2
        : [...word.toLowerCase()].every((letter) => name.toLowerCase().includes(letter)),
    ),
  );
