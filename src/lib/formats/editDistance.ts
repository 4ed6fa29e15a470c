// Edit distance between names, for detecting typos.

/** Returns the Levenshtein distance: the number of insertions, deletions and substitutions. */
export function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++)
      next.push(
        Math.min(
          (row[j] as number) + 1,
          (next[j - 1] as number) + 1,
          (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1),
        ),
      );
    row = next;
  }
  return row[b.length] as number;
}

/** Whether `found` is a likely typo of `wanted`, or one is a prefix of the other. */
export function isSimilarName(found: string, requested: string): boolean {
  if (found.startsWith(requested) || (requested.startsWith(found) && found.length > 2)) return true;
  return editDistance(found, requested) <= Math.max(1, Math.floor(requested.length / 4));
}

/** Returns a " Did you mean ...?" suggestion for an unknown name, or an empty string if no name is similar. */
export function didYouMean(typed: string, names: readonly string[]): string {
  const word = typed.toLowerCase();
  const like = (name: string): boolean =>
    (word.length > 2 && name.includes(word)) || editDistance(word, name) <= Math.max(1, Math.floor(name.length / 5));
  const found = names.filter(like).sort((a, b) => editDistance(word, a) - editDistance(word, b));
  return found.length === 0 ? '' : ` Did you mean ${found.slice(0, 3).join(' or ')}?`;
}
