// Builtins for variables and aliases: export, declare, local, readonly, unset and alias.

import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { textBefore } from '#lib/strings.ts';
import type { CommandCall } from '../machine.ts';
import { formatShellFunction } from '../printer.ts';
import type { Shell } from '../types.ts';
import { AssignmentError, declareFlagsOf, type ShellValue, type ShellVariable } from '../variables.ts';
import { parseShortOptions, reportBuiltinError, reportBuiltinUsageError, syncCommand } from './helpers.ts';

const isName = (text: string): boolean => /^[A-Za-z_]\w*$/.test(text);

/** Formats a variable as `declare -p` prints it. */
function formatDeclaration(shell: Shell, name: string): string {
  const variable = shell.variables.find(name);
  const value = variable?.value ?? shell.list(name)?.slice() ?? shell.parameter(name);
  const marks = variable ? declareFlagsOf({ ...variable, value }) : '';
  return `declare -${marks || '-'} ${name}${value === undefined ? '' : `=${formatVariableValue(value)}`}`;
}

const inQuotes = (text: string): string => `"${text.replace(/["\\$`]/g, '\\$&')}"`;
export const formatVariableValue = (value: ShellValue): string =>
  typeof value === 'string'
    ? inQuotes(value)
    : `(${(value instanceof Map ? [...value] : Object.entries(value)).map(([key, one]) => `[${key}]=${inQuotes(one)}`).join(' ')}${value instanceof Map ? ' ' : ''})`;

/**
 * Calls `run` for each name in order, then applies that name's assignments. If `before` is false, the assignments come
 * first.
 */
function declareEach(call: CommandCall, names: readonly string[], run: (name: string) => void, before = true): number {
  let status = 0;
  for (const word of names) {
    const name = isName(textBefore(word, '=')) ? textBefore(word, '=') : word;
    if (!isName(name)) {
      status = reportBuiltinError(call, `\`${name}': not a valid identifier`);
      continue;
    }
    try {
      if (before) run(name);
      for (const change of call.declared) if (change.name === name) change.apply();
      if (!before) run(name);
    } catch (error) {
      if (!(error instanceof AssignmentError)) throw error;
      // export and readonly perform ordinary shell assignments, so the error is not prefixed with the builtin's name.
      if (call.name === 'export' || call.name === 'readonly') call.err.push(call.shell.formatError(error.message));
      else reportBuiltinError(call, error.message);
      status = 1;
    }
  }
  return status;
}

export const exportCommand = syncCommand((call) => {
  const { shell, out } = call;
  const { flags, rest, unknown } = parseShortOptions(call.args, 'fnp');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);
  if (rest.length === 0) {
    for (const name of shell.variables.names())
      if (shell.variables.find(name)?.exported) out.push(`${formatDeclaration(shell, name)}\n`);
    return 0;
  }
  if (flags.has('f')) {
    for (const name of rest) {
      const definition = shell.functions.get(name);
      if (!definition) return reportBuiltinError(call, `${name}: not a function`);
      // An exported function is passed as an environment variable, which a child shell parses back.
      const variable = `BASH_FUNC_${name}%%`;
      shell.variables.set(variable, formatShellFunction(name, definition).slice(name.length + 1));
      shell.variables.mark(variable, { exported: true });
    }
    return 0;
  }
  return declareEach(call, rest, (name) => shell.variables.mark(name, { exported: !flags.has('n') }));
});

export const readonly = syncCommand((call) => {
  const { shell, out } = call;
  const { rest, unknown } = parseShortOptions(call.args, 'aApf');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);
  if (rest.length === 0)
    for (const name of shell.variables.names())
      if (shell.variables.find(name)?.readonly) out.push(`${formatDeclaration(shell, name)}\n`);
  return declareEach(call, rest, (name) => shell.variables.mark(name, { readonly: true }), false);
});

/** `declare -f` prints function definitions, and `declare -F` only their names. */
function printFunctions({ shell, out }: CommandCall, names: readonly string[], isBrief: boolean): number {
  for (const name of names.length > 0 ? names : [...shell.functions.keys()].sort()) {
    const definition = shell.functions.get(name);
    if (!definition) return 1;
    out.push(
      isBrief ? `${names.length > 0 ? '' : 'declare -f '}${name}\n` : `${formatShellFunction(name, definition)}\n`,
    );
  }
  return 0;
}

function declareIn(call: CommandCall, isLocal: boolean): number {
  const { shell, out } = call;
  const { flags, rest, unknown } = parseShortOptions(call.args, 'aAfFgilnprtux');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);
  if (flags.has('f') || flags.has('F')) return printFunctions(call, rest, flags.has('F'));
  if (flags.has('p') || rest.length === 0) {
    const unknown = rest.filter((name) => !shell.variables.find(name));
    const wanted = [...'aAilrux'].filter((mark) => flags.has(mark));
    const shown = (name: string): boolean =>
      !unknown.includes(name) &&
      wanted.every((mark) => declareFlagsOf(shell.variables.find(name) as ShellVariable).includes(mark));
    for (const name of rest.length > 0 ? rest : shell.variables.names())
      if (shown(name)) out.push(`${formatDeclaration(shell, name)}\n`);
    for (const name of unknown) reportBuiltinError(call, `${name}: not found`);
    return Number(unknown.length > 0);
  }

  const status = declareEach(call, rest, (name) => {
    if (isLocal || shell.depth > 0) if (!flags.has('g')) shell.variables.makeLocal(name);
    if (flags.has('A') && !(shell.variables.find(name)?.value instanceof Map)) shell.variables.set(name, new Map());
    if (flags.has('a') && !Array.isArray(shell.variables.find(name)?.value)) shell.variables.set(name, []);
    if (flags.has('i')) shell.variables.mark(name, { integer: true });
    if (flags.has('x')) shell.variables.mark(name, { exported: true });
    if (flags.has('u') || flags.has('l')) shell.variables.mark(name, { letters: flags.has('u') ? 'upper' : 'lower' });
  });
  if (flags.has('r')) for (const name of rest) shell.variables.mark(name, { readonly: true });
  return status;
}

export const declare = syncCommand((call) => declareIn(call, false));
export const local = syncCommand((call) =>
  call.shell.depth === 0 ? reportBuiltinError(call, 'can only be used in a function') : declareIn(call, true),
);

export const unset = syncCommand((call) => {
  const { shell } = call;
  const { flags, rest, unknown } = parseShortOptions(call.args, 'fvn');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);
  let status = 0;
  for (const word of rest) {
    const element = /^(\w+)\[(.+)\]$/.exec(word);
    const [, list = '', key = ''] = element ?? [];
    const value = shell.variables.find(list)?.value;
    try {
      if (value instanceof Map) value.delete(key.replace(/^["']|["']$/g, ''));
      else if (Array.isArray(value)) delete value[Number(key)];
      else if (flags.has('f') || (!shell.variables.find(word) && shell.functions.has(word)))
        shell.functions.delete(word);
      else shell.variables.unset(word);
    } catch (error) {
      if (!(error instanceof AssignmentError)) throw error;
      status = reportBuiltinError(call, error.message);
    }
  }
  return status;
});

export const alias = syncCommand((call) => {
  const { args, shell, out } = call;
  const show = (name: string): void => out.push(`alias ${name}=${singleQuoted(shell.aliases.get(name) as string)}\n`);
  let status = 0;
  if (args.length === 0) for (const name of [...shell.aliases.keys()].sort()) show(name);
  for (const arg of args) {
    const equals = arg.indexOf('=');
    if (equals > 0) shell.aliases.set(arg.slice(0, equals), arg.slice(equals + 1));
    else if (shell.aliases.has(arg)) show(arg);
    else if (arg !== '-p') status = reportBuiltinError(call, `${arg}: not found`);
  }
  return status;
});

export const unalias = syncCommand((call) => {
  let status = 0;
  if (call.args[0] === '-a') call.shell.aliases.clear();
  else
    for (const name of call.args)
      if (!call.shell.aliases.delete(name)) status = reportBuiltinError(call, `${name}: not found`);
  return status;
});
