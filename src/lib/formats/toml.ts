// Parses TOML for containerd and for Helm's templates.
import { TomlError as PackageError, parse } from 'smol-toml';
import { mapValues } from '../json.ts';

export type TomlTable = { [key: string]: unknown };

export class TomlError extends Error {
  constructor(
    message: string,
    readonly row: number,
    readonly column: number,
  ) {
    super(message);
  }
}

export const isTomlTable = (value: unknown): value is TomlTable =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const getTomlValue = (table: unknown, ...path: readonly string[]): unknown =>
  path.reduce<unknown>((inner, name) => (isTomlTable(inner) ? inner[name] : undefined), table);

type IntegerConverter = (integer: bigint) => unknown;

/** The package returns its own class for dates, and tables without a prototype. */
function toPlainValue(value: unknown, toInteger: IntegerConverter): unknown {
  if (typeof value === 'bigint') return toInteger(value);
  if (value instanceof Date) return value.toISOString();
  if (Array.isArray(value)) return value.map((item) => toPlainValue(item, toInteger));
  return isTomlTable(value) ? mapValues(value, (inner) => toPlainValue(inner, toInteger)) : value;
}

/** Throws a TomlError with a message of one line. */
export function parseToml(text: string, toInteger: IntegerConverter = Number): TomlTable {
  try {
    return mapValues(parse(text, { integersAsBigInt: true }), (value) => toPlainValue(value, toInteger));
  } catch (error) {
    if (!(error instanceof PackageError)) throw error;
    throw new TomlError(error.message.replace(/^Invalid TOML document: |\n.*/gs, ''), error.line, error.column);
  }
}
