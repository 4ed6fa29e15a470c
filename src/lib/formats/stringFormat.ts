// String helpers for shell quoting and English lists.

/** Single-quotes any string for the shell. */
export const singleQuoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;

export const needsQuotes = (word: string): boolean => !/^[\w@%+=:,./-]+$/.test(word);

/** Quotes a word for the shell only if it needs that. The name of a flag stays outside the quotes. */
export function quoteWord(word: string): string {
  if (!needsQuotes(word)) return word;
  const flag = /^--[\w-]+=/.exec(word)?.[0] ?? '';
  return flag + singleQuoted(word.slice(flag.length));
}

/** Joins items as `a, b and c`. */
export const joinWithAnd = (words: readonly string[]): string =>
  [words.slice(0, -1).join(', '), words.at(-1)].filter(Boolean).join(' and ');
