// Shell arithmetic: parses and evaluates expressions with 64-bit integers and variables.
import { ShellError } from './flow.ts';

/** An error in an arithmetic expression, with bash's message. */
export class ArithmeticError extends ShellError {}

/** Variable access for arithmetic expressions. */
export interface ArithmeticVariables {
  get(name: string, index?: string): string | undefined;
  set(name: string, value: string, index?: string): void;
}

const binary: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['|'],
  ['^'],
  ['&'],
  ['==', '!='],
  ['<=', '>=', '<', '>'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '%'],
  ['**'],
];
const token =
  /\s*(\*\*|<<=|>>=|<<|>>|<=|>=|==|!=|&&|\|\||\+\+|--|[-+*/%&|^]=|0[xX]\w+|\d+#[0-9a-zA-Z@_]+|\d\w*|[A-Za-z_]\w*|[-+*/%<>=!~&|^?:(),[\]])/y;

const maxDepth = 64;

function baseOfLiteral(text: string, given: string | undefined): number {
  if (given) return Number(given);
  if (/^0[xX]/.test(text)) return 16;
  return /^0\w/.test(text) ? 8 : 10;
}

class ArithmeticParser {
  private readonly tokens: string[] = [];
  /** The start offset of each token. */
  private readonly offsets: number[] = [];
  private at = 0;
  /** Inside an operand that `&&`, `||` or `?:` does not evaluate. */
  private isSkipping = false;

  constructor(
    private readonly text: string,
    private readonly names: ArithmeticVariables,
    /** How many variables were expanded to get to this text. */
    private readonly depth = 0,
  ) {
    token.lastIndex = 0;
    while (token.lastIndex < text.length) {
      const from = token.lastIndex;
      const found = token.exec(text);
      if (!found) {
        if (text.slice(from).trim() === '') break;
        throw new ArithmeticError(
          `${text.trim()}: syntax error: invalid arithmetic operator (error token is "${text.slice(from).trim()}")`,
        );
      }
      const word = found[0].trimStart();
      this.tokens.push(word);
      this.offsets.push(token.lastIndex - word.length);
    }
  }

  parseAll(): bigint {
    if (this.tokens.length === 0) return 0n;
    const value = this.comma();
    if (this.at < this.tokens.length) throw this.createError('syntax error in expression');
    return value;
  }

  private createError(what: string): ArithmeticError {
    // If an operand is missing, bash reports the operator as the error token.
    const at = what.includes('operand') && this.at >= this.tokens.length ? this.tokens.length - 1 : this.at;
    return new ArithmeticError(
      `${this.text.trimStart()}: ${what} (error token is "${this.text.slice(this.offsets[at] ?? this.text.length)}")`,
    );
  }

  private take(...wanted: string[]): string | undefined {
    const next = this.tokens[this.at];
    if (next === undefined || !wanted.includes(next)) return undefined;
    this.at += 1;
    return next;
  }

  private comma(): bigint {
    let value = this.assignment();
    while (this.take(',')) value = this.assignment();
    return value;
  }

  private assignment(): bigint {
    const start = this.at;
    const place = this.place();
    const operator = place && this.take('=', '+=', '-=', '*=', '/=', '%=', '<<=', '>>=', '&=', '^=', '|=');
    if (!place || !operator) {
      this.at = start;
      return this.choice();
    }

    const right = this.assignment();
    const value = operator === '=' ? right : this.apply(operator.slice(0, -1), this.read(place), right);
    this.write(place, String(value));
    return value;
  }

  private place(): { name: string; index?: string } | undefined {
    const name = this.tokens[this.at];
    if (!name || !/^[A-Za-z_]/.test(name)) return undefined;

    this.at += 1;
    if (!this.take('[')) return { name };

    const from = this.at;
    const value = this.comma();
    const text = this.tokens.slice(from, this.at).join('');
    if (!this.take(']')) throw this.createError('bad array subscript');

    return { name, index: /^[A-Za-z_]\w*$/.test(text) ? text : String(value) };
  }

  private write({ name, index }: { name: string; index?: string }, value: string): void {
    if (!this.isSkipping) this.names.set(name, value, index);
  }

  /** Parses an operand, and evaluates it only if it is needed. */
  private operand(isNeeded: boolean, parse: () => bigint): bigint {
    const { isSkipping } = this;
    this.isSkipping ||= !isNeeded;
    const value = parse();
    this.isSkipping = isSkipping;
    return value;
  }

  private read({ name, index }: { name: string; index?: string }): bigint {
    if (this.isSkipping) return 0n;
    const text = this.names.get(name, index);
    if (text === undefined || text.trim() === '') return 0n;
    if (this.depth >= maxDepth)
      throw new ArithmeticError(`${this.text}: expression recursion level exceeded (error token is "${name}")`);
    return /^\s*-?(?:0|[1-9]\d*)\s*$/.test(text)
      ? BigInt(text.trim())
      : new ArithmeticParser(text, this.names, this.depth + 1).parseAll();
  }

  private choice(): bigint {
    const test = this.level(0);
    if (!this.take('?')) return test;
    const yes = this.operand(test !== 0n, () => this.assignment());
    if (!this.take(':')) throw this.createError("`:' expected for conditional expression");
    const no = this.operand(test === 0n, () => this.assignment());
    return test !== 0n ? yes : no;
  }

  private level(depth: number): bigint {
    const operators = binary[depth];
    if (!operators) return this.unary();
    let left = this.level(depth + 1);
    for (let operator = this.take(...operators); operator; operator = this.take(...operators)) {
      const isNeeded = operator === '&&' ? left !== 0n : operator !== '||' || left === 0n;
      const right = this.operand(isNeeded, () => this.level(operator === '**' ? depth : depth + 1));
      left = this.apply(operator, left, right);
    }
    return left;
  }

  private unary(): bigint {
    const operator = this.take('-', '+', '!', '~', '++', '--');
    if (!operator) return this.postfix();
    if (operator.length === 2) {
      const place = this.place();
      if (!place) throw this.createError('syntax error: operand expected');
      const value = this.read(place) + (operator === '++' ? 1n : -1n);
      this.write(place, String(value));
      return value;
    }
    const value = this.unary();
    if (operator === '-') return -value;
    if (operator === '!') return BigInt(value === 0n);
    return operator === '~' ? ~value : value;
  }

  private postfix(): bigint {
    if (this.take('(')) {
      const value = this.comma();
      if (!this.take(')')) throw this.createError("missing `)'");
      return value;
    }
    const place = this.place();
    if (place) {
      const value = this.read(place);
      const operator = this.take('++', '--');
      if (operator) this.write(place, String(value + (operator === '++' ? 1n : -1n)));
      return value;
    }
    const number = this.tokens[this.at];
    if (number === undefined || !/^\d/.test(number)) throw this.createError('syntax error: operand expected');
    this.at += 1;
    return this.number(number);
  }

  private number(text: string): bigint {
    const [, given, digits = ''] =
      /^(\d+)#(.+)$/.exec(text) ?? /^()0[xX](\w+)$/.exec(text) ?? /^()0?(\w+)$/.exec(text) ?? [];
    const base = baseOfLiteral(text, given);
    return [...digits.toLowerCase()].reduce((value, char) => {
      const digit = Number.parseInt(char, 36);
      if (!(digit < base)) throw new ArithmeticError(`${text}: value too great for base (error token is "${text}")`);
      return value * BigInt(base) + BigInt(digit);
    }, 0n);
  }

  private apply(operator: string, a: bigint, b: bigint): bigint {
    if (this.isSkipping) return 0n;
    if (operator === '**' && b < 0n)
      throw new ArithmeticError(`${this.text.trim()}: exponent less than 0 (error token is "${this.tokens.at(-1)}")`);
    if ((operator === '/' || operator === '%') && b === 0n)
      throw new ArithmeticError(`${this.text.trim()}: division by 0 (error token is "${this.tokens.at(-1)}")`);
    return BigInt.asIntN(64, operations[operator]?.(a, b) ?? 0n);
  }
}

const operations: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '**': (a, b) => a ** b,
  '<<': (a, b) => a << b,
  '>>': (a, b) => a >> b,
  '&': (a, b) => a & b,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '<': (a, b) => BigInt(a < b),
  '>': (a, b) => BigInt(a > b),
  '<=': (a, b) => BigInt(a <= b),
  '>=': (a, b) => BigInt(a >= b),
  '==': (a, b) => BigInt(a === b),
  '!=': (a, b) => BigInt(a !== b),
  '&&': (a, b) => BigInt(a !== 0n && b !== 0n),
  '||': (a, b) => BigInt(a !== 0n || b !== 0n),
};

/** Evaluates an expression whose parameters have already been expanded. Throws ArithmeticError. */
export const evaluateArithmetic = (text: string, names: ArithmeticVariables): bigint =>
  new ArithmeticParser(text, names).parseAll();
