// Parses kubectl's JSONPath into nodes, with the error messages of k8s.io/client-go/util/jsonpath.
import { unquote } from '#lib/go/goUnquote.ts';

export interface JsonPathSlice {
  start: number | undefined;
  end: number | undefined;
  step: number | undefined;
  /** True for a single index such as `[3]`, where the end is derived from the start. */
  isIndex: boolean;
}

export type JsonPathNode =
  | { kind: 'text'; text: string }
  | { kind: 'number'; value: number; isFloat: boolean }
  | { kind: 'bool'; value: boolean }
  | { kind: 'identifier'; name: string }
  | { kind: 'field'; name: string }
  | { kind: 'wildcard' }
  | { kind: 'recursive' }
  | { kind: 'slice'; slice: JsonPathSlice }
  | { kind: 'union'; lists: JsonPathNode[][] }
  | { kind: 'filter'; left: JsonPathNode[]; operator: string; right: JsonPathNode[] }
  | { kind: 'list'; nodes: JsonPathNode[] };

const isAlphaNumeric = (char: string): boolean => /[\p{L}\p{Nd}_]/u.test(char);
const endsField = (char: string | undefined): boolean => char === undefined || /[\s.,[\]$@{}]/.test(char);

class Parser {
  private at = 0;

  constructor(private readonly input: string) {}

  /** Parses literal text and actions in braces. */
  template(): JsonPathNode[] {
    const nodes: JsonPathNode[] = [];
    while (this.at < this.input.length) {
      const open = this.input.indexOf('{', this.at);
      const end = open < 0 ? this.input.length : open;
      if (end > this.at) nodes.push({ kind: 'text', text: this.input.slice(this.at, end) });
      this.at = end + 1;
      if (open >= 0) nodes.push({ kind: 'list', nodes: this.action() });
    }
    return nodes;
  }

  private action(): JsonPathNode[] {
    const nodes: JsonPathNode[] = [];
    for (;;) {
      const char = this.input[this.at];
      if (char === undefined || char === '\n' || char === '\r') throw new Error('unclosed action');
      if (char === '}') {
        this.at++;
        return nodes;
      }
      nodes.push(...this.step(char, nodes));
    }
  }

  private step(char: string, before: JsonPathNode[]): JsonPathNode[] {
    if (this.input.startsWith('[?(', this.at)) return [this.filter()];
    if (this.input.startsWith('..', this.at)) return this.recursive(before);
    if (char === ' ' || char === '@' || char === '$') {
      this.at++;
      return [];
    }

    if (char === '[') return this.array();
    if (char === '"' || char === "'") return [this.quoted(char)];
    if (char === '.') {
      this.at++;
      return [this.field()];
    }

    if (/[+\-\d]/.test(char)) return [this.number()];
    if (isAlphaNumeric(char)) return [this.identifier()];

    throw new Error(
      `unrecognized character in action: U+${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')} '${char}'`,
    );
  }

  private recursive(before: JsonPathNode[]): JsonPathNode[] {
    if (before[before.length - 1]?.kind === 'recursive') throw new Error('invalid multiple recursive descent');
    this.at += 2;
    const next = this.input[this.at];
    return next !== undefined && isAlphaNumeric(next) ? [{ kind: 'recursive' }, this.field()] : [{ kind: 'recursive' }];
  }

  private field(): JsonPathNode {
    const start = this.at;
    while (!endsField(this.input[this.at])) this.at += this.input[this.at] === '\\' ? 2 : 1;
    const name = this.input.slice(start, this.at);
    return name === '*' ? { kind: 'wildcard' } : { kind: 'field', name: name.replaceAll('\\', '') };
  }

  private identifier(): JsonPathNode {
    const start = this.at;
    while (this.at < this.input.length && isAlphaNumeric(this.input.charAt(this.at))) this.at++;
    const name = this.input.slice(start, this.at);
    return name === 'true' || name === 'false'
      ? { kind: 'bool', value: name === 'true' }
      : { kind: 'identifier', name };
  }

  private number(): JsonPathNode {
    const text = (/^[+-]?[\d.]*/.exec(this.input.slice(this.at)) as RegExpExecArray)[0];
    this.at += text.length;
    if (/^[+-]?\d+$/.test(text)) return { kind: 'number', value: Number(text), isFloat: false };
    if (/^[+-]?(\d+\.?\d*|\.\d+)$/.test(text)) return { kind: 'number', value: Number(text), isFloat: true };
    throw new Error(`cannot parse number ${text}`);
  }

  private quoted(quote: string): JsonPathNode {
    const start = this.at++;
    for (;;) {
      const char = this.input[this.at++];
      if (char === undefined || char === '\n') throw new Error('unterminated quoted string');
      if (char === quote && this.input[this.at - 2] !== '\\') break;
    }
    const text = this.input.slice(start, this.at);
    const value = unquote(text);
    if (value === undefined) throw new Error(`unquote string ${text} error invalid syntax`);
    return { kind: 'text', text: value };
  }

  private array(): JsonPathNode[] {
    const close = this.input.indexOf(']', this.at);
    const lineEnd = this.input.indexOf('\n', this.at);
    if (close < 0 || (lineEnd >= 0 && lineEnd < close)) throw new Error('unterminated array');

    const inside = this.input.slice(this.at + 1, close);
    this.at = close + 1;

    const text = inside === '*' ? ':' : inside;
    const parts = text.split(',');
    if (parts.length > 1)
      return [{ kind: 'union', lists: parts.map((part) => parseAction(`[${part.replace(/^ +| +$/g, '')}]`)) }];

    const key = /^'([^']*)'$/.exec(text);
    return key ? parseAction(`.${key[1]}`) : [{ kind: 'slice', slice: sliceOf(text) }];
  }

  private filter(): JsonPathNode {
    this.at += '[?('.length;
    const start = this.at;
    let quote: string | undefined;
    let isClosed = false;
    for (;;) {
      const char = this.input[this.at++];
      if (char === undefined || char === '\n') throw new Error('unterminated filter');
      if (char === '"' || char === "'") {
        if (!quote) quote = char;
        else if (char === quote && this.input[this.at - 2] !== '\\') isClosed = true;
      } else if (char === ')' && (quote === undefined) === !isClosed) break;
    }

    if (this.input[this.at++] !== ']') throw new Error('unclosed array expect ]');
    const text = this.input.slice(start, this.at - 2);
    const comparison = /^([^!<>=]+)([!<>=]+)(.+?)$/.exec(text);
    if (!comparison) return { kind: 'filter', left: parseAction(text), operator: 'exists', right: [] };

    const [, left = '', operator = '', right = ''] = comparison;
    return { kind: 'filter', left: parseAction(left), operator, right: parseAction(right) };
  }
}

function sliceOf(text: string): JsonPathSlice {
  const parts = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/.exec(text);
  if (!parts) throw new Error(`invalid array index ${text}`);
  const [start, end, step] = [parts[1], parts[2]?.slice(1), parts[3]?.slice(1)].map((part) => {
    if (part === undefined || part === '') return undefined;
    if (part === '-') throw new Error(`array index ${part} is not a number`);
    return Number(part);
  });
  const isIndex = parts[2] === undefined;
  return { start, end: isIndex ? (start ?? 0) + 1 : end, step, isIndex };
}

/** Parses the contents of one action, given without its braces. */
function parseAction(text: string): JsonPathNode[] {
  const first = new Parser(`{${text}}`).template()[0];
  return first?.kind === 'list' ? first.nodes : [];
}

export const parseJsonPathNodes = (text: string): JsonPathNode[] => new Parser(text).template();
