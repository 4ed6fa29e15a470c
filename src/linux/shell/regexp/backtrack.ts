// A backtracking matcher for regular expressions with backreferences. These cannot be matched in linear time, so it
// limits its steps.
import { PatternError, type RegexNode } from './grammar.ts';
import { isInRanges, isWordCharacter } from './sets.ts';

const maxSteps = 2_000_000;

export interface MatchSpan {
  from: number;
  to: number;
}

type Continuation = (at: number) => number | undefined;

const swapCase = (char: string): string => (char === char.toLowerCase() ? char.toUpperCase() : char.toLowerCase());

export class Backtracker {
  private steps = 0;
  private groups: (MatchSpan | undefined)[] = [];
  private text = '';

  constructor(
    private readonly tree: RegexNode,
    private readonly ignoreCase: boolean,
    private readonly multiline: boolean,
  ) {}

  /** The group spans of the first match at or after `from`. Group 0 is the whole match. */
  find(text: string, from: number): (MatchSpan | undefined)[] | undefined {
    this.text = text;
    this.steps = 0;
    try {
      for (let at = from; at <= text.length; at += 1) {
        this.groups = [];
        const to = this.match(this.tree, at, (end) => end);
        if (to !== undefined) return [{ from: at, to }, ...this.groups.slice(1)];
      }
      return undefined;
    } catch (error) {
      if (error instanceof RangeError) throw new PatternError('Memory exhausted');
      throw error;
    }
  }

  private match(tree: RegexNode, at: number, then: Continuation): number | undefined {
    this.steps += 1;
    if (this.steps > maxSteps) throw new PatternError('Memory exhausted');
    switch (tree.type) {
      case 'set':
        return this.fits(tree, at) ? then(at + 1) : undefined;
      case 'edge':
        return this.isAt(tree.of, at) ? then(at) : undefined;
      case 'backreference':
        return this.matchBackreference(tree.number, at, then);
      case 'group':
        return this.group(tree, at, then);
      case 'sequence':
        return this.sequence(tree.parts, 0, at, then);
      case 'choice':
        for (const option of tree.options) {
          const end = this.match(option, at, then);
          if (end !== undefined) return end;
        }
        return undefined;
      case 'look':
        return this.matchesLookaround(tree, at) === tree.negated ? undefined : then(at);
      case 'repeat':
        if (tree.isLazy) return this.lazily(tree, 0, at, then);
        return tree.body.type === 'set'
          ? this.run(tree.body, tree.least, tree.most, at, then)
          : this.repeat(tree, 0, at, then);
    }
  }

  private fits({ ranges, negated }: Extract<RegexNode, { type: 'set' }>, at: number): boolean {
    const char = this.text[at];
    if (char === undefined) return false;
    const found =
      isInRanges(ranges, char.charCodeAt(0)) || (this.ignoreCase && isInRanges(ranges, swapCase(char).charCodeAt(0)));
    return found !== negated;
  }

  private isAt(edge: Extract<RegexNode, { type: 'edge' }>['of'], at: number): boolean {
    const { text } = this;
    const before = isWordCharacter(text[at - 1]);
    const after = isWordCharacter(text[at]);
    switch (edge) {
      case '^':
        return at === 0 || (this.multiline && text[at - 1] === '\n');
      case '$':
        return at === text.length || (this.multiline && text[at] === '\n');
      case '`':
        return at === 0;
      case "'":
        return at === text.length;
      case '<':
        return !before && after;
      case '>':
        return before && !after;
      case 'before':
        return !before;
      case 'behind':
        return !after;
      default:
        return (before !== after) === (edge === 'b');
    }
  }

  private matchBackreference(number: number, at: number, then: Continuation): number | undefined {
    const group = this.groups[number];
    if (!group) return undefined;
    const wanted = this.text.slice(group.from, group.to);
    const found = this.text.slice(at, at + wanted.length);
    return wanted === found || (this.ignoreCase && wanted.toLowerCase() === found.toLowerCase())
      ? then(at + wanted.length)
      : undefined;
  }

  private group(
    { number, body }: Extract<RegexNode, { type: 'group' }>,
    at: number,
    then: Continuation,
  ): number | undefined {
    const before = this.groups[number];
    const end = this.match(body, at, (to) => {
      const inner = this.groups[number];
      this.groups[number] = { from: at, to };
      const found = then(to);
      if (found === undefined) this.groups[number] = inner;
      return found;
    });
    if (end === undefined) this.groups[number] = before;
    return end;
  }

  private sequence(parts: readonly RegexNode[], i: number, at: number, then: Continuation): number | undefined {
    const part = parts[i];
    return part ? this.match(part, at, (next) => this.sequence(parts, i + 1, next, then)) : then(at);
  }

  /** Matches a repeated character set greedily, then backtracks. */
  private run(
    set: Extract<RegexNode, { type: 'set' }>,
    least: number,
    most: number,
    at: number,
    then: Continuation,
  ): number | undefined {
    let count = 0;
    while (count < most && this.fits(set, at + count)) count += 1;
    this.steps += count;
    for (; count >= least; count -= 1) {
      const end = then(at + count);
      if (end !== undefined) return end;
      this.steps += 1;
    }
    return undefined;
  }

  /** Whether the lookahead matches from this position, or the lookbehind matches up to it. */
  private matchesLookaround({ isBehind, body }: Extract<RegexNode, { type: 'look' }>, at: number): boolean {
    if (!isBehind) return this.match(body, at, (end) => end) !== undefined;
    for (let from = at; from >= 0; from -= 1)
      if (this.match(body, from, (end) => (end === at ? end : undefined)) !== undefined) return true;
    return false;
  }

  private lazily(
    tree: Extract<RegexNode, { type: 'repeat' }>,
    done: number,
    at: number,
    then: Continuation,
  ): number | undefined {
    const end = done >= tree.least ? then(at) : undefined;
    if (end !== undefined || done >= tree.most) return end;
    return this.match(tree.body, at, (next) =>
      next === at && done >= tree.least ? undefined : this.lazily(tree, done + 1, next, then),
    );
  }

  private repeat(
    tree: Extract<RegexNode, { type: 'repeat' }>,
    done: number,
    at: number,
    then: Continuation,
  ): number | undefined {
    if (done < tree.most) {
      const end = this.match(tree.body, at, (next) =>
        next === at && done >= tree.least ? undefined : this.repeat(tree, done + 1, next, then),
      );
      if (end !== undefined) return end;
    }
    return done >= tree.least ? then(at) : undefined;
  }
}
