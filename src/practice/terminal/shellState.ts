// Saves and restores a shell's variables, aliases, functions and options as a diff against a new shell on the same
// host.
import type { Shell } from '#linux/shell/index.ts';
import { runInstantly } from './scripts/unattended.ts';

/** Keyed by type and name, such as `alias k`. null marks an entry that was removed from the defaults. */
export type ShellStateDiff = Readonly<Record<string, unknown>>;

type Snapshot = Map<string, string>;

/** Variables that the shell sets itself or that are saved elsewhere. */
const excludedVariables = new Set(['PWD', '_', 'IFS', 'OPTIND', 'PIPESTATUS']);

export function snapshotShell(shell: Shell): Snapshot {
  const all: Snapshot = new Map();
  const note = (key: string, value: unknown): void => void all.set(key, JSON.stringify(value));
  for (const name of shell.variables.names()) {
    const { value, ...marks } = shell.variables.find(name) ?? { value: undefined };
    if (!excludedVariables.has(name))
      note(`variable ${name}`, { ...marks, ...(value instanceof Map ? { map: [...value] } : { value }) });
  }
  for (const [name, text] of shell.aliases) note(`alias ${name}`, text);
  for (const [name, { body, source }] of shell.functions) note(`function ${name}`, source.slice(body.pos, body.end));
  for (const name of shell.options) note(`option ${name}`, true);
  return all;
}

/** Returns the differences from the `fresh` snapshot, or undefined if there are none. */
export function diffShellState(shell: Shell, fresh: Snapshot): ShellStateDiff | undefined {
  const now = snapshotShell(shell);
  const memory: Record<string, unknown> = {};
  for (const [key, value] of now) if (fresh.get(key) !== value) memory[key] = JSON.parse(value);
  for (const key of fresh.keys()) if (!now.has(key)) memory[key] = null;
  return Object.keys(memory).length > 0 ? memory : undefined;
}

function setVariable(
  { variables }: Shell,
  name: string,
  kept: { value?: string | string[]; map?: [string, string][] } | null,
): void {
  if (variables.find(name)?.readonly) return;
  variables.unset(name);
  if (!kept) return;
  const { value, map, ...marks } = kept;
  if (map) variables.set(name, new Map(map));
  else if (value !== undefined) variables.set(name, value);
  variables.mark(name, marks);
}

/** Applies a saved diff to a new shell. */
export function restoreShellState(shell: Shell, memory: ShellStateDiff): void {
  for (const [key, value] of Object.entries(memory)) {
    const what = key.slice(0, key.indexOf(' '));
    const name = key.slice(key.indexOf(' ') + 1);
    if (what === 'variable') setVariable(shell, name, value as Parameters<typeof setVariable>[2]);
    else if (what === 'function' && value !== null) runInstantly(shell, `function ${name} ${value}`);
    else if (what === 'function') shell.functions.delete(name);
    else if (what === 'alias' && value !== null) shell.aliases.set(name, value as string);
    else if (what === 'alias') shell.aliases.delete(name);
    else if (what === 'option' && value !== null) shell.options.add(name);
    else if (what === 'option') shell.options.delete(name);
  }
}
