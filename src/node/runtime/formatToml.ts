// Serializes a configuration as containerd does: scalar values first, then nested tables, each indented one more level.

import { isTomlTable, type TomlTable } from '#lib/formats/toml.ts';
import defaults from './defaults.json' with { type: 'json' };

const quoted = (text: string): string => `'${text}'`;
const formatKey = (key: string): string => (/^[\w-]+$/.test(key) ? key : quoted(key));

function formatValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  return typeof value === 'string' ? quoted(value) : String(value);
}

function formatTable(table: TomlTable, path: readonly string[] = []): string {
  const entries = Object.entries(table);
  const pad = '  '.repeat(path.length);
  const values = entries
    .filter(([, value]) => !isTomlTable(value))
    .map(([key, value]) => `${pad}${formatKey(key)} = ${formatValue(value)}\n`);
  const tables = entries.flatMap(([key, value]) => {
    const own = [...path, key];
    return isTomlTable(value) ? `${pad}[${own.map(formatKey).join('.')}]\n${formatTable(value, own)}` : [];
  });
  return [values.join(''), ...tables].filter(Boolean).join('\n');
}

/** Returns the output of `containerd config default`. */
export const renderDefaultContainerdConfig = (): string => formatTable(defaults);
