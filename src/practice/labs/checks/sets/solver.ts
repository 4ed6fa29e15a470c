// Finds a member of the set that a formula describes, or proves that the set is empty. The values that the formula
// mentions divide each variable into a few cases, which a DPLL search covers completely.
import { type Formula, unlisted, type VariableTest, type VariableValue } from './formula.ts';

/** A value for each variable of a formula. */
export type SetMember = ReadonlyMap<string, VariableValue>;

/** Label selectors can encode any satisfiability problem, so the search is limited. */
export class SearchLimitError extends Error {
  override name = 'SearchLimit';
}

/** The number of formula nodes that one search may visit, which takes about a second. */
const searchLimit = 3_000_000;

/** A test in compiled form: bit N of `mask` is set if case N of the variable passes. */
interface Leaf {
  variable: number;
  mask: bigint;
}

/** A formula without negations. */
type Term = boolean | Leaf | { isAll: boolean; parts: Term[] };

/** The cases that remain for each variable. */
type Masks = bigint[];

const isLeaf = (term: Term): term is Leaf => typeof term === 'object' && 'mask' in term;
const lowestBit = (mask: bigint): bigint => mask & -mask;

function listTests(formula: Formula, tests: Set<VariableTest>): Set<VariableTest> {
  if (typeof formula === 'boolean') return tests;
  if ('variable' in formula) return tests.add(formula);
  for (const part of 'not' in formula ? [formula.not] : 'all' in formula ? formula.all : formula.any)
    listTests(part, tests);
  return tests;
}

/** The cases of one variable, each with its bit. Earlier cases are preferred in the result. */
class VariableCases {
  readonly bits = new Map<VariableValue, bigint>();

  constructor(readonly index: number) {}

  add(values: readonly VariableValue[]): void {
    for (const value of values) if (!this.bits.has(value)) this.bits.set(value, 1n << BigInt(this.bits.size));
  }

  get all(): bigint {
    return (1n << BigInt(this.bits.size)) - 1n;
  }

  maskOf({ values, passes }: VariableTest): bigint {
    const passing = passes ? [...this.bits.keys()].filter(passes) : values;
    return passing.reduce<bigint>((mask, value) => mask | (this.bits.get(value) ?? 0n), 0n);
  }

  firstIn(mask: bigint): VariableValue {
    return [...this.bits].find(([, bit]) => bit & mask)?.[0] ?? null;
  }
}

function compile(formula: Formula, leaves: ReadonlyMap<VariableTest, Leaf>, isNegated = false): Term {
  if (typeof formula === 'boolean') return formula !== isNegated;
  if ('not' in formula) return compile(formula.not, leaves, !isNegated);
  if ('variable' in formula) {
    const { variable = 0, mask = 0n } = leaves.get(formula) ?? {};
    return { variable, mask: isNegated ? ~mask : mask };
  }
  const parts = ('all' in formula ? formula.all : formula.any).map((part) => compile(part, leaves, isNegated));
  return { isAll: 'all' in formula !== isNegated, parts };
}

function listLeaves(term: Term, leaves: Leaf[] = []): Leaf[] {
  if (isLeaf(term)) leaves.push(term);
  else if (typeof term === 'object') for (const part of term.parts) listLeaves(part, leaves);
  return leaves;
}

/** Groups terms so that no two groups share a variable. */
function splitIndependent(terms: readonly Term[]): Term[][] {
  const parents = new Map<number, number>();
  const rootOf = (variable: number): number => {
    let root = variable;
    for (let parent = parents.get(root); parent !== undefined; parent = parents.get(root)) root = parent;
    if (root !== variable) parents.set(variable, root);
    return root;
  };
  const firstVariables = terms.map((term) => {
    const [first = 0, ...others] = listLeaves(term).map(({ variable }) => variable);
    for (const other of others) if (rootOf(other) !== rootOf(first)) parents.set(rootOf(other), rootOf(first));
    return { term, first };
  });
  const groups = new Map<number, Term[]>();
  for (const { term, first } of firstVariables) {
    groups.getOrInsert(rootOf(first), []).push(term);
  }
  return [...groups.values()];
}

/** For each variable of a term: its first test, the number of tests, and the cases that pass all of them. */
function summarizeVariables(term: Term, masks: Masks): { leaf: Leaf; count: number; common: bigint }[] {
  const uses = new Map<number, { leaf: Leaf; count: number; common: bigint }>();
  for (const leaf of listLeaves(term)) {
    const use = uses.get(leaf.variable) ?? { leaf, count: 0, common: masks[leaf.variable] ?? 0n };
    use.count += 1;
    use.common &= leaf.mask;
    uses.set(leaf.variable, use);
  }
  return [...uses.values()];
}

/** Keeps only the cases that pass the tests. Returns false if a variable has none left. */
function restrict(masks: Masks, leaves: readonly Leaf[]): boolean {
  for (const { variable, mask } of leaves) masks[variable] = (masks[variable] ?? 0n) & mask;
  return leaves.every(({ variable }) => masks[variable] !== 0n);
}

class Search {
  private visited = 0;

  /** Removes the parts of a term that the remaining cases decide. */
  private simplify(term: Term, masks: Masks): Term {
    if (++this.visited > searchLimit) throw new SearchLimitError();
    if (typeof term === 'boolean') return term;
    if (isLeaf(term)) {
      const remaining = masks[term.variable] ?? 0n;
      const passing = remaining & term.mask;
      return passing !== 0n && (passing === remaining || term);
    }
    const { isAll } = term;
    const parts: Term[] = [];
    for (const original of term.parts) {
      const part = this.simplify(original, masks);
      if (part === !isAll) return part;
      if (typeof part === 'boolean') continue;
      if (!isLeaf(part) && part.isAll === isAll) for (const inner of part.parts) parts.push(inner);
      else parts.push(part);
    }
    return parts.length > 1 ? { isAll, parts } : (parts[0] ?? isAll);
  }

  /** Returns cases for which the term is true in every combination. May modify `masks`. */
  solve(original: Term, masks: Masks): Masks | undefined {
    for (let term = this.simplify(original, masks); term !== false; term = this.simplify(term, masks)) {
      if (term === true) return masks;
      const parts = !isLeaf(term) && term.isAll ? term.parts : [term];
      const forced = parts.filter(isLeaf);
      if (!restrict(masks, forced)) return undefined;
      if (forced.length > 0) continue;
      const uses = summarizeVariables(term, masks);
      // A case that passes every test of its variable is at least as good as any other.
      const safe = uses.flatMap(({ leaf, common }) => (common ? [{ variable: leaf.variable, mask: common }] : []));
      restrict(masks, safe);
      if (safe.length > 0) continue;
      const groups = splitIndependent(parts);
      if (groups.length > 1)
        return groups.reduce<Masks | undefined>(
          (found, group) => found && this.solve({ isAll: true, parts: group }, found),
          masks,
        );
      const { leaf } = uses.reduce((best, use) => (use.count > best.count ? use : best));
      const branch = [...masks];
      restrict(branch, [leaf]);
      const found = this.solve(term, branch);
      if (found) return found;
      restrict(masks, [{ variable: leaf.variable, mask: ~leaf.mask }]);
    }
    return undefined;
  }
}

/** Returns the tests that are enough to make a term true for the chosen cases, or undefined if it is false. */
function findDecisiveTests(term: Term, chosen: Masks): Leaf[] | undefined {
  if (typeof term === 'boolean') return term ? [] : undefined;
  if (isLeaf(term)) return term.mask & (chosen[term.variable] ?? 0n) ? [term] : undefined;
  const found: Leaf[][] = [];
  for (const part of term.parts) {
    const tests = findDecisiveTests(part, chosen);
    if (tests && term.isAll) found.push(tests);
    else if (tests || term.isAll) return tests;
  }
  return term.isAll ? found.flat() : undefined;
}

/**
 * Returns a member of the set, or undefined if it is empty. Where there is a choice, the member has the values that
 * `preferredValues` lists first for a variable.
 */
export function findSetMember(
  formula: Formula,
  preferredValues: (variable: string) => readonly VariableValue[],
): SetMember | undefined {
  const variables = new Map<string, VariableCases>();
  const tests = [...listTests(formula, new Set())].map((test) => {
    const cases = variables.get(test.variable) ?? new VariableCases(variables.size);
    if (!variables.has(test.variable)) cases.add(preferredValues(test.variable));
    variables.set(test.variable, cases);
    cases.add(test.values);
    return { test, cases };
  });
  for (const cases of variables.values()) cases.add([unlisted]);

  const leaves = new Map(tests.map(({ test, cases }) => [test, { variable: cases.index, mask: cases.maskOf(test) }]));
  const term = compile(formula, leaves);
  const masks = [...variables.values()].map(({ all }) => all);
  const found = new Search().solve(term, [...masks]);
  if (!found) return undefined;

  // The search also fixes variables that turn out not to matter, which would clutter the example.
  restrict(masks, findDecisiveTests(term, found.map(lowestBit)) ?? []);
  return new Map([...variables].map(([name, cases]) => [name, cases.firstIn(masks[cases.index] ?? 0n)]));
}
