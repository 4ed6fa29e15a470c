// Applies a series of changes to a jq value, and copies each array or object only for its first change.
import { isArray, isObject, type JqValue } from './values.ts';

const isContainer = (value: JqValue): value is readonly JqValue[] | ReadonlyMap<string, JqValue> =>
  isArray(value) || isObject(value);

/** Its copies are changed in place, so only the value that is being changed may refer to them, and only once. */
export class JqDraft {
  private readonly copies = new Set<JqValue>();
  /** The arrays and objects that are known to contain no copy. */
  private readonly unrelated = new WeakSet<object>();

  editArray(array: readonly JqValue[]): JqValue[] {
    if (this.copies.has(array)) return array as JqValue[];
    const copy = [...array];
    this.copies.add(copy);
    return copy;
  }

  editObject(object: ReadonlyMap<string, JqValue>): Map<string, JqValue> {
    if (this.copies.has(object)) return object as Map<string, JqValue>;
    const copy = new Map(object);
    this.copies.add(copy);
    return copy;
  }

  /** Returns `a + b` for two arrays or two objects, and undefined for other operands. */
  merge(a: JqValue, b: JqValue): JqValue | undefined {
    if (isArray(a) && isArray(b)) {
      const array = this.editArray(a);
      for (const one of b) array.push(one);
      return array;
    }
    if (!isObject(a) || !isObject(b)) return undefined;

    const object = this.editObject(a);
    for (const [key, one] of b) object.set(key, one);
    return object;
  }

  /** Call before other code gets the value. The next change copies again. */
  release(): void {
    if (this.copies.size > 0) this.copies.clear();
  }

  /** Call before other code gets a part of the value. What is not a copy contains none. */
  releasePart(part: JqValue): void {
    if (this.copies.has(part)) this.release();
  }

  /** Call before inserting something that was computed from the value. */
  releaseIfUsedIn(inserted: JqValue): void {
    if (this.copies.size > 0 && this.containsCopy(inserted)) this.release();
  }

  private containsCopy(value: JqValue): boolean {
    if (!isContainer(value) || this.unrelated.has(value)) return false;
    if (this.copies.has(value)) return true;

    for (const one of value.values()) if (this.containsCopy(one)) return true;
    this.unrelated.add(value);
    return false;
  }
}
