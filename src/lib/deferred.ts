// Properties whose value is loaded on first use. To other code they are ordinary properties: reading, copying or
// serializing one loads it, and assigning to it replaces it.

/** The source of each property that has not been loaded, by its getter. */
const sources = new WeakMap<object, unknown>();

/** Defines `owner[key]`, or replaces it in place. `findDeferredSource` returns `source` until the property is used. */
export function defineDeferred(owner: object, key: string, source: unknown, load: () => unknown): void {
  let value: unknown;
  const set = (newValue: unknown): void => {
    value = newValue;
    sources.delete(get);
    // This fails if the owner is frozen, and the getter then keeps returning the value.
    Reflect.defineProperty(owner, key, { value, writable: true, enumerable: true, configurable: true });
  };
  const get = (): unknown => {
    if (sources.has(get)) set(load());
    return value;
  };
  sources.set(get, source);
  Object.defineProperty(owner, key, { get, set, enumerable: true, configurable: true });
}

/** Returns undefined if the property is not deferred, or has been used. */
export function findDeferredSource(owner: object, key: string): unknown {
  const getter = Object.getOwnPropertyDescriptor(owner, key)?.get;
  return getter && sources.get(getter);
}

/** Like `{ ...owner, ...changes }`, but it loads no deferred property. The copy is for reading only. */
export function withChanges<Owner, Key extends keyof Owner>(owner: Owner, changes: Pick<Owner, Key>): Owner;
export function withChanges<Owner, Changes>(owner: Owner, changes: Changes): Omit<Owner, keyof Changes> & Changes;
export function withChanges(owner: unknown, changes: unknown): unknown {
  const properties = { ...Object.getOwnPropertyDescriptors(owner), ...Object.getOwnPropertyDescriptors(changes) };
  return Object.defineProperties({}, properties);
}
