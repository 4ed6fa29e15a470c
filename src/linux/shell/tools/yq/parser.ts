// Parses a yq expression. Unlike in jq, `,`, `and` and `or` bind less tightly than `|`, and operators group to the right.
import { getOwn } from '#lib/json.ts';
import { YqError, YqLimitError } from './errors.ts';
import { tokenize, type YqToken } from './lexer.ts';
import { createScalar, createString, resolveTag, type YqNode } from './nodes.ts';

export interface YqOperation {
  type: 'operation';
  /** Without its flags. An attribute's name precedes the assignment to it, as in `style=`. */
  operator: string;
  /** The characters after `*` or `=`, such as the `+` that appends arrays in a merge. */
  flags: string;
  left: YqExpression;
  right: YqExpression;
}

export type YqExpression =
  | YqOperation
  | { type: 'self' }
  | { type: 'descendants'; includesKeys: boolean }
  | { type: 'literal'; value: YqNode }
  | { type: 'string'; parts: (string | YqExpression)[] }
  | { type: 'variable'; name: string }
  | { type: 'key'; key: YqNode; isOptional: boolean }
  | { type: 'index'; target: YqExpression; index: YqExpression | undefined; isOptional: boolean }
  | { type: 'sequence' | 'map'; body: YqExpression | undefined }
  | { type: 'call'; name: string; argument: YqExpression | undefined };

const self: YqExpression = { type: 'self' };
const attributes = ['style', 'tag', 'type', 'comments', 'anchor', 'alias', 'linecomment', 'headcomment', 'footcomment'];

/** Lowest first. */
const precedence = [', ;', ':', 'and or', '|', 'ireduce', '= |= += -= == != < <= > >= as ref', '* *= / % + - //'].map(
  (level) => level.split(' '),
);

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '"': '"', '\\': '\\' };
const closers: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

const combine = (left: YqExpression, operator: string, right: YqExpression, flags = ''): YqOperation => ({
  type: 'operation',
  operator,
  flags,
  left,
  right,
});

const createLiteral = (tag: string, text: string): YqExpression => ({
  type: 'literal',
  value: createScalar(tag, text),
});

const normalizeName = (name: string): string => name.replaceAll('_', '').toLowerCase();

/** Returns the end of the `\(...)` whose content starts at `start`, or -1. */
function findClosingParenthesis(text: string, start: number): number {
  for (let at = start, depth = 0; at < text.length; at += 1) {
    if (text[at] === '(') depth += 1;
    else if (text[at] === ')' && depth === 0) return at;
    else if (text[at] === ')') depth -= 1;
  }
  return -1;
}

function parseString(source: string): (string | YqExpression)[] {
  const decode = (text: string): string => text.replace(/\\(.)/g, (whole, char) => getOwn(escapes, char) ?? whole);
  const start = /^(?:[^\\]|\\[^(])*\\\(/.exec(source)?.[0].length;
  const end = start === undefined ? -1 : findClosingParenthesis(source, start);
  if (start === undefined || end < 0) return [decode(source)];
  const expression = parseYqExpression(decode(source.slice(start, end)));
  return [decode(source.slice(0, start - 2)), expression, ...parseString(source.slice(end + 1))];
}

function parseKey(text: string): YqExpression {
  const key = text.slice(1).replace(/\?$/, '');
  return { type: 'key', key: createString(key.replace(/^"([^"]+)"$/, '$1')), isOptional: text.endsWith('?') };
}

class YqParser {
  private at = 0;

  constructor(private readonly tokens: readonly YqToken[]) {}

  private peek(offset = 0): string {
    return this.tokens[this.at + offset]?.text ?? '';
  }

  /** yq's own parser accepts some expressions that look invalid, so an error is imitated only if it is certain. */
  private reject(): never {
    if (this.peek() === ')') throw new YqError('bad expression, got close brackets without matching opening bracket');
    throw new YqLimitError(`the syntax of this yq expression at ${this.peek() || 'its end'}`);
  }

  parseAll(): YqExpression {
    const expression = this.tokens.length === 0 ? self : this.parseOperations();
    return this.at < this.tokens.length ? this.reject() : expression;
  }

  private parseOperations(minLevel = 0): YqExpression {
    let left = this.parsePath();
    for (;;) {
      const isAttribute = attributes.includes(normalizeName(this.peek())) && /^\|?=$/.test(this.peek(1));
      const written = this.peek(isAttribute ? 1 : 0);
      const [, symbol = written, flags = ''] = /^(\*=?|\|?=)([+?cdn]*)$/.exec(written) ?? [];
      const level = precedence.findIndex((operators) => operators.includes(symbol));
      if (level < minLevel) return left;

      const operator = isAttribute ? normalizeName(this.peek()) + symbol : symbol;
      this.at += isAttribute ? 2 : 1;
      if (this.peek() === '') throw new YqError(`'${written}' expects 2 args but there is 1`);
      // The end of a slice is optional.
      const isOpenSlice = symbol === ':' && this.peek().startsWith(']');
      const right = isOpenSlice ? createLiteral('!!int', `${2 ** 31}`) : this.parseOperations(level);
      left = combine(left, operator, right, flags);
    }
  }

  /** Parses from after an opening bracket to after its closing one. */
  private parseEnclosed(opener: string): YqExpression | undefined {
    const closer = closers[opener] as string;
    const isEmpty = this.peek() === '' || this.peek().startsWith(closer);
    const body = isEmpty ? undefined : this.parseOperations();
    if (this.peek() === '') throw new YqError(`bad expression, could not find matching \`${closer}\``);
    if (!this.peek().startsWith(closer)) this.reject();
    this.at += 1;
    return body;
  }

  private parseIndex(target: YqExpression): YqExpression {
    const index = this.parseEnclosed('[');
    return { type: 'index', target, index, isOptional: this.peek(-1) === ']?' };
  }

  /** An index belongs to the last step, so in `.a.b[.i]`, `.i` is read from `.a`. */
  private parsePath(): YqExpression {
    const steps: YqExpression[] = [];
    let last = this.parseTerm();
    for (;;) {
      if (this.peek() === '[') {
        this.at += 1;
        last = this.parseIndex(last);
      } else if (this.peek() === '.[' || this.tokens[this.at]?.kind === 'key') {
        steps.push(last);
        last = this.parseTerm();
      } else return steps.reduceRight((rest, step) => combine(step, '|', rest), last);
    }
  }

  private parseTerm(): YqExpression {
    // The start of a slice is optional.
    if (this.peek() === ':' && this.peek(-1).endsWith('[')) return createLiteral('!!int', '0');
    const { kind, text } = this.tokens[this.at] ?? this.reject();
    this.at += 1;
    switch (kind) {
      case 'key':
        return parseKey(text);
      case 'variable':
        return { type: 'variable', name: text };
      case 'number':
      case 'word':
        return createLiteral(resolveTag(text.toLowerCase()), text);
      case 'string':
        return { type: 'string', parts: parseString(text.slice(1, -1)) };
      case 'environment': {
        const [name = '', argument = ''] = text.split(/[()]/);
        return { type: 'call', name, argument: createLiteral('!!str', argument) };
      }
      case 'name':
        return this.parseCall(normalizeName(text));
      default:
        return this.parseSymbol(text);
    }
  }

  private parseCall(name: string): YqExpression {
    if (this.peek() !== '(') return { type: 'call', name, argument: undefined };
    this.at += 1;
    return { type: 'call', name, argument: this.parseEnclosed('(') };
  }

  private parseSymbol(text: string): YqExpression {
    if (text === '.') return self;
    if (text === '..' || text === '...') return { type: 'descendants', includesKeys: text === '...' };
    if (text === '.[') return this.parseIndex(self);
    if (text === '(') return this.parseEnclosed(text) ?? this.reject();
    if (text === '[' || text === '{')
      return { type: text === '[' ? 'sequence' : 'map', body: this.parseEnclosed(text) };
    this.at -= 1;
    return this.reject();
  }
}

export const parseYqExpression = (text: string): YqExpression => new YqParser(tokenize(text)).parseAll();

/** Returns the operands of a chain of `,` or `;`. */
export const listOperands = (expression: YqExpression): YqExpression[] =>
  expression.type === 'operation' && [',', ';'].includes(expression.operator)
    ? [expression.left, ...listOperands(expression.right)]
    : [expression];
