// Parses a Go template into an AST, with the error messages of text/template/parse.

import { hasAtLeast } from '../tuples.ts';
import { goQuote } from './goFormat.ts';
import {
  type GoTemplateCommand,
  type GoTemplateOperand,
  type GoTemplatePipeline,
  type GoTemplateTree,
  isEmptyTemplate,
  type TemplateNode,
} from './goTemplateAst.ts';
import { type GoTemplateToken, type GoTemplateTokenKind, tokenizeTemplate } from './goTemplateLexer.ts';
import { unquote } from './goUnquote.ts';
import { GoInt } from './goValues.ts';

const describeToken = ({ kind, text }: GoTemplateToken): string => {
  if (kind === 'eof') return 'EOF';
  if (kind === 'error') return text;
  if (kind === 'keyword' || kind === 'nil' || kind === 'dot') return `<${text}>`;
  return [...text].length > 10 ? `${goQuote([...text].slice(0, 10).join(''))}...` : goQuote(text);
};

const operandKinds = new Set<GoTemplateTokenKind>([
  'bool',
  'charConstant',
  'dot',
  'field',
  'identifier',
  'number',
  'nil',
  'rawString',
  'string',
  'variable',
  'lparen',
]);

class Parser {
  readonly templates = new Map<string, GoTemplateTree>();
  private readonly tokens: GoTemplateToken[];
  private position = 0;
  private variables = ['$'];
  private rangeDepth = 0;
  private actionAt = -1;

  constructor(
    private readonly name: string,
    private readonly text: string,
    private readonly hasFunction: (name: string) => boolean,
  ) {
    this.tokens = tokenizeTemplate(text);
  }

  parse(): ReadonlyMap<string, GoTemplateTree> {
    const nodes: TemplateNode[] = [];
    while (this.peek().kind !== 'eof') {
      const node = this.node(true);
      if (node === 'end' || node === 'else') this.fail(`unexpected {{${node}}}`);
      else if (node) nodes.push(node);
    }
    this.add(this.name, nodes);
    return this.templates;
  }

  private add(name: string, nodes: TemplateNode[]): void {
    const template = { name, nodes, text: this.text, source: this.name };
    const known = this.templates.get(name);
    if (!known || isEmptyTemplate(known)) this.templates.set(name, template);
    else if (!isEmptyTemplate(template)) this.fail(`template: multiple definition of template ${goQuote(name)}`);
  }

  private lineOf(at: number): number {
    return this.text.slice(0, at).split('\n').length;
  }

  private fail(message: string): never {
    const token = this.tokens[Math.max(this.position - 1, 0)] ?? this.peek();
    throw new Error(`template: ${this.name}:${this.lineOf(token.at)}: ${message}`);
  }

  private unexpected(token: GoTemplateToken, context: string): never {
    if (token.kind === 'error') {
      const line = this.lineOf(this.actionAt);
      const isOlder = this.actionAt >= 0 && line !== this.lineOf(token.at);
      this.fail(
        token.text +
          (isOlder ? `${token.text.endsWith(' action') ? '' : ' in action'} started at ${this.name}:${line}` : ''),
      );
    }
    this.fail(`unexpected ${describeToken(token)} in ${context}`);
  }

  private peek(): GoTemplateToken {
    return (this.tokens[this.position] ?? this.tokens[this.tokens.length - 1]) as GoTemplateToken;
  }

  private next(): GoTemplateToken {
    const token = this.peek();
    this.position++;
    return token;
  }

  private peekNonSpace(): GoTemplateToken {
    while (this.peek().kind === 'space') this.position++;
    return this.peek();
  }

  private nextNonSpace(): GoTemplateToken {
    this.peekNonSpace();
    return this.next();
  }

  private expect(kind: GoTemplateTokenKind, context: string): GoTemplateToken {
    const token = this.nextNonSpace();
    return token.kind === kind ? token : this.unexpected(token, context);
  }

  /** Parses a text node or an action. Returns `end` or `else` when it closes the enclosing list. */
  private node(isTop: boolean): TemplateNode | 'end' | 'else' | undefined {
    const token = this.nextNonSpace();
    if (token.kind === 'text') return { kind: 'text', text: token.text, at: token.at, source: token.text };
    if (token.kind !== 'left') return this.unexpected(token, 'input');

    this.actionAt = token.at;
    const first = this.peekNonSpace();
    if (first.kind !== 'keyword') return this.actionNode(first);

    this.next();
    return this.keyword(first, isTop);
  }

  private actionNode(first: GoTemplateToken): TemplateNode {
    const scope = this.variables.length;
    const pipe = this.pipe('command', 'right');
    if (pipe.variables.length === 0) this.variables.length = scope;
    return { kind: 'action', pipe, at: first.at, source: `{{${pipe.source}}}` };
  }

  private keyword(token: GoTemplateToken, isTop: boolean): TemplateNode | 'end' | 'else' | undefined {
    switch (token.text) {
      case 'if':
      case 'with':
      case 'range':
        return this.control(token.text, token.at);
      case 'end':
        this.expect('right', 'end');
        return 'end';
      case 'else': {
        const after = this.peekNonSpace();
        if (after.kind === 'keyword' && (after.text === 'if' || after.text === 'with')) return 'else';
        this.expect('right', 'else');
        return 'else';
      }
      case 'break':
      case 'continue': {
        const close = this.nextNonSpace();
        if (close.kind !== 'right') this.unexpected(close, `{{${token.text}}}`);
        if (this.rangeDepth === 0) this.fail(`{{${token.text}}} outside {{range}}`);
        return { kind: token.text, at: token.at, source: `{{${token.text}}}` };
      }
      case 'template':
        return this.templateNode('template clause');
      case 'block':
        return this.block();
      default:
        if (!isTop) this.unexpected(token, 'command');
        this.define();
        return undefined;
    }
  }

  private control(kind: 'if' | 'with' | 'range', at: number): TemplateNode {
    const scope = this.variables.length;
    const pipe = this.pipe(kind, 'right');
    if (kind === 'range') this.rangeDepth++;

    const [then, close] = this.list();
    if (kind === 'range') this.rangeDepth--;

    const otherwise = close === 'else' ? this.otherwise(kind) : undefined;
    this.variables.length = scope;
    return { kind, pipe, then, otherwise, at, source: `{{${kind} ${pipe.source}}}` };
  }

  private otherwise(kind: 'if' | 'with' | 'range'): TemplateNode[] {
    const chained = this.peekNonSpace();
    if (chained.kind === 'keyword' && chained.text === kind) {
      this.next();
      // `else if` is an `if` nested in the `else` that shares its `end`.
      return [this.control(kind, chained.at)];
    }
    const [nodes, close] = this.list();
    if (close !== 'end') this.fail('expected end; found {{else}}');
    return nodes;
  }

  private list(): [nodes: TemplateNode[], close: 'end' | 'else'] {
    const nodes: TemplateNode[] = [];
    while (this.peekNonSpace().kind !== 'eof') {
      const node = this.node(false);
      if (node === 'end' || node === 'else') return [nodes, node];
      if (node) nodes.push(node);
    }
    this.next();
    return this.fail('unexpected EOF');
  }

  private templateName(context: string): { name: string; at: number } {
    const token = this.nextNonSpace();
    if (token.kind !== 'string' && token.kind !== 'rawString') this.unexpected(token, context);
    return { name: unquote(token.text) ?? '', at: token.at };
  }

  private templateNode(context: string): TemplateNode {
    const { name, at } = this.templateName(context);
    if (this.peekNonSpace().kind === 'right') {
      this.next();
      return { kind: 'template', name, pipe: undefined, at, source: `{{template ${goQuote(name)}}}` };
    }
    const pipe = this.pipe(context, 'right');
    return { kind: 'template', name, pipe, at, source: `{{template ${goQuote(name)} ${pipe.source}}}` };
  }

  private body(name: string): void {
    const outer = this.variables;
    this.variables = ['$'];
    const [nodes, close] = this.list();
    if (close !== 'end') this.fail('unexpected {{else}} in define clause');
    this.variables = outer;
    this.add(name, nodes);
  }

  private define(): void {
    const { name } = this.templateName('define clause');
    this.expect('right', 'define clause');
    this.body(name);
  }

  private block(): TemplateNode {
    const node = this.templateNode('block clause');
    if (node.kind === 'template') this.body(node.name);
    return node;
  }

  private declaration(context: string): { variables: string[]; isAssign: boolean } {
    const variables: string[] = [];
    for (;;) {
      const start = this.position;
      const token = this.peekNonSpace();
      if (token.kind !== 'variable') return { variables, isAssign: false };
      this.next();
      const sign = this.peekNonSpace();
      if (sign.kind === 'assign' || sign.kind === 'declare') {
        this.next();
        variables.push(token.text);
        this.variables.push(token.text);
        return { variables, isAssign: sign.kind === 'assign' };
      }
      if (sign.kind !== 'char' || sign.text !== ',') {
        this.position = start;
        return { variables, isAssign: false };
      }
      this.next();
      variables.push(token.text);
      this.variables.push(token.text);
      if (context !== 'range' || variables.length > 1) this.fail(`too many declarations in ${context}`);
      if (!['variable', 'right', 'rparen'].includes(this.peekNonSpace().kind))
        this.fail('range can only initialize variables');
    }
  }

  private pipe(context: string, end: 'right' | 'rparen'): GoTemplatePipeline {
    const { at } = this.peekNonSpace();
    const { variables, isAssign } = this.declaration(context);
    const commands: GoTemplateCommand[] = [];
    for (;;) {
      const token = this.nextNonSpace();
      if (token.kind === end) break;
      if (!operandKinds.has(token.kind)) this.unexpected(token, context);
      this.position--;
      commands.push(this.command());
    }

    if (commands.length === 0) this.fail(`missing value for ${context}`);
    commands.slice(1).forEach((command, i) => {
      const first = command.args[0];
      if (first.kind === 'constant' || first.kind === 'dot' || first.kind === 'nil')
        this.fail(`non executable command in pipeline stage ${i + 2}`);
    });

    const declared = variables.length > 0 ? `${variables.join(', ')} ${isAssign ? '=' : ':='} ` : '';
    return {
      variables,
      isAssign,
      commands,
      at,
      source: declared + commands.map((command) => command.source).join(' | '),
    };
  }

  private command(): GoTemplateCommand {
    const { at } = this.peekNonSpace();
    const args: GoTemplateOperand[] = [];
    for (;;) {
      this.peekNonSpace();
      const operand = this.operand();
      if (operand) args.push(operand);
      const token = this.next();
      if (token.kind === 'space') continue;
      if (token.kind === 'right' || token.kind === 'rparen') this.position--;
      else if (token.kind !== 'pipe') this.unexpected(token, 'operand');
      break;
    }
    if (!hasAtLeast(args, 1)) this.fail('empty command');
    return { args, at, source: args.map((arg) => arg.source).join(' ') };
  }

  private operand(): GoTemplateOperand | undefined {
    const term = this.term();
    if (!term || this.peek().kind !== 'field') return term;

    const names: string[] = [];
    // Go positions a field chain at the first field after the initial term.
    const { at } = this.peek();
    while (this.peek().kind === 'field') names.push(this.next().text.slice(1));

    const source = `${term.source}.${names.join('.')}`;
    if (term.kind === 'field' || term.kind === 'variable')
      return { ...term, names: [...term.names, ...names], at, source };

    if (term.kind === 'constant' || term.kind === 'nil' || term.kind === 'dot')
      this.fail(`unexpected . after term ${goQuote(term.source)}`);
    return { kind: 'chain', of: term, names, at, source };
  }

  private term(): GoTemplateOperand | undefined {
    const token = this.nextNonSpace();
    const { at, text: source } = token;
    switch (token.kind) {
      case 'identifier':
        if (!this.hasFunction(source)) this.fail(`function ${goQuote(source)} not defined`);
        return { at, source, kind: 'function', name: source };
      case 'dot':
      case 'nil':
        return { at, source, kind: token.kind };
      case 'variable':
        if (!this.variables.includes(source)) this.fail(`undefined variable ${goQuote(source)}`);
        return { at, source, kind: 'variable', name: source, names: [] };
      case 'field':
        return { at, source, kind: 'field', names: [source.slice(1)] };
      case 'bool':
        return { at, source, kind: 'constant', value: source === 'true' };
      case 'number':
        return { at, source, kind: 'constant', value: this.number(source) };
      case 'charConstant':
      case 'string':
      case 'rawString': {
        const value = unquote(source);
        if (value === undefined) this.fail('invalid syntax');
        return {
          at,
          source,
          kind: 'constant',
          value: token.kind === 'charConstant' ? new GoInt(value.codePointAt(0) ?? 0) : value,
        };
      }
      case 'lparen': {
        const pipe = this.pipe('parenthesized pipeline', 'rparen');
        return { at, source: `(${pipe.source})`, kind: 'pipe', pipe };
      }
      default:
        this.position--;
        return undefined;
    }
  }

  private number(text: string): number | GoInt {
    const clean = text.replaceAll('_', '');
    const digits = clean.replace(/^[+-]/, '');
    if (/^(0[xX][\da-fA-F]+|0[oO][0-7]+|0[bB][01]+|0[0-7]*|[1-9]\d*)$/.test(digits)) {
      const value = BigInt(/^0[0-7]+$/.test(digits) ? `0o${digits.slice(1)}` : digits);
      return new GoInt(clean.startsWith('-') ? -value : value);
    }
    const value = Number(clean);
    if (Number.isNaN(value)) this.fail(`illegal number syntax: ${goQuote(text)}`);
    if (!/[.eEpP]/.test(digits)) this.fail(`integer overflow: ${goQuote(text)}`);
    return value;
  }
}

/** Returns the templates in a source text by name. The top-level template is called `name`. */
export const parseTemplates = (
  name: string,
  text: string,
  hasFunction: (name: string) => boolean,
): ReadonlyMap<string, GoTemplateTree> => new Parser(name, text, hasFunction).parse();
