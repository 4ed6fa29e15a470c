// Special parameters that the shell maintains itself, such as `$?`, `$$`, `$RANDOM` and `${PIPESTATUS[@]}`.
import { getOwn } from '#lib/json.ts';
import { callLineOf } from './frames.ts';
import { isShellOptionOn, optionOfLetter, setOptionNames, shoptNames } from './options.ts';
import type { Shell } from './types.ts';
import type { ShellVariable } from './variables.ts';

const version = '5.2.15(1)-release';
/** Option letters in the order of `$-`. `c` means that the commands came from an argument, and `s` from stdin. */
const optionLetters = 'abefhikmnptuvxBCEHPTcs';
const isSet = (letter: string, { options, interactive }: Shell): boolean =>
  'is'.includes(letter) && interactive ? true : options.has(optionOfLetter[letter] ?? letter);

/** The enabled options as a colon-separated list. */
const joinEnabledOptions = (names: readonly string[], shell: Shell): string =>
  names.filter((name) => isShellOptionOn(shell, name)).join(':');

const userId = ({ machine }: Shell): string =>
  /^\d+$/.test(machine.user) ? machine.user : machine.user === 'root' ? '0' : '1000';

const values: Readonly<Record<string, (shell: Shell) => string | undefined>> = {
  '?': ({ status }) => String(status),
  '#': ({ args }) => String(args.length),
  '@': ({ args }) => (args.length > 0 ? args.join(' ') : undefined),
  '*': ({ args, separator }) => (args.length > 0 ? args.join(separator[0] ?? '') : undefined),
  $: ({ pid }) => String(pid),
  '!': ({ lastPid }) => (lastPid === undefined ? '' : String(lastPid)),
  '-': (shell) => [...optionLetters].filter((letter) => isSet(letter, shell)).join(''),
  PPID: ({ pid }) => String(pid - 1),
  BASHPID: ({ pid }) => String(pid),
  BASH: () => '/bin/bash',
  BASH_VERSION: () => version,
  BASH_SUBSHELL: ({ level }) => String(level),
  HOSTNAME: ({ machine }) => machine.hostname,
  HOSTTYPE: () => 'x86_64',
  MACHTYPE: () => 'x86_64-pc-linux-gnu',
  OSTYPE: () => 'linux-gnu',
  UID: userId,
  EUID: userId,
  LINENO: ({ line }) => String(line),
  RANDOM: (shell) => String(shell.nextRandom() % 32_768),
  SRANDOM: (shell) => String(shell.nextRandom()),
  SECONDS: ({ machine, began, variables }) =>
    String(Math.floor((machine.now() - Number(variables.get('SECONDS') ?? began)) / 1000)),
  EPOCHSECONDS: ({ machine }) => String(Math.floor(machine.now() / 1000)),
  EPOCHREALTIME: ({ machine }) => (machine.now() / 1000).toFixed(6),
  COLUMNS: ({ machine, interactive }) => (interactive ? String(machine.columns) : undefined),
  BASH_COMMAND: ({ command }) => command?.(),
  SHELLOPTS: (shell) => joinEnabledOptions(setOptionNames, shell),
  BASHOPTS: (shell) => joinEnabledOptions(shoptNames, shell),
};

/** The read-only special variables and their other attributes. */
export const readonlySpecialVariables: Readonly<Record<string, Omit<ShellVariable, 'value'>>> = {
  BASHOPTS: {},
  BASH_VERSINFO: {},
  EUID: { integer: true },
  PPID: { integer: true },
  SHELLOPTS: {},
  UID: { integer: true },
};

/**
 * The value of a special parameter, or undefined for an ordinary name. A value that the user assigned takes precedence.
 */
export function specialParameter(shell: Shell, name: string): string | undefined {
  if (/^\d+$/.test(name)) return name === '0' ? shell.name : shell.args[Number(name) - 1];
  const first = specialList(shell, name)?.[0];
  if (first !== undefined) return first;
  if (!Object.hasOwn(values, name)) return undefined;
  // SECONDS keeps counting from its assigned value.
  return (name === 'SECONDS' ? undefined : shell.variables.get(name)) ?? getOwn(values, name)?.(shell);
}

/** The directory stack without the current directory, as `pushd` stores it in DIRSTACK. */
export function directoryStackOf({ variables }: Shell): string[] {
  const value = variables.find('DIRSTACK')?.value;
  return Array.isArray(value) ? [...value] : [];
}

export function specialList(shell: Shell, name: string): readonly string[] | undefined {
  switch (name) {
    case 'BASH_REMATCH':
      return shell.match;
    case 'PIPESTATUS':
      return shell.pipeStatus.map(String);
    case 'FUNCNAME':
      return shell.calls.some(({ isFunction }) => isFunction) ? shell.calls.map((frame) => frame.name) : [];
    case 'BASH_SOURCE':
      return shell.calls.map(({ file }) => file);
    case 'BASH_LINENO':
      return shell.calls.map((frame) => String(callLineOf(frame)));
    case 'DIRSTACK':
      return [shell.cwd, ...directoryStackOf(shell)];
    case 'GROUPS':
      return [userId(shell)];
    case 'BASH_VERSINFO':
      return ['5', '2', '15', '1', 'release', 'x86_64-pc-linux-gnu'];
    default:
      return undefined;
  }
}
