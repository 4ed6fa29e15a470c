// Edit distance between names, for detecting typos.

/** Returns the Levenshtein distance: the number of insertions, deletions and substitutions. */
export function editDistance(a: string, b: string): number {
  // `row[j]` is the distance between the part of `a` read so far and the first `j + 1` characters of `b`.
  let row = Array.from({ length: b.length }, (_, j) => j + 1);
  let distance = b.length;
  for (let i = 0; i < a.length; i++) {
    let diagonal = i;
    distance = i + 1;
    row = row.map((above, j) => {
      distance = Math.min(above + 1, distance + 1, diagonal + (a[i] === b[j] ? 0 : 1));
      diagonal = above;
      return distance;
    });
  }
  return distance;
}

/** Whether `found` is a likely typo of `requested`, or one is a prefix of the other. */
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
