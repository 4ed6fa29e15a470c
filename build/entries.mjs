// A data format with one JSON entry per line, so that each entry is parsed only when accessed.

/**
 * Serializes an object. The first line holds the keys.
 * @param {object} data
 */
export const linesOf = (data) =>
  [Object.keys(data), ...Object.values(data)].map((value) => JSON.stringify(value)).join('\n');

/**
 * Returns a lazy view of a serialized object. `read` is called on first access.
 * @param {() => string} read
 */
export function entriesOf(read) {
  /** @type {string[]} */
  let lines;
  /** @type {Map<string | symbol, number> | undefined} */
  let known;
  const values = new Map();
  const places = () => {
    if (!known) {
      lines = read().split('\n');
      /** @type {string[]} */
      const names = JSON.parse(lines[0] ?? '');
      known = new Map(names.map((name, i) => [name, i + 1]));
    }
    return known;
  };
  /** @type {(target: object, name: string | symbol) => unknown} */
  const get = (_, name) => {
    if (!values.has(name)) {
      const index = places().get(name);
      values.set(name, index && JSON.parse(lines[index] ?? ''));
    }
    return values.get(name);
  };
  /** @type {(target: object, name: string | symbol) => boolean} */
  const has = (_, name) => places().has(name);
  return new Proxy(
    {},
    {
      get,
      has,
      ownKeys: () => [...places().keys()],
      getOwnPropertyDescriptor: (_, name) =>
        has(_, name) ? { get: () => get(_, name), enumerable: true, configurable: true } : undefined,
    },
  );
}
