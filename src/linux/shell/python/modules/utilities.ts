// Small modules of Python's standard library.
import { createHash } from 'node:crypto';
import { getOwn } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import { fromBytes, toBytes } from '../../bytes.ts';
import { updateDict } from '../containerMethods.ts';
import { formatPercent, str } from '../format.ts';
import { consumingFunction } from '../objects.ts';
import type { PythonProcess } from '../process.ts';
import {
  createModule,
  createObject,
  itemsOf,
  PyBytes,
  PyDict,
  PyFunction,
  type PyModule,
  type PySyncCall,
  PyTuple,
  type PyValue,
  raise,
  textOf,
  toNumber,
} from '../values.ts';

type Members = Parameters<typeof createModule>[1];

const decodeBase64: PySyncCall = ([value]) => {
  const text = textOf(value).replace(/[^\w+/=-]/g, '');
  const length = text.replace(/=+$/, '').length;
  if (text.length < Math.ceil(length / 4) * 4) raise('binascii.Error', 'Incorrect padding');
  return new PyBytes(fromBytes(Buffer.from(text, 'base64')));
};

const encodeBase64 = (value: PyValue | undefined): string => Buffer.from(toBytes(textOf(value))).toString('base64');

const createDigest =
  (algorithm: string): PySyncCall =>
  ([value = '']) =>
    createObject('HASH', {
      hexdigest: () =>
        createHash(algorithm)
          .update(toBytes(textOf(value)))
          .digest('hex'),
    });

function deepCopy(value: PyValue): PyValue {
  if (value instanceof PyDict) return new PyDict([...value].map(([key, each]) => [key, deepCopy(each)]));
  return Array.isArray(value) ? value.map(deepCopy) : value;
}

const createSubclass = (className: string, factory: PyValue = null): PyDict =>
  Object.assign(new PyDict(), { className, factory });

const collections = (): Members => ({
  defaultdict: ([factory]) => createSubclass('defaultdict', factory),
  OrderedDict: consumingFunction('OrderedDict', (args, named) => updateDict(new PyDict(), args, named)),
  Counter: consumingFunction('Counter', ([items = []]) => {
    const counts = createSubclass('Counter');
    for (const item of itemsOf(items)) counts.set(item, BigInt(Number(counts.get(item) ?? 0)) + 1n);
    return counts;
  }),
});

function random({ call, now }: PythonProcess): Members {
  let count = 0;
  const below = (limit: number): number => seededInt(limit, 'python', call.shell.machine.hostname, now(), count++);
  return {
    random: () => below(1e9) / 1e9,
    randint: ([from = 0, to = 0]) => BigInt(Number(from) + below(Number(to) - Number(from) + 1)),
    choice: ([items = []]) => itemsOf(items)[below(itemsOf(items).length)],
    uniform: ([from = 0, to = 0]) => Number(from) + ((Number(to) - Number(from)) * below(1e9)) / 1e9,
  };
}

function logging(process: PythonProcess): Members {
  const levels = { DEBUG: 10n, INFO: 20n, WARNING: 30n, ERROR: 40n };
  let threshold = 30;
  const createLog =
    ([name, level]: [string, bigint]): PySyncCall =>
    ([message = '', ...args]) => {
      const text = args.length > 0 ? formatPercent(str(message), new PyTuple(args)) : str(message);
      if (level >= threshold) process.print(`${name}:root:${text}\n`, 'stderr');
      return null;
    };
  return {
    ...levels,
    ...Object.fromEntries(Object.entries(levels).map((entry) => [entry[0].toLowerCase(), createLog(entry)])),
    basicConfig: (_, named) => {
      threshold = Number(named.get('level') ?? threshold);
      return null;
    },
  };
}

const factories: Readonly<Record<string, (process: PythonProcess) => Members>> = {
  __future__: () => ({ annotations: null, print_function: null }),
  base64: () => ({
    b64decode: decodeBase64,
    urlsafe_b64decode: decodeBase64,
    b64encode: ([value]) => new PyBytes(encodeBase64(value)),
    urlsafe_b64encode: ([value]) => new PyBytes(encodeBase64(value).replaceAll('+', '-').replaceAll('/', '_')),
  }),
  collections,
  copy: () => ({ deepcopy: ([value = null]) => deepCopy(value) }),
  hashlib: () => Object.fromEntries(['md5', 'sha1', 'sha256', 'sha512'].map((name) => [name, createDigest(name)])),
  logging,
  math: () => ({
    pi: Math.PI,
    inf: Number.POSITIVE_INFINITY,
    sqrt: ([value = null]) => Math.sqrt(toNumber(value)),
    floor: ([value = null]) => BigInt(Math.floor(toNumber(value))),
    ceil: ([value = null]) => BigInt(Math.ceil(toNumber(value))),
  }),
  platform: ({ call }) => ({ node: () => call.shell.machine.hostname, system: () => 'Linux', machine: () => 'x86_64' }),
  random,
  signal: () => ({
    SIGTERM: 15n,
    SIGINT: 2n,
    signal: () => null,
    pause: new PyFunction('pause', function* () {
      for (;;) yield { for: 'change' };
    }),
  }),
};

export function findUtilityModule(name: string, process: PythonProcess): PyModule | undefined {
  const members = getOwn(factories, name)?.(process);
  return members && createModule(name, members);
}
