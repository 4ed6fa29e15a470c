// Recursive descent parser for awk expressions, from lowest to highest precedence.

import type { AwkExpression, AwkLvalue } from './ast.ts';
import { AwkError, type AwkToken, compileAwkRegex, tokenizeAwk } from './lexer.ts';

const assignmentOperators = new Set(['=', '+=', '-=', '*=', '/=', '%=', '^=', '**=']);
const comparisonOperators = new Set(['<', '<=', '==', '!=', '>', '>=']);
/** Whether the token can start an operand, which implies concatenation. */
const startsOperand = ({ kind, text }: AwkToken): boolean =>
  ['number', 'string', 'pattern', 'name', 'call', 'builtin'].includes(kind) ||
  (kind === 'operator' && ['$', '!', '(', '-', '+', '++', '--'].includes(text));

export class AwkExpressionParser {
  protected place = 0;
  private readonly tokens: readonly AwkToken[];
  /** False while parsing the arguments of `print a > file`, where `>` is a redirection. */
  private isGreaterFree = true;
  /** The number of open parentheses. */
  private parentheses = 0;
  protected readonly called: { name: string; line: number }[] = [];

  constructor(text: string) {
    this.tokens = tokenizeAwk(text);
  }

  protected get next(): AwkToken {
    return this.tokens[this.place] as AwkToken;
  }

  protected advance(): AwkToken {
    const token = this.next;
    this.place += 1;
    return token;
  }

  protected isNext(text: string): boolean {
    return this.next.text === text && (this.next.kind === 'operator' || this.next.kind === 'keyword');
  }

  protected accept(text: string): boolean {
    if (!this.isNext(text)) return false;
    this.place += 1;
    return true;
  }

  protected expect(text: string): void {
    if (!this.accept(text)) this.fail();
  }

  protected fail(text = this.next.text): never {
    const { kind, line } = this.next;
    if (kind === 'end')
      throw new AwkError(
        this.parentheses > 0
          ? `line ${line}: missing ) near end of line`
          : `line ${line + 1}: missing } near end of file`,
      );
    if (text === ')') throw new AwkError(`line ${line}: extra ')'`);
    throw new AwkError(`line ${line}: syntax error at or near ${kind === 'newline' ? 'end of line' : text}`);
  }

  private skipLines(): void {
    while (this.next.kind === 'newline') this.advance();
  }

  protected list(end: string): AwkExpression[] {
    const out: AwkExpression[] = [];
    const before = this.isGreaterFree;
    this.isGreaterFree = true;
    this.parentheses += 1;
    this.skipLines();
    while (!this.accept(end)) {
      out.push(this.expression());
      this.skipLines();
      if (!this.isNext(end)) this.expect(',');
      this.skipLines();
    }

    this.isGreaterFree = before;
    this.parentheses -= 1;
    return out;
  }

  protected withoutGreater<T>(run: () => T): T {
    const before = this.isGreaterFree;
    this.isGreaterFree = false;
    try {
      return run();
    } finally {
      this.isGreaterFree = before;
    }
  }

  /** Parses the arguments of `print`: a list that may be parenthesized as a whole. */
  protected printed(): AwkExpression[] {
    const ends = (): boolean =>
      ['newline', 'end'].includes(this.next.kind) || [';', '}', '>', '>>', '|'].some((text) => this.isNext(text));
    if (ends()) return [];
    const back = this.place;
    if (this.accept('(')) {
      const args = this.list(')');
      if (ends()) return args;
      this.place = back;
    }
    return this.withoutGreater(() => {
      const args = [this.expression()];
      while (this.accept(',')) {
        this.skipLines();
        args.push(this.expression());
      }
      return args;
    });
  }

  protected expression(): AwkExpression {
    const left = this.ternary();
    const operator = this.next.text;
    if (this.next.kind !== 'operator' || !assignmentOperators.has(operator)) return left;

    const target = this.targetIn(left);
    this.advance();
    this.skipLines();

    const assign = (to: AwkLvalue): AwkExpression => ({
      type: 'assign',
      operator: operator.slice(0, -1),
      target: to,
      value: this.expression(),
    });

    // In `1 == x = 2` and `!x = y`, the assignment target is the last operand.
    if (target) return assign(target);
    if (left.type === 'binary' || left.type === 'logical') {
      const inner = this.targetIn(left.right);
      if (inner) return { ...left, right: assign(inner) };
    }

    if (left.type === 'unary') {
      const inner = this.targetIn(left.of);
      if (inner) return { ...left, of: assign(inner) };
    }

    return this.fail(operator);
  }

  private targetIn(expression: AwkExpression): AwkLvalue | undefined {
    return expression.type === 'variable' || expression.type === 'field' || expression.type === 'element'
      ? expression
      : undefined;
  }

  private ternary(): AwkExpression {
    const test = this.or();
    if (!this.accept('?')) return test;

    this.skipLines();
    const yes = this.expression();
    this.skipLines();
    this.expect(':');
    this.skipLines();
    return { type: 'choice', test, yes, no: this.expression() };
  }

  private or(): AwkExpression {
    let left = this.and();
    while (this.accept('||')) {
      this.skipLines();
      left = { type: 'logical', operator: '||', left, right: this.and() };
    }
    return left;
  }

  private and(): AwkExpression {
    let left = this.membership();
    while (this.accept('&&')) {
      this.skipLines();
      left = { type: 'logical', operator: '&&', left, right: this.membership() };
    }
    return left;
  }

  private membership(): AwkExpression {
    let left = this.matching();
    while (this.accept('in')) left = { type: 'in', keys: [left], name: this.advance().text };
    return left;
  }

  private matching(): AwkExpression {
    let left = this.comparison();
    for (let operator = this.next.text; this.accept('~') || this.accept('!~'); operator = this.next.text) {
      const right = this.comparison();
      if (right.type === 'string') compileAwkRegex(right.value, `line ${this.next.line}`);
      left = { type: 'binary', operator, left, right };
    }
    return left;
  }

  private comparison(): AwkExpression {
    const left = this.concatenation();
    const operator = this.next.text;
    if (
      this.next.kind !== 'operator' ||
      !comparisonOperators.has(operator) ||
      (operator === '>' && !this.isGreaterFree)
    )
      return left;
    this.advance();
    return { type: 'binary', operator, left, right: this.concatenation() };
  }

  protected concatenation(): AwkExpression {
    let left = this.sum();
    for (;;) {
      if (this.isNext('|') && this.tokens[this.place + 1]?.text === 'getline') {
        this.place += 2;
        left = { type: 'getline', from: 'command', source: left, target: this.lineTarget() };
      } else if (startsOperand(this.next) && !this.isNext('+') && !this.isNext('-'))
        left = { type: 'binary', operator: ' ', left, right: this.sum() };
      else return left;
    }
  }

  private sum(): AwkExpression {
    let left = this.product();
    for (let operator = this.next.text; this.accept('+') || this.accept('-'); operator = this.next.text)
      left = { type: 'binary', operator, left, right: this.product() };
    return left;
  }

  private product(): AwkExpression {
    let left = this.signed();
    for (
      let operator = this.next.text;
      this.accept('*') || this.accept('/') || this.accept('%');
      operator = this.next.text
    )
      left = { type: 'binary', operator, left, right: this.signed() };
    return left;
  }

  private signed(): AwkExpression {
    const operator = this.next.text;
    if (this.accept('!') || this.accept('-') || this.accept('+')) return { type: 'unary', operator, of: this.signed() };
    return this.power();
  }

  private power(): AwkExpression {
    const left = this.stepped();
    return this.accept('^') || this.accept('**') ? { type: 'binary', operator: '^', left, right: this.signed() } : left;
  }

  private stepped(): AwkExpression {
    const operator = this.next.text;
    if (this.accept('++') || this.accept('--')) {
      const target = this.targetIn(this.primary());
      return target ? { type: 'step', by: operator === '++' ? 1 : -1, isBefore: true, target } : this.fail(operator);
    }
    const value = this.primary();
    const target = this.targetIn(value);
    const after = this.next.text;
    if (target && (this.accept('++') || this.accept('--')))
      return { type: 'step', by: after === '++' ? 1 : -1, isBefore: false, target };
    return value;
  }

  private lineTarget(): AwkLvalue | undefined {
    return this.next.kind === 'name' || this.isNext('$') ? this.targetIn(this.primary()) : undefined;
  }

  private primary(): AwkExpression {
    const { kind, text, line } = this.advance();
    if (kind === 'number') return { type: 'number', value: Number(text) };
    if (kind === 'string') return { type: 'string', value: text };
    if (kind === 'pattern') return { type: 'pattern', source: text };
    if (kind === 'builtin')
      return {
        type: 'builtin',
        name: text,
        args: this.accept('(') ? this.list(')') : text === 'length' ? [] : this.fail(),
      };

    if (kind === 'name')
      return this.accept('[')
        ? { type: 'element', name: text, keys: this.list(']') }
        : { type: 'variable', name: text };

    if (kind === 'call') {
      this.called.push({ name: text, line });
      this.expect('(');
      return { type: 'call', name: text, args: this.list(')'), line };
    }

    if (kind === 'operator' && text === '$')
      return {
        type: 'field',
        of: this.isNext('++') || this.isNext('--') ? this.stepped() : this.isNext('-') ? this.signed() : this.primary(),
      };

    if (kind === 'keyword' && text === 'getline') {
      const target = this.lineTarget();
      return this.accept('<')
        ? { type: 'getline', from: 'file', source: this.primary(), target }
        : { type: 'getline', from: 'main', target };
    }

    if (kind === 'operator' && text === '(') return this.grouped();
    this.place -= 1;
    return this.fail();
  }

  /** Parses `(value)` or the keys of `(a, b) in array`. */
  private grouped(): AwkExpression {
    const [first, ...others] = this.list(')');
    if (!first) return this.fail();
    if (others.length === 0) return { type: 'grouped', of: first };
    this.expect('in');
    return { type: 'in', keys: [first, ...others], name: this.advance().text };
  }
}
