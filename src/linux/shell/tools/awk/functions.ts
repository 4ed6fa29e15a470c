// The built-in functions of awk.
import type { ShellProgram } from '../../tasks.ts';
import { dateText, fromDateParts } from '../dates.ts';
import type { AwkExpression, AwkLvalue } from './ast.ts';
import type { AwkEvaluator } from './evaluator.ts';
import { AwkError, compileAwkRegex } from './lexer.ts';
import { splitFields } from './records.ts';
import { type AwkValue, formatAwkPrintf, fromInput, toAwkNumber } from './values.ts';

type Builtin = (awk: AwkEvaluator, args: readonly AwkExpression[]) => ShellProgram<AwkValue>;

/** Defines a built-in function that needs only the values of its arguments. */
const pure = (run: (values: readonly AwkValue[], awk: AwkEvaluator) => AwkValue): Builtin =>
  function* (awk, args) {
    const values: AwkValue[] = [];
    for (const arg of args) values.push(yield* awk.value(arg));
    return run(values, awk);
  };
const ofNumber = (run: (number: number) => number): Builtin => pure(([value]) => run(toAwkNumber(value)));
const ofNumbers = (run: (a: number, b: number) => number): Builtin =>
  pure(([a, b]) => run(toAwkNumber(a), toAwkNumber(b)));
const ofText = (run: (text: string) => AwkValue): Builtin => pure(([value], awk) => run(awk.toText(value)));

const nameOf = (node: AwkExpression | undefined): string => {
  if (node?.type !== 'variable') throw new AwkError('expected an array argument');
  return node.name;
};

function* evaluateRegex(
  awk: AwkEvaluator,
  node: AwkExpression | undefined,
): ShellProgram<ReturnType<typeof compileAwkRegex>> {
  if (node?.type === 'pattern') return compileAwkRegex(node.source);
  return compileAwkRegex(awk.toText(node && (yield* awk.value(node))));
}

/** Expands a replacement string: an unescaped `&` is the matched text. */
const expandReplacement = (by: string, groups: readonly (string | undefined)[], withGroups: boolean): string =>
  by.replace(/\\([\\&0-9])|&/g, (whole, escaped: string | undefined) => {
    if (whole === '&') return groups[0] ?? '';
    if (escaped === '&' || escaped === '\\') return escaped;
    return withGroups ? (groups[Number(escaped)] ?? '') : whole;
  });

/** `which` is the 1-based number of the match to replace; undefined replaces all. */
function replace(
  pattern: ReturnType<typeof compileAwkRegex>,
  by: string,
  text: string,
  which: number | undefined,
  withGroups = false,
): { text: string; count: number } {
  let out = '';
  let from = 0;
  let count = 0;
  let number = 0;
  for (const { index, end, groups } of pattern.all(text)) {
    number += 1;
    if (which !== undefined && number < which) continue;
    out += text.slice(from, index) + expandReplacement(by, groups, withGroups);
    from = end;
    count += 1;
    if (which !== undefined) break;
  }
  return { text: out + text.slice(from), count };
}

const substitute = (which: number | undefined): Builtin =>
  function* (awk, [what, by, where]) {
    const target: AwkLvalue =
      where?.type === 'variable' || where?.type === 'element' || where?.type === 'field'
        ? where
        : { type: 'field', of: { type: 'number', value: 0 } };
    const pattern = yield* evaluateRegex(awk, what);
    const text = awk.toText(by && (yield* awk.value(by)));
    const done = replace(pattern, text, awk.toText(yield* awk.value(target)), which);
    if (done.count > 0) yield* awk.assign(target, done.text);
    return done.count;
  };

function* match(awk: AwkEvaluator, [text, what, list]: readonly AwkExpression[]): ShellProgram<AwkValue> {
  const whole = awk.toText(text && (yield* awk.value(text)));
  const found = (yield* evaluateRegex(awk, what)).exec(whole);
  awk.set('RSTART', found ? found.index + 1 : 0);
  awk.set('RLENGTH', found ? found.end - found.index : -1);
  if (list) {
    const groups = awk.list(nameOf(list));
    groups.clear();
    found?.groups.forEach((group, i) => {
      if (group !== undefined) groups.set(String(i), fromInput(group));
    });
  }
  return found ? found.index + 1 : 0;
}

function* split(awk: AwkEvaluator, [text, list, by]: readonly AwkExpression[]): ShellProgram<AwkValue> {
  const whole = awk.toText(text && (yield* awk.value(text)));
  const separator =
    by?.type === 'pattern' ? compileAwkRegex(by.source) : by ? awk.toText(yield* awk.value(by)) : awk.text('FS');
  const parts = splitFields(whole, separator);
  const target = awk.list(nameOf(list));
  target.clear();
  parts.forEach((part, i) => target.set(String(i + 1), fromInput(part)));
  return parts.length;
}

function* length(awk: AwkEvaluator, [of]: readonly AwkExpression[]): ShellProgram<AwkValue> {
  if (!of) return awk.record.whole.length;
  if (of.type === 'variable' && awk.cell(of.name).list) return awk.list(of.name).size;
  return awk.toText(yield* awk.value(of)).length;
}

function substr([text, from, count]: readonly AwkValue[], awk: AwkEvaluator): AwkValue {
  const whole = awk.toText(text);
  const begin = Math.trunc(toAwkNumber(from));
  const length = count === undefined ? whole.length : Math.trunc(toAwkNumber(count));
  // For a start position below 1, mawk starts at the first character and extends the length instead of shortening it.
  return begin > 0
    ? whole.slice(begin - 1, Math.max(0, begin - 1 + length))
    : whole.slice(0, Math.max(0, length - begin));
}

function* gensub(awk: AwkEvaluator, [what, by, how, where]: readonly AwkExpression[]): ShellProgram<AwkValue> {
  const pattern = yield* evaluateRegex(awk, what);
  const text = awk.toText(by && (yield* awk.value(by)));
  const which = awk.toText(how && (yield* awk.value(how)));
  const whole = where ? awk.toText(yield* awk.value(where)) : awk.record.whole;
  return replace(pattern, text, whole, /^[gG]/.test(which) ? undefined : Number(which) || 1, true).text;
}

/** Implements asort (by value) and asorti (by key). */
const sortBuiltin = (byKeys: boolean): Builtin =>
  function* (awk, [from, to]) {
    const list = awk.list(nameOf(from));
    const values = byKeys
      ? [...list.keys()].sort()
      : [...list.values()].sort((a, b) =>
          typeof a !== 'string' && typeof b !== 'string'
            ? toAwkNumber(a) - toAwkNumber(b)
            : awk.toText(a) < awk.toText(b)
              ? -1
              : 1,
        );
    const target = to ? awk.list(nameOf(to)) : list;
    yield* [];
    target.clear();
    values.forEach((value, i) => target.set(String(i + 1), value));
    return values.length;
  };

/** The `rand()` state of each interpreter. The initial seed is fixed, as in real awk. */
const seeds = new WeakMap<AwkEvaluator, number>();
const nextSeed = (seed: number): number => (Math.imul(seed, 1_103_515_245) + 12_345) >>> 0;

const random: Builtin = pure((_, awk) => {
  const seed = nextSeed(seeds.get(awk) ?? 42);
  seeds.set(awk, seed);
  return (seed >>> 8) / 2 ** 24;
});

const seconds = (awk: AwkEvaluator): number => Math.floor(awk.call.shell.machine.now() / 1000);

export const awkBuiltins: Readonly<Record<string, Builtin>> = {
  and: ofNumbers((a, b) => Number(BigInt(a) & BigInt(b))),
  asort: sortBuiltin(false),
  asorti: sortBuiltin(true),
  atan2: ofNumbers(Math.atan2),
  *close(awk, [name]) {
    return yield* awk.input.close(awk.toText(name && (yield* awk.value(name))));
  },
  compl: ofNumber((number) => Number(BigInt.asUintN(53, ~BigInt(number)))),
  cos: ofNumber(Math.cos),
  exp: ofNumber(Math.exp),
  *fflush(awk) {
    yield* awk.outputs.flush();
    return 0;
  },
  gensub,
  gsub: substitute(undefined),
  index: pure(([text, part], awk) => awk.toText(text).indexOf(awk.toText(part)) + 1),
  int: ofNumber(Math.trunc),
  length,
  log: ofNumber(Math.log),
  lshift: ofNumbers((a, b) => a * 2 ** b),
  match,
  mktime: ofText((text) => fromDateParts(text.split(/\s+/).map(Number)) / 1000),
  or: ofNumbers((a, b) => Number(BigInt(a) | BigInt(b))),
  rand: random,
  rshift: ofNumbers((a, b) => Math.floor(a / 2 ** b)),
  sin: ofNumber(Math.sin),
  split,
  sprintf: pure(([format, ...values], awk) => formatAwkPrintf(awk.toText(format), values, awk.text('CONVFMT'))),
  sqrt: ofNumber(Math.sqrt),
  srand: pure(([value], awk) => {
    const before = seeds.get(awk) ?? 42;
    seeds.set(awk, value === undefined ? seconds(awk) : Math.trunc(toAwkNumber(value)));
    return before;
  }),
  strftime: pure(([format, at], awk) =>
    dateText(
      format === undefined ? '%c' : awk.toText(format),
      at === undefined ? awk.call.shell.machine.now() : toAwkNumber(at) * 1000,
    ),
  ),
  strtonum: ofText((text) =>
    /^\s*0[xX]/.test(text)
      ? Number.parseInt(text, 16)
      : /^\s*0\d/.test(text)
        ? Number.parseInt(text, 8)
        : toAwkNumber(text),
  ),
  sub: substitute(1),
  substr: pure(substr),
  *system(awk, [command]) {
    return yield* awk.outputs.run(awk.toText(command && (yield* awk.value(command))), undefined);
  },
  systime: pure((_, awk) => seconds(awk)),
  tolower: ofText((text) => text.toLowerCase()),
  toupper: ofText((text) => text.toUpperCase()),
  xor: ofNumbers((a, b) => Number(BigInt(a) ^ BigInt(b))),
};
