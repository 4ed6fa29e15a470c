// The words of a command line, and typos in them.
import { findSimilarName } from '../objects.ts';

/** A word keeps its quotes. */
export const splitShellWords = (line: string): string[] => line.match(/(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|\S)+/g) ?? [];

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
