// Parses Python expressions. The statement parser builds on it.
import { getOwn } from '#lib/json.ts';
import type { PyComprehensionClause, PyEntry, PyExpression, PyFormatField, PyParameter } from './ast.ts';
import { PythonSyntaxError, type PythonToken, tokenizePython, unescapeFStringText } from './lexer.ts';

const precedenceLevels: readonly (readonly string[])[] = [
  ['|'],
  ['^'],
  ['&'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '//', '%'],
];
const comparisons = ['==', '!=', '<', '>', '<=', '>=', 'in', 'not', 'is'];

const keywords =
  'and as assert break class continue def del elif else except finally for from global if import in is nonlocal or pass raise return try while with'.split(
    ' ',
  );
const none: PyExpression = { t: 'constant', value: null };

const brackets = {
  '(': { end: ')', literal: 'tuple', comprehension: 'generator' },
  '[': { end: ']', literal: 'list', comprehension: 'list' },
  '{': { end: '}', literal: 'set', comprehension: 'set' },
} as const;
const isBracket = (text: string): text is keyof typeof brackets => Object.hasOwn(brackets, text);

type StringToken = Extract<PythonToken, { type: 'string' }>;

export class ExpressionParser {
  protected at = 0;
  /** Whether the function being parsed contains `yield`. */
  protected hasYield = false;

  constructor(protected readonly tokens: readonly PythonToken[]) {}

  protected get token(): PythonToken {
    return this.tokens[this.at] as PythonToken;
  }

  protected is(...texts: readonly string[]): boolean {
    return (this.token.type === 'name' || this.token.type === 'op') && texts.includes(this.token.text);
  }

  protected ends(...types: readonly PythonToken['type'][]): boolean {
    return types.includes(this.token.type);
  }

  protected take(...texts: readonly string[]): boolean {
    if (!this.is(...texts)) return false;
    this.at++;
    return true;
  }

  protected syntaxError(message = 'invalid syntax'): PythonSyntaxError {
    return new PythonSyntaxError(message, this.token.line);
  }

  protected need(text: string): void {
    if (!this.take(text)) throw this.syntaxError(text === ':' ? "expected ':'" : undefined);
  }

  protected name(): string {
    const { token } = this;
    if (token.type !== 'name') throw this.syntaxError();
    this.at++;
    return token.text;
  }

  protected parameters(end: string): PyParameter[] {
    const all: PyParameter[] = [];
    while (!this.is(end)) {
      const collects = this.take('*') ? '*' : this.take('**') ? '**' : undefined;
      // A bare `*` only marks the following parameters as keyword-only.
      const name = collects && this.is(',') ? '' : this.name();
      if (end === ')' && this.take(':')) this.expression();
      all.push({
        name,
        ...(collects ? { collects } : {}),
        ...(this.take('=') ? { fallback: this.expression() } : {}),
      });
      if (!this.take(',')) break;
    }
    return all;
  }

  protected targets(): PyExpression {
    const items: PyExpression[] = [];
    do items.push(this.take('*') ? { t: 'starred', value: this.postfix() } : this.postfix());
    while (this.take(','));
    return items.length === 1 && items[0] ? items[0] : { t: 'tuple', items };
  }

  protected tuple(): PyExpression {
    const items = [this.expression()];
    let isTuple = false;
    while (this.take(',')) {
      isTuple = true;
      if (this.ends('newline', 'end') || this.is('=', ')', ']', ':', ';')) break;
      items.push(this.expression());
    }
    return isTuple ? { t: 'tuple', items } : (items[0] as PyExpression);
  }

  expression(): PyExpression {
    if (this.take('lambda')) {
      const parameters = this.parameters(':');
      this.need(':');
      const body = [{ t: 'return' as const, line: this.token.line, value: this.expression() }];
      return { t: 'lambda', definition: { name: '<lambda>', parameters, body, isGenerator: false } };
    }

    if (this.take('*')) return { t: 'starred', value: this.binary(0) };
    if (this.take('yield')) {
      if (this.is('from')) throw new PythonSyntaxError('yield from', this.token.line, true);
      this.hasYield = true;
      return { t: 'yield', value: this.ends('newline') ? none : this.tuple() };
    }

    const yes = this.logical('or');
    if (yes.t === 'name' && this.take(':=')) return { t: 'named', name: yes.name, value: this.expression() };
    if (!this.take('if')) return yes;

    const test = this.logical('or');
    this.need('else');
    return { t: 'conditional', test, yes, no: this.expression() };
  }

  private logical(operator: 'or' | 'and'): PyExpression {
    const next = (): PyExpression => (operator === 'or' ? this.logical('and') : this.negated());
    let left = next();
    while (this.take(operator)) left = { t: operator, operator, left, right: next() };
    return left;
  }

  private negated(): PyExpression {
    return this.take('not') ? { t: 'unary', operator: 'not', value: this.negated() } : this.comparison();
  }

  private comparison(): PyExpression {
    let left = this.binary(0);
    let whole: PyExpression | undefined;
    while (this.is(...comparisons)) {
      let operator = (this.token as { text: string }).text;
      this.at++;
      if (operator === 'not') {
        this.need('in');
        operator = 'not in';
      } else if (operator === 'is' && this.take('not')) operator = 'is not';
      const right = this.binary(0);
      const one: PyExpression = { t: 'binary', operator, left, right };
      whole = whole ? { t: 'and', operator: 'and', left: whole, right: one } : one;
      left = right;
    }
    return whole ?? left;
  }

  private binary(level: number): PyExpression {
    const operators = precedenceLevels[level];
    if (!operators) return this.signed();
    let left = this.binary(level + 1);
    while (this.is(...operators)) {
      const operator = (this.token as { text: string }).text;
      this.at++;
      left = { t: 'binary', operator, left, right: this.binary(level + 1) };
    }
    return left;
  }

  private signed(): PyExpression {
    for (const operator of ['-', '+', '~'])
      if (this.take(operator)) return { t: 'unary', operator, value: this.signed() };
    const left = this.postfix();
    return this.take('**') ? { t: 'binary', operator: '**', left, right: this.signed() } : left;
  }

  private postfix(): PyExpression {
    let of = this.atom();
    for (;;) {
      if (this.take('.')) of = { t: 'attribute', of, name: this.name() };
      else if (this.take('(')) of = this.call(of);
      else if (this.take('[')) of = this.subscript(of);
      else return of;
    }
  }

  private subscript(of: PyExpression): PyExpression {
    const bounds: PyExpression[] = [];
    do bounds.push(this.is(':', ']') ? none : this.tuple());
    while (this.take(':'));
    this.need(']');
    return bounds.length > 1 ? { t: 'slice', of, bounds } : { t: 'index', of, at: bounds[0] ?? none };
  }

  private call(of: PyExpression): PyExpression {
    const args: PyExpression[] = [];
    const named: PyEntry<string>[] = [];
    while (!this.is(')')) {
      const isUnpacked = this.take('**');
      const value = this.expression();
      if (isUnpacked) named.push({ key: undefined, value });
      else if (value.t === 'name' && this.take('=')) named.push({ key: value.name, value: this.expression() });
      else args.push(this.is('for') ? this.comprehension('generator', value) : value);
      if (!this.take(',')) break;
    }
    this.need(')');
    return { t: 'call', of, args, named };
  }

  private comprehension(result: 'list' | 'set' | 'dict' | 'generator', value: PyExpression): PyExpression {
    const clauses: PyComprehensionClause[] = [];
    while (this.take('for')) {
      const target = this.targets();
      this.need('in');
      const iterable = this.logical('or');
      const tests: PyExpression[] = [];
      while (this.take('if')) tests.push(this.logical('or'));
      clauses.push({ target, iterable, tests });
    }
    return { t: 'comprehension', result, value, clauses };
  }

  private atom(): PyExpression {
    const { token } = this;
    if (this.is(...keywords)) throw this.syntaxError();

    this.at++;
    if (token.type === 'number') return { t: 'constant', value: token.value };
    if (token.type === 'string') return this.strings(token);
    if (token.type === 'name') {
      const words: Readonly<Record<string, boolean | null>> = { True: true, False: false, None: null };
      const value = getOwn(words, token.text);
      return value === undefined ? { t: 'name', name: token.text } : { t: 'constant', value };
    }

    if (token.type === 'op' && token.text === '...') return none;
    if (token.type === 'op' && isBracket(token.text)) {
      const enclosed = this.enclosed(token.text);
      this.need(brackets[token.text].end);
      return enclosed;
    }

    this.at--;
    throw this.syntaxError();
  }

  /** Adjacent string literals are concatenated. */
  private strings(first: StringToken): PyExpression {
    const all = [first];
    for (; this.token.type === 'string'; this.at++) all.push(this.token);
    if (all.some(({ isFormat }) => isFormat))
      return {
        t: 'format',
        parts: all.flatMap((each) => (each.isFormat ? parseFormat(each.value, each) : each.value)),
      };
    return { t: 'constant', value: all.map(({ value }) => value).join(''), isBytes: first.isBytes };
  }

  private enclosed(open: keyof typeof brackets): PyExpression {
    const { end, literal, comprehension } = brackets[open];
    const items: PyExpression[] = [];
    const entries: PyEntry<PyExpression>[] = [];
    while (!this.is(end)) {
      const isUnpacked = open === '{' && this.take('**');
      const value = this.expression();
      if (isUnpacked) entries.push({ key: undefined, value });
      else if (open === '{' && this.take(':')) {
        const entry = { key: value, value: this.expression() };
        if (this.is('for')) return this.comprehension('dict', { t: 'tuple', items: [value, entry.value] });
        entries.push(entry);
      } else if (this.is('for')) return this.comprehension(comprehension, value);
      else if (open === '(' && items.length === 0 && !this.is(',')) return value;
      else items.push(value);
      if (!this.take(',')) break;
    }
    return open === '{' && items.length === 0 ? { t: 'dict', entries } : { t: literal, items };
  }
}

/** Returns the offset of the first of `stops` outside strings and brackets, or the length of the text. */
function findFieldEnd(text: string, from: number, stops: string): number {
  let depth = 0;
  for (const { 0: part, index } of text.slice(from).matchAll(/'[^']*'|"[^"]*"|!=|[\s\S]/g)) {
    if (depth === 0 && part.length === 1 && stops.includes(part)) return from + index;
    if (/^[([{]$/.test(part)) depth++;
    if (/^[)\]}]$/.test(part)) depth--;
  }
  return text.length;
}

/** Splits an f-string into literal text and replacement fields such as `{name!r:>10}`. */
function parseFormat(text: string, token: StringToken): (string | PyFormatField)[] {
  const parts: (string | PyFormatField)[] = [];
  for (let at = 0; at < text.length;) {
    const literal = /^(?:\{\{|\}\}|[^{}])+/.exec(text.slice(at))?.[0];
    if (literal) {
      const plain = literal.replace(/([{}])\1/g, '$1');
      parts.push(token.isRaw ? plain : unescapeFStringText(plain));
      at += literal.length;
      continue;
    }
    const codeEnd = findFieldEnd(text, at + 1, '!:}');
    const [tail, conversion, spec] = /^(?:!([rsa]))?(?::((?:[^{}]|\{[^{}]*\})*))?\}/.exec(text.slice(codeEnd)) ?? [];
    if (text[at] === '}' || tail === undefined) throw new PythonSyntaxError("f-string: expecting '}'", token.line);
    const code = text.slice(at + 1, codeEnd);
    const isLabeled = /=\s*$/.test(code);
    if (isLabeled) parts.push(code);
    parts.push({
      value: new ExpressionParser(tokenizePython(`(${code.replace(/=\s*$/, '')})`)).expression(),
      conversion: conversion ?? (isLabeled && spec === undefined ? 'r' : undefined),
      spec: parseFormat(spec ?? '', token),
    });
    at = codeEnd + tail.length;
  }
  return parts;
}
