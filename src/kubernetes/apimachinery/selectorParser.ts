// The label selector parser, with the error messages of k8s.io/apimachinery/pkg/labels.
import { errorMessage } from '#lib/errors.ts';

export type SelectionOperator = '=' | '==' | '!=' | 'in' | 'notin' | 'exists' | '!' | 'gt' | 'lt';

export interface LabelRequirement {
  key: string;
  operator: SelectionOperator;
  values: readonly string[];
}

type TokenKind =
  'end' | 'identifier' | 'error' | '(' | ')' | ',' | '!' | '=' | '==' | '!=' | '>' | '<' | 'in' | 'notin';

interface Token {
  kind: TokenKind;
  literal: string;
}

const symbols = new Set(['(', ')', ',', '!', '=', '==', '!=', '>', '<']);
const special = /[=!(),><]/;
const space = /[ \t\r\n]/;

/** Returns the longest symbol at this position, since one character can start a two-character symbol. */
function symbolAt(text: string, at: number): Token {
  const two = text.slice(at, at + 2);
  const literal = symbols.has(two) ? two : text.charAt(at);
  return { kind: literal as TokenKind, literal };
}

function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < text.length;) {
    const char = text.charAt(at);
    if (space.test(char)) {
      at++;
      continue;
    }
    if (special.test(char)) {
      const token = symbolAt(text, at);
      tokens.push(token);
      at += token.literal.length;
      continue;
    }
    let end = at;
    while (end < text.length && !special.test(text.charAt(end)) && !space.test(text.charAt(end))) end++;
    const literal = text.slice(at, end);
    tokens.push({ kind: literal === 'in' || literal === 'notin' ? literal : 'identifier', literal });
    at = end;
  }
  return tokens;
}

const operators: Partial<Record<TokenKind, SelectionOperator>> = {
  in: 'in',
  notin: 'notin',
  '=': '=',
  '==': '==',
  '!=': '!=',
  '>': 'gt',
  '<': 'lt',
};

class Parser {
  private position = 0;
  private readonly tokens: Token[];

  constructor(
    text: string,
    private readonly checkKey: (key: string) => void,
    private readonly checked: (requirement: LabelRequirement) => LabelRequirement,
  ) {
    this.tokens = tokensOf(text);
  }

  /** Returns the next token. In a value position, `in` and `notin` are identifiers. */
  private peek(asValue = true): Token {
    const token = this.tokens[this.position] ?? { kind: 'end', literal: '' };
    return asValue && (token.kind === 'in' || token.kind === 'notin') ? { ...token, kind: 'identifier' } : token;
  }

  private next(asValue = true): Token {
    const token = this.peek(asValue);
    this.position++;
    return token;
  }

  private requirementError(reason: string): Error {
    return new Error(`unable to parse requirement: ${reason}`);
  }

  parse(): LabelRequirement[] {
    const requirements: LabelRequirement[] = [];
    for (;;) {
      const first = this.peek();
      if (first.kind === 'end') return requirements;
      if (first.kind !== 'identifier' && first.kind !== '!')
        throw new Error(`found '${first.literal}', expected: !, identifier, or 'end of string'`);
      requirements.push(this.guarded());
      const separator = this.next();
      if (separator.kind === 'end') return requirements;
      if (separator.kind !== ',') throw new Error(`found '${separator.literal}', expected: ',' or 'end of string'`);
      const after = this.peek();
      if (after.kind !== 'identifier' && after.kind !== '!')
        throw new Error(`found '${after.literal}', expected: identifier after ','`);
    }
  }

  private guarded(): LabelRequirement {
    try {
      return this.requirement();
    } catch (error) {
      throw this.requirementError(errorMessage(error));
    }
  }

  private requirement(): LabelRequirement {
    const absent = this.peek().kind === '!';
    if (absent) this.next();

    const key = this.next();
    if (key.kind !== 'identifier') throw new Error(`found '${key.literal}', expected: identifier`);

    this.checkKey(key.literal);
    if (absent) return this.checked({ key: key.literal, operator: '!', values: [] });

    const after = this.peek().kind;
    if (after === 'end' || after === ',') return this.checked({ key: key.literal, operator: 'exists', values: [] });

    const token = this.next(false);
    const operator = operators[token.kind];
    if (!operator) throw new Error(`found '${token.literal}', expected: in, notin, =, ==, !=, gt, lt`);

    const values = operator === 'in' || operator === 'notin' ? this.valueSet() : [this.exactValue()];
    return this.checked({ key: key.literal, operator, values });
  }

  private exactValue(): string {
    const kind = this.peek().kind;
    if (kind === 'end' || kind === ',') return '';
    const token = this.next();
    if (token.kind !== 'identifier') throw new Error(`found '${token.literal}', expected: identifier`);
    return token.literal;
  }

  private valueSet(): string[] {
    const open = this.next();
    if (open.kind !== '(') throw new Error(`found '${open.literal}' expected: '('`);

    const first = this.peek();
    if (first.kind === ')') {
      this.next();
      return [''];
    }

    if (first.kind !== 'identifier' && first.kind !== ',')
      throw new Error(`found '${first.literal}', expected: ',', ')' or identifier`);
    const values = this.identifiers();
    if (this.next().kind !== ')') throw new Error(`found '${first.literal}', expected: ')'`);

    return [...values].sort();
  }

  /** Parses the values up to the closing parenthesis. Two adjacent commas denote the empty value. */
  private identifiers(): Set<string> {
    const values = new Set<string>();
    for (;;) {
      const token = this.next();
      if (token.kind === 'identifier') {
        values.add(token.literal);
        const after = this.peek();
        if (after.kind === ')') return values;
        if (after.kind !== ',') throw new Error(`found '${after.literal}', expected: ',' or ')'`);
      } else if (token.kind === ',') {
        if (values.size === 0) values.add('');
        const after = this.peek().kind;
        if (after === ')') return values.add('');
        if (after === ',') {
          this.next();
          values.add('');
        }
      } else {
        throw new Error(`found '${token.literal}', expected: ',', or identifier`);
      }
    }
  }
}

export const parseRequirements = (
  text: string,
  checkKey: (key: string) => void,
  checked: (requirement: LabelRequirement) => LabelRequirement,
): LabelRequirement[] => new Parser(text, checkKey, checked).parse();
