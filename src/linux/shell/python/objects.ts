// Python's object model: attributes, calls, iteration and subscripts.
import type { ShellProgram, ShellWait } from '../program.ts';
import { extendList, findContainerMethod } from './containerMethods.ts';
import { str } from './format.ts';
import { comparePyValues, getSequenceItem, resolveIndex } from './operators.ts';
import { findStringMethod } from './stringMethods.ts';
import {
  checkLength,
  getExceptionClass,
  isTruthy,
  itemsOf,
  type PyArguments,
  PyBytes,
  PyClass,
  PyDict,
  PyFunction,
  PyInstance,
  PyIterator,
  type PyKeywords,
  PyModule,
  type PySyncCall,
  PyTuple,
  type PyValue,
  raise,
  typeName,
} from './values.ts';

/** Binds a function that was found on a class to an instance or to the class itself. */
export function bindMember(member: PyValue | undefined, owner: PyInstance | PyClass): PyValue | undefined {
  if (!(member instanceof PyFunction) || member.binding === 'staticmethod') return member;
  if (owner instanceof PyClass && member.binding !== 'classmethod') return member;
  const self = member.binding === 'classmethod' && owner instanceof PyInstance ? owner.type : owner;
  const bound = new PyFunction(member.name, (args, named) => member.call([self, ...args], named));
  bound.binding = member.binding;
  return bound;
}

/** The built-in methods that take an iterable. */
const consumingMethods = /^(join|extend|update|union|intersection|difference|is(subset|superset|disjoint))$/;

function findBuiltinMethod(of: PyValue, name: string): PyFunction | undefined {
  if (Array.isArray(of) && name === 'sort')
    return new PyFunction(name, function* (_, named) {
      extendList(of, yield* sortItems(of.splice(0), named));
      return null;
    });
  const method =
    typeof of === 'string' || of instanceof PyBytes ? findStringMethod(of, name) : findContainerMethod(of, name);
  return method && consumingFunction(name, method, consumingMethods.test(name));
}

export function findAttribute(of: PyValue, name: string): PyValue | undefined {
  if (of instanceof PyModule) return of.members.get(name);
  if (name === '__name__' && (of instanceof PyClass || of instanceof PyFunction)) return of.name.replace(/.*\./, '');
  if (of instanceof PyClass && of.construct && !of.members.has(name))
    // An unbound method of a built-in type, such as `str.lower`.
    return new PyFunction(name, function* ([self = null, ...args], named) {
      return yield* callValue(yield* getAttribute(self, name), args, named);
    });
  if (of instanceof PyClass) return bindMember(of.find(name), of);
  if (!(of instanceof PyInstance)) return findBuiltinMethod(of, name);
  if (name === '__class__') return of.type;
  return of.fields.has(name) ? of.fields.get(name) : bindMember(of.type.find(name), of);
}

export function* getAttribute(of: PyValue, name: string): ShellProgram<PyValue> {
  const found = findAttribute(of, name);
  if (found instanceof PyFunction && found.binding === 'property') return yield* callValue(found);
  if (found !== undefined) return found;
  const owner = of instanceof PyModule ? `module '${of.name}'` : `'${typeName(of)}' object`;
  return raise('AttributeError', `${owner} has no attribute '${name}'`);
}

export function setAttribute(of: PyValue, name: string, value: PyValue): void {
  if (of instanceof PyInstance) of.fields.set(name, value);
  // The exception classes are shared by all processes.
  else if (of instanceof PyModule || (of instanceof PyClass && !isBuiltinException(of))) of.members.set(name, value);
  else raise('AttributeError', `'${typeName(of)}' object has no attribute '${name}'`);
}

const isBuiltinException = (type: PyClass): boolean =>
  type.isA(getExceptionClass('BaseException')) && getExceptionClass(type.name) === type;

/** Calls a function or instantiates a class. */
export function* callValue(of: PyValue, args: PyArguments = [], named: PyKeywords = new Map()): ShellProgram<PyValue> {
  if (of instanceof PyFunction) return yield* of.call(args, named);
  if (!(of instanceof PyClass)) return raise('TypeError', `'${typeName(of)}' object is not callable`);
  if (of.construct) return yield* of.construct(args, named);
  const instance = new PyInstance(of);
  if (of.isA(getExceptionClass('BaseException'))) instance.fields.set('args', new PyTuple(args));
  yield* callSpecial(instance, '__init__', args, named);
  return instance;
}

/** Calls a special method such as `__iter__`. Returns undefined if the value has none. */
export function* callSpecial(
  of: PyValue,
  name: string,
  args: PyArguments = [],
  named?: PyKeywords,
): ShellProgram<PyValue | undefined> {
  const method = of instanceof PyInstance ? findAttribute(of, name) : undefined;
  return method === undefined ? undefined : yield* callValue(method, args, named);
}

/** Implements `str`, including the `__str__` of a class in the script. */
export function* toText(value: PyValue): ShellProgram<string> {
  return str((yield* callSpecial(value, '__str__')) ?? (yield* callSpecial(value, '__repr__')) ?? value);
}

export function iterateOver(items: readonly PyValue[]): PyIterator {
  let next = 0;
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  return new PyIterator(function* () {
    return items[next++];
  });
}

export function* iterate(value: PyValue): ShellProgram<PyIterator> {
  const source = (yield* callSpecial(value, '__iter__')) ?? value;
  return source instanceof PyIterator ? source : iterateOver(itemsOf(source));
}

const isLazy = (value: PyValue): boolean =>
  value instanceof PyIterator || (value instanceof PyInstance && findAttribute(value, '__iter__') !== undefined);

/** Returns the items of any iterable. */
export function* collect(value: PyValue): ShellProgram<readonly PyValue[]> {
  if (!isLazy(value)) return itemsOf(value);
  const iterator = yield* iterate(value);
  const items: PyValue[] = [];
  for (let item = yield* iterator.next(); item !== undefined; item = yield* iterator.next())
    checkLength(items.push(item) * 4);
  return items;
}

/** Wraps a native function. If it `consumes`, iterators among its arguments are first read into lists. */
export const consumingFunction = (name: string, run: PySyncCall, consumes = true): PyFunction =>
  new PyFunction(name, function* (args, named) {
    const values: PyValue[] = [];
    for (const each of args) values.push(consumes && isLazy(each) ? [...(yield* collect(each))] : each);
    return run(values, named) ?? null;
  });

/** A Python `yield` travels as a wait, which `createGenerator` intercepts. */
type YieldWait = Extract<ShellWait, { for: 'stream' }> & { item: PyValue };

export function* yieldItem(item: PyValue): ShellProgram<null> {
  const wait: YieldWait = { for: 'stream', ready: () => true, item };
  yield wait;
  return null;
}

const isYield = (wait: ShellWait): wait is YieldWait => 'item' in wait;

export const createGenerator = (body: ShellProgram<unknown>): PyIterator =>
  new PyIterator(function* () {
    for (let step = body.next(); !step.done; step = body.next(yield step.value))
      if (isYield(step.value)) return step.value.item;
    return undefined;
  });

/** Sorts with the `key` and `reverse` arguments of `sorted`. */
export function* sortItems(items: readonly PyValue[], named: PyKeywords): ShellProgram<PyValue[]> {
  const key = named.get('key') ?? null;
  const direction = isTruthy(named.get('reverse')) ? -1 : 1;
  const pairs: { key: PyValue; item: PyValue }[] = [];
  for (const item of items) pairs.push({ item, key: key === null ? item : yield* callValue(key, [item]) });
  return pairs.sort((a, b) => direction * comparePyValues(a.key, b.key)).map(({ item }) => item);
}

export function* getItem(of: PyValue, key: PyValue): ShellProgram<PyValue> {
  if (!(of instanceof PyDict)) {
    const found = yield* callSpecial(of, '__getitem__', [key]);
    return found === undefined ? getSequenceItem(of, key) : found;
  }
  if (!of.has(key) && of.factory !== null) of.set(key, yield* callValue(of.factory));
  if (of.has(key)) return of.get(key) ?? null;
  return of.className === 'Counter' ? 0n : raise('KeyError', key);
}

/** Assigns an item, or deletes it if `value` is undefined. */
export function setItem(of: PyValue, key: PyValue, value: PyValue | undefined): void {
  if (Array.isArray(of)) of.splice(resolveIndex(of, key, of.length), 1, ...(value === undefined ? [] : [value]));
  else if (!(of instanceof PyDict)) raise('TypeError', `'${typeName(of)}' object does not support item assignment`);
  else if (value !== undefined) of.set(key, value);
  else if (!of.delete(key)) raise('KeyError', key);
}
