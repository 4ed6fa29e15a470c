// Determines whether the user typed this process's command. A terminal does not prove that, because scripts inherit it.
import { basename } from 'node:path';
import { readProcess } from './processInfo.ts';

/**
 * Whether a process was started under this program's name, with its arguments, as the shim of a version manager is. If the
 * shim is a script, its path follows the interpreter.
 */
function isLauncher(argv: readonly string[]): boolean {
  const [, script = '', ...ownArgs] = process.argv;
  const isOwnCommand = ([program = '', ...args]: readonly string[]): boolean =>
    basename(program, '.js') === basename(script, '.js') && args.join(' ') === ownArgs.join(' ');

  return isOwnCommand(argv) || (argv[1]?.includes('/') === true && isOwnCommand(argv.slice(1)));
}

/** Returns the commands of the ancestors without npx or `npm start`, and the shell in which npm runs a command. */
function skipNpm(commands: readonly string[]): readonly string[] {
  const index = /^\S+ -c /.test(commands[0] ?? '') ? 1 : 0;
  const isStartedByNpm = ['npx', 'start'].includes(process.env.npm_lifecycle_event ?? '');
  if (!isStartedByNpm || !/^npm\b/.test(commands[index] ?? '')) return commands;

  // npm can be behind a launcher too.
  return commands.slice(index + 1).filter((command) => !/^(?:\S*\/)?(?:npx|npm start)(?: |$)/.test(command));
}

/** The variable with which the simulated shell informs its child process. The PID keeps later descendants from using it. */
export const declareTyped = (isTyped: boolean) => ({ CKA_LAB_TYPED: `${process.pid}:${isTyped}` });

/**
 * An interactive shell puts each pipeline into a new foreground process group, whereas a script shares its group with
 * its commands. Returns undefined where this cannot be known: on Windows, and in PowerShell, which has no job control.
 */
export function wasTyped(): boolean | undefined {
  const [declarer, declared] = process.env.CKA_LAB_TYPED?.split(':') ?? [];
  if (declarer === String(process.ppid)) return declared === 'true';

  const self = readProcess(process.pid);
  if (!self) return undefined;
  if (self.group !== self.foreground) return false;

  const commands: string[] = [];
  let ancestor = readProcess(self.parent);
  for (; ancestor?.group === self.group; ancestor = readProcess(ancestor.parent))
    if (!isLauncher(ancestor.argv)) commands.push(ancestor.argv.join(' '));

  const callers = skipNpm(commands);
  if (/^(?:\S*\/)?-?pwsh(?: |$)/.test(callers[0] ?? '')) return undefined;

  // A function in a pipeline runs in a copy of the interactive shell.
  return callers.every((command) => command === ancestor?.argv.join(' '));
}
