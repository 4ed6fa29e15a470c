// Handles a startup file that hands over to another shell, which would run without the guard. bash and zsh start again
// without that file. For other shells and other ways to hand over, the user gets a warning.
import type { ChildProcess } from 'node:child_process';
import { statSync } from 'node:fs';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { readProcess } from '../system/processInfo.ts';
import { removeFile } from '../system/remove.ts';
import { writeError } from '../system/stdio.ts';
import { quoteFish, quotePowershell } from './followHooks.ts';

export const openingMessage = 'cka-lab: until you exit this shell, kubectl, k, helm, ssh, and scp use the lab.';
export const unguardedWarning =
  'kubectl, helm, and ssh may be your own there, with your real clusters. Use `cka-lab shell --simulated`.';
const skippedMessage = 'hands over to another program, so this shell starts without it. To choose a shell, set SHELL.';

/**
 * The last startup code of each shell. CKA_LAB_PENDING names a file, which the first shell with a guard empties. zsh
 * writes to the terminal, because a theme may capture the output of the startup files.
 */
export const announcements = {
  posix: (output: string): string =>
    `if [ -s "\${CKA_LAB_PENDING-}" ]; then : >| "$CKA_LAB_PENDING"; echo ${singleQuoted(openingMessage)} >${output}; fi`,
  fish: `if test -s "$CKA_LAB_PENDING"; true > $CKA_LAB_PENDING; echo ${quoteFish(openingMessage)} >&2; end`,
  powershell: `Clear-Content -LiteralPath $env:CKA_LAB_PENDING; Write-Host ${quotePowershell(openingMessage)}`,
};

/**
 * A DEBUG trap that replaces `exec` with a function. It does so only for a command that may name a program, because the
 * redirections of `exec 3>file` would end with the function.
 */
const buildExecTrap = (command: string): string =>
  `case \${_cka_lab_file:+$${command}} in *exec\\ [!0-9\\<\\>\\{\\&]*) function exec { _cka_lab_exec "$@"; };; *exec\\ *) unset -f exec 2>/dev/null || :;; esac`;

interface ShellDialect {
  /** The variable with the depth of subshells. */
  subshell: string;
  restart: string;
  setTrap: string;
  removeTrap: string;
}

const dialects: Readonly<Record<'bash' | 'zsh', ShellDialect>> = {
  bash: {
    subshell: 'BASH_SUBSHELL',
    restart: 'builtin exec "$BASH" --rcfile "${BASH_SOURCE[0]}" -i',
    setTrap: `set -T; trap ${singleQuoted(buildExecTrap('BASH_COMMAND'))} DEBUG; _cka_lab_trap=$(trap -p DEBUG)`,
    removeTrap: '[ "$(trap -p DEBUG)" != "$_cka_lab_trap" ] || trap - DEBUG; shopt -q extdebug || set +T',
  },
  zsh: {
    subshell: 'ZSH_SUBSHELL',
    restart: 'export ZDOTDIR=$_cka_lab_directory; builtin exec "$ZSH_ARGZERO" -i',
    setTrap: `[[ ! -o interactive ]] || trap ${singleQuoted(buildExecTrap('ZSH_DEBUG_CMD'))} DEBUG`,
    removeTrap: '[[ ! -o interactive ]] || trap - DEBUG',
  },
};

/** Runs the user's startup file, unless CKA_LAB_SKIPPED lists it. `file` is a word of the shell. */
export function sourceUserFileLines(shell: keyof typeof dialects, file: string): string[] {
  const { subshell, restart, setTrap, removeTrap } = dialects[shell];
  return [
    '_cka_lab_exec() {',
    `  if (( $# == 0 || ${subshell} > 0 )); then builtin exec "$@"; return; fi`,
    `  printf 'cka-lab: %s %s\\n' "$_cka_lab_file" ${singleQuoted(skippedMessage)} >&2`,
    '  export CKA_LAB_SKIPPED="${CKA_LAB_SKIPPED-}:$_cka_lab_file:"',
    `  ${restart}`,
    '}',
    `_cka_lab_file=${file}`,
    setTrap,
    'if [[ -f $_cka_lab_file && ${CKA_LAB_SKIPPED-} != *":$_cka_lab_file:"* ]]; then . "$_cka_lab_file"; fi',
    removeTrap,
    '_cka_lab_file=; unset -f exec 2>/dev/null || :',
  ];
}

const pollInterval = 250;
/** A startup file's ordinary commands also get the terminal, but only briefly. */
const pollsUntilWarning = 6;

/** Warns if another program takes the terminal, or if the shell exits, while the file `pending` is not empty. */
export function watchForHandover(shell: ChildProcess, pending: string): void {
  const options = shell.spawnargs.filter((word) => word.startsWith('-'));
  const isPending = (): boolean => Boolean(statSync(pending, { throwIfNoEntry: false })?.size);
  let foreignPolls = 0;

  const timer = setInterval(() => {
    const info = isPending() && shell.pid !== undefined ? readProcess(shell.pid) : undefined;
    if (!info) return clearInterval(timer);

    const isForeign = info.foreground !== info.group || !options.every((option) => info.argv.includes(option));
    foreignPolls = isForeign ? foreignPolls + 1 : 0;
    if (foreignPolls < pollsUntilWarning) return;

    clearInterval(timer);
    writeError(
      `\r\ncka-lab: a startup file has started another program, which is not the lab's shell. ${unguardedWarning}\r\n`,
    );
  }, pollInterval).unref();

  shell.once('exit', () => {
    clearInterval(timer);
    if (isPending()) writeError("cka-lab: a startup file did not finish, so that was not the lab's shell.\n");
    removeFile(pending);
  });
}
