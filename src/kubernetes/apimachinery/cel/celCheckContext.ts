// The CEL syntax tree, and the operations of the type checker that macros use.
import type { CelType } from './celTypes.ts';

/** An AST node. The shape of `args` depends on `op`. */
export interface CelNode {
  op: string;
  // biome-ignore lint/suspicious/noExplicitAny: the parser's own shape
  args: any;
  start: number;
  end: number;
}

/** Implemented by CelChecker. */
export interface CelCheckContext {
  report(at: number, message: string): CelType;
  resolved(type: CelType): CelType;
  assigns(given: readonly CelType[], expected: readonly CelType[]): boolean;
  /** Runs `work` with additional variables in scope. */
  within<T>(names: Readonly<Record<string, CelType>>, action: () => T): T;
  /** Returns the offset that cel-go reports for an expression: its operator, dot or bracket. */
  offsetOf(node: CelNode): number;
  check(node: CelNode): CelType;
  /** Checks a field selection and reports errors at `at`, so that has() can use the position of its call. */
  selection(node: CelNode, at: number): CelType;
  mismatch(node: CelNode, expected: CelType, found: CelType): CelType;
  /** Returns the result type of the overloads that accept these argument types. */
  resolve(at: number, name: string, given: readonly CelType[], isMember: boolean): CelType;
}
