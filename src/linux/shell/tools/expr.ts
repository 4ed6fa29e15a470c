// The `expr` command: evaluates an expression given as arguments.
import { characterCount } from '../bytes.ts';
import type { ShellCommand } from '../machine.ts';
import { compilePosixRegex, isPatternError } from '../regexp/index.ts';
import { write } from '../streams.ts';
import { printToolError } from './options.ts';
import { reportMissingOperand } from './tool.ts';

/** An invalid `expr` expression. */
class ExprError extends Error {}

const isInteger = (text: string): boolean => /^-?\d+$/.test(text);

const arithmetic: Readonly<Record<string, (x: bigint, y: bigint) => bigint>> = {
  '+': (x, y) => x + y,
  '-': (x, y) => x - y,
  '*': (x, y) => x * y,
  '/': (x, y) => x / y,
  '%': (x, y) => x % y,
};

class Expr {
  private at = 0;

  constructor(private readonly words: readonly string[]) {}

  parseAll(): string {
    const value = this.level(0);
    if (this.at < this.words.length) throw new ExprError(`syntax error: unexpected argument ‘${this.words[this.at]}’`);
    return value;
  }

  private readonly levels: readonly (readonly string[])[] = [
    ['|'],
    ['&'],
    ['<', '<=', '=', '==', '!=', '>=', '>'],
    ['+', '-'],
    ['*', '/', '%'],
    [':'],
  ];

  private level(depth: number): string {
    const operators = this.levels[depth];
    if (!operators) return this.primary();
    let left = this.level(depth + 1);
    for (let operator = this.words[this.at]; operator && operators.includes(operator); operator = this.words[this.at]) {
      this.at += 1;
      left = this.apply(operator, left, this.level(depth + 1));
    }
    return left;
  }

  private apply(operator: string, a: string, b: string): string {
    const isNullOrZero = (text: string): boolean => text === '' || /^-?0+$/.test(text);
    if (operator === '|') return [a, b].find((text) => !isNullOrZero(text)) ?? '0';
    if (operator === '&') return isNullOrZero(a) || isNullOrZero(b) ? '0' : a;
    if (operator === ':') return this.match(a, b);
    const calculate = arithmetic[operator];
    if (calculate) {
      if (!isInteger(a) || !isInteger(b)) throw new ExprError('non-integer argument');
      if (BigInt(b) === 0n && '/%'.includes(operator)) throw new ExprError('division by zero');
      return String(calculate(BigInt(a), BigInt(b)));
    }

    const order = isInteger(a) && isInteger(b) ? Number(BigInt(a) - BigInt(b)) : Number(a > b) - Number(a < b);
    const holds = {
      '<': order < 0,
      '<=': order <= 0,
      '=': order === 0,
      '==': order === 0,
      '!=': order !== 0,
      '>=': order >= 0,
      '>': order > 0,
    }[operator];
    return holds ? '1' : '0';
  }

  /** Matches at the start of the string. Returns the first group if the pattern has one, otherwise the match length. */
  private match(text: string, pattern: string): string {
    const { groups } = compilePosixRegex(pattern, { extended: false });
    const found = compilePosixRegex(`^${pattern.replace(/^\^/, '')}`, { extended: false }).exec(text);
    return groups > 0 ? (found?.groups[1] ?? '') : String(found ? found.end : 0);
  }

  private next(): string {
    const word = this.words[this.at++];
    if (word === undefined) throw new ExprError(`syntax error: missing argument after ‘${this.words.at(-1)}’`);
    return word;
  }

  private primary(): string {
    const word = this.next();
    if (word === '(') {
      const value = this.level(0);
      if (this.words[this.at++] !== ')')
        throw new ExprError(`syntax error: expecting ')' after ‘${this.words[this.at - 2]}’`);
      return value;
    }

    if (this.at >= this.words.length) return word;
    if (word === 'length') return String(characterCount(this.primary()));
    if (word === 'match') return this.match(this.primary(), this.primary());
    if (word === 'substr') {
      const text = this.primary();
      const from = Number(this.primary());
      const count = Number(this.primary());
      return from < 1 || count < 1 || Number.isNaN(from + count) ? '' : text.slice(from - 1, from - 1 + count);
    }

    if (word === 'index') {
      const text = this.primary();
      const chars = this.primary();
      return String([...text].findIndex((char) => chars.includes(char)) + 1);
    }

    return word === '+' ? this.next() : word;
  }
}

export const expr: ShellCommand = function* (call) {
  const words = call.args[0] === '--' ? call.args.slice(1) : call.args;
  if (words.length === 0) return reportMissingOperand(call) + 1;
  try {
    const value = new Expr(words).parseAll();
    yield* write(call.out, `${value}\n`);
    return value === '' || /^-?0+$/.test(value) ? 1 : 0;
  } catch (error) {
    if (error instanceof ExprError || isPatternError(error)) return printToolError(call, error.message, 2);
    throw error;
  }
};
