// Working directory builtins: cd, pwd, pushd, popd and dirs.

import type { CommandCall } from '../machine.ts';
import { FileError } from '../machine.ts';
import { directoryStackOf } from '../specialParameters.ts';
import { parseShortOptions, reportBuiltinError, reportBuiltinUsageError, syncCommand } from './helpers.ts';

function changeDirectory(call: CommandCall, path: string, shown = path): number {
  const { shell } = call;
  const target = shell.resolve(path);
  try {
    const found = shell.machine.files.stat(target);
    if (!found) throw new FileError('ENOENT');
    if (!found.directory) throw new FileError('ENOTDIR');
    if (!shell.machine.files.allows(target, 'x')) throw new FileError('EACCES');
  } catch (error) {
    if (error instanceof FileError) return reportBuiltinError(call, `${shown}: ${error.message}`);
    throw error;
  }
  shell.variables.set('OLDPWD', shell.cwd);
  shell.cwd = target;
  shell.variables.set('PWD', target);
  return 0;
}

export const cd = syncCommand((call) => {
  const { shell, out } = call;
  // -L and -P have no effect: paths are kept as typed, without resolving symlinks.
  const { rest: words, unknown } = parseShortOptions(call.args[0] === '-' ? ['--', ...call.args] : call.args, 'LPe@');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);
  if (words.length > 1) return reportBuiltinError(call, 'too many arguments');

  const [word] = words;
  if (word === '-') {
    const old = shell.variables.get('OLDPWD');
    if (old === undefined) return reportBuiltinError(call, 'OLDPWD not set');
    const status = changeDirectory(call, old);
    if (status === 0) out.push(`${shell.cwd}\n`);
    return status;
  }

  if (word !== undefined) return word === '' ? 0 : changeDirectory(call, word);
  const home = shell.variables.get('HOME');
  return home === undefined ? reportBuiltinError(call, 'HOME not set') : changeDirectory(call, home);
});

export const pwd = syncCommand((call) => {
  const { unknown } = parseShortOptions(call.args, 'LP');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);
  call.out.push(`${call.shell.cwd}\n`);
  return 0;
});

function printDirectoryStack({ shell, out }: CommandCall, flags: ReadonlyMap<string, string> = new Map()): void {
  const home = shell.variables.get('HOME') ?? '';
  const short = (path: string): string =>
    !flags.has('l') && (path === home || path.startsWith(`${home}/`)) ? `~${path.slice(home.length)}` : path;
  const all = [shell.cwd, ...directoryStackOf(shell)].map(short);
  out.push(
    flags.has('v')
      ? all.map((path, i) => `${String(i).padStart(2)}  ${path}\n`).join('')
      : `${all.join(flags.has('p') ? '\n' : ' ')}\n`,
  );
}

/** Parses `+1` or `-0` into an index into the list that `dirs` prints, counted from its start or end. */
function parseStackIndex(call: CommandCall, word: string | undefined): number | undefined {
  const found = /^([+-])(\d+)$/.exec(word ?? '');
  if (!found) return undefined;
  return found[1] === '+' ? Number(found[2]) : directoryStackOf(call.shell).length - Number(found[2]);
}

export const pushd = syncCommand((call) => {
  const { shell } = call;
  const [word] = call.args;
  const all = [shell.cwd, ...directoryStackOf(shell)];
  const at = parseStackIndex(call, word) ?? (word === undefined ? 1 : undefined);
  if (at !== undefined && all[at] === undefined)
    return reportBuiltinError(
      call,
      word === undefined ? 'no other directory' : `${word}: directory stack index out of range`,
    );

  const turned =
    at === undefined
      ? [word as string, ...all]
      : word === undefined
        ? [...all.slice(0, 2).reverse(), ...all.slice(2)]
        : [...all.slice(at), ...all.slice(0, at)];
  const status = changeDirectory(call, turned[0] as string);
  if (status !== 0) return status;

  shell.variables.set('DIRSTACK', turned.slice(1));
  printDirectoryStack(call);
  return 0;
});

export const popd = syncCommand((call) => {
  const { shell } = call;
  const behind = directoryStackOf(shell);
  if (behind.length === 0) return reportBuiltinError(call, 'directory stack empty');

  const at = parseStackIndex(call, call.args[0]) ?? 0;
  if (at > behind.length || at < 0)
    return reportBuiltinError(call, `${call.args[0]}: directory stack index out of range`);

  if (at > 0) behind.splice(at - 1, 1);
  else {
    const status = changeDirectory(call, behind.shift() as string);
    if (status !== 0) return status;
  }

  shell.variables.set('DIRSTACK', behind);
  printDirectoryStack(call);
  return 0;
});

export const dirs = syncCommand((call) => {
  const { flags, unknown } = parseShortOptions(call.args, 'clpv');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);
  if (flags.has('c')) call.shell.variables.set('DIRSTACK', []);
  else printDirectoryStack(call, flags);
  return 0;
});
