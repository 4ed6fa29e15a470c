// The jq lexer. Strings may contain interpolated expressions: `"\(.name)"`.
import { jsonEscapes } from './values.ts';

export interface JqToken {
  kind: 'name' | 'field' | 'variable' | 'format' | 'number' | 'string' | 'operator' | 'keyword' | 'end';
  text: string;
  /** For strings: alternating literal text and the tokens of interpolations. */
  parts?: (string | JqToken[])[];
  at: number;
  end: number;
}

/** A compile error and its source range. The offsets are negative if it has no location. */
export class JqSyntaxError extends Error {
  constructor(
    message: string,
    readonly at: number,
    readonly end: number,
  ) {
    super(message);
  }
}

const keywords = new Set(
  'def if then else elif end as reduce foreach try catch label import include and or not_a_keyword __loc__'.split(' '),
);
const blank = /(?:\s|#[^\n]*)*/y;
const number = /(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y;
const name = /[A-Za-z_]\w*(?:::[A-Za-z_]\w*)*/y;
const variableName = new RegExp(`\\$${name.source}`, 'y');
const field = /\.[A-Za-z_]\w*/y;
const operator = /\?\/\/=?|\/\/=|\|=|\+=|-=|\*=|\/=|%=|==|!=|<=|>=|\/\/|\.\.|[-.[\]{}()|,:;=<>+*/%?$]/y;

export class JqLexer {
  private at = 0;

  constructor(private readonly text: string) {}

  private take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  /** Reads tokens up to the end of input or, with `isInner`, the parenthesis that closes an interpolation. */
  tokens(isInner = false): JqToken[] {
    const out: JqToken[] = [];
    for (let depth = 0; ;) {
      this.take(blank);
      const at = this.at;
      if (at >= this.text.length) {
        if (isInner)
          throw new JqSyntaxError(
            "syntax error, unexpected end of file, expecting QQSTRING_INTERP_END or '|' or ','",
            at - 1,
            at,
          );
        out.push({ kind: 'end', text: 'end of file', at, end: at });
        return out;
      }
      const token = this.token(at);
      if (token.text === '(' && token.kind === 'operator') depth += 1;
      if (token.text === ')' && token.kind === 'operator') depth -= 1;
      if (isInner && depth < 0) {
        out.push({ kind: 'end', text: 'end of file', at, end: at });
        return out;
      }
      out.push(token);
    }
  }

  private token(at: number): JqToken {
    const createToken = (kind: JqToken['kind'], text: string, parts?: JqToken['parts']): JqToken => ({
      kind,
      text,
      at,
      end: this.at,
      ...(parts ? { parts } : {}),
    });
    if (this.text[at] === '"') return createToken('string', '', this.string());

    const variable = this.take(variableName);
    if (variable) return createToken('variable', variable.slice(1));

    const format = this.take(/@\w+/y);
    if (format) return createToken('format', format.slice(1));

    const numeral = this.take(number);
    if (numeral !== undefined) return createToken('number', numeral);

    const member = this.take(field);
    if (member !== undefined) return createToken('field', member.slice(1));

    const word = this.take(name);
    if (word !== undefined) return createToken(keywords.has(word) ? 'keyword' : 'name', word);

    const sign = this.take(operator);
    if (sign === undefined) this.at += 1;
    return createToken('operator', sign ?? this.text.charAt(at));
  }

  private string(): (string | JqToken[])[] {
    const begin = this.at;
    this.at += 1;
    const parts: (string | JqToken[])[] = [''];
    const add = (text: string): void => {
      parts[parts.length - 1] += text;
    };
    for (;;) {
      const char = this.text[this.at++];
      if (char === undefined)
        throw new JqSyntaxError(
          'syntax error, unexpected end of file, expecting QQSTRING_TEXT or QQSTRING_INTERP_START or QQSTRING_END',
          begin + 1,
          this.text.length,
        );
      if (char === '"') return parts;
      if (char !== '\\') {
        add(char);
        continue;
      }
      const next = this.text[this.at++] ?? '';
      if (next === '(') parts.push(this.tokens(true), '');
      else if (next === 'u') {
        add(String.fromCharCode(Number.parseInt(this.text.slice(this.at, this.at + 4), 16)));
        this.at += 4;
      } else if (jsonEscapes[next] !== undefined) add(jsonEscapes[next]);
      else
        throw new JqSyntaxError(
          'syntax error, unexpected INVALID_CHARACTER, expecting QQSTRING_TEXT or QQSTRING_INTERP_START or QQSTRING_END',
          this.at - 2,
          this.at,
        );
    }
  }
}
