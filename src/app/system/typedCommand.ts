// Determines whether the user typed this process's command. A terminal does not prove that, because scripts inherit it.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { tryOr } from '#lib/errors.ts';

interface ProcessInfo {
  parent: number;
  group: number;
  /** The foreground process group of its terminal. */
  foreground: number;
  command: string;
}

function readFromProc(pid: number): ProcessInfo {
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  const [, parent = 0, group = 0, , , foreground = 0] = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .map(Number);
  return { parent, group, foreground, command: readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ') };
}

function readFromPs(pid: number): ProcessInfo | undefined {
  const columns = ['ppid=', 'pgid=', 'tpgid=', 'args='].flatMap((column) => ['-o', column]);
  const { stdout } = spawnSync('/bin/ps', ['-ww', ...columns, '-p', String(pid)], { encoding: 'utf8' });
  const [, parent, group, foreground, command] = /^\s*(\d+)\s+(\d+)\s+(-?\d+)\s+(.*)/.exec(stdout) ?? [];
  if (command === undefined) return undefined;
  return { parent: Number(parent), group: Number(group), foreground: Number(foreground), command };
}

const readProcess = (pid: number): ProcessInfo | undefined =>
  tryOr(() => (existsSync('/proc/self/stat') ? readFromProc(pid) : readFromPs(pid)), undefined);

/** Returns the commands of the ancestors without npx or `npm start`, and the shell in which npm runs a command. */
function skipNpm(commands: readonly string[]): readonly string[] {
  const index = /^\S+ -c /.test(commands[0] ?? '') ? 1 : 0;
  const isLauncher = ['npx', 'start'].includes(process.env.npm_lifecycle_event ?? '');
  return isLauncher && /^npm\b/.test(commands[index] ?? '') ? commands.slice(index + 1) : commands;
}

/** The variable with which the simulated shell informs its child process. The PID keeps later descendants from using it. */
export const declareTyped = (isTyped: boolean) => ({ CKA_LAB_TYPED: `${process.pid}:${isTyped}` });

/**
 * An interactive shell puts each pipeline into a new foreground process group, whereas a script shares its group with
 * its commands. Returns undefined where this cannot be known, as on Windows.
 */
export function wasTyped(): boolean | undefined {
  const [declarer, declared] = process.env.CKA_LAB_TYPED?.split(':') ?? [];
  if (declarer === String(process.ppid)) return declared === 'true';
  const self = process.platform === 'win32' ? undefined : readProcess(process.pid);
  if (!self) return undefined;
  if (self.group !== self.foreground) return false;
  const commands: string[] = [];
  let ancestor = readProcess(self.parent);
  for (; ancestor?.group === self.group; ancestor = readProcess(ancestor.parent)) commands.push(ancestor.command);
  // A function in a pipeline runs in a copy of the interactive shell.
  return skipNpm(commands).every((command) => command === ancestor?.command);
}
