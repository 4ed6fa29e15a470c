// The operations of the awk interpreter that built-in functions and input handling use.

import type { ShellProgram } from '../../program.ts';
import type { CommandCall } from '../../types.ts';
import type { AwkArray } from './arrays.ts';
import type { AwkExpression, AwkLvalue } from './ast.ts';
import type { AwkOutputs } from './outputs.ts';
import type { AwkRecord } from './records.ts';
import type { AwkValue } from './values.ts';

/**
 * A variable, holding a scalar or an array. An uninitialized argument can become an array in the called function,
 * through `origin`.
 */
export interface AwkCell {
  value?: AwkValue;
  list?: AwkArray;
  origin?: AwkCell;
}

/** Implemented by AwkInterpreter. */
export interface AwkEvaluator {
  readonly outputs: AwkOutputs;
  readonly record: AwkRecord;
  readonly input: { close(name: string): ShellProgram<number> };
  readonly call: CommandCall;
  cell(name: string): AwkCell;
  list(name: string): AwkArray;
  text(name: string): string;
  set(name: string, value: AwkValue): void;
  get(name: string): AwkValue;
  toText(value: AwkValue): string;
  assign(target: AwkLvalue, value: AwkValue): ShellProgram<void>;
  value(node: AwkExpression): ShellProgram<AwkValue>;
}
