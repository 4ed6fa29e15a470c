// The jq builtins that are implemented natively rather than in the jq language.
import { collectionFunctions } from './collections.ts';
import { dateFunctions } from './dates.ts';
import { toJqString } from './formats.ts';
import { traverseItems } from './items.ts';
import { formatJqJson, parseJqJson } from './json.ts';
import { matchFunctions } from './matches.ts';
import {
  defineHostFunction,
  defineStringFunction,
  defineValueFunction,
  describeJqValue,
  JqHalt,
  type JqNativeFunction,
} from './native.ts';
import { splitJqString } from './operators.ts';
import { deletePaths, getIn, type JqPath, setIn } from './paths.ts';
import type { JqClosure } from './scope.ts';
import { isArray, isNumber, isTrue, JqError, type JqValue, numberOf, typeOf } from './values.ts';

const ofNumber = (run: (number: number) => number): JqNativeFunction =>
  defineValueFunction((value) => {
    if (!isNumber(value)) throw new JqError(`${describeJqValue(value)} number required`);
    return run(numberOf(value));
  });

function toNumber(value: JqValue): JqValue {
  if (isNumber(value)) return value;
  if (typeof value === 'string' && /^-?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?$/.test(value)) return parseJqJson(value);
  throw new JqError(`${describeJqValue(value)} cannot be parsed as a number`);
}

function implode(value: JqValue): JqValue {
  if (!isArray(value)) throw new JqError('implode input must be an array');
  return value
    .map((one) => {
      if (!isNumber(one))
        throw new JqError(`${describeJqValue(one)} can't be imploded, unicode codepoint needs to be numeric`);
      return String.fromCodePoint(numberOf(one));
    })
    .join('');
}

const requireStrings = (value: JqValue, other: JqValue, what: string): readonly [string, string] => {
  if (typeof value !== 'string' || typeof other !== 'string') throw new JqError(`${what} requires string inputs`);
  return [value, other];
};

/** Implements `while` and `until`, which repeat as long as the condition equals `continues`. */
const loop =
  (continues: boolean): JqNativeFunction =>
  (jq, item, condition, update) =>
    traverseItems(item, (one) => {
      const [first = false] = jq.values(condition.node, one, condition.scope);
      const isHeld = isTrue(first);
      return {
        isShown: isHeld,
        next: isHeld === continues ? jq.run(update.node, one, update.scope) : undefined,
      };
    });

const structure: Readonly<Record<string, JqNativeFunction>> = {
  'while/2': loop(true),
  'until/2': loop(false),
  'recurse/1': (jq, item, arg) =>
    traverseItems(item, (one) => ({
      isShown: true,
      next: jq.run(arg.node, one, arg.scope),
    })),
  *'repeat/1'(jq, item, arg) {
    for (;;) yield* jq.run(arg.node, item, arg.scope);
  },
  'empty/0': function* () {},
  'error/0': defineValueFunction((value) => {
    throw new JqError(value);
  }),
  'error/1': defineValueFunction((_, value) => {
    throw new JqError(value);
  }),
  'not/0': defineValueFunction((value) => value === null || value === false),
  *'path/1'(jq, item, arg) {
    for (const path of jq.paths(arg, item.value)) yield { value: path as readonly JqValue[], path: undefined };
  },
  *'getpath/1'(jq, item, arg) {
    for (const path of jq.values(arg.node, item, arg.scope)) {
      const keysOf = path as JqPath;
      if (!isArray(path)) throw new JqError('Path must be specified as an array');
      let value: JqValue = null;
      try {
        value = getIn(item.value, ...keysOf);
      } catch (error) {
        if (!(error instanceof JqError) || item.value !== null) throw error;
      }
      yield { value, path: item.path && [...item.path, ...keysOf] };
    }
  },
  'setpath/2': defineValueFunction((value, path, next) => {
    if (!isArray(path)) throw new JqError('Path must be specified as an array');
    return setIn(value, path as JqPath, next);
  }),
  'delpaths/1': defineValueFunction((value, paths) => {
    if (!isArray(paths)) throw new JqError('Paths must be specified as an array');
    return deletePaths(value, paths as readonly JqPath[]);
  }),
  *'range/3'(jq, item, start, stop, increment) {
    const outputsOf = ({ node, scope }: JqClosure): JqValue[] => [...jq.values(node, item, scope)];
    const froms = outputsOf(start);
    const tos = outputsOf(stop);
    const steps = outputsOf(increment);
    for (const from of froms)
      for (const to of tos)
        for (const by of steps) {
          if (!isNumber(from) || !isNumber(to) || !isNumber(by)) throw new JqError('Range bounds must be numeric');
          const end = numberOf(to);
          const step = numberOf(by);
          for (let at = numberOf(from); step > 0 ? at < end : step < 0 && at > end; at += step) {
            jq.step();
            yield { value: at, path: undefined };
          }
        }
  },
  'input/0': defineHostFunction((host) => {
    const next = host.input();
    if (next === undefined) throw new JqError('break');
    return next;
  }),
  *'inputs/0'({ host }) {
    for (let next = host.input(); next !== undefined; next = host.input()) yield { value: next, path: undefined };
  },
  *'debug/0'({ host }, item) {
    host.debug(`["DEBUG:",${formatJqJson(item.value)}]\n`);
    yield item;
  },
  *'stderr/0'({ host }, item) {
    host.debug(toJqString(item.value));
    yield item;
  },
  'halt/0': defineValueFunction(() => {
    throw new JqHalt(0);
  }),
  'halt_error/1': defineValueFunction((value, status) => {
    if (!isNumber(status)) throw new JqError('halt_error/1: number required');
    throw new JqHalt(numberOf(status), value);
  }),
  'input_line_number/0': defineHostFunction((host) => host.line),
  'input_filename/0': defineHostFunction((host) => host.fileName),
  'builtins/0': defineValueFunction(() => Object.keys(jqNativeFunctions).filter((name) => !name.startsWith('_'))),
};

const scalars: Readonly<Record<string, JqNativeFunction>> = {
  'type/0': defineValueFunction(typeOf),
  'tostring/0': defineValueFunction((value) => toJqString(value)),
  'tonumber/0': defineValueFunction(toNumber),
  'toboolean/0': defineValueFunction((value) => {
    if (typeof value === 'boolean' || value === 'true' || value === 'false') return value === true || value === 'true';
    throw new JqError(`${describeJqValue(value)} cannot be parsed as a boolean`);
  }),
  'tojson/0': defineValueFunction((value) => formatJqJson(value)),
  'fromjson/0': defineStringFunction('only strings can be parsed', parseJqJson),
  'ascii_downcase/0': defineStringFunction('explode', (text) => text.replace(/[A-Z]/g, (char) => char.toLowerCase())),
  'ascii_upcase/0': defineStringFunction('explode', (text) => text.replace(/[a-z]/g, (char) => char.toUpperCase())),
  'explode/0': defineStringFunction('explode', (text) => [...text].map((char) => char.codePointAt(0) as number)),
  'implode/0': defineValueFunction(implode),
  'trim/0': defineStringFunction('trim', (text) => text.trim()),
  'ltrim/0': defineStringFunction('trim', (text) => text.trimStart()),
  'rtrim/0': defineStringFunction('trim', (text) => text.trimEnd()),
  'startswith/1': defineValueFunction((value, part) => {
    const [text, begin] = requireStrings(value, part, 'startswith()');
    return text.startsWith(begin);
  }),
  'endswith/1': defineValueFunction((value, part) => {
    const [text, end] = requireStrings(value, part, 'endswith()');
    return text.endsWith(end);
  }),
  'ltrimstr/1': defineValueFunction((value, part) => {
    const [text, begin] = requireStrings(value, part, 'startswith()');
    return text.startsWith(begin) ? text.slice(begin.length) : text;
  }),
  'rtrimstr/1': defineValueFunction((value, part) => {
    const [text, end] = requireStrings(value, part, 'endswith()');
    return text.endsWith(end) ? text.slice(0, text.length - end.length) : text;
  }),
  'split/1': defineValueFunction((value, separator) => {
    if (typeof value !== 'string' || typeof separator !== 'string')
      throw new JqError('split input and separator must be strings');
    return splitJqString(value, separator);
  }),
  'now/0': defineHostFunction((host) => host.now()),
  'infinite/0': defineValueFunction(() => Number.POSITIVE_INFINITY),
  'nan/0': defineValueFunction(() => Number.NaN),
  'isinfinite/0': defineValueFunction(
    (value) => isNumber(value) && Math.abs(numberOf(value)) === Number.POSITIVE_INFINITY,
  ),
  'isnan/0': defineValueFunction((value) => isNumber(value) && Number.isNaN(numberOf(value))),
  'isnormal/0': defineValueFunction(
    (value) => isNumber(value) && Number.isFinite(numberOf(value)) && numberOf(value) !== 0,
  ),
  'pow/2': defineValueFunction((_, base, power) => numberOf(base as number) ** numberOf(power as number)),
  'fmin/2': defineValueFunction((_, a, b) => Math.min(numberOf(a as number), numberOf(b as number))),
  'fmax/2': defineValueFunction((_, a, b) => Math.max(numberOf(a as number), numberOf(b as number))),
};

const mathematics = {
  floor: Math.floor,
  ceil: Math.ceil,
  sqrt: Math.sqrt,
  fabs: Math.abs,
  trunc: Math.trunc,
  exp: Math.exp,
  exp2: (x: number) => 2 ** x,
  exp10: (x: number) => 10 ** x,
  log: Math.log,
  log2: Math.log2,
  log10: Math.log10,
  sin: Math.sin,
  cos: Math.cos,
  tan: Math.tan,
  atan: Math.atan,
  asin: Math.asin,
  acos: Math.acos,
  sinh: Math.sinh,
  cosh: Math.cosh,
  tanh: Math.tanh,
  cbrt: Math.cbrt,
  log1p: Math.log1p,
  expm1: Math.expm1,
};

export const jqNativeFunctions: Readonly<Record<string, JqNativeFunction>> = {
  ...structure,
  ...collectionFunctions,
  ...scalars,
  ...matchFunctions,
  ...dateFunctions,
  ...Object.fromEntries(Object.entries(mathematics).map(([name, run]) => [`${name}/0`, ofNumber(run)])),
  // Rounds half away from zero.
  'round/0': ofNumber((number) => Math.sign(number) * Math.round(Math.abs(number))),
};
