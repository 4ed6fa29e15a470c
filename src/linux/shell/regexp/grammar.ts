// Parses POSIX basic and extended regular expressions, with GNU extensions, into a syntax tree.
import {
  BracketExpressionError,
  type CodePointRange,
  codePointOf,
  parseBracketExpression,
  posixClassRanges,
  wordRanges,
} from './sets.ts';

export type RegexNode =
  | { type: 'set'; ranges: readonly CodePointRange[]; negated: boolean }
  /**
   * An anchor: line start or end, text start or end, word start or end, word boundary or non-boundary, or no word
   * character before or after.
   */
  | { type: 'edge'; of: '^' | '$' | '`' | "'" | '<' | '>' | 'b' | 'B' | 'before' | 'behind' }
  | { type: 'group'; number: number; body: RegexNode }
  | { type: 'backreference'; number: number }
  /** A lazy repetition matches as little as possible. */
  | { type: 'repeat'; body: RegexNode; least: number; most: number; isLazy?: boolean }
  | { type: 'look'; isBehind: boolean; negated: boolean; body: RegexNode }
  | { type: 'sequence'; parts: readonly RegexNode[] }
  | { type: 'choice'; options: readonly RegexNode[] };

/** An invalid regular expression, with the C library's message. */
export class PatternError extends Error {}

/** The error for `[:space:]` written without its outer brackets. */
export const bareClassMessage = 'character class syntax is [[:space:]], not [:space:]';

export interface RegexSyntax {
  extended: boolean;
  /**
   * Treats `\n`, `\t` and similar escapes as characters, as sed and awk do. With `all` (awk), a backslash escapes any
   * character in a bracket expression.
   */
  escapes?: 'controls' | 'all';
  /** Rejects a character class without outer brackets, as grep and sed do. */
  rejectsBareClass?: boolean;
  /** How a leading repetition operator is treated: ignored in grep, an error in sed, and a literal in awk. */
  orphan?: 'ignored' | 'wrong' | 'literal';
}

const maxRepeatCount = 32_767;
const controls: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', f: '\f', v: '\v', a: '\x07' };
const edges = new Set(['`', "'", '<', '>', 'b', 'B']);
const any: RegexNode = { type: 'set', ranges: [], negated: true };
const space = posixClassRanges.space;
const shorthands: Readonly<Record<string, RegexNode>> = {
  w: { type: 'set', ranges: wordRanges, negated: false },
  W: { type: 'set', ranges: wordRanges, negated: true },
  s: { type: 'set', ranges: space, negated: false },
  S: { type: 'set', ranges: space, negated: true },
};

export const literalNode = (char: string): RegexNode => {
  const point = codePointOf(char);
  return { type: 'set', ranges: [[point, point]], negated: false };
};

class PosixRegexParser {
  private at = 0;
  groups = 0;
  private open = 0;
  private readonly closed = new Set<number>();

  constructor(
    private readonly text: string,
    private readonly grammar: RegexSyntax,
  ) {}

  parseAll(): RegexNode {
    const tree = this.choice();
    if (this.at < this.text.length) throw new PatternError('Unmatched ) or \\)');
    return tree;
  }

  /** Whether the operator comes next: `(` in extended syntax, `\(` in basic syntax. */
  private isNext(operator: string): boolean {
    return this.text.startsWith(this.grammar.extended ? operator : `\\${operator}`, this.at);
  }

  private accept(operator: string): boolean {
    if (!this.isNext(operator)) return false;
    this.at += this.grammar.extended ? 1 : 2;
    return true;
  }

  private choice(): RegexNode {
    const options: [RegexNode, ...RegexNode[]] = [this.sequence()];
    while (this.accept('|')) options.push(this.sequence());
    return options.length === 1 ? options[0] : { type: 'choice', options };
  }

  private sequence(): RegexNode {
    const parts: RegexNode[] = [];
    const start = this.at;
    while (this.at < this.text.length && !this.isNext('|')) {
      if (this.isNext(')')) {
        if (this.open > 0) break;
        // An unmatched closing parenthesis is a literal in extended syntax.
        if (!this.grammar.extended) throw new PatternError('Unmatched ) or \\)');
      }
      const isFirst =
        parts.length === 0 ||
        (!this.grammar.extended && parts.length === 1 && this.text[start] === '^' && this.at === start + 1);
      const part = this.atom(isFirst);
      if (part) parts.push(this.repeated(part));
    }
    return parts.length === 1 && parts[0] ? parts[0] : { type: 'sequence', parts };
  }

  private atom(isFirst: boolean): RegexNode | undefined {
    const { text, grammar } = this;
    if (this.accept('(')) return this.group();

    const char = String.fromCodePoint(text.codePointAt(this.at) as number);
    if (isFirst && (char === '*' || (grammar.extended && '+?'.includes(char)))) {
      this.at += 1;
      if (!grammar.extended || grammar.orphan === 'literal') return literalNode(char);
      if (grammar.orphan === 'wrong') throw new PatternError('Invalid preceding regular expression');
      return undefined;
    }

    this.at += char.length;
    if (char === '.') return any;
    if (char === '[') return this.set();
    if (char === '\\') return this.escaped();
    if (char === '^' && (grammar.extended || isFirst)) return { type: 'edge', of: '^' };
    if (char === '$' && (grammar.extended || this.at === text.length || this.isNext(')') || this.isNext('|')))
      return { type: 'edge', of: '$' };

    return literalNode(char);
  }

  private group(): RegexNode {
    this.groups += 1;
    const number = this.groups;
    this.open += 1;

    const body = this.choice();
    if (!this.accept(')')) throw new PatternError('Unmatched ( or \\(');

    this.open -= 1;
    this.closed.add(number);
    return { type: 'group', number, body };
  }

  private set(): RegexNode {
    try {
      if (this.grammar.rejectsBareClass && /^:[^\]]*:\]/.test(this.text.slice(this.at)))
        throw new PatternError(bareClassMessage);
      const { ranges, negated, end } = parseBracketExpression(this.text, this.at, this.grammar.escapes);
      this.at = end;
      return { type: 'set', ranges, negated };
    } catch (error) {
      if (error instanceof BracketExpressionError) throw new PatternError(error.message);
      throw error;
    }
  }

  private escaped(): RegexNode {
    const char = this.text[this.at];
    if (char === undefined) throw new PatternError('Trailing backslash');
    this.at += 1;
    if (/[1-9]/.test(char)) {
      if (!this.closed.has(Number(char))) throw new PatternError('Invalid back reference');
      return { type: 'backreference', number: Number(char) };
    }
    if (edges.has(char)) return { type: 'edge', of: char as '<' };
    if (char === 'y' && this.grammar.orphan === 'literal') return { type: 'edge', of: 'b' };
    return shorthands[char] ?? literalNode((this.grammar.escapes && controls[char]) || char);
  }

  private repeated(tree: RegexNode): RegexNode {
    let out = tree;
    for (;;) {
      const bounds = out.type === 'edge' && !this.grammar.extended ? undefined : this.bounds();
      if (!bounds) return out;
      out = { type: 'repeat', body: out, least: bounds[0], most: bounds[1] };
    }
  }

  private bounds(): readonly [number, number] | undefined {
    if (this.text[this.at] === '*') {
      this.at += 1;
      return [0, Number.POSITIVE_INFINITY];
    }

    if (this.accept('+')) return [1, Number.POSITIVE_INFINITY];
    if (this.accept('?')) return [0, 1];
    if (!this.isNext('{')) return undefined;

    const { extended } = this.grammar;
    const found = (extended ? /^\{(\d*)(,?)(\d*)\}/ : /^\\\{(\d*)(,?)(\d*)\\\}/).exec(
      this.text.slice(this.at, this.at + 24),
    );
    if (!found || (found[1] === '' && found[2] === '')) {
      if (extended) return undefined;
      throw new PatternError(this.text.includes('\\}', this.at) ? 'Invalid content of \\{\\}' : 'Unmatched \\{');
    }

    this.at += found[0].length;
    const least = Number(found[1] || 0);
    const most = found[2] === '' ? least : found[3] === '' ? Number.POSITIVE_INFINITY : Number(found[3]);
    if (most < least) throw new PatternError('Invalid content of \\{\\}');
    if (least > maxRepeatCount || (most > maxRepeatCount && most !== Number.POSITIVE_INFINITY))
      throw new PatternError('Regular expression too big');

    return [least, most];
  }
}

/** Throws PatternError if the expression is invalid. */
export function parsePosixRegex(text: string, grammar: RegexSyntax): { tree: RegexNode; groups: number } {
  const reader = new PosixRegexParser(text, grammar);
  const tree = reader.parseAll();
  return { tree, groups: reader.groups };
}
