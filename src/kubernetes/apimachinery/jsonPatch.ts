// Applies JSON patches (RFC 6902) with the error messages and leniency of the library that Kubernetes uses.
import { withErrorPrefix } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { atoi } from '#lib/go/strconv.ts';
import { deepCopy, deepEqual, getOwn, type Json } from '#lib/json.ts';

interface PatchLocation {
  container: Json;
  key: string;
}

const unescapePart = (part: string): string => part.replace(/~1/g, '/').replace(/~0/g, '~');
const isContainer = (value: Json): boolean => value !== null && typeof value === 'object';

/**
 * Returns the map or list that holds the path's last segment, and that key. Returns undefined if there is no such
 * container.
 */
function resolvePath(document: Json, path: string): PatchLocation | undefined {
  const parts = path.split('/');
  if (parts.length < 2) return undefined;
  let container = document;
  if (!isContainer(container)) return undefined;
  for (const part of parts.slice(1, -1)) {
    const key = unescapePart(part);
    if (Array.isArray(container) && !/^-?\d+$/.test(key)) return undefined;
    container = Array.isArray(container) ? container.at(Number(key)) : getOwn(container, key);
    if (!isContainer(container)) return undefined;
  }
  return { container, key: unescapePart(parts[parts.length - 1] as string) };
}

const invalidIndex = (key: string): Error =>
  new Error(`Unable to access invalid index: ${key}: invalid index referenced`);

/** Converts a key to a list index. Negative indexes count from the end. */
function position(key: string, length: number): number {
  const index = atoi(key);
  if (index >= length || index < -length) throw invalidIndex(key);
  return index < 0 ? index + length : index;
}

function getAt({ container, key }: PatchLocation): Json {
  return Array.isArray(container) ? container[position(key, container.length)] : container[key];
}

function addAt({ container, key }: PatchLocation, value: Json): void {
  if (!Array.isArray(container)) container[key] = value;
  else if (key === '-') container.push(value);
  else {
    const index = withErrorPrefix(`value was not a proper array index: '${key}': `, () => atoi(key));
    const length = container.length + 1;
    if (index >= length || index < -length) throw invalidIndex(key);
    container.splice(index < 0 ? index + length : index, 0, value);
  }
}

function removeAt({ container, key }: PatchLocation): void {
  if (Array.isArray(container)) container.splice(position(key, container.length), 1);
  else if (Object.hasOwn(container, key)) delete container[key];
  else throw new Error(`Unable to remove nonexistent key: ${key}: missing value`);
}

function withErrorContext<T>(action: string, path: string, apply: () => T): T {
  return withErrorPrefix(`error in ${action} for path: '${path}': `, apply);
}

function textOf(operation: Json, field: 'path' | 'from'): string {
  if (typeof operation[field] === 'string') return operation[field];
  throw new Error(
    `${operation.op} operation failed to decode ${field}: ${field === 'from' ? 'operation, missing from field: ' : ''}missing value`,
  );
}

type Operation = (document: Json, operation: Json) => Json;

function requirePath(document: Json, path: string, message: string): PatchLocation {
  const location = resolvePath(document, path);
  if (!location) throw new Error(message);
  return location;
}

const requireOperand = (document: Json, action: string, role: 'from' | 'destination', path: string): PatchLocation =>
  requirePath(
    document,
    path,
    `${action} operation does not apply: doc is missing ${role} path: ${path}: missing value`,
  );

const operations: Readonly<Record<string, Operation>> = {
  add(document, operation) {
    const path = textOf(operation, 'path');
    const location = requirePath(
      document,
      path,
      `add operation does not apply: doc is missing path: ${goQuote(path)}: missing value`,
    );
    withErrorContext('add', path, () => addAt(location, operation.value ?? null));
    return document;
  },
  remove(document, operation) {
    const path = textOf(operation, 'path');
    const location = requirePath(
      document,
      path,
      `remove operation does not apply: doc is missing path: ${goQuote(path)}: missing value`,
    );
    withErrorContext('remove', path, () => removeAt(location));
    return document;
  },
  replace(document, operation) {
    const path = textOf(operation, 'path');
    if (path === '') return operation.value ?? null;
    const location = requirePath(
      document,
      path,
      `replace operation does not apply: doc is missing path: ${path}: missing value`,
    );
    if (!Array.isArray(location.container)) location.container[location.key] = operation.value ?? null;
    else {
      const { container, key } = location;
      if (!/^[+-]?\d+$/.test(key) || Number(key) >= container.length || Number(key) < -container.length)
        throw new Error(`replace operation does not apply: doc is missing key: ${path}: missing value`);
      container[position(key, container.length)] = operation.value ?? null;
    }
    return document;
  },
  move(document, operation) {
    const source = requireOperand(document, 'move', 'from', textOf(operation, 'from'));
    const value = withErrorContext('move', source.key, () => getAt(source));
    withErrorContext('move', source.key, () => removeAt(source));
    const path = textOf(operation, 'path');
    const target = requireOperand(document, 'move', 'destination', path);
    withErrorContext('move', path, () => addAt(target, value));
    return document;
  },
  copy(document, operation) {
    const source = requireOperand(document, 'copy', 'from', textOf(operation, 'from'));
    const value = withErrorContext('copy', source.key, () => getAt(source));
    const path = textOf(operation, 'path');
    const target = requireOperand(document, 'copy', 'destination', path);
    withErrorContext('copy', path, () => addAt(target, deepCopy(value ?? null)));
    return document;
  },
  test(document, operation) {
    const path = textOf(operation, 'path');
    if (path !== '') {
      const location = requirePath(
        document,
        path,
        `test operation does not apply: is missing path: ${path}: missing value`,
      );
      const value = withErrorContext('test', path, () => getAt(location));
      if (deepEqual(value ?? null, operation.value ?? null)) return document;
    } else if (deepEqual(document, operation.value)) return document;
    throw new Error(`testing value ${path} failed: test failed`);
  },
};

/** Applies the operations in order to a copy of the document. Throws an error that identifies the failed operation. */
export function applyJsonPatch(document: Json, patch: Json): Json {
  if (!Array.isArray(patch))
    throw new Error(`json: cannot unmarshal ${jsonKind(patch)} into Go value of type jsonpatch.Patch`);
  const wrong = patch.find((operation) => !isContainer(operation) || Array.isArray(operation));
  if (wrong !== undefined)
    throw new Error(`json: cannot unmarshal ${jsonKind(wrong)} into Go value of type jsonpatch.Operation`);
  return patch.reduce((result, operation) => {
    const apply =
      typeof operation.op === 'string' && Object.hasOwn(operations, operation.op)
        ? operations[operation.op]
        : undefined;
    if (!apply) throw new Error(`Unexpected kind: ${typeof operation.op === 'string' ? operation.op : 'unknown'}`);
    return apply(result, operation);
  }, deepCopy(document));
}
