// The table of shell builtins.
import type { ShellCommand } from '../machine.ts';
import {
  caller,
  colon,
  createLoopControlBuiltin,
  evalCommand,
  exit,
  letCommand,
  returnCommand,
  shift,
  source,
  test,
  trap,
} from './control.ts';
import { alias, declare, exportCommand, local, readonly, unalias, unset } from './declarations.ts';
import { cd, dirs, popd, pushd, pwd } from './directories.ts';
import { getopts } from './getopts.ts';
import { builtin, command, complete, exec, help, history, type } from './introspection.ts';
import { bg, disown, fg, jobs, kill, wait } from './jobs.ts';
import { ulimit, umask } from './limits.ts';
import { set, shopt } from './options.ts';
import { echo, printf } from './printing.ts';
import { mapfile, read } from './reading.ts';

export const builtins: Readonly<Record<string, ShellCommand>> = {
  ':': colon,
  '.': source,
  '[': test,
  alias,
  bg,
  break: createLoopControlBuiltin('break'),
  builtin,
  caller,
  cd,
  command,
  complete,
  compopt: colon,
  continue: createLoopControlBuiltin('continue'),
  declare,
  dirs,
  disown,
  echo,
  enable: colon,
  eval: evalCommand,
  exec,
  exit,
  export: exportCommand,
  false: () => status(1),
  fg,
  getopts,
  hash: colon,
  help,
  history,
  jobs,
  kill,
  let: letCommand,
  local,
  logout: exit,
  mapfile,
  popd,
  printf,
  pushd,
  pwd,
  read,
  readarray: mapfile,
  readonly,
  return: returnCommand,
  set,
  shift,
  shopt,
  source,
  test,
  times: colon,
  trap,
  true: colon,
  type,
  typeset: declare,
  ulimit,
  umask,
  unalias,
  unset,
  wait,
};

export const builtinNames: readonly string[] = Object.keys(builtins);

// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
function* status(number: number) {
  return number;
}
