// Parses Perl-compatible regular expressions for `grep -P` and jq, including shorthand classes, lazy quantifiers and
// lookaround.

import { getOwn } from '#lib/json.ts';
import { literalNode, PatternError, type RegexNode } from './grammar.ts';
import { type CodePointRange, codePointOf, complementRanges, posixClassRanges, wordRanges } from './sets.ts';

const set = (ranges: readonly CodePointRange[], negated = false): RegexNode => ({ type: 'set', ranges, negated });
const edge = (of: Extract<RegexNode, { type: 'edge' }>['of']): RegexNode => ({ type: 'edge', of });
const digits = posixClassRanges.digit;
const space = posixClassRanges.space;
const shorthands: Readonly<Record<string, Extract<RegexNode, { type: 'set' }>>> = {
  d: { type: 'set', ranges: digits, negated: false },
  w: { type: 'set', ranges: wordRanges, negated: false },
  s: { type: 'set', ranges: space, negated: false },
  h: {
    type: 'set',
    ranges: [
      [9, 9],
      [32, 32],
    ],
    negated: false,
  },
};
const controls: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  f: '\f',
  v: '\v',
  a: '\x07',
  e: '\x1b',
};
const edges: Readonly<Record<string, RegexNode>> = {
  b: edge('b'),
  B: edge('B'),
  A: edge('`'),
  z: edge("'"),
  Z: edge("'"),
  G: edge('`'),
};

export class PerlRegexParser {
  private at = 0;
  groups = 0;
  readonly names = new Map<string, number>();
  ignoreCase = false;
  private dotAll = false;

  constructor(private readonly text: string) {}

  parseAll(): RegexNode {
    const tree = this.choice();
    if (this.at < this.text.length) throw new PatternError('unmatched closing parenthesis');
    return tree;
  }

  private accept(text: string): boolean {
    if (!this.text.startsWith(text, this.at)) return false;
    this.at += text.length;
    return true;
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text);
    this.at += found?.[0].length ?? 0;
    return found;
  }

  private choice(): RegexNode {
    const options: [RegexNode, ...RegexNode[]] = [this.sequence()];
    while (this.accept('|')) options.push(this.sequence());
    return options.length === 1 ? options[0] : { type: 'choice', options };
  }

  private sequence(): RegexNode {
    let parts: RegexNode[] = [];
    while (this.at < this.text.length && this.text[this.at] !== '|' && this.text[this.at] !== ')') {
      if (this.accept('\\K')) {
        // The part before `\K` must match but is excluded from the result.
        parts = [{ type: 'look', isBehind: true, negated: false, body: { type: 'sequence', parts } }];
        continue;
      }
      const atom = this.atom();
      if (atom) parts.push(this.repeated(atom));
    }
    return parts.length === 1 && parts[0] ? parts[0] : { type: 'sequence', parts };
  }

  private atom(): RegexNode | undefined {
    const char = String.fromCodePoint(codePointOf(this.text.slice(this.at)));
    if (char === '(') return this.group();

    this.at += char.length;
    if (char === '[') return this.set();
    if (char === '.') return this.dotAll ? set([], true) : set([[10, 10]], true);
    if (char === '^') return edge('^');
    if (char === '$') return edge('$');
    if ('*+?'.includes(char)) throw new PatternError('quantifier does not follow a repeatable item');

    return char === '\\' ? this.escaped() : literalNode(char);
  }

  private group(): RegexNode | undefined {
    const flags = this.take(/\(\?([imsx]+)(\)|:)/y);
    if (flags) {
      if (flags[1]?.includes('i')) this.ignoreCase = true;
      if (flags[1]?.includes('s')) this.dotAll = true;
      return flags[2] === ')' ? undefined : this.closed(this.choice());
    }

    const lookaround = this.take(/\(\?(<?)([=!])/y);
    if (lookaround)
      return {
        type: 'look',
        isBehind: lookaround[1] === '<',
        negated: lookaround[2] === '!',
        body: this.closed(this.choice()),
      };

    if (this.take(/\(\?[:>]/y)) return this.closed(this.choice());
    const name = this.take(/\(\?(?:P?<|')(\w+)[>']/y)?.[1];
    if (name === undefined) this.at += 1;
    this.groups += 1;

    const number = this.groups;
    if (name !== undefined) this.names.set(name, number);
    return { type: 'group', number, body: this.closed(this.choice()) };
  }

  private closed(tree: RegexNode): RegexNode {
    if (!this.accept(')')) throw new PatternError('missing closing parenthesis');
    return tree;
  }

  private coded(): string | undefined {
    const hex = this.take(/x\{([0-9a-fA-F]+)\}|x([0-9a-fA-F]{1,2})|u([0-9a-fA-F]{4})/y);
    return hex ? String.fromCodePoint(Number.parseInt(hex.slice(1).join(''), 16)) : undefined;
  }

  private escaped(): RegexNode {
    const coded = this.coded();
    if (coded !== undefined) return literalNode(coded);

    const char = this.text[this.at];
    if (char === undefined) throw new PatternError('\\ at end of pattern');

    this.at += 1;
    if (/[1-9]/.test(char)) return { type: 'backreference', number: Number(char) };

    const known = shorthands[char.toLowerCase()];
    if (known) return { ...known, negated: char !== char.toLowerCase() };
    if (char === 'Q') {
      const quoted = this.take(/((?:(?!\\E)[\s\S])*)(?:\\E)?/y)?.[1] ?? '';
      return { type: 'sequence', parts: [...quoted].map(literalNode) };
    }

    return edges[char] ?? literalNode(controls[char] ?? char);
  }

  private set(): RegexNode {
    const negated = this.accept('^');
    const ranges: CodePointRange[] = [];
    for (let first = true; first || this.text[this.at] !== ']'; first = false) {
      if (this.at >= this.text.length) throw new PatternError('missing terminating ] for character class');
      const name = this.take(/\[:(\w+):\]/y)?.[1];
      if (name !== undefined) {
        ranges.push(...(getOwn(posixClassRanges, name) ?? []));
        continue;
      }
      const low = this.member(ranges);
      if (low === undefined) continue;
      const isSpan = this.text[this.at] === '-' && this.text[this.at + 1] !== ']';
      if (isSpan) this.at += 1;
      const high = isSpan ? (this.member(ranges) ?? low) : low;
      if (high < low) throw new PatternError('range out of order in character class');
      ranges.push([low, high]);
    }
    this.at += 1;
    return set(ranges, negated);
  }

  /**
   * Reads one member of a character class. A shorthand class is added to `ranges` directly, and undefined is returned.
   */
  private member(ranges: CodePointRange[]): number | undefined {
    const char = String.fromCodePoint(codePointOf(this.text.slice(this.at)));
    this.at += char.length;
    if (char !== '\\') return codePointOf(char);

    const coded = this.coded();
    if (coded !== undefined) return codePointOf(coded);

    const next = this.text[this.at] ?? '\\';
    this.at += 1;

    const known = shorthands[next.toLowerCase()];
    if (!known) return codePointOf(next === 'b' ? '\b' : (controls[next] ?? next));

    ranges.push(...(next === next.toLowerCase() ? known.ranges : complementRanges(known.ranges)));
    return undefined;
  }

  private repeated(tree: RegexNode): RegexNode {
    const found = this.take(/(?:[*+?]|\{(\d+)(,?)(\d*)\})/y);
    if (!found) return tree;

    const [sign, from, comma, to] = found;
    const least = from === undefined ? Number(sign === '+') : Number(from);
    const readUpperBound = (): number => {
      if (from === undefined) return sign === '?' ? 1 : Number.POSITIVE_INFINITY;
      if (comma === '') return least;
      return to === '' ? Number.POSITIVE_INFINITY : Number(to);
    };
    const most = readUpperBound();
    const isLazy = this.accept('?');
    if (!isLazy) this.accept('+');
    return { type: 'repeat', body: tree, least, most, isLazy };
  }
}
