// Handles a startup file that hands over to another shell, which would run without the guard. bash and zsh start again
// without that file.
import { singleQuoted } from '#lib/formats/stringFormat.ts';

const skippedMessage = 'hands over to another program, so this shell starts without it. To choose a shell, set SHELL.';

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
