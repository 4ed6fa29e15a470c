// Startup code that keeps the user's shell away from their real clusters. Each shell has one guard, which puts the lab's
// programs first in PATH, removes the aliases and functions that hide them, and restores KUBECONFIG. It does not depend
// on prompt hooks, which other configuration can replace. The programs are not functions, because `kill $!` would then
// end only a subshell.
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { quoteFish, quotePowershell } from './followHooks.ts';

export interface GuardConfig {
  /** The directory that contains the lab's programs. */
  programs: string;
  /** The path of the lab's kubeconfig, exported as KUBECONFIG. */
  kubeconfig: string;
}

const guardedNames = ['kubectl', 'k', 'helm', 'ssh', 'scp'];
const names = guardedNames.join(' ');

/**
 * Matches the variables that point kubectl, helm, k9s and similar tools to a cluster. Display and editor settings are
 * exempt.
 */
const clusterVariablePattern = '^(KUBE|HELM_KUBE|HELM_NAMESPACE$)';
const exemptVariablePattern = '^(KUBE_EDITOR$|KUBECTL_|KUBECOLOR_)';

export const isClusterVariable = (name: string): boolean =>
  new RegExp(clusterVariablePattern).test(name) && !new RegExp(exemptVariablePattern).test(name);

/** Undoes the user's startup files. A KUBECONFIG that they have set is saved, so that the guard can treat it as unset. */
const posixResetLines = ({ programs, kubeconfig }: GuardConfig): string[] => [
  `unalias ${names} cka-lab 2>/dev/null`,
  `unset -f ${names} cka-lab 2>/dev/null`,
  `[ "\${KUBECONFIG-}" = ${singleQuoted(kubeconfig)} ] || export CKA_LAB_NOT="\${KUBECONFIG-}"`,
  `unset $(env | cut -d= -f1 | grep -E ${singleQuoted(clusterVariablePattern)} | grep -vE ${singleQuoted(exemptVariablePattern)}) CKA_LAB_NOTHING`,
  `export PATH=${singleQuoted(programs)}:"$PATH" KUBECONFIG=${singleQuoted(kubeconfig)}`,
];

export const posixRestoreLines = ({ programs, kubeconfig }: GuardConfig): string[] => [
  `case "\${KUBECONFIG-}" in ''|"\${HOME-}/.kube/config"|"\${CKA_LAB_NOT-}") export KUBECONFIG=${singleQuoted(kubeconfig)};; esac`,
  `case "\${PATH-}" in ${singleQuoted(programs)}:*) ;; *) export PATH=${singleQuoted(programs)}:"\${PATH-}";; esac`,
];

/** `aliasText` expands to the alias `$name`. One that only adds arguments, such as `k='kubectl -n web'`, stays. */
const posixGuardLines = (config: GuardConfig, aliasText: string): string[] => [
  ...posixResetLines(config),
  '_cka_lab_guard() {',
  ...posixRestoreLines(config),
  '  local name text',
  `  for name in ${names}; do`,
  '    unset -f "$name" 2>/dev/null || :',
  '    alias "$name" >/dev/null 2>&1 || continue',
  `    text=${aliasText}; text=\${text#"alias $name='"}`,
  `    case \${text%% *} in ${guardedNames.join('|')}) ;; *) unalias "$name";; esac`,
  '  done',
  '}',
];

/** The argument preserves `$_`, and the redirection hides the trap from `set -x`. */
const bashTrap = (name: string): string => singleQuoted(`{ ${name} "$_"; } 2>/dev/null`);

/** In a script, the guard runs after each sourced file. bash 3.2, which macOS has, lacks BASH_ALIASES. */
export const bashScriptGuardLines = (config: GuardConfig): string[] => [
  ...posixGuardLines(config, '${BASH_ALIASES[$name]-$(alias "$name")}'),
  `trap ${bashTrap('_cka_lab_guard')} RETURN`,
];

/**
 * The guard also runs before each command, unless the user has a DEBUG trap. It keeps the user's prompt hooks between two
 * of its own, which undo their changes to KUBECONFIG, and which run `before` and `after`.
 */
export const bashGuardLines = (config: GuardConfig, before: string, after: string): string[] => [
  ...bashScriptGuardLines(config),
  `_cka_lab_before() { local code=$?; _cka_lab_chosen=\${KUBECONFIG-}; ${before}; return $code; }`,
  `_cka_lab_after() { local code=$?; export KUBECONFIG="\${_cka_lab_chosen-}"; _cka_lab_renew; ${after}; return $code; }`,
  '_cka_lab_renew() {',
  '  _cka_lab_guard',
  "  local IFS=$'\\n'",
  '  local hooks="${PROMPT_COMMAND[*]-}"',
  '  case $hooks in _cka_lab_before*_cka_lab_after) return 0;; esac',
  '  hooks=${hooks//_cka_lab_before$IFS/}; hooks=${hooks//${IFS}_cka_lab_after/$IFS:}',
  '  unset PROMPT_COMMAND; export PROMPT_COMMAND="_cka_lab_before$IFS$hooks${IFS}_cka_lab_after"',
  '}',
  // For a nested bash that is started by its absolute path.
  'export -f _cka_lab_guard _cka_lab_before _cka_lab_after _cka_lab_renew',
  '_cka_lab_renew',
  `trap ${bashTrap('_cka_lab_renew')} RETURN`,
  // In bash 3.2, the trap would overwrite PIPESTATUS.
  `(( BASH_VERSINFO < 4 )) || [ -n "$(trap -p DEBUG)" ] || trap ${bashTrap('_cka_lab_renew')} DEBUG`,
];

const zshState = `"\${PATH-} \${KUBECONFIG-} ${guardedNames.map((name) => `\${+functions[${name}]}\${aliases[${name}]-}`).join('')}"`;

/**
 * The guard runs after each statement that changes what it protects, also inside hooks and sourced files. It skips the
 * line editor's widgets, which run for every key, and the top level of a script, which may define its own functions.
 */
export const zshGuardLines = (config: GuardConfig): string[] => [
  ...posixGuardLines(config, '${aliases[$name]-}'),
  '_cka_lab_renew() {',
  '  emulate -L zsh',
  '  local -a hooks=(precmd preexec chpwd $precmd_functions $preexec_functions $chpwd_functions)',
  '  [[ -z ${funcstack:*hooks} ]] || export KUBECONFIG=$_cka_lab_chosen',
  '  if [[ -o interactive ]] || (( $#funcstack > 1 )); then _cka_lab_guard; fi',
  `  typeset -g _cka_lab_chosen=$KUBECONFIG _cka_lab_state=${zshState}`,
  '}',
  '_cka_lab_renew',
  'unsetopt debug_before_cmd',
  `trap ${singleQuoted(`[[ -n \${WIDGET-} || ${zshState} == "$_cka_lab_state" ]] || _cka_lab_renew`)} DEBUG`,
];

/** sh, dash and ksh have no hooks. An alias takes precedence over both PATH and functions. */
export const shGuardLines = (config: GuardConfig): string[] => [
  ...posixResetLines(config),
  ...guardedNames.map((name) => `alias ${name}=${singleQuoted(singleQuoted(`${config.programs}/${name}`))}`),
];

/** The guard runs when a variable changes, and around each command line. Only a command line can change KUBECONFIG. */
export const fishGuardLines = ({ programs, kubeconfig }: GuardConfig): string[] => [
  `functions -e ${names} cka-lab`,
  `test "$KUBECONFIG" = ${quoteFish(kubeconfig)}; or set -gx CKA_LAB_NOT "$KUBECONFIG"`,
  // Erasing a variable or an abbreviation would delete or uncover the user's universal one, so both are hidden instead.
  // Only an exported variable, here an empty one, hides a universal one from programs.
  `for _cka_lab_name in (set -nx | string match -rv ${quoteFish(exemptVariablePattern)})`,
  `  string match -qr ${quoteFish(clusterVariablePattern)} $_cka_lab_name; and set -gx $_cka_lab_name`,
  'end',
  `set -gx KUBECONFIG ${quoteFish(kubeconfig)}`,
  'function _cka_lab_guard --on-variable PATH --on-variable KUBECONFIG',
  `  contains -- "$KUBECONFIG" '' ~/.kube/config "$CKA_LAB_NOT"; and set -gx KUBECONFIG ${quoteFish(kubeconfig)}`,
  `  test "$PATH[1]" = ${quoteFish(programs)}; or set -gx PATH ${quoteFish(programs)} $PATH`,
  `  for name in ${names}`,
  `    functions -q $name; and not functions $name | string match -qr ${quoteFish(`description 'alias \\w+[= ](${guardedNames.join('|')}) `)}; and functions -e $name`,
  '    abbr -q $name; and abbr -ag $name $name',
  '  end',
  '  return 0',
  'end',
  'function _cka_lab_after --on-event fish_postexec; _cka_lab_guard; set -g _cka_lab_chosen $KUBECONFIG; end',
  'function _cka_lab_before --on-event fish_preexec; set -gx KUBECONFIG $_cka_lab_chosen; _cka_lab_guard; end',
  '_cka_lab_after',
];

/**
 * Runs before PowerShell looks up a command. PowerShell has no job control, so the hook also tells `wasTyped` where the
 * command comes from. A function could do that too, but would lose `--` from its arguments.
 */
const powershellLookupHook = ({ programs, kubeconfig }: GuardConfig): string =>
  [
    '{ param($name, $lookup)',
    `if (!$env:KUBECONFIG -or $env:KUBECONFIG -in $env:CKA_LAB_NOT, [IO.Path]::Combine($HOME, '.kube', 'config')) { $env:KUBECONFIG = ${quotePowershell(kubeconfig)} };`,
    `$first = ${quotePowershell(programs)} + [IO.Path]::PathSeparator;`,
    "if (!([string]$env:PATH).StartsWith($first, 'Ordinal')) { $env:PATH = $first + $env:PATH };",
    `if ($name -in ${[...guardedNames, 'cka-lab'].map(quotePowershell).join(', ')})`,
    "{ $env:CKA_LAB_TYPED = ('{0}:{1}' -f $PID, ($lookup.CommandOrigin -eq 'Runspace')).ToLower() }",
    "elseif ($name -eq 'prompt') { $env:CKA_LAB_TYPED = $null } }",
  ].join(' ');

/** An alias takes precedence over both PATH and functions, and a profile cannot redefine a read-only one. */
export const powershellGuardLines = ({ programs, kubeconfig }: GuardConfig): string[] => [
  `if ($env:KUBECONFIG -ne ${quotePowershell(kubeconfig)}) { $env:CKA_LAB_NOT = $env:KUBECONFIG }`,
  `Get-ChildItem Env: | Where-Object { $_.Name -match ${quotePowershell(clusterVariablePattern)} -and $_.Name -notmatch ${quotePowershell(exemptVariablePattern)} } | Remove-Item`,
  `$ExecutionContext.InvokeCommand.PreCommandLookupAction = ${powershellLookupHook({ programs, kubeconfig })}`,
  ...guardedNames.map((name) => {
    const path = process.platform === 'win32' ? `${programs}\\${name}.cmd` : `${programs}/${name}`;
    return `Set-Alias ${name} ${quotePowershell(path)} -Scope Global -Option ReadOnly,AllScope -Force`;
  }),
];
