// Parses TOML for containerd and for Helm's templates.
import { TomlError as PackageError, parse } from 'smol-toml';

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
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Date);

export const getTomlValue = (table: unknown, ...path: readonly string[]): unknown =>
  path.reduce<unknown>((inner, name) => (isTomlTable(inner) ? inner[name] : undefined), table);

/** Throws a TomlError with a message of one line. By default, only an integer that needs to be is a bigint. */
export function parseToml(text: string, integersAsBigInt: true | 'asNeeded' = 'asNeeded'): TomlTable {
  try {
    return parse(text, { integersAsBigInt });
  } catch (error) {
    if (!(error instanceof PackageError)) throw error;
    throw new TomlError(error.message.replace(/^Invalid TOML document: |\n.*/gs, ''), error.line, error.column);
  }
}
