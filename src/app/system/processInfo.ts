// Reads the parent, the process group and the arguments of a process on Linux and macOS.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { tryOr } from '#lib/errors.ts';

interface ProcessInfo {
  parent: number;
  group: number;
  /** The foreground process group of its terminal. */
  foreground: number;
  /** Without /proc, an argument that contains spaces is split. */
  argv: readonly string[];
}

function readFromProc(pid: number): ProcessInfo {
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  const [, parent = 0, group = 0, , , foreground = 0] = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .map(Number);
  return {
    parent,
    group,
    foreground,
    argv: readFileSync(`/proc/${pid}/cmdline`, 'utf8').replace(/\0$/, '').split('\0'),
  };
}

function readFromPs(pid: number): ProcessInfo | undefined {
  const columns = ['ppid=', 'pgid=', 'tpgid=', 'args='].flatMap((column) => ['-o', column]);
  const { stdout } = spawnSync('/bin/ps', ['-ww', ...columns, '-p', String(pid)], { encoding: 'utf8' });
  const [, parent, group, foreground, command] = /^\s*(\d+)\s+(\d+)\s+(-?\d+)\s+(.*)/.exec(stdout) ?? [];
  if (command === undefined) return undefined;
  return { parent: Number(parent), group: Number(group), foreground: Number(foreground), argv: command.split(' ') };
}

export const readProcess = (pid: number): ProcessInfo | undefined =>
  process.platform === 'win32'
    ? undefined
    : tryOr(() => (existsSync('/proc/self/stat') ? readFromProc(pid) : readFromPs(pid)), undefined);
