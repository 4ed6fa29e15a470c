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

type ReadFile = (path: string) => string | undefined;

/** The next file that a computation reads, with what follows for each of its contents, or else the result. */
type ReadTree<Result> = { path: string; next: Map<string | undefined, ReadTree<Result>> } | { result: Result };

/**
 * Like `memoizeByText`, for a function that also reads files. Every call makes the same reads in the same order as
 * without the cache, because a read can have effects.
 */
export function memoizeByReads<Texts extends string[], Result>(
  compute: (read: ReadFile, ...texts: Texts) => Result,
): (read: ReadFile, ...texts: Texts) => Result {
  const roots = new Map<string | undefined, ReadTree<Result>>();
  let size = 0;
  return (read, ...texts) => {
    if (size >= maxEntries) {
      roots.clear();
      size = 0;
    }

    let branches = roots;
    let key: string | undefined = texts.join('\0');
    const contents: (string | undefined)[] = [];
    for (let node = branches.get(key); node; node = branches.get(key)) {
      if ('result' in node) return node.result;
      branches = node.next;
      key = read(node.path);
      contents.push(key);
    }

    size++;
    const result = compute(
      (path) => {
        if (contents.length > 0) return contents.shift();
        const next = new Map<string | undefined, ReadTree<Result>>();
        branches.set(key, { path, next });
        branches = next;
        key = read(path);
        return key;
      },
      ...texts,
    );
    branches.set(key, { result });
    return result;
  };
}
