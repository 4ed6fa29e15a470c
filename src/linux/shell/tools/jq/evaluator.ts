// The operations of the jq interpreter that native functions, bindings and assignments use.

import type { JqNode } from './ast.ts';
import type { JqItem, JqOutputs } from './items.ts';
import type { JqPath } from './paths.ts';
import type { JqClosure, JqScope } from './scope.ts';
import type { JqValue } from './values.ts';

/** The I/O and environment that the caller provides to a jq program. */
export interface JqHost {
  input(): JqValue | undefined;
  debug(text: string): void;
  now(): number;
  environment: ReadonlyMap<string, string>;
  line: number;
  fileName: JqValue;
}

/** Implemented by JqInterpreter. */
export interface JqEvaluator {
  readonly host: JqHost;
  /** Counts one step since the last yield to other processes. Throws if the limit is exceeded. */
  step(): void;
  /** Whether enough has been computed since the last pause, including the members that the caller has copied. */
  shouldPause(copied: number): boolean;
  run(node: JqNode, item: JqItem, scope: JqScope): JqOutputs;
  values(node: JqNode, item: JqItem, scope: JqScope): Generator<JqValue, void, undefined>;
  /** Yields the paths within `value` of the closure's outputs. */
  paths(closure: JqClosure, value: JqValue): Generator<JqPath, void, undefined>;
}
