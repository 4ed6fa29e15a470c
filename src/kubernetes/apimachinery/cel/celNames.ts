// Escapes field names that are not valid CEL identifiers.

const reserved = new Set([
  'true',
  'false',
  'null',
  'in',
  'as',
  'break',
  'const',
  'continue',
  'else',
  'for',
  'function',
  'if',
  'import',
  'let',
  'loop',
  'package',
  'namespace',
  'return',
  'var',
  'void',
  'while',
]);
const escapes: Readonly<Record<string, string>> = { '.': '__dot__', '-': '__dash__', '/': '__slash__' };

export const isReserved = (name: string): boolean => reserved.has(name);

/** Returns the escaped identifier, or undefined if the name cannot be escaped. */
export function escapeCelName(name: string): string | undefined {
  if (reserved.has(name)) return `__${name}__`;
  const escaped = name.replaceAll('__', '__underscores__').replace(/[.\-/]/g, (c) => escapes[c] ?? c);
  return /^[A-Za-z_]\w*$/.test(escaped) ? escaped : undefined;
}
