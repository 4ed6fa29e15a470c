// Python variable scopes, and the size of the memory reachable from them.
import { PyBytes, PyClass, PyDict, PyFunction, PyInstance, PyModule, PySet, PyTuple, type PyValue } from './values.ts';

export class PyScope {
  readonly variables = new Map<string, PyValue>();
  /** The scopes that own the names declared `global` or `nonlocal`. */
  readonly owners = new Map<string, PyScope>();

  constructor(
    readonly outer?: PyScope,
    /** An assignment expression in a comprehension binds its name in the enclosing scope. */
    readonly isComprehension = false,
  ) {}

  /** Returns the innermost scope that has the name. */
  find(name: string): PyScope | undefined {
    return this.owners.get(name) ?? (this.variables.has(name) ? this : this.outer?.find(name));
  }

  set(name: string, value: PyValue): void {
    (this.owners.get(name) ?? this).variables.set(name, value);
  }

  /** Returns the values of this scope and of those around it, except the globals. */
  localValues(): PyValue[] {
    return this.outer ? [...this.variables.values(), ...this.outer.localValues()] : [];
  }
}

/** Returns the values that a value references directly. */
function getReferences(value: PyValue): Iterable<PyValue> {
  if (value instanceof PyDict) return [...value.keys(), ...value.values()];
  if (value instanceof PySet) return [value.members];
  if (value instanceof PyTuple) return value.items;
  if (value instanceof PyInstance) return [value.type, ...value.fields.values()];
  if (value instanceof PyClass || value instanceof PyModule) return value.members.values();
  if (value instanceof PyFunction) return value.captured?.() ?? [];
  return Array.isArray(value) ? value : [];
}

/** Returns the size in bytes of everything reachable from the roots. A string counts once per reference. */
export function measureReachableSize(roots: Iterable<PyValue>): number {
  const seen = new Set<unknown>();
  const left = [...roots];
  let size = 0;
  for (let value = left.pop(); value !== undefined; value = left.pop()) {
    if (typeof value === 'string') size += value.length;
    if (typeof value !== 'object' || value === null || seen.has(value)) continue;
    seen.add(value);
    if (value instanceof PyBytes) size += value.text.length;
    if (Array.isArray(value)) size += 8 * value.length;
    for (const each of getReferences(value)) left.push(each);
  }
  return size;
}
