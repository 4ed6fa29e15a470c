// Startup code that makes the user's shell follow the open lab or exam task, which `session/workspace.ts` publishes. The
// shell changes its directory only if the user has not moved out of the labs' directories.
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { shellKindVariable } from '../system/callingShell.ts';

export interface FollowConfig {
  /** The file with the label and the name of the directory. */
  workspace: string;
  /** The parent of all working directories. */
  work: string;
  /** The same without symbolic links, as `cd -P` leaves it. */
  realWork: string;
  /** The name of the directory in which the shell starts. Empty if no task is open. */
  place: string;
  /** Where the shell returns when no task is open. */
  origin: string;
  /** The name of the directory that an interactive shell has avoided at its start. */
  untrustedPlace: string;
}

const staysMessage = 'cka-lab: this shell stays in its directory. The files of the task belong in';

export const untrustedMessage =
  'cka-lab: this shell stays out of the directory of a lab from a path, whose files could run programs. Use `cka-lab shell`.';

/** For bash and zsh. `cka-lab` follows at once, because a script and the rest of a line get no prompt. */
export const posixFollowLines = ({
  workspace,
  work,
  realWork,
  place,
  origin,
  untrustedPlace,
}: FollowConfig): string[] => [
  `_cka_lab_place=${singleQuoted(place)} _cka_lab_untrusted=${singleQuoted(untrustedPlace)} _cka_lab_away=`,
  '_cka_lab_follow() {',
  '  local label= place= untrusted= inside=',
  `  { read -r label; read -r place; read -r untrusted; } 2>/dev/null < ${singleQuoted(workspace)} || return 0`,
  '  CKA_LAB_SHELL=$label',
  '  if [[ $- != *i* ]]; then place=${place:-$untrusted}',
  `  elif [[ -n $untrusted && $untrusted != "\${_cka_lab_untrusted-}" ]]; then echo ${singleQuoted(untrustedMessage)} >&2; fi`,
  '  _cka_lab_untrusted=$untrusted',
  '  [ "$place" != "${_cka_lab_place-$place}" ] || { _cka_lab_place=$place; return 0; }',
  `  case $PWD in ${singleQuoted(work)}/* | ${singleQuoted(realWork)}/*) inside=1 _cka_lab_away= ;; *) [ -z "$_cka_lab_place" ] || _cka_lab_away=1 ;; esac`,
  '  _cka_lab_place=$place',
  `  if [ -z "$place" ]; then [ -z "$inside" ] || builtin cd -- ${singleQuoted(origin)} 2>/dev/null`,
  `  elif [ -z "\${_cka_lab_away-}" ]; then builtin cd -- ${singleQuoted(work)}/"$place"`,
  `  else echo ${singleQuoted(`${staysMessage} ${work}/`)}"$place" >&2; fi`,
  '  return 0',
  '}',
  'function cka-lab { local code=0; command cka-lab "$@" || code=$?; _cka_lab_follow; return $code; }',
  `export ${shellKindVariable}=following`,
];

export const quoteFish = (text: string): string => `'${text.replace(/[\\']/g, '\\$&')}'`;

export const fishFollowLines = ({
  workspace,
  work,
  realWork,
  place,
  origin,
  untrustedPlace,
}: FollowConfig): string[] => [
  `set -g _cka_lab_place ${quoteFish(place)}; set -g _cka_lab_untrusted ${quoteFish(untrustedPlace)}; set -g _cka_lab_away ''`,
  'function _cka_lab_follow --on-event fish_prompt',
  `  test -r ${quoteFish(workspace)}; and read -l --line label place untrusted < ${quoteFish(workspace)}; or return 0`,
  '  set -gx CKA_LAB_SHELL $label',
  '  if not status is-interactive; set place "$place$untrusted"',
  `  else if not contains -- "$untrusted" '' "$_cka_lab_untrusted"; echo ${quoteFish(untrustedMessage)} >&2; end`,
  '  set _cka_lab_untrusted "$untrusted"',
  '  test "$place" != "$_cka_lab_place"; or return 0',
  "  set -l inside ''",
  `  for root in ${quoteFish(`${work}/`)} ${quoteFish(`${realWork}/`)}; test (string sub -l (string length -- $root) -- $PWD) = $root; and set inside 1; end`,
  '  if test -n "$inside"; set _cka_lab_away \'\'; else if test -n "$_cka_lab_place"; set _cka_lab_away 1; end',
  '  set _cka_lab_place "$place"',
  `  if test -z "$place"; test -n "$inside" -a -d ${quoteFish(origin)}; and cd ${quoteFish(origin)}`,
  `  else if test -z "$_cka_lab_away"; cd ${quoteFish(work)}/$place`,
  `  else; echo ${quoteFish(`${staysMessage} ${work}/`)}$place >&2; end`,
  'end',
  'function cka-lab; command cka-lab $argv; set -l code $status; _cka_lab_follow; return $code; end',
  `set -gx ${shellKindVariable} following`,
];

/** PowerShell also treats typographic quotes as quotes. */
export const quotePowershell = (text: string): string => `'${text.replace(/['\u2018-\u201b]/g, '$&$&')}'`;

/** A function named `cka-lab` would lose `--` from its arguments, so PowerShell follows only at the prompt. */
export const powershellFollowLines = ({
  workspace,
  work,
  realWork,
  place,
  origin,
  untrustedPlace,
}: FollowConfig): string[] => [
  `$global:CkaLabPlace = ${quotePowershell(place)}; $global:CkaLabUntrusted = ${quotePowershell(untrustedPlace)}; $global:CkaLabAway = $false`,
  [
    'function global:Sync-CkaLab {',
    `$label, $place, $untrusted = Get-Content -LiteralPath ${quotePowershell(workspace)} -ErrorAction Ignore;`,
    'if (!$label) { return }; $env:CKA_LAB_SHELL = $label; $place = [string]$place;',
    `if ($untrusted -and $untrusted -ne $global:CkaLabUntrusted) { Write-Host ${quotePowershell(untrustedMessage)} };`,
    '$global:CkaLabUntrusted = $untrusted;',
    'if ($place -eq $global:CkaLabPlace) { return };',
    `$inside = @(${quotePowershell(work)}, ${quotePowershell(realWork)}).Where({ $PWD.Path.StartsWith($_ + [IO.Path]::DirectorySeparatorChar, 'OrdinalIgnoreCase') }).Count;`,
    'if ($inside) { $global:CkaLabAway = $false } elseif ($global:CkaLabPlace) { $global:CkaLabAway = $true };',
    `$global:CkaLabPlace = $place; $target = Join-Path ${quotePowershell(work)} $place;`,
    `if (!$place) { if ($inside) { Set-Location -LiteralPath ${quotePowershell(origin)} -ErrorAction Ignore } }`,
    'elseif (!$global:CkaLabAway) { Set-Location -LiteralPath $target }',
    `else { Write-Host (${quotePowershell(`${staysMessage} `)} + $target) } }`,
  ].join(' '),
  `$env:${shellKindVariable} = 'following'`,
];
