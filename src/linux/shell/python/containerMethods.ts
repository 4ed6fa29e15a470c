// The methods of Python's list, tuple, dict and set.
import { getOwn } from '#lib/json.ts';
import { repr } from './format.ts';
import { applyBinaryOperator, pyEquals, resolveIndex } from './operators.ts';
import {
  checkLength,
  isTruthy,
  itemsOf,
  type PyArguments,
  PyDict,
  type PyKeywords,
  PySet,
  type PySyncCall,
  PyTuple,
  type PyValue,
  raise,
} from './values.ts';

type Methods<Self> = Readonly<
  Record<string, (self: Self, args: PyArguments, named: PyKeywords) => PyValue | undefined>
>;

/** Defines a method that changes its object and returns None. */
const mutator =
  <Self>(change: (self: Self, args: PyArguments, named: PyKeywords) => unknown) =>
  (self: Self, args: PyArguments, named: PyKeywords): null => {
    change(self, args, named);
    return null;
  };

function indexOf(items: readonly PyValue[], item: PyValue, problem: string): number {
  const at = items.findIndex((each) => pyEquals(each, item));
  return at < 0 ? raise('ValueError', problem) : at;
}

export function extendList(list: PyValue[], items: readonly PyValue[]): void {
  checkLength(list.length + items.length);
  for (const item of [...items]) list.push(item);
}

const sequenceMethods: Methods<readonly PyValue[]> = {
  index: (self, [item = null]) => BigInt(indexOf(self, item, `${repr(item)} is not in list`)),
  count: (self, [item = null]) => BigInt(self.filter((each) => pyEquals(each, item)).length),
};

const listMethods: Methods<PyValue[]> = {
  ...sequenceMethods,
  append: mutator((self, [item = null]) => checkLength(self.push(item))),
  extend: mutator((self, [items = []]) => extendList(self, itemsOf(items))),
  insert: mutator((self, [at, item = null]) => self.splice(Number(at), 0, item)),
  remove: mutator((self, [item = null]) => self.splice(indexOf(self, item, 'list.remove(x): x not in list'), 1)),
  pop: (self, [at = -1n]) =>
    self.length === 0
      ? raise('IndexError', 'pop from empty list')
      : self.splice(resolveIndex(self, at, self.length), 1)[0],
  clear: mutator((self) => self.splice(0)),
  reverse: mutator((self) => self.reverse()),
  copy: (self) => [...self],
};

/** Adds the entries of a dict or of a list of pairs, and then the keyword arguments. */
export function updateDict(dict: PyDict, [source = []]: PyArguments, named: PyKeywords): PyDict {
  const pairs = source instanceof PyDict ? [...source] : itemsOf(source).map(itemsOf);
  for (const [key = null, value = null] of [...pairs, ...named]) dict.set(key, value);
  return dict;
}

const dictMethods: Methods<PyDict> = {
  get: (self, [key = null, fallback]) => (self.has(key) ? self.get(key) : fallback),
  keys: (self) => [...self.keys()],
  values: (self) => [...self.values()],
  items: (self) => [...self].map((pair) => new PyTuple(pair)),
  pop: (self, [key = null, fallback]) => {
    const value = self.get(key);
    return self.delete(key) ? value : fallback === undefined ? raise('KeyError', key) : fallback;
  },
  update: mutator(updateDict),
  setdefault: (self, [key = null, fallback = null]) => (self.has(key) ? self : self.set(key, fallback)).get(key),
  clear: mutator((self) => self.clear()),
  copy: (self) => new PyDict(self),
  most_common: (self, [count = null]) =>
    [...self]
      .sort(([, a], [, b]) => Number(b) - Number(a))
      .slice(0, count === null ? undefined : Number(count))
      .map((pair) => new PyTuple(pair)),
};

const setOperation =
  (operator: string) =>
  (self: PySet, [other = []]: PyArguments): PyValue =>
    applyBinaryOperator(operator, self, new PySet(itemsOf(other)));

const setMethods: Methods<PySet> = {
  add: mutator(({ members }, [item = null]) => members.set(item, null)),
  discard: mutator(({ members }, [item = null]) => members.delete(item)),
  remove: mutator(({ members }, [item = null]) => members.delete(item) || raise('KeyError', item)),
  update: mutator(({ members }, lists) => lists.flatMap(itemsOf).map((item) => members.set(item, null))),
  clear: mutator(({ members }) => members.clear()),
  pop: (self) => {
    const [first] = itemsOf(self);
    if (first === undefined) return raise('KeyError', 'pop from an empty set');
    self.members.delete(first);
    return first;
  },
  copy: (self) => new PySet(itemsOf(self)),
  union: setOperation('|'),
  intersection: setOperation('&'),
  difference: setOperation('-'),
  symmetric_difference: setOperation('^'),
  issubset: setOperation('<='),
  issuperset: setOperation('>='),
  isdisjoint: (self, args) => !isTruthy(setOperation('&')(self, args)),
};

function bind<Self>(methods: Methods<Self>, self: Self, name: string): PySyncCall | undefined {
  const method = getOwn(methods, name);
  return method && ((args, named) => method(self, args, named));
}

export function findContainerMethod(value: PyValue, name: string): PySyncCall | undefined {
  if (Array.isArray(value)) return bind(listMethods, value, name);
  if (value instanceof PyTuple) return bind(sequenceMethods, value.items, name);
  if (value instanceof PySet) return bind(setMethods, value, name);
  return value instanceof PyDict ? bind(dictMethods, value, name) : undefined;
}
