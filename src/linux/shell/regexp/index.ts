// Regular expressions as in the GNU tools: POSIX syntax and leftmost-longest matching, with protection against
// catastrophic backtracking.
import { RE2JS } from 're2js';
import { Backtracker } from './backtrack.ts';
import { analyzeRegexCost, type RegexCost } from './cost.ts';
import { PatternError, parsePosixRegex, type RegexNode, type RegexSyntax } from './grammar.ts';
import { PerlRegexParser } from './perl.ts';
import { type CodePointRange, wordRanges } from './sets.ts';

export { bareClassMessage } from './grammar.ts';

export interface RegexMatch {
  index: number;
  end: number;
  /** The whole match, then each group. */
  groups: readonly (string | undefined)[];
}

export interface RegexFlags {
  ignoreCase?: boolean;
  /** `^` and `$` match at the start and end of each line. */
  multiline?: boolean;
  /** Requires the match to be a whole word or a whole line. */
  whole?: 'word' | 'line' | undefined;
  /** Uses the first match found instead of the longest. */
  isPerl?: boolean;
}

/** JavaScript's engine performs this many steps in negligible time. */
const maxFastSteps = 50_000_000;

const formatCharacterClass = (
  ranges: readonly CodePointRange[],
  negated: boolean,
  number: (point: number) => string,
): string => {
  if (ranges.length === 0) return negated ? '[^]' : '[]';
  return `[${negated ? '^' : ''}${ranges.map(([from, to]) => (from === to ? number(from) : `${number(from)}-${number(to)}`)).join('')}]`;
};

/** The syntax that differs between the target engines. */
interface Dialect {
  set(ranges: readonly CodePointRange[], negated: boolean): string;
  edges: Readonly<Record<string, string>>;
  multiline: Readonly<Record<string, string>>;
}

const javaScriptDialect: Dialect = (() => {
  const set = (ranges: readonly CodePointRange[], negated: boolean): string =>
    ranges.length === 0 && negated
      ? '.'
      : formatCharacterClass(ranges, negated, (point) => `\\u{${point.toString(16)}}`);
  const word = set(wordRanges, false);
  return {
    set,
    edges: {
      '^': '(?<![^])',
      $: '(?![^])',
      '`': '(?<![^])',
      "'": '(?![^])',
      '<': `(?<!${word})(?=${word})`,
      '>': `(?<=${word})(?!${word})`,
      b: `(?:(?<!${word})(?=${word})|(?<=${word})(?!${word}))`,
      B: `(?:(?<!${word})(?!${word})|(?<=${word})(?=${word}))`,
      before: `(?<!${word})`,
      behind: `(?!${word})`,
    },
    multiline: { '^': '(?<![^\\n])', $: '(?![^\\n])' },
  };
})();

const re2Dialect: Dialect = {
  set: (ranges, negated) =>
    ranges.length === 0 && negated
      ? '(?s:.)'
      : formatCharacterClass(ranges, negated, (point) => `\\x{${point.toString(16)}}`),
  edges: {
    '^': '\\A',
    $: '\\z',
    '`': '\\A',
    "'": '\\z',
    '<': '\\b',
    '>': '\\b',
    b: '\\b',
    B: '\\B',
    before: '\\b',
    behind: '\\b',
  },
  multiline: { '^': '(?m:^)', $: '(?m:$)' },
};

function formatQuantifier(least: number, most: number): string {
  if (most !== Number.POSITIVE_INFINITY) return least === 0 && most === 1 ? '?' : `{${least},${most}}`;
  return ['*', '+'][least] ?? `{${least},}`;
}

function sourceOf(tree: RegexNode, dialect: Dialect, multiline: boolean): string {
  const source = (one: RegexNode): string => sourceOf(one, dialect, multiline);
  switch (tree.type) {
    case 'set':
      return dialect.set(tree.ranges, tree.negated);
    case 'edge':
      return (multiline ? dialect.multiline[tree.of] : undefined) ?? (dialect.edges[tree.of] as string);
    case 'backreference':
      return `\\${tree.number}`;
    case 'look':
      return `(?${tree.isBehind ? '<' : ''}${tree.negated ? '!' : '='}${source(tree.body)})`;
    case 'group':
      return `(${source(tree.body)})`;
    case 'sequence':
      return tree.parts.map((part) => (part.type === 'choice' ? `(?:${source(part)})` : source(part))).join('');
    case 'choice':
      return tree.options.map(source).join('|');
    case 'repeat': {
      const { least, most } = tree;
      const bounds = formatQuantifier(least, most);
      return `(?:${source(tree.body)})${bounds}${tree.isLazy ? '?' : ''}`;
    }
  }
}

export class CompiledRegex {
  private readonly cost: RegexCost;
  private script: RegExp | undefined;
  private go: RE2JS | undefined;
  private slow: Backtracker | undefined;

  constructor(
    private readonly tree: RegexNode,
    readonly groups: number,
    private readonly flags: RegexFlags = {},
    /** Maps the names of groups to their numbers. */
    readonly names: ReadonlyMap<string, number> = new Map(),
  ) {
    this.cost = analyzeRegexCost(tree);
    if (flags.isPerl) this.cost.isLongest = true;
  }

  /** Whether only the step-limited backtracking engine can run this match. */
  private needsCounting(text: string): boolean {
    return this.cost.hasReference || (this.cost.hasLookaround && !this.isQuick(text));
  }

  /** Whether there is any match. It does not have to be the longest. */
  test(text: string): boolean {
    if (this.needsCounting(text) || !this.isQuick(text)) return this.exec(text) !== undefined;
    const script = this.inScript();
    script.lastIndex = 0;
    return script.test(text);
  }

  /** The first match that starts at or after `from`. */
  exec(text: string, from = 0): RegexMatch | undefined {
    if (from > text.length) return undefined;
    if (this.needsCounting(text)) return this.backwards(text, from);
    if (!this.cost.isLongest || !this.isQuick(text)) return this.inGo(text, from);
    const script = this.inScript();
    script.lastIndex = from;
    const found = script.exec(text);
    return found ? { index: found.index, end: found.index + found[0].length, groups: found } : undefined;
  }

  private isQuick(text: string): boolean {
    return this.cost.loops === 0 || (text.length + 1) ** (this.cost.loops + 1) < maxFastSteps;
  }

  private inScript(): RegExp {
    this.script ??= new RegExp(
      sourceOf(this.tree, javaScriptDialect, this.flags.multiline === true),
      `gsu${this.flags.ignoreCase ? 'i' : ''}`,
    );
    return this.script;
  }

  private inGo(text: string, from: number): RegexMatch | undefined {
    this.go ??= RE2JS.compile(
      sourceOf(this.tree, re2Dialect, this.flags.multiline === true),
      (this.flags.isPerl ? 0 : RE2JS.LONGEST_MATCH) | (this.flags.ignoreCase ? RE2JS.CASE_INSENSITIVE : 0),
    );
    const matcher = this.go.matcher(text);
    if (!matcher.find(from)) return undefined;
    return {
      index: matcher.start(),
      end: matcher.end(),
      groups: Array.from({ length: this.groups + 1 }, (_, i) => matcher.group(i) ?? undefined),
    };
  }

  private backwards(text: string, from: number): RegexMatch | undefined {
    this.slow ??= new Backtracker(this.tree, this.flags.ignoreCase === true, this.flags.multiline === true);
    const found = this.slow.find(text, from);
    const whole = found?.[0];
    if (!found || !whole) return undefined;
    return {
      index: whole.from,
      end: whole.to,
      groups: Array.from({ length: this.groups + 1 }, (_, i) => found[i] && text.slice(found[i].from, found[i].to)),
    };
  }

  /** Yields all matches in order. An empty match directly after another match is skipped. */
  *all(text: string): Generator<RegexMatch> {
    let before = -1;
    for (let from = 0; from <= text.length;) {
      const found = this.exec(text, from);
      if (!found) return;
      if (found.end > found.index || found.index !== before) yield found;
      before = found.end;
      from = found.end > found.index ? found.end : found.index + 1;
    }
  }
}

const cache = new Map<string, CompiledRegex>();
const maxCacheSize = 500;

function getOrCompile(key: string, make: () => CompiledRegex): CompiledRegex {
  const there = cache.get(key);
  if (there) return there;
  const pattern = make();
  if (cache.size > maxCacheSize) cache.clear();
  cache.set(key, pattern);
  return pattern;
}

/** Wraps the tree in anchors if a whole word or line must match. */
function addAnchors(tree: RegexNode, whole: RegexFlags['whole']): RegexNode {
  if (!whole) return tree;
  const edge = (of: '^' | '$' | 'before' | 'behind'): RegexNode => ({ type: 'edge', of });
  return {
    type: 'sequence',
    parts: whole === 'line' ? [edge('^'), tree, edge('$')] : [edge('before'), tree, edge('behind')],
  };
}

/** Compiles a POSIX regular expression, with caching. Throws PatternError. */
export function compilePosixRegex(text: string, grammar: RegexSyntax, flags: RegexFlags = {}): CompiledRegex {
  return getOrCompile(`${Object.values(grammar)} ${flags.ignoreCase} ${flags.multiline} ${flags.whole} ${text}`, () => {
    const { tree, groups } = parsePosixRegex(text, grammar);
    return new CompiledRegex(addAnchors(tree, flags.whole), groups, flags);
  });
}

/** Compiles a Perl-compatible regular expression, with caching. Throws PatternError. */
export function compilePerlRegex(text: string, flags: RegexFlags = {}): CompiledRegex {
  return getOrCompile(`perl ${flags.isPerl} ${flags.ignoreCase} ${flags.multiline} ${flags.whole} ${text}`, () => {
    const reader = new PerlRegexParser(text);
    const tree = reader.parseAll();
    return new CompiledRegex(
      addAnchors(tree, flags.whole),
      reader.groups,
      { ...flags, ignoreCase: flags.ignoreCase === true || reader.ignoreCase, isPerl: flags.isPerl ?? true },
      reader.names,
    );
  });
}

export const isPatternError = (error: unknown): error is PatternError => error instanceof PatternError;
