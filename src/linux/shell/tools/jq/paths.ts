// Gets, sets and deletes parts of a jq value by path.
import { JqDraft } from './draft.ts';
import { compare, isArray, isNumber, isObject, JqError, type JqValue, numberOf, typeOf } from './values.ts';

/** An object key, an array index or a slice. */
export type JqPathKey = JqValue;
export type JqPath = readonly JqPathKey[];

const boundOf = (
  value: JqValue | undefined,
  length: number,
  otherwise: number,
  round: (number: number) => number,
): number => {
  if (value === null || value === undefined) return otherwise;
  if (!isNumber(value)) throw new JqError('Start and end indices of an array slice must be numbers');
  const number = round(numberOf(value));
  return Math.min(length, Math.max(0, number < 0 ? number + length : number));
};

const sliceBounds = (key: ReadonlyMap<string, JqValue>, length: number): readonly [number, number] => {
  const from = boundOf(key.get('start'), length, 0, Math.floor);
  return [from, Math.max(from, boundOf(key.get('end'), length, length, Math.ceil))];
};

/** The message includes a string key only if it is short. */
const indexError = (value: JqValue, key: JqValue): JqError =>
  new JqError(
    `Cannot index ${typeOf(value)} with ${typeOf(key)}${typeof key === 'string' && Buffer.byteLength(key) < 30 ? ` "${key}"` : ''}`,
  );

/** Returns the indexes at which `part` occurs in `list`. */
export function findSubarrayIndexes(list: readonly JqValue[], part: readonly JqValue[]): number[] {
  if (part.length === 0) return [];
  return list.flatMap((_, i) => (compare(list.slice(i, i + part.length), part) === 0 ? [i] : []));
}

function getChild(value: JqValue, key: JqPath[number]): JqValue {
  if (isObject(value) && typeof key === 'string') return value.get(key) ?? null;
  if (isArray(value) && isNumber(key)) {
    const i = Math.floor(numberOf(key));
    return value[i < 0 ? i + value.length : i] ?? null;
  }
  if (isArray(value) && isArray(key)) return findSubarrayIndexes(value, key);
  if (isArray(value) && isObject(key)) return value.slice(...sliceBounds(key, value.length));
  if (typeof value === 'string' && isObject(key)) {
    const characters = [...value];
    return characters.slice(...sliceBounds(key, characters.length)).join('');
  }
  if (value === null && (typeof key === 'string' || isNumber(key) || isObject(key) || key === null)) return null;
  throw indexError(value, key);
}

export function getIn(value: JqValue, ...path: JqPath): JqValue {
  return path.reduce<JqValue>(getChild, value);
}

const largestIndex = 536_870_911;

/** An index past the end pads the array with nulls. */
function setElement(list: JqValue[], index: number, change: (element: JqValue) => JqValue): JqValue[] {
  const i = Math.floor(index);
  const at = i < 0 ? i + list.length : i;
  if (at < 0) throw new JqError('Out of bounds negative array index');
  if (at > largestIndex) throw new JqError('Array index too large');

  while (list.length < at) list.push(null);
  list[at] = change(list[at] ?? null);
  return list;
}

export function setIn(value: JqValue, path: JqPath, next: JqValue, draft = new JqDraft()): JqValue {
  const [key, ...rest] = path;
  if (key === undefined) return next;

  // Null acts as an empty object or array.
  const object = value ?? new Map<string, JqValue>();
  if (typeof key === 'string' && isObject(object))
    return draft.editObject(object).set(key, setIn(object.get(key) ?? null, rest, next, draft));

  const list = value ?? [];
  if (isNumber(key) && isArray(list))
    return setElement(draft.editArray(list), numberOf(key), (element) => setIn(element, rest, next, draft));
  if (isObject(key) && isArray(list)) {
    const [from, to] = sliceBounds(key, list.length);
    // The draft does not know the array that this creates.
    draft.release();
    const part = setIn(list.slice(from, to), rest, next);
    if (!isArray(part)) throw new JqError('A slice of an array can only be assigned another array');
    return [...list.slice(0, from), ...part, ...list.slice(to)];
  }

  throw indexError(value, key);
}

function deleteIn(value: JqValue, path: JqPath, draft: JqDraft): JqValue {
  const [key, ...rest] = path;
  if (key === undefined || value === null) return null;
  if (rest.length > 0) {
    const inner = getIn(value, key);
    return inner === null ? value : setIn(value, [key], deleteIn(inner, rest, draft), draft);
  }
  if (isObject(value) && typeof key === 'string') {
    const out = draft.editObject(value);
    out.delete(key);
    return out;
  }
  if (isArray(value) && isNumber(key)) {
    const i = Math.floor(numberOf(key));
    const at = i < 0 ? i + value.length : i;
    const out = draft.editArray(value);
    if (at >= 0) out.splice(at, 1);
    return out;
  }
  if (isArray(value) && isObject(key)) {
    const [from, to] = sliceBounds(key, value.length);
    const out = draft.editArray(value);
    out.splice(from, to - from);
    return out;
  }
  throw new JqError(
    `Cannot delete ${isNumber(key) ? 'element' : 'field'} at ${isNumber(key) ? 'array' : 'object'} index of ${typeOf(value)}`,
  );
}

/** Deletes in reverse order so that the remaining indexes stay valid. */
export function deletePaths(value: JqValue, paths: readonly JqPath[], draft = new JqDraft()): JqValue {
  if (paths.some((path) => path.length === 0)) return null;
  return [...paths].sort((a, b) => compare(b, a)).reduce<JqValue>((whole, path) => deleteIn(whole, path, draft), value);
}
