// Python values in JavaScript: an int is a bigint, a float is a number, and other types use the closest equivalent.
import type { ShellProgram } from '../program.ts';

export type PyArguments = readonly PyValue[];
export type PyKeywords = ReadonlyMap<string, PyValue>;
export type PyCall = (args: PyArguments, named: PyKeywords) => ShellProgram<PyValue>;
export type PySyncCall = (args: PyArguments, named: PyKeywords) => PyValue | undefined;

/** The bytes are stored as the shell stores them in strings (see ../bytes.ts). */
export class PyBytes {
  constructor(readonly text: string) {}
}

export class PyTuple {
  constructor(readonly items: readonly PyValue[]) {}
}

/** Returns a text that equal keys share. */
function hashOf(key: PyValue): string {
  if (key instanceof PyTuple) return JSON.stringify(key.items.map(hashOf));
  if (key instanceof PyBytes) return `b${key.text}`;
  if (Array.isArray(key) || key instanceof Map || key instanceof PySet)
    return raise('TypeError', `unhashable type: '${typeName(key)}'`);
  return typeof key === 'string' ? `s${key}` : String(typeof key === 'boolean' ? Number(key) : key);
}

/** A Map whose keys are compared by value. */
export class PyDict extends Map<PyValue, PyValue> {
  /** The name of a subclass, such as `Counter`. */
  className = 'dict';
  /** The default factory of a defaultdict. */
  factory: PyValue = null;
  private keysByHash: Map<string, PyValue> | undefined;

  constructor(entries: Iterable<readonly [PyValue, PyValue]> = []) {
    super();
    for (const [key, value] of entries) this.set(key, value);
  }

  private canonical(key: PyValue): PyValue {
    if (typeof key === 'string' || key === null || key instanceof PyInstance || key instanceof PyClass) return key;
    const hash = hashOf(key);
    this.keysByHash ??= new Map();
    return this.keysByHash.getOrInsert(hash, key);
  }

  override get(key: PyValue): PyValue | undefined {
    return super.get(this.canonical(key));
  }

  override has(key: PyValue): boolean {
    return super.has(this.canonical(key));
  }

  override set(key: PyValue, value: PyValue): this {
    return super.set(this.canonical(key), value);
  }

  override delete(key: PyValue): boolean {
    return super.delete(this.canonical(key));
  }
}

/** Unlike CPython's sets, it iterates in insertion order. */
export class PySet {
  readonly members: PyDict;

  constructor(items: readonly PyValue[] = []) {
    this.members = new PyDict(items.map((item) => [item, null]));
  }
}

/** `next` returns undefined when the iterator is exhausted. */
export class PyIterator {
  constructor(readonly next: () => ShellProgram<PyValue | undefined>) {}
}

/** A function, defined either in Python code or by a simulated library. */
export class PyFunction {
  /** How a decorator has changed the way in which a method is bound. */
  binding: 'staticmethod' | 'classmethod' | 'property' | undefined;

  constructor(
    readonly name: string,
    readonly call: PyCall,
    /** The variables that the function closes over. */
    readonly captured?: () => Iterable<PyValue>,
  ) {}
}

export class PyClass {
  constructor(
    readonly name: string,
    readonly base: PyClass | undefined,
    readonly members: Map<string, PyValue> = new Map(),
    /** The constructor of a built-in type, whose values are not instances of PyInstance. */
    readonly construct?: PyCall,
  ) {}

  find(name: string): PyValue | undefined {
    return this.members.has(name) ? this.members.get(name) : this.base?.find(name);
  }

  isA(other: PyClass): boolean {
    return this === other || this.base?.isA(other) === true;
  }
}

export class PyInstance {
  readonly fields = new Map<string, PyValue>();
  /** The result of `str` for an object of a simulated library. */
  text: string | undefined;

  constructor(readonly type: PyClass) {}
}

export class PyModule {
  constructor(
    readonly name: string,
    readonly members: Map<string, PyValue>,
  ) {}
}

export type PyValue =
  | bigint
  | number
  | string
  | boolean
  | null
  | PyBytes
  | PyTuple
  | PyValue[]
  | PyDict
  | PySet
  | PyIterator
  | PyFunction
  | PyClass
  | PyInstance
  | PyModule;

export interface PyStackFrame {
  name: string;
  line: number;
}

/** A Python exception that is propagating to its handler. */
export class PyException extends Error {
  /** The call stack at the point where it was raised, outermost first. */
  frames: readonly PyStackFrame[] | undefined;

  constructor(readonly value: PyInstance) {
    super(value.type.name);
  }
}

/** The exception classes by base class. Those of library modules have qualified names. */
const subclasses: Readonly<Record<string, string>> = {
  BaseException: 'Exception SystemExit KeyboardInterrupt',
  Exception: `ArithmeticError AssertionError AttributeError EOFError ImportError LookupError MemoryError NameError OSError
    RuntimeError StopIteration TypeError ValueError re.error subprocess.CalledProcessError yaml.YAMLError`,
  ArithmeticError: 'OverflowError ZeroDivisionError',
  ImportError: 'ModuleNotFoundError',
  LookupError: 'IndexError KeyError',
  OSError: `ConnectionError FileExistsError FileNotFoundError IsADirectoryError NotADirectoryError PermissionError
    TimeoutError socket.gaierror urllib.error.URLError`,
  ConnectionError: 'ConnectionRefusedError',
  RuntimeError: 'NotImplementedError RecursionError',
  ValueError: 'UnicodeDecodeError binascii.Error json.decoder.JSONDecodeError',
  'urllib.error.URLError': 'urllib.error.HTTPError',
};

export const listExceptionNames = (): string[] => [
  'BaseException',
  ...Object.values(subclasses).join(' ').split(/\s+/),
];

const exceptionClasses = new Map<string, PyClass>();

export function getExceptionClass(name: string): PyClass {
  let found = exceptionClasses.get(name);
  if (!found) {
    const base = Object.keys(subclasses).find((each) => subclasses[each]?.split(/\s+/).includes(name));
    const init = nativeFunction('__init__', ([self, ...args]) => {
      if (self instanceof PyInstance) self.fields.set('args', new PyTuple(args));
      return null;
    });
    found = base
      ? new PyClass(name, getExceptionClass(base))
      : new PyClass(name, undefined, new Map([['__init__', init]]));
    exceptionClasses.set(name, found);
  }
  return found;
}

export function raise(name: string, argument?: PyValue, fields: Readonly<Record<string, PyValue>> = {}): never {
  const exception = new PyInstance(getExceptionClass(name));
  const args = new PyTuple(argument === undefined ? [] : [argument]);
  for (const [field, value] of Object.entries({ args, ...fields })) exception.fields.set(field, value);
  throw new PyException(exception);
}

/** Wraps a function that never waits. A result of undefined is None. */
export const nativeFunction = (name: string, run: PySyncCall): PyFunction =>
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  new PyFunction(name, function* (args, named) {
    return run(args, named) ?? null;
  });

type Members = Readonly<Record<string, PyValue | PySyncCall>>;

const toMembers = (members: Members): [string, PyValue][] =>
  Object.entries(members).map(([name, each]) => [name, typeof each === 'function' ? nativeFunction(name, each) : each]);

export const createModule = (name: string, members: Members): PyModule =>
  new PyModule(name, new Map(toMembers(members)));

/** Creates an object of a simulated library. Its methods do not receive `self`. */
export function createObject(className: string, members: Members, text?: string): PyInstance {
  const instance = new PyInstance(new PyClass(className, undefined));
  for (const [name, value] of toMembers(members)) instance.fields.set(name, value);
  instance.text = text;
  return instance;
}

export function typeName(value: PyValue): string {
  if (value === null) return 'NoneType';
  if (value instanceof PyInstance) return value.type.name.replace(/.*\./, '');
  if (value instanceof PyBytes) return 'bytes';
  if (value instanceof PyTuple) return 'tuple';
  if (value instanceof PyDict) return value.className;
  if (value instanceof PySet) return 'set';
  if (value instanceof PyIterator) return 'generator';
  if (value instanceof PyFunction) return 'function';
  if (value instanceof PyClass) return 'type';
  if (value instanceof PyModule) return 'module';
  if (Array.isArray(value)) return 'list';

  return { bigint: 'int', number: 'float', string: 'str', boolean: 'bool' }[typeof value as 'bigint'];
}

export function isTruthy(value: PyValue | undefined): boolean {
  if (value instanceof PyBytes) return value.text !== '';
  if (value instanceof PyTuple) return value.items.length > 0;
  if (value instanceof PyDict) return value.size > 0;
  if (value instanceof PySet) return value.members.size > 0;
  return Array.isArray(value) ? value.length > 0 : Boolean(value);
}

/** Returns the items of a container. Use `collect` for a value that may be an iterator. */
export function itemsOf(value: PyValue): readonly PyValue[] {
  if (Array.isArray(value)) return value;
  if (value instanceof PyTuple) return value.items;
  if (value instanceof PyDict) return [...value.keys()];
  if (value instanceof PySet) return [...value.members.keys()];
  if (value instanceof PyBytes) return [...Buffer.from(value.text)].map(BigInt);
  if (typeof value === 'string') return [...value];
  return raise('TypeError', `'${typeName(value)}' object is not iterable`);
}

export const isNumeric = (value: PyValue): value is bigint | number | boolean =>
  typeof value === 'bigint' || typeof value === 'number' || typeof value === 'boolean';

export const toNumber = (value: PyValue): number =>
  isNumeric(value) ? Number(value) : raise('TypeError', `must be real number, not ${typeName(value)}`);

/** Returns the text of a str or bytes argument. */
export const textOf = (value: PyValue | undefined = null): string =>
  typeof value === 'string'
    ? value
    : value instanceof PyBytes
      ? value.text
      : raise('TypeError', `must be str, not ${typeName(value)}`);

/** Raises MemoryError for a string or list that is too long for the simulator to build. */
export function checkLength(length: number): number {
  return length > 2 ** 24 ? raise('MemoryError') : length;
}
