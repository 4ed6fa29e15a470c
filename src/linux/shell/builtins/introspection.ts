// Builtins for command lookup and introspection: type, command, exec, builtin, history, complete and help.
import { getOwn } from '#lib/json.ts';
import { ShellExit } from '../flow.ts';
import { findProgram, findProgramPath } from '../lookup.ts';
import { type CommandCall, deriveCall, type ShellCommand } from '../machine.ts';
import { formatShellFunction } from '../printer.ts';
import { quote } from '../quote.ts';
import { parseShortOptions, reportBuiltinError, syncCommand } from './helpers.ts';
import { builtinUsages } from './usages.ts';

const keywords = [
  'if',
  'then',
  'else',
  'elif',
  'fi',
  'for',
  'while',
  'until',
  'do',
  'done',
  'case',
  'esac',
  'in',
  'function',
  'select',
  'time',
  '{',
  '}',
  '!',
  '[[',
  ']]',
];

function describeCommand(
  { shell }: CommandCall,
  name: string,
): { kind: string; text: string; short: string } | undefined {
  const alias = shell.aliases.get(name);
  if (alias !== undefined)
    return { kind: 'alias', text: `${name} is aliased to \`${alias}'`, short: `alias ${name}='${alias}'` };
  if (keywords.includes(name)) return { kind: 'keyword', text: `${name} is a shell keyword`, short: name };

  const definition = shell.functions.get(name);
  if (definition)
    return { kind: 'function', text: `${name} is a function\n${formatShellFunction(name, definition)}`, short: name };
  if (shell.builtin(name)) return { kind: 'builtin', text: `${name} is a shell builtin`, short: name };

  const path = findProgramPath(shell, name);
  return path === undefined ? undefined : { kind: 'file', text: `${name} is ${path}`, short: path };
}

export const type = syncCommand((call) => {
  const { flags, rest } = parseShortOptions(call.args, 'tapPf');
  let status = 0;
  for (const name of rest) {
    const found = describeCommand(call, name);
    if (!found) {
      status = 1;
      if (!flags.has('t') && !flags.has('p') && !flags.has('P')) reportBuiltinError(call, `${name}: not found`);
    } else if (flags.has('t')) call.out.push(`${found.kind}\n`);
    else if (flags.has('p') || flags.has('P')) call.out.push(found.kind === 'file' ? `${found.short}\n` : '');
    else call.out.push(`${found.text}\n`);
    const path = found && flags.has('a') && found.kind !== 'file' ? findProgramPath(call.shell, name) : undefined;
    if (path !== undefined)
      call.out.push(
        flags.has('t') ? 'file\n' : flags.has('p') || flags.has('P') ? `${path}\n` : `${name} is ${path}\n`,
      );
  }
  return status;
});

// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
function* status(number: number): ReturnType<ShellCommand> {
  return number;
}

const runBypassingFunctions = (call: CommandCall, argv: readonly string[]): ReturnType<ShellCommand> => {
  const { shell } = call;
  const [name = '', ...args] = argv;
  const found = shell.builtin(name) ?? findProgram(shell, name);
  if (typeof found === 'function') return found(deriveCall(call, { name, args }));
  shell.standard.err.push(shell.formatError(found.problem));
  return status(found.status);
};

export const command: ShellCommand = function* (call) {
  const { flags, rest } = parseShortOptions(call.args, 'pvV');
  if (!flags.has('v') && !flags.has('V')) return rest.length > 0 ? yield* runBypassingFunctions(call, rest) : 0;
  // Succeeds if at least one name is found.
  let status = 1;
  for (const name of rest) {
    const found = describeCommand(call, name);
    if (found) {
      call.out.push(`${flags.has('V') ? found.text : found.short}\n`);
      status = 0;
    } else if (flags.has('V')) reportBuiltinError(call, `${name}: not found`);
  }
  return status;
};

/**
 * Replaces the shell with a command, so no later command runs. Without arguments, only the redirections take effect.
 */
export const exec: ShellCommand = function* (call) {
  const { rest } = parseShortOptions(call.args, 'cl', 'a');
  if (rest.length === 0) return 0;

  const [name = '', ...args] = rest;
  const found = findProgram(call.shell, name);
  if (typeof found === 'function') throw new ShellExit(yield* found(deriveCall(call, { name, args })));

  const status = reportBuiltinError(
    call,
    found.status === 127 && !name.includes('/') ? `${name}: not found` : found.problem,
    found.status,
  );

  // An interactive shell survives a failed exec.
  if (!call.shell.interactive) throw new ShellExit(status);
  return status;
};

export const builtin: ShellCommand = function* (call) {
  const [name] = call.args;
  if (name === undefined) return 0;
  if (!call.shell.builtin(name)) return reportBuiltinError(call, `${name}: not a shell builtin`);
  return yield* runBypassingFunctions(call, call.args);
};

export const history = syncCommand((call) => {
  const { args, shell, out } = call;
  if (args[0] === '-c') {
    shell.history.length = 0;
    return 0;
  }
  if (args[0] !== undefined && !/^\d+$/.test(args[0]))
    return args[0].startsWith('-') ? 0 : reportBuiltinError(call, `${args[0]}: numeric argument required`);
  const from = args[0] === undefined ? 0 : Math.max(0, shell.history.length - Number(args[0]));
  out.push(
    shell.history
      .map((line, i) => `${String(i + 1).padStart(5)}  ${line}\n`)
      .slice(from)
      .join(''),
  );
  return 0;
});

/** The terminal implements completion. Specifications are stored only so that they can be printed. */
export const complete = syncCommand((call) => {
  const { args, shell, out } = call;
  const { flags, rest } = parseShortOptions(args, 'abcdefgjksuvprDEI', 'oAGWFCXPS');
  const known = shell.completions;
  if (flags.has('r')) {
    if (rest.length === 0) known.clear();
    for (const name of rest) known.delete(name);
    return 0;
  }

  if (!flags.has('p') && args.length > 0) {
    const text = args.slice(0, args.length - rest.length);
    for (const name of rest) known.set(name, ['complete', ...text.map(quote), name].join(' '));
    return 0;
  }

  let status = 0;
  for (const name of rest.length > 0 ? rest : [...known.keys()]) {
    const text = known.get(name);
    if (text === undefined) status = reportBuiltinError(call, `${name}: no completion specification`);
    else out.push(`${text}\n`);
  }

  return status;
});

export const help = syncCommand((call) => {
  const [name] = call.args.filter((arg) => !arg.startsWith('-'));
  if (name === undefined) {
    call.out.push(
      "GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)\nThese shell commands are defined internally.  Type `help' to see this list.\n\n",
    );
    for (const usage of Object.values(builtinUsages)) call.out.push(` ${usage}\n`);
    return 0;
  }
  const usage = getOwn(builtinUsages, name);
  if (usage === undefined)
    return reportBuiltinError(
      call,
      `no help topics match \`${name}'.  Try \`help help' or \`man -k ${name}' or \`info ${name}'.`,
    );
  call.out.push(`${name}: ${usage}\n`);
  return 0;
});
