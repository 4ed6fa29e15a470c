// Caches the results of slow, pure functions of strings, such as parsing a key.

const maxEntries = 500;

/** Callers share the results, so they must not modify them. Errors are not cached. */
export function memoizeByText<Texts extends string[], Result>(
  compute: (...texts: Texts) => Result,
): (...texts: Texts) => Result {
  const results = new Map<string, Result>();
  return (...texts) => {
    const key = (texts.length === 1 && texts[0]) || texts.join('\0');
    const known = results.get(key);
    if (known !== undefined || results.has(key)) return known as Result;
    if (results.size >= maxEntries) results.clear();
    const result = compute(...texts);
    results.set(key, result);
    return result;
  };
}
