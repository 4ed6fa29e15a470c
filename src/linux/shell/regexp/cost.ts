// Analyzes a regular expression to choose an engine: whether JavaScript's backtracking engine is fast enough, and
// whether its first match is the longest, as POSIX requires.

import type { RegexNode } from './grammar.ts';
import type { CodePointRange } from './sets.ts';
import { complementRanges, maxCodePoint } from './sets.ts';

export interface RegexCost {
  /** The number of repetitions that can backtrack; infinite if one is nested in another. */
  loops: number;
  /** The first match found is guaranteed to be the longest. */
  isLongest: boolean;
  hasReference: boolean;
  /** The expression uses lookahead or lookbehind, which RE2 does not support. */
  hasLookaround: boolean;
}

const overlap = (a: readonly CodePointRange[], b: readonly CodePointRange[]): boolean =>
  a.some(([low, high]) => b.some(([from, to]) => low <= to && from <= high));

/** The characters that a match of the tree can start with, given that `next` can follow it. */
function firstSetOf(tree: RegexNode, next: readonly CodePointRange[]): readonly CodePointRange[] {
  switch (tree.type) {
    case 'set':
      return tree.negated ? complementRanges(tree.ranges) : [...tree.ranges];
    case 'edge':
      return tree.of === '$' || tree.of === "'" ? [] : next;
    case 'look':
      return next;
    case 'backreference':
      return [[0, maxCodePoint]];
    case 'group':
      return firstSetOf(tree.body, next);
    case 'repeat':
      return tree.least > 0 ? firstSetOf(tree.body, next) : [...firstSetOf(tree.body, next), ...next];
    case 'choice':
      return tree.options.flatMap((option) => firstSetOf(option, next));
    case 'sequence':
      return tree.parts.reduceRight((after, part) => firstSetOf(part, after), next);
  }
}

/** The fixed string that the tree matches, or undefined if it is not a literal. */
function literal(tree: RegexNode): string | undefined {
  if (tree.type === 'set') {
    const [range] = tree.ranges;
    return range && !tree.negated && tree.ranges.length === 1 && range[0] === range[1]
      ? String.fromCodePoint(range[0])
      : undefined;
  }
  if (tree.type !== 'sequence') return undefined;
  const texts = tree.parts.map(literal);
  return texts.includes(undefined) ? undefined : texts.join('');
}

function isUnambiguous(options: readonly RegexNode[], next: readonly CodePointRange[]): boolean {
  const texts = options.map(literal);
  if (texts.every((text) => text !== undefined))
    return texts.every((text, i) => texts.every((other, j) => i === j || !other.startsWith(text)));
  const begins = options.map((option) => firstSetOf(option, next));
  return begins.every((one, i) => begins.every((other, j) => i >= j || !overlap(one, other)));
}

export function analyzeRegexCost(whole: RegexNode): RegexCost {
  const cost: RegexCost = { loops: 0, isLongest: true, hasReference: false, hasLookaround: false };
  let mayBeLonger = false;
  type Visitor<Node> = (tree: Node, next: readonly CodePointRange[], rounds: number) => void;

  const visitChoice: Visitor<RegexNode & { type: 'choice' }> = (tree, next, rounds) => {
    if (!isUnambiguous(tree.options, next)) {
      cost.isLongest = false;
      if (rounds > 1) cost.loops += rounds;
    }
    for (const option of tree.options) visit(option, next, rounds);
  };
  const visitRepeat: Visitor<RegexNode & { type: 'repeat' }> = (tree, next, rounds) => {
    const begin = firstSetOf(tree.body, next);
    // A fixed count such as `a{2}` never backtracks, and neither does a repetition that shares no first character
    // with the rest of the expression.
    if (tree.least !== tree.most && overlap(begin, next)) cost.loops += tree.most === 1 ? rounds - 1 : rounds;
    if (tree.least === 0 && tree.body.type !== 'set') mayBeLonger = true;
    if (tree.most > 1) visit(tree.body, [...begin, ...next], rounds * tree.most);
    else visit(tree.body, next, rounds);
  };
  const visit: Visitor<RegexNode> = (tree, next, rounds) => {
    if (tree.type === 'backreference') cost.hasReference = true;
    else if (tree.type === 'group') visit(tree.body, next, rounds);
    else if (tree.type === 'choice') visitChoice(tree, next, rounds);
    else if (tree.type === 'repeat') visitRepeat(tree, next, rounds);
    else if (tree.type === 'look') {
      cost.hasLookaround = true;
      visit(tree.body, [[0, maxCodePoint]], rounds);
    } else if (tree.type === 'sequence') {
      tree.parts.reduceRight((after, part) => {
        visit(part, after, rounds);
        return firstSetOf(part, after);
      }, next);
    }
  };
  visit(whole, [], 1);
  if (mayBeLonger && cost.loops > 0) cost.isLongest = false;
  return cost;
}
