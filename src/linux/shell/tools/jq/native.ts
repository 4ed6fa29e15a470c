// Types and helpers for jq builtins that are implemented in TypeScript.

import type { JqEvaluator } from './evaluator.ts';
import type { JqItem, JqOutputs } from './items.ts';
import { formatTruncatedJson } from './json.ts';
import type { JqClosure } from './scope.ts';
import { JqError, type JqValue, typeOf } from './values.ts';

export type JqNativeFunction = (jq: JqEvaluator, item: JqItem, ...args: JqClosure[]) => JqOutputs;

/** Thrown by `halt` and `halt_error` to stop the program. */
export class JqHalt extends Error {
  constructor(
    readonly status: number,
    readonly value?: JqValue,
  ) {
    super('halt');
  }
}

export const describeJqValue = (value: JqValue): string => `${typeOf(value)} (${formatTruncatedJson(value)})`;

/** Defines a builtin over plain values, with one output for each combination of its arguments' outputs. */
export const defineValueFunction = (run: (value: JqValue, ...args: JqValue[]) => JqValue): JqNativeFunction =>
  function* (jq, item, ...args) {
    function* each(i: number, values: readonly JqValue[]): JqOutputs {
      const arg = args[i];
      if (!arg) yield { value: run(item.value, ...values), path: undefined };
      else for (const value of jq.values(arg.node, item, arg.scope)) yield* each(i + 1, [...values, value]);
    }
    yield* each(0, []);
  };

/** Defines a builtin without arguments that reads its one output from the host. */
export const defineHostFunction = (read: (host: JqEvaluator['host']) => JqValue): JqNativeFunction =>
  function* ({ host }) {
    yield { value: read(host), path: undefined };
  };

/** Defines a builtin whose input must be a string. `name` is the builtin's name, or the text of the error. */
export const defineStringFunction = (name: string, run: (text: string) => JqValue): JqNativeFunction =>
  defineValueFunction((value) => {
    if (typeof value !== 'string')
      throw new JqError(name.includes(' ') ? `${describeJqValue(value)} ${name}` : `${name} input must be a string`);
    return run(value);
  });
