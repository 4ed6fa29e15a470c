// The `bc` command: decimal arithmetic with the precision set by `scale`.
import { FileError, type ShellCommand } from '../machine.ts';
import { readAll, write } from '../streams.ts';
import { printToolError } from './options.ts';
import { defineTool } from './tool.ts';

/** A fixed-point number equal to `value / 10 ** scale`. */
interface Decimal {
  value: bigint;
  scale: number;
}

class BcError extends Error {}

const power = (scale: number): bigint => 10n ** BigInt(scale);
const rescale = ({ value, scale }: Decimal, to: number): bigint =>
  to >= scale ? value * power(to - scale) : value / power(scale - to);

function formatDecimal({ value, scale }: Decimal): string {
  const digits = (value < 0n ? -value : value).toString().padStart(scale + 1, '0');
  const cut = digits.length - scale;
  const text = scale === 0 ? digits : `${digits.slice(0, cut).replace(/^0$/, '')}.${digits.slice(cut)}`;
  return value < 0n ? `-${text}` : value === 0n ? '0' : text;
}

const token = /\s*(\d+\.?\d*|\.\d+|[a-z]\w*|[<>=!]=|&&|\|\||\+\+|--|[-+*/%^]=|[-+*/%^()=<>!;])/y;
const comparisons: Readonly<Record<string, (order: bigint) => boolean>> = {
  '==': (x) => x === 0n,
  '!=': (x) => x !== 0n,
  '<': (x) => x < 0n,
  '>': (x) => x > 0n,
  '<=': (x) => x <= 0n,
  '>=': (x) => x >= 0n,
};
const maxExponent = 100_000;

class Calculator {
  private tokens: string[] = [];
  private at = 0;
  private readonly variables = new Map<string, Decimal>();

  constructor(private scale: number) {}

  /** Runs a statement and returns its output, or undefined for an assignment. */
  run(statement: string): string | undefined {
    this.tokens = [];
    this.at = 0;
    token.lastIndex = 0;
    while (token.lastIndex < statement.length) {
      const from = token.lastIndex;
      const found = token.exec(statement);
      if (!found) {
        if (statement.slice(from).trim() === '') break;
        throw new BcError('syntax error');
      }
      this.tokens.push(found[0].trimStart());
    }

    const assigns = /^[a-z]\w*$/.test(this.tokens[0] ?? '') && /^[-+*/%^]?=$/.test(this.tokens[1] ?? '');
    const value = this.assignment();
    if (this.at < this.tokens.length) throw new BcError('syntax error');

    return assigns ? undefined : formatDecimal(value);
  }

  private take(...wanted: string[]): string | undefined {
    const next = this.tokens[this.at];
    if (next === undefined || !wanted.includes(next)) return undefined;
    this.at += 1;
    return next;
  }

  private assignment(): Decimal {
    const name = this.tokens[this.at] ?? '';
    const sign = this.tokens[this.at + 1] ?? '';
    if (!/^[a-z]\w*$/.test(name) || !/^[-+*/%^]?=$/.test(sign)) return this.comparison();

    this.at += 2;
    const right = this.assignment();
    const value =
      sign === '=' ? right : this.apply(sign.charAt(0), this.variables.get(name) ?? { value: 0n, scale: 0 }, right);
    if (name === 'scale') this.scale = Number(rescale(value, 0));
    else this.variables.set(name, value);
    return value;
  }

  private comparison(): Decimal {
    const left = this.sum();
    const sign = this.take(...Object.keys(comparisons));
    if (sign === undefined) return left;
    const right = this.sum();
    const scale = Math.max(left.scale, right.scale);
    return { value: BigInt(comparisons[sign]?.(rescale(left, scale) - rescale(right, scale)) === true), scale: 0 };
  }

  private sum(): Decimal {
    let left = this.product();
    for (let sign = this.take('+', '-'); sign; sign = this.take('+', '-'))
      left = this.apply(sign, left, this.product());
    return left;
  }

  private product(): Decimal {
    let left = this.power();
    for (let sign = this.take('*', '/', '%'); sign; sign = this.take('*', '/', '%'))
      left = this.apply(sign, left, this.power());
    return left;
  }

  private power(): Decimal {
    const left = this.primary();
    return this.take('^') ? this.apply('^', left, this.power()) : left;
  }

  private primary(): Decimal {
    if (this.take('-')) {
      const { value, scale } = this.primary();
      return { value: -value, scale };
    }

    if (this.take('(')) {
      const value = this.assignment();
      if (!this.take(')')) throw new BcError('syntax error');
      return value;
    }

    const word = this.tokens[this.at++];
    if (word === undefined) throw new BcError('syntax error');
    if (/^[\d.]/.test(word)) {
      const [whole = '', fraction = ''] = word.split('.');
      return { value: BigInt(`${whole}${fraction}` || '0'), scale: fraction.length };
    }

    if (word === 'scale') return { value: BigInt(this.scale), scale: 0 };
    if (word === 'sqrt' && this.take('(')) {
      const of = this.assignment();
      if (!this.take(')')) throw new BcError('syntax error');
      return this.root(of);
    }

    if (!/^[a-z]/.test(word)) throw new BcError('syntax error');
    return this.variables.get(word) ?? { value: 0n, scale: 0 };
  }

  private root(of: Decimal): Decimal {
    const scale = Math.max(this.scale, of.scale);
    const square = rescale(of, 2 * scale);
    if (square < 0n) throw new BcError('Runtime error (func=(main), adr=4): Square root of a negative number');
    if (square === 0n) return { value: 0n, scale: 0 };
    // Newton's method must start above the root, which a floating-point estimate does not guarantee.
    let guess = power(Math.ceil(square.toString().length / 2));
    for (let next = (guess + square / guess) / 2n; next < guess; next = (guess + square / guess) / 2n) guess = next;
    return { value: guess, scale };
  }

  private apply(sign: string, a: Decimal, b: Decimal): Decimal {
    const scale = Math.max(a.scale, b.scale);
    if (sign === '+' || sign === '-')
      return { value: rescale(a, scale) + (sign === '+' ? 1n : -1n) * rescale(b, scale), scale };
    if (sign === '*') {
      const kept = Math.min(a.scale + b.scale, Math.max(this.scale, a.scale, b.scale));
      return { value: rescale({ value: a.value * b.value, scale: a.scale + b.scale }, kept), scale: kept };
    }
    if (sign === '^') {
      const exponent = rescale(b, 0);
      if (exponent > maxExponent) throw new BcError('Runtime error (func=(main), adr=6): exponent too large in raise');
      const whole: Decimal = {
        value: a.value ** (exponent < 0n ? -exponent : exponent),
        scale: a.scale * Number(exponent < 0n ? -exponent : exponent),
      };
      if (exponent < 0n) return this.apply('/', { value: 1n, scale: 0 }, whole);
      const kept = Math.min(whole.scale, Math.max(this.scale, a.scale));
      return { value: rescale(whole, kept), scale: kept };
    }
    if (b.value === 0n) throw new BcError('Runtime error (func=(main), adr=5): Divide by zero');
    const quotient: Decimal = {
      value: (a.value * power(this.scale + b.scale)) / (b.value * power(a.scale)),
      scale: this.scale,
    };
    return sign === '/'
      ? quotient
      : this.apply('-', a, { value: quotient.value * b.value, scale: this.scale + b.scale });
  }
}

export const bc: ShellCommand = defineTool(
  ['l|mathlib', 'q|quiet', '!s|standard', 'i', 'w', 'version'],
  function* (call, options) {
    const calculator = new Calculator(options.has('l') ? 20 : 0);
    try {
      const text =
        options.words.map((name) => call.shell.readFile(name)).join('\n') +
        (options.words.length > 0 ? '\n' : '') +
        (yield* readAll(call.input));
      for (const line of text.replace(/#.*/g, '').split('\n')) {
        try {
          for (const statement of line.split(';')) {
            if (/^\s*(?:quit|halt)\s*$/.test(statement)) return 0;
            const shown = statement.trim() === '' ? undefined : calculator.run(statement);
            if (shown !== undefined) yield* write(call.out, `${shown}\n`);
          }
        } catch (error) {
          // An error skips the rest of the line.
          if (!(error instanceof BcError)) throw error;
          call.err.push(
            error.message.startsWith('Runtime') ? `${error.message}\n` : `(standard_in) 1: ${error.message}\n`,
          );
        }
      }
      return 0;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return printToolError(call, `File ${options.words[0]} is unavailable.`);
    }
  },
);
