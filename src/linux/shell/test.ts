// Conditional expressions: `[[ ... ]]`, `test` and `[`.
import type { TestExpression, Word } from 'unbash';
import { expandArithmetic, expandToPattern, expandToRegex, expandToString, getArrayElement } from './expand.ts';
import { reportArithmetic } from './frames.ts';
import { compileGlob } from './patterns.ts';
import { compilePosixRegex } from './regexp/index.ts';
import type { ShellProgram } from './tasks.ts';
import { printXtrace } from './tracing.ts';
import type { Shell } from './types.ts';

/** An invalid condition, with the message that `test` prints. */
export class TestError extends Error {}

const tryStat = (shell: Shell, path: string, follow = true) => {
  try {
    return shell.machine.files.stat(shell.resolve(path), follow);
  } catch {
    return undefined;
  }
};

const unary: Readonly<Record<string, (shell: Shell, text: string) => boolean>> = {
  '-n': (_, text) => text !== '',
  '-z': (_, text) => text === '',
  '-e': (shell, path) => tryStat(shell, path) !== undefined,
  '-a': (shell, path) => tryStat(shell, path) !== undefined,
  '-f': (shell, path) => tryStat(shell, path)?.directory === false && !tryStat(shell, path)?.special,
  '-d': (shell, path) => tryStat(shell, path)?.directory === true,
  '-s': (shell, path) => (tryStat(shell, path)?.size ?? 0) > 0,
  '-L': (shell, path) => tryStat(shell, path, false)?.link !== undefined,
  '-h': (shell, path) => tryStat(shell, path, false)?.link !== undefined,
  '-r': (shell, path) => shell.machine.files.allows(shell.resolve(path), 'r'),
  '-w': (shell, path) => shell.machine.files.allows(shell.resolve(path), 'w'),
  '-x': (shell, path) => shell.machine.files.allows(shell.resolve(path), 'x'),
  '-O': (shell, path) => tryStat(shell, path)?.owner === shell.machine.user,
  '-v': (shell, name) => {
    const [, list = '', index = ''] = /^(\w+)\[(.+)\]$/.exec(name) ?? [];
    return (list ? getArrayElement(shell, list, index) : shell.parameter(name)) !== undefined;
  },
  '-o': (shell, option) => shell.options.has(option),
  '-t': (shell, number) => (number === '0' ? shell.standard.input.terminal : shell.standard.out.terminal),
  '-p': () => false,
  '-S': (shell, path) => tryStat(shell, path)?.special === 'socket',
  '-b': (shell, path) => tryStat(shell, path)?.special === 'block',
  '-c': (shell, path) => tryStat(shell, path)?.special === 'character',
};

const at = (shell: Shell, path: string): number => tryStat(shell, path)?.at ?? Number.NEGATIVE_INFINITY;

const stringOperators: Readonly<Record<string, (a: string, b: string, shell: Shell) => boolean>> = {
  '=': (a, b) => a === b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '-nt': (a, b, shell) => at(shell, a) > at(shell, b),
  '-ot': (a, b, shell) => at(shell, a) < at(shell, b),
  '-ef': (a, b, shell) => shell.resolve(a) === shell.resolve(b),
};

const integerOperators: Readonly<Record<string, (a: bigint, b: bigint) => boolean>> = {
  '-eq': (a, b) => a === b,
  '-ne': (a, b) => a !== b,
  '-lt': (a, b) => a < b,
  '-le': (a, b) => a <= b,
  '-gt': (a, b) => a > b,
  '-ge': (a, b) => a >= b,
};

/** Evaluates `[[ ... ]]`. `not` is the negation prefix that `set -x` prints before the condition. */
export function* evaluateTestExpression(shell: Shell, expression: TestExpression, not = ''): ShellProgram<boolean> {
  switch (expression.type) {
    case 'TestGroup':
      return yield* evaluateTestExpression(shell, expression.expression);
    case 'TestNot': {
      const holds = yield* evaluateTestExpression(shell, expression.operand, '! '.repeat(expression.negations.length));
      return expression.negations.length % 2 === 1 ? !holds : holds;
    }
    case 'TestLogical':
      for (const operand of expression.operands)
        if ((yield* evaluateTestExpression(shell, operand)) !== (expression.operator === '&&'))
          return expression.operator === '||';
      return expression.operator === '&&';
    case 'TestUnary': {
      const text = yield* expandToString(shell, expression.operand);
      yield* printXtrace(shell, shell.standard, () => [`[[ ${not}${expression.operator} ${text || "''"} ]]`]);
      return unary[expression.operator]?.(shell, text) ?? false;
    }
    case 'TestBinary':
      return yield* binary(shell, expression.operator, expression.left, expression.right, not);
  }
}

/** Formats a pattern as `set -x` prints it: every character of a quoted word is backslash-escaped. */
const formatTracedPattern = (word: Word, pattern: string): string =>
  /^(["']).*\1$/s.test(word.text) ? pattern.replace(/\\?([\s\S])/g, '\\$1') : pattern;

function* binary(shell: Shell, operator: string, left: Word, right: Word, not: string): ShellProgram<boolean> {
  const a = yield* expandToString(shell, left);
  const traceComparison = (b: string): ShellProgram<void> =>
    printXtrace(shell, shell.standard, () => [`[[ ${not}${a || "''"} ${operator} ${b || "''"} ]]`]);
  if (operator === '=~') {
    const source = yield* expandToRegex(shell, right);
    yield* traceComparison(source);
    const found = compilePosixRegex(source, { extended: true }, { ignoreCase: shell.options.has('nocasematch') }).exec(
      a,
    );
    shell.match = found ? found.groups.map((text) => text ?? '') : [];
    return found !== undefined;
  }

  if (operator === '=' || operator === '==' || operator === '!=') {
    const pattern = yield* expandToPattern(shell, right);
    yield* traceComparison(formatTracedPattern(right, pattern));
    return compileGlob(pattern, shell.options.has('nocasematch')).test(a) === (operator !== '!=');
  }

  const b = yield* expandToString(shell, right);
  yield* traceComparison(b);

  const number = integerOperators[operator];
  if (!number) return stringOperators[operator]?.(a, b, shell) ?? false;

  const first = yield* reportArithmetic(shell, '[[', expandArithmetic(shell, a));
  const second = first === undefined ? undefined : yield* reportArithmetic(shell, '[[', expandArithmetic(shell, b));
  return first !== undefined && second !== undefined && number(first, second);
}

const integer = (text: string): bigint => {
  if (!/^\s*[-+]?\d+\s*$/.test(text)) throw new TestError(`${text}: integer expression expected`);
  return BigInt(text.trim());
};

const isBinary = (word: string | undefined): boolean =>
  word !== undefined && (Object.hasOwn(stringOperators, word) || Object.hasOwn(integerOperators, word));
const isUnary = (word: string | undefined): boolean => word !== undefined && Object.hasOwn(unary, word);

/**
 * Parses `test` expressions that are too long for the POSIX argument-count rules. `-a` binds more tightly than `-o`.
 */
class TestArgumentParser {
  private at = 0;

  constructor(
    private readonly shell: Shell,
    private readonly words: readonly string[],
  ) {}

  whole(): boolean {
    const value = this.either();
    if (this.at < this.words.length) throw new TestError('too many arguments');
    return value;
  }

  private either(): boolean {
    let value = this.both();
    while (this.words[this.at] === '-o') {
      this.at += 1;
      value = this.both() || value;
    }
    return value;
  }

  private both(): boolean {
    let value = this.primary();
    while (this.words[this.at] === '-a') {
      this.at += 1;
      value = this.primary() && value;
    }
    return value;
  }

  private primary(): boolean {
    const { shell, words } = this;
    const [first, second, third] = words.slice(this.at, this.at + 3);
    if (first === undefined) throw new TestError('argument expected');

    this.at += 1;
    if (first === '!') return !this.primary();
    if (first === '(') {
      const value = this.either();
      if (words[this.at++] !== ')') throw new TestError("`)' expected");
      return value;
    }

    const length = third !== undefined && isBinary(second) ? 3 : second !== undefined && isUnary(first) ? 2 : 1;
    this.at += length - 1;
    return evaluateTestArgs(shell, [first, second, third].slice(0, length) as string[]);
  }
}

/**
 * Evaluates the arguments of `test` or `[`, without the closing bracket. Their meaning depends on their number. Throws
 * TestError.
 */
export function evaluateTestArgs(shell: Shell, words: readonly string[]): boolean {
  const [first = '', second = '', third = ''] = words;
  const inner = words.length > 2 && first === '(' && words.at(-1) === ')' ? words.slice(1, -1) : undefined;
  switch (words.length) {
    case 0:
      return false;
    case 1:
      return first !== '';
    case 2:
      if (first === '!') return second === '';
      if (!isUnary(first)) throw new TestError(`${first}: unary operator expected`);
      return unary[first]?.(shell, second) ?? false;
    case 3:
      if (Object.hasOwn(integerOperators, second))
        return integerOperators[second]?.(integer(first), integer(third)) ?? false;
      if (Object.hasOwn(stringOperators, second)) return stringOperators[second]?.(first, third, shell) ?? false;
      if (second === '-a') return first !== '' && third !== '';
      if (second === '-o') return first !== '' || third !== '';
      if (first === '!') return !evaluateTestArgs(shell, [second, third]);
      if (inner) return evaluateTestArgs(shell, inner);
      throw new TestError(`${second}: binary operator expected`);
    case 4:
      if (first === '!') return !evaluateTestArgs(shell, words.slice(1));
      return inner ? evaluateTestArgs(shell, inner) : new TestArgumentParser(shell, words).whole();
    default:
      return new TestArgumentParser(shell, words).whole();
  }
}
