// Parses a jq program.

import type { JqBindingPattern, JqDefinition, JqNode } from './ast.ts';
import { JqLexer, JqSyntaxError, type JqToken } from './lexer.ts';
import { type JqValue, parseNumberLiteral } from './values.ts';

const identity: JqNode = { type: 'identity' };
/** Binary operators from lowest to highest precedence. `|` and `,` are handled separately. */
const levels: readonly { operators: readonly string[]; side: 'left' | 'right' | 'none' }[] = [
  { operators: ['//'], side: 'right' },
  { operators: ['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='], side: 'none' },
  { operators: ['or'], side: 'left' },
  { operators: ['and'], side: 'left' },
  { operators: ['==', '!=', '<', '<=', '>', '>='], side: 'none' },
  { operators: ['+', '-'], side: 'left' },
  { operators: ['*', '/', '%'], side: 'left' },
];
const constants: Readonly<Record<string, JqValue>> = { true: true, false: false, null: null };
const signs = '-.[{(|,:;=<>+*/%?$';
const kinds: Readonly<Record<string, string>> = {
  name: 'IDENT',
  field: 'FIELD',
  variable: 'BINDING',
  format: 'FORMAT',
  number: 'LITERAL',
  string: 'QQSTRING_START',
};

/** After a field, an index, a slice or `[]`, a `?` covers only that step. After anything else, it covers the whole term. */
const makeOptional = (node: JqNode, isParenthesized: boolean): JqNode =>
  !isParenthesized && (node.type === 'index' || node.type === 'slice' || node.type === 'each') && !node.isOptional
    ? { ...node, isOptional: true }
    : { type: 'try', body: node, otherwise: undefined };

class Parser {
  private at = 0;

  constructor(private readonly tokens: readonly JqToken[]) {}

  private get next(): JqToken {
    return this.tokens[this.at] as JqToken;
  }

  /** Consumes the next token. */
  private advance(): JqToken {
    const token = this.next;
    this.at += 1;
    return token;
  }

  private isAt(kind: JqToken['kind']): boolean {
    return this.next.kind === kind;
  }

  private isNext(...texts: string[]): boolean {
    return (this.next.kind === 'operator' || this.next.kind === 'keyword') && texts.includes(this.next.text);
  }

  private accept(...texts: string[]): boolean {
    if (!this.isNext(...texts)) return false;
    this.at += 1;
    return true;
  }

  /** `others` are additional tokens to list as expected in the error message. */
  private expect(text: string, ...others: string[]): void {
    if (!this.accept(text))
      this.fail([...others, text].map((one) => (/^[a-z]/.test(one) ? one : `'${one}'`)).join(' or '));
  }

  /** Expects a closing token after an expression. The error also lists `|` and `,`, which could continue it. */
  private closes(text: string, ...others: string[]): void {
    if (/^[a-z]/.test(text)) {
      if (!this.accept(text)) this.fail(`${text} or '|' or ','`);
    } else this.expect(text, '|', ',', ...others);
  }

  private fail(expected?: string): never {
    const { kind, text, at, end } = this.next;
    const isEnd = kind === 'end';

    // Multi-character tokens are printed without quotes.
    const sign = text.length > 1 ? text : signs.includes(text) ? `'${text}'` : 'INVALID_CHARACTER';
    const shown = isEnd ? text : (kinds[kind] ?? sign);

    // An error at the end of input points to the last token. For a string, it points only to the quote.
    const last = this.tokens[this.at - 1];
    const from = !isEnd ? at : last?.kind === 'string' ? last.end - 1 : (last?.at ?? 0);
    const to = isEnd ? (last?.end ?? 1) : kind === 'string' ? at + 1 : end;
    throw new JqSyntaxError(`syntax error, unexpected ${shown}${expected ? `, expecting ${expected}` : ''}`, from, to);
  }

  parseAll(): JqNode {
    if (this.isAt('end')) throw new JqSyntaxError('Top-level program not given (try ".")', -1, -1);
    const body = this.pipe();
    if (!this.isAt('end')) this.fail('end of file');
    return body;
  }

  /** Parses a sequence of definitions without a main expression, as in a library. */
  definitions(): JqDefinition[] {
    const out: JqDefinition[] = [];
    while (this.accept('def')) out.push(this.definition());
    if (this.next.kind !== 'end') this.fail('end of file');
    return out;
  }

  private pipe(): JqNode {
    if (this.accept('def')) return { type: 'define', definition: this.definition(), body: this.pipe() };
    const left = this.comma();
    return this.accept('|') ? { type: 'pipe', left, right: this.pipe() } : left;
  }

  private binding(source: JqNode): JqNode {
    const patterns = [this.pattern()];
    while (this.accept('?//')) patterns.push(this.pattern());
    this.expect('|');
    return { type: 'bind', source, patterns, body: this.pipe() };
  }

  private definition(): JqDefinition {
    const name = this.word();
    const parameters: string[] = [];
    if (this.accept('(')) {
      do parameters.push(this.next.kind === 'variable' ? `$${this.tokens[this.at++]?.text}` : this.word());
      while (this.accept(';'));
      this.expect(')');
    }
    if (!this.accept(':')) this.fail(parameters.length === 0 ? "':' or '('" : "':'");
    const body = this.pipe();
    this.closes(';');
    return { name, parameters, body };
  }

  private word(): string {
    if (this.next.kind !== 'name' && this.next.kind !== 'keyword') this.fail('IDENT');
    return this.advance().text;
  }

  private comma(): JqNode {
    let left = this.level(0);
    while (this.accept(',')) left = { type: 'comma', left, right: this.level(0) };
    return left;
  }

  private level(depth: number): JqNode {
    const level = levels[depth];
    if (!level) return this.signed();
    let left = this.level(depth + 1);
    while (this.isNext(...level.operators)) {
      const operator = this.advance().text;
      const right = level.side === 'right' ? this.level(depth) : this.level(depth + 1);
      left = createBinaryNode(operator, left, right);
      if (level.side === 'none' && this.isNext(...level.operators)) this.fail();
    }
    return left;
  }

  private signed(): JqNode {
    return this.accept('-') ? { type: 'negative', of: this.signed() } : this.postfix();
  }

  /**
   * `term as $x | ...` binds tighter than a comma: `1, 2 as $x | $x`. `binds` is false in `reduce` and `foreach`, which
   * consume the `as` themselves.
   */
  private postfix(binds = true): JqNode {
    const isParenthesized = this.isNext('(');
    const term = this.term();
    let node = term;
    for (;;) {
      if (this.next.kind === 'field')
        node = { type: 'index', of: node, by: { type: 'literal', value: this.advance().text } };
      else if (this.isNext('.') && this.tokens[this.at + 1]?.kind === 'string') {
        this.at += 1;
        node = { type: 'index', of: node, by: this.string(undefined) };
      } else if (this.isNext('.') && this.tokens[this.at + 1]?.text === '[') this.at += 1;
      else if (this.accept('?')) node = makeOptional(node, isParenthesized && node === term);
      else if (this.accept('[')) node = this.brackets(node);
      else if (binds && this.isNext('as')) {
        this.at += 1;
        return this.binding(node);
      } else return node;
    }
  }

  private brackets(of: JqNode): JqNode {
    if (this.accept(']')) return { type: 'each', of };
    if (this.accept(':')) {
      const to = this.pipe();
      this.closes(']');
      return { type: 'slice', of, from: undefined, to };
    }
    const by = this.pipe();
    if (this.accept(':')) {
      const to = this.isNext(']') ? undefined : this.pipe();
      this.closes(']');
      return { type: 'slice', of, from: by, to };
    }
    this.closes(']', ':');
    return { type: 'index', of, by };
  }

  private string(format: string | undefined): JqNode {
    const { parts = [] } = this.advance();
    if (parts.length === 1 && typeof parts[0] === 'string') return { type: 'literal', value: parts[0] };
    return {
      type: 'text',
      format,
      parts: parts.map((part) => (typeof part === 'string' ? part : new Parser(part).parseAll())),
    };
  }

  private term(): JqNode {
    const { kind, text, at } = this.next;
    if (kind === 'string') return this.string(undefined);
    this.at += 1;
    switch (kind) {
      case 'number':
        return { type: 'literal', value: parseNumberLiteral(text) };
      case 'field':
        return { type: 'index', of: identity, by: { type: 'literal', value: text } };
      case 'variable':
        return { type: 'variable', name: text, at };
      case 'format':
        return this.next.kind === 'string' ? this.string(text) : { type: 'format', name: text };
      case 'name':
        if (Object.hasOwn(constants, text)) return { type: 'literal', value: constants[text] as JqValue };
        return text === 'break' && this.isAt('variable')
          ? { type: 'break', name: this.advance().text }
          : { type: 'call', name: text, args: this.args(), at };
      case 'keyword':
      case 'operator': {
        const node = this.special(text);
        if (node) return node;
      }
    }
    this.at -= 1;
    // At the first token, an empty program would also be valid.
    return this.fail(this.at === 0 ? 'end of file' : undefined);
  }

  private args(): JqNode[] {
    const out: JqNode[] = [];
    if (!this.accept('(')) return out;
    do out.push(this.pipe());
    while (this.accept(';'));
    this.expect(')', ';');
    return out;
  }

  private special(text: string): JqNode | undefined {
    switch (text) {
      case '.':
        if (this.next.kind === 'string') return { type: 'index', of: identity, by: this.string(undefined) };
        return identity;
      case '..':
        return { type: 'recurse' };
      case '(': {
        const body = this.pipe();
        this.closes(')');
        return body;
      }
      case '[': {
        const body = this.isNext(']') ? undefined : this.pipe();
        this.closes(']');
        return { type: 'array', body };
      }
      case '{':
        return this.object();
      case 'if':
        return this.condition();
      case 'try': {
        const body = this.postfixWithoutTry();
        return { type: 'try', body, otherwise: this.accept('catch') ? this.postfixWithoutTry() : undefined };
      }
      case 'reduce':
      case 'foreach':
        return this.loop(text);
      case 'label': {
        if (!this.isAt('variable')) this.fail('BINDING');
        const name = this.advance().text;
        this.expect('|');
        return { type: 'label', name, body: this.pipe() };
      }
      case 'def':
        return { type: 'define', definition: this.definition(), body: this.pipe() };
      default:
        return undefined;
    }
  }

  private postfixWithoutTry(): JqNode {
    return this.accept('-') ? { type: 'negative', of: this.postfix() } : this.postfix();
  }

  private condition(): JqNode {
    const test = this.pipe();
    this.closes('then');
    const yes = this.pipe();
    if (this.accept('elif')) return { type: 'if', test, yes, no: this.condition() };
    const no = this.accept('else') ? this.pipe() : undefined;
    this.closes('end');
    return { type: 'if', test, yes, no };
  }

  private loop(type: 'reduce' | 'foreach'): JqNode {
    const source = this.postfix(false);
    if (!this.accept('as')) this.fail();

    const pattern = this.pattern();
    this.expect('(');

    const first = this.pipe();
    this.closes(';');

    const step = this.pipe();
    const shown = type === 'foreach' && this.accept(';') ? this.pipe() : undefined;
    this.expect(')');
    return type === 'reduce' ? { type, source, pattern, first, step } : { type, source, pattern, first, step, shown };
  }

  private pattern(): JqBindingPattern {
    if (this.isAt('variable')) return { type: 'name', name: this.advance().text };
    if (this.accept('[')) {
      const items = [this.pattern()];
      while (this.accept(',')) items.push(this.pattern());
      this.expect(']');
      return { type: 'list', items };
    }
    if (!this.accept('{')) this.fail("BINDING or '[' or '{'");
    const members: { key: JqNode; variable?: string; of?: JqBindingPattern }[] = [];
    do {
      const variable = this.isAt('variable') ? this.next.text : undefined;
      const key = this.key();
      members.push({
        key,
        ...(variable === undefined ? {} : { variable }),
        ...(this.accept(':') ? { of: this.pattern() } : {}),
      });
    } while (this.accept(','));
    this.expect('}');
    return { type: 'object', members };
  }

  /** Parses an object key: an identifier, a string or a parenthesized expression. */
  private key(): JqNode {
    const { kind, text } = this.next;
    if (kind === 'string') return this.string(undefined);
    if (kind === 'format') {
      this.at += 1;
      return this.string(text);
    }

    if (kind === 'name' || kind === 'keyword' || kind === 'variable' || kind === 'number') {
      this.at += 1;
      return { type: 'literal', value: text };
    }

    if (!this.accept('(')) this.fail();
    const key = this.pipe();
    this.closes(')');
    return key;
  }

  private object(): JqNode {
    const members: { key: JqNode; value: JqNode }[] = [];
    while (!this.accept('}')) {
      const { kind, text, at } = this.next;
      const key = this.key();
      if (this.accept(':')) members.push({ key, value: this.objectValue() });
      else if (kind === 'variable') members.push({ key, value: { type: 'variable', name: text, at } });
      else members.push({ key, value: { type: 'index', of: identity, by: key } });
      if (!this.accept(',') && !this.isNext('}')) this.fail("'}'");
    }
    return { type: 'object', members };
  }

  /** An object value may contain `|` but not a comma. */
  private objectValue(): JqNode {
    const left = this.level(0);
    return this.accept('|') ? { type: 'pipe', left, right: this.objectValue() } : left;
  }
}

function createBinaryNode(operator: string, left: JqNode, right: JqNode): JqNode {
  if (operator === 'and' || operator === 'or' || operator === '//') return { type: 'logical', operator, left, right };
  return operator.endsWith('=') && !['==', '!=', '<=', '>='].includes(operator)
    ? { type: 'update', operator: operator.slice(0, -1), left, right }
    : { type: 'operator', operator, left, right };
}

/** Throws JqSyntaxError. */
export const parseJqProgram = (text: string): JqNode => new Parser(new JqLexer(text).tokens()).parseAll();
export const parseJqDefinitions = (text: string): JqDefinition[] =>
  new Parser(new JqLexer(text).tokens()).definitions();
