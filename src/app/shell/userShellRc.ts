// Startup code that runs after the user's shell configuration. It selects the lab's kubectl and ssh, and keeps other
// programs from reaching the user's real clusters.
import { completionScriptFor } from '#clients/kubectl/verbs/completion/scripts.ts';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import {
  fishFollowLines,
  type FollowConfig,
  posixFollowLines,
  powershellFollowLines,
  quoteFish,
  quotePowershell,
} from './followHooks.ts';

export interface LabShellConfig extends FollowConfig {
  /** The directory that contains the lab's programs. */
  programs: string;
  /** The names of those programs. */
  names: readonly string[];
  /** The path of the lab's kubeconfig, exported as KUBECONFIG. */
  kubeconfig: string;
}

/**
 * Matches the variables that point kubectl, helm, k9s and similar tools to a cluster. Display and editor settings are
 * exempt.
 */
const clusterVariablePattern = '^(KUBE|HELM_KUBE|HELM_NAMESPACE$)';
const exemptVariablePattern = '^(KUBE_EDITOR$|KUBECTL_|KUBECOLOR_)';

export const isClusterVariable = (name: string): boolean =>
  new RegExp(clusterVariablePattern).test(name) && !new RegExp(exemptVariablePattern).test(name);

/**
 * The lines common to bash, zsh and sh. A KUBECONFIG set by the user's configuration is saved so that the guard can
 * treat it as unset.
 */
const posixLines = ({ programs, names, kubeconfig }: LabShellConfig): string[] => [
  `unalias ${names.join(' ')} 2>/dev/null`,
  `unset -f ${names.join(' ')} 2>/dev/null`,
  `[ "\${KUBECONFIG-}" = ${singleQuoted(kubeconfig)} ] || export CKA_LAB_NOT="\${KUBECONFIG-}"`,
  `unset $(env | cut -d= -f1 | grep -E ${singleQuoted(clusterVariablePattern)} | grep -vE ${singleQuoted(exemptVariablePattern)}) CKA_LAB_NOTHING`,
  `export PATH=${singleQuoted(programs)}:"$PATH" KUBECONFIG=${singleQuoted(kubeconfig)}`,
];

/**
 * Restores the lab's settings before each prompt. Unsetting KUBECONFIG or sourcing the user's configuration again would
 * otherwise expose their real kubeconfig.
 */
const guardLines = ({ programs, kubeconfig }: LabShellConfig): string[] => [
  '_cka_lab_guard() {',
  '  local code=$?',
  `  case "\${KUBECONFIG-}" in ''|"$HOME/.kube/config"|"\${CKA_LAB_NOT-}") export KUBECONFIG=${singleQuoted(kubeconfig)};; esac`,
  `  case "$PATH" in ${singleQuoted(programs)}:*) ;; *) PATH=${singleQuoted(programs)}:"$PATH";; esac`,
  '  unalias ssh scp 2>/dev/null; unset -f ssh scp 2>/dev/null',
  '  _cka_lab_follow',
  '  return $code',
  '}',
];

/** The scripts are embedded, because running each program to print its script would delay the first prompt. */
const completionScriptsFor = (shell: string): string[] =>
  ['kubectl', 'helm', 'cka-lab'].map((program) => completionScriptFor(program, shell));

export const bashLines = (config: LabShellConfig): string[] => [
  '[ -f ~/.bashrc ] && . ~/.bashrc',
  ...posixLines(config),
  ...posixFollowLines(config),
  ...guardLines(config),
  // Export the guard so that a nested bash runs it too.
  'export -f _cka_lab_guard _cka_lab_follow',
  'export PROMPT_COMMAND="_cka_lab_guard${PROMPT_COMMAND:+;$PROMPT_COMMAND}"',
  `PS1='($CKA_LAB_SHELL) '"$PS1"`,
  ...completionScriptsFor('bash'),
  'complete -o default -F __start_kubectl k',
];

export const zshLines = (config: LabShellConfig): string[] => [
  '_cka_lab_folder=$ZDOTDIR',
  'ZDOTDIR=${CKA_LAB_ZDOTDIR:-$HOME}',
  '[ -f "$ZDOTDIR/.zshrc" ] && . "$ZDOTDIR/.zshrc"',
  ...posixLines(config),
  ...posixFollowLines(config),
  ...guardLines(config),
  // Unless PROMPT_SUBST is set, zsh expands no variable in a prompt, so the label is replaced.
  '_cka_lab_label() { PROMPT="($CKA_LAB_SHELL) ${PROMPT#"(${_cka_lab_shown-}) "}"; _cka_lab_shown=$CKA_LAB_SHELL; }',
  // A theme reads the directory in its own hook, so the guard runs first.
  'precmd_functions=(_cka_lab_guard $precmd_functions _cka_lab_label)',
  // zsh has no completion system unless the user's configuration loads it.
  '(( $+functions[compdef] )) || { autoload -Uz compinit && compinit -i -d "$_cka_lab_folder/.zcompdump"; }',
  ...completionScriptsFor('zsh'),
  'compdef _kubectl k',
  // A nested zsh uses this startup file too.
  'export ZDOTDIR=$_cka_lab_folder',
];

/** For a bash that reads a pipe. The scripts that it starts get the user's own BASH_ENV. */
export const bashScriptLines = (config: LabShellConfig): string[] => [
  'if [ -n "${CKA_LAB_ENV-}" ]; then BASH_ENV=$CKA_LAB_ENV; . "$BASH_ENV"; else unset BASH_ENV; fi',
  ...posixLines(config),
  ...posixFollowLines(config),
];

/** For a zsh that reads a pipe. */
export const zshScriptLines = (config: LabShellConfig): string[] => [
  'ZDOTDIR=${CKA_LAB_ZDOTDIR:-$HOME}',
  '[ -f "$ZDOTDIR/.zshenv" ] && . "$ZDOTDIR/.zshenv"',
  ...posixLines(config),
  ...posixFollowLines(config),
];

/** For sh, dash and ksh, which read the file named by ENV. They have no hook, so their label names no lab. */
export const shLines = (config: LabShellConfig): string[] => [
  '[ -f "${CKA_LAB_ENV:-}" ] && . "$CKA_LAB_ENV"',
  ...posixLines(config),
  `PS1='(cka-lab) \\$ '`,
];

export const fishScriptLines = ({ programs, names, kubeconfig, ...config }: LabShellConfig): string[] => [
  `functions -e ${names.join(' ')}`,
  `for name in (set -nx | string match -r ${quoteFish(`${clusterVariablePattern}.*`)} | string match -rv ${quoteFish(exemptVariablePattern)}); set -e $name; end`,
  `set -gx PATH ${quoteFish(programs)} $PATH; set -gx KUBECONFIG ${quoteFish(kubeconfig)}`,
  ...fishFollowLines(config),
];

export const fishLines = (config: LabShellConfig): string[] => [
  ...fishScriptLines(config),
  `function _cka_lab_kubeconfig --on-event fish_prompt; contains -- "$KUBECONFIG" '' ~/.kube/config; and set -gx KUBECONFIG ${quoteFish(config.kubeconfig)}; end`,
  'functions -c fish_prompt _cka_lab_prompt',
  "function fish_prompt; printf '(%s) ' $CKA_LAB_SHELL; _cka_lab_prompt; end",
  ...completionScriptsFor('fish'),
  "complete -c k -e; complete -c k -f -a '(__kubectl_complete)'",
];

export const powershellLines = (config: LabShellConfig): string[] => [
  `$env:KUBECONFIG = ${quotePowershell(config.kubeconfig)}`,
  ...powershellFollowLines(config),
  "function prompt { Sync-CkaLab; '(' + $env:CKA_LAB_SHELL + ') PS ' + (Get-Location) + '> ' }",
];
