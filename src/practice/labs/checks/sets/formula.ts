// Describes sets of requests or connections as Boolean formulas over variables such as a verb, a label or a port.

/** Stands for all values of a variable that no formula mentions. They are indistinguishable, so one is enough. */
export const unlisted = Symbol('unlisted');

/** `null` means that the variable has no value, like a label that is not set. */
export type VariableValue = string | bigint | null | typeof unlisted;

export interface VariableTest {
  variable: string;
  /** The values that pass or, with `passes`, one value on each side of every boundary of the test. */
  values: readonly VariableValue[];
  passes?(value: VariableValue): boolean;
}

export type Formula =
  boolean | VariableTest | { all: readonly Formula[] } | { any: readonly Formula[] } | { not: Formula };

export const allOf = (...all: Formula[]): Formula => ({ all });
export const anyOf = (any: readonly Formula[]): Formula => ({ any });
export const not = (formula: Formula): Formula => ({ not: formula });

export const isOneOf = (variable: string, values: readonly VariableValue[]): Formula => ({ variable, values });

/** Both bounds are included. The second value comes first, because a network's own address is a poor example. */
export const isBetween = (variable: string, first: bigint, last: bigint): Formula => ({
  variable,
  values: [first + 1n, first, last + 1n],
  passes: (value) => typeof value === 'bigint' && value >= first && value <= last,
});

export const startsWith = (variable: string, prefix: string): Formula => ({
  variable,
  values: [`${prefix}…`],
  passes: (value) => typeof value === 'string' && value.startsWith(prefix),
});

/** The set that contains only this member, optionally with any value for one variable. */
export const exactly = (member: ReadonlyMap<string, VariableValue>, free?: string): Formula => ({
  all: [...member].map(([variable, value]) => variable === free || isOneOf(variable, [value])),
});
