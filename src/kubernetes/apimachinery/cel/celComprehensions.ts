// Two-variable comprehensions (index or key, and value), as in the cel-go extension. cel-js supports only one variable.
import type { Environment } from '@marcbachmann/cel-js';
import type { CelNode } from './celCheckContext.ts';

/** The variable scope that cel-js passes to a macro, along with an evaluator or a checker for subtrees. */
interface Scope {
  forkWithVariable(name: string, type: unknown): Scope;
  reuse(outer: Scope): Scope;
  setIterValue(value: unknown, evaluator: Evaluator): Scope;
}
interface Evaluator {
  run(node: CelNode, scope: Scope): unknown;
}
interface Checker {
  check(node: CelNode, scope: Scope): unknown;
  getType(name: string): unknown;
}

interface Macro {
  ast: CelNode;
  receiver: CelNode;
  args: readonly CelNode[];
  scopes?: readonly [Scope, Scope];
}

type Entry = readonly [key: unknown, value: unknown];

function entriesOf(range: unknown): Entry[] {
  if (Array.isArray(range)) return range.map((value, i) => [BigInt(i), value]);
  return range instanceof Map ? [...range] : Object.entries(range as object);
}

/** Evaluates a macro argument for one entry. Index 0 is the first argument after the two variable names. */
type EvaluateArgument = (entry: Entry, part: number) => unknown;
type Comprehension = (entries: readonly Entry[], each: EvaluateArgument) => unknown;

/** Implements all and exists. One decisive entry overrides errors from other entries. */
const quantifier =
  (decisive: boolean): Comprehension =>
  (entries, each) => {
    let firstError: unknown;
    for (const entry of entries) {
      try {
        if (each(entry, 0) === decisive) return decisive;
      } catch (error) {
        firstError ??= error;
      }
    }
    if (firstError !== undefined) throw firstError;
    return !decisive;
  };

/** Returns the entries that pass the optional filter, with their transformed values. */
const transformEntries = (entries: readonly Entry[], each: EvaluateArgument, isFiltered: boolean): Entry[] =>
  entries.flatMap((entry) =>
    isFiltered && each(entry, 0) !== true ? [] : [[entry[0], each(entry, isFiltered ? 1 : 0)] as const],
  );

const comprehensions: Readonly<Record<string, Comprehension>> = {
  'all(ast, ast, ast): bool': quantifier(false),
  'exists(ast, ast, ast): bool': quantifier(true),
  'existsOne(ast, ast, ast): bool': (entries, each) => entries.filter((entry) => each(entry, 0) === true).length === 1,
  'transformList(ast, ast, ast): list': (entries, each) =>
    transformEntries(entries, each, false).map(([, value]) => value),
  'transformList(ast, ast, ast, ast): list': (entries, each) =>
    transformEntries(entries, each, true).map(([, value]) => value),
  'transformMap(ast, ast, ast): map': (entries, each) => new Map(transformEntries(entries, each, false)),
  'transformMap(ast, ast, ast, ast): map': (entries, each) => new Map(transformEntries(entries, each, true)),
};

function macroFor(type: string, comprehension: Comprehension): (environment: Macro) => object {
  const typeCheck = (checker: Checker, macro: Macro, scope: Scope): unknown => {
    const [key, value, ...parts] = macro.args as [CelNode, CelNode, ...CelNode[]];
    const dyn = checker.getType('dyn');
    const outer = scope.forkWithVariable(key.args, dyn);
    const inner = outer.forkWithVariable(value.args, dyn);
    macro.scopes = [outer, inner];
    checker.check(macro.receiver, scope);
    for (const part of parts) checker.check(part, inner);
    return checker.getType(type);
  };
  const evaluate = (evaluator: Evaluator, { receiver, args, scopes }: Macro, scope: Scope): unknown => {
    const [outer, inner] = scopes as [Scope, Scope];
    const within = ([key, value]: Entry): Scope =>
      inner.reuse(outer.reuse(scope).setIterValue(key, evaluator)).setIterValue(value, evaluator);
    return comprehension(entriesOf(evaluator.run(receiver, scope)), (entry, part) =>
      evaluator.run(args[part + 2] as CelNode, within(entry)),
    );
  };
  return ({ ast, receiver, args }) => ({ ast, receiver, args, typeCheck, evaluate, async: false });
}

export function registerComprehensions(macro: Environment): Environment {
  for (const [signature, comprehension] of Object.entries(comprehensions))
    macro.registerFunction(`list.${signature}`, macroFor(signature.split(': ')[1] as string, comprehension) as never);
  return macro;
}
