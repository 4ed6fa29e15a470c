// Control-flow builtins: eval, source, exit, return, break, shift, trap, test and let.
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { ArithmeticError, evaluateArithmetic } from '../arithmetic.ts';
import { arithmeticVariablesOf } from '../expand.ts';
import { ShellExit, ShellLoopControl, ShellReturn } from '../flow.ts';
import { callLineOf, runInFrame } from '../frames.ts';
import { FileError, type ShellCommand } from '../machine.ts';
import { formatSignalList, signalName } from '../signals.ts';
import type { ShellProgram } from '../tasks.ts';
import { evaluateTestArgs, TestError } from '../test.ts';
import type { Shell } from '../types.ts';
import { reportBuiltinError, reportBuiltinUsageError, syncCommand } from './helpers.ts';

export const colon = syncCommand(() => 0);

const number = (text: string | undefined, otherwise: number): number | undefined =>
  text === undefined ? otherwise : /^-?\d+$/.test(text) ? Number(text) & 255 : undefined;

export const exit = syncCommand((call) => {
  const [given = '', ...extra] = call.args;
  if (extra.length > 0 && /^-?\d+$/.test(given)) return reportBuiltinError(call, 'too many arguments');
  const status = number(call.args[0], call.shell.status);
  if (status === undefined)
    throw new ShellExit(reportBuiltinError(call, `${call.args[0]}: numeric argument required`, 2));
  throw new ShellExit(status);
});

export const returnCommand = syncCommand((call) => {
  if (call.shell.depth === 0) return reportBuiltinError(call, "can only `return' from a function or sourced script");
  throw new ShellReturn(number(call.args[0], call.shell.status) ?? 2);
});

export const createLoopControlBuiltin = (keyword: 'break' | 'continue'): ShellCommand =>
  syncCommand((call) => {
    const { args, shell } = call;
    if (shell.loops === 0) return reportBuiltinError(call, "only meaningful in a `for', `while', or `until' loop", 0);
    const levels = Number(args[0] ?? 1);
    if (Number.isNaN(levels))
      throw new ShellExit(reportBuiltinError(call, `${args[0]}: numeric argument required`, 128));
    if (levels < 1) return reportBuiltinError(call, `${args[0]}: loop count out of range`);
    throw new ShellLoopControl(keyword, levels);
  });

export const shift = syncCommand(({ args, shell }) => {
  const count = Number(args[0] ?? 1);
  if (count > shell.args.length) return 1;
  shell.args = shell.args.slice(count);
  return 0;
});

export const evalCommand: ShellCommand = function* ({ args, shell }) {
  return yield* shell.within(args.join(' '), shell.standard);
};

function* runSourcedScript(shell: Shell, text: string): ShellProgram<number> {
  try {
    return yield* shell.within(text, shell.standard);
  } catch (error) {
    if (error instanceof ShellReturn) return error.status;
    throw error;
  }
}

export const source: ShellCommand = function* (call) {
  const { args, shell } = call;
  const [path, ...rest] = args;
  if (path === undefined) return reportBuiltinUsageError(call, 'filename argument required');

  let text: string;
  try {
    text = shell.readFile(path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (error.code === 'EISDIR') return reportBuiltinError(call, `${path}: is a directory`);
    shell.standard.err.push(shell.formatError(`${path}: ${error.message}`, 'open'));
    return 1;
  }

  const before = shell.args;
  const given = rest.length > 0;
  if (given) shell.args = rest;
  shell.depth += 1;

  const frame = { name: 'source', file: path, isFunction: false, from: { source: shell.source, place: shell.place } };
  try {
    return yield* runInFrame(shell, frame, shell.standard, () => runSourcedScript(shell, text));
  } finally {
    shell.depth -= 1;
    if (given) shell.args = before;
  }
};

/** `caller` prints the line and file of the current function call; `caller 0` also prints the calling function. */
export const caller = syncCommand(({ args, shell, out }) => {
  const [given] = args;
  const at = Number(given ?? 0);
  const [frame, around] = shell.calls.slice(at, at + 2);
  if (!frame || (given !== undefined && !around)) return 1;
  out.push(`${callLineOf(frame)} ${given === undefined ? '' : `${around?.name} `}${around?.file ?? 'NULL'}\n`);
  return 0;
});

export const test = syncCommand((call) => {
  const words = call.name === '[' ? call.args.slice(0, -1) : call.args;
  if (call.name === '[' && call.args.at(-1) !== ']') return reportBuiltinError(call, "missing `]'", 2);
  try {
    return Number(!evaluateTestArgs(call.shell, words));
  } catch (error) {
    if (error instanceof TestError) return reportBuiltinError(call, error.message, 2);
    throw error;
  }
});

export const letCommand = syncCommand((call) => {
  let last = 0n;
  try {
    for (const text of call.args) last = evaluateArithmetic(text, arithmeticVariablesOf(call.shell));
  } catch (error) {
    if (error instanceof ArithmeticError) return reportBuiltinError(call, error.message);
    throw error;
  }
  return Number(last === 0n);
});

const formatTrapName = (signal: string): string =>
  ['EXIT', 'ERR', 'DEBUG', 'RETURN'].includes(signal) ? signal : `SIG${signal}`;

export const trap = syncCommand((call) => {
  const { args, shell, out } = call;
  if (args[0] === '-l') {
    out.push(formatSignalList());
    return 0;
  }

  if (args.length === 0 || args[0] === '-p') {
    const requested = args.slice(1).map((name) => signalName(name));
    for (const [signal, text] of shell.traps)
      if (requested.length === 0 || requested.includes(signal))
        out.push(`trap -- ${singleQuoted(text)} ${formatTrapName(signal)}\n`);
    return 0;
  }

  const words = args[0] === '--' ? args.slice(1) : args;
  // With only a signal argument, trap resets that signal to its default action.
  const [action = '', ...signals] = words.length === 1 ? ['-', ...words] : words;
  let status = 0;
  for (const signal of signals) {
    const name = signalName(signal);
    if (name === undefined) {
      status = reportBuiltinError(call, `${signal}: invalid signal specification`);
      continue;
    }
    if (action === '-') shell.traps.delete(name);
    else shell.traps.set(name, action);
    shell.machine.trapped?.(name, shell.traps.get(name), shell);
  }

  return status;
});
