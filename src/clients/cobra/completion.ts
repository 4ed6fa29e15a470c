// Generates shell completion scripts for cobra programs.
import { type CobraFacts, commandNameOf, subcommandsOf } from './grammar.ts';

function bashCompletion(name: string, facts: CobraFacts): string {
  const groups = Object.keys(facts.commands).filter((path) => subcommandsOf(facts, path).length > 0);
  const cases = groups.map(
    (path) => `    '${path}') words='${subcommandsOf(facts, path).map(commandNameOf).join(' ')}' ;;\n`,
  );
  return `# bash completion for ${name.padEnd(36)}-*- shell-script -*-
_${name}() {
  local path words=''
  path="\${COMP_WORDS[*]:1:COMP_CWORD-1}"
  case "$path" in
${cases.join('')}  esac
  COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _${name} ${name}
`;
}

/** The script generator for each shell. zsh reuses the bash script. */
export const completionGenerators = new Map<string, typeof bashCompletion>([
  ['bash', bashCompletion],
  [
    'zsh',
    (name, facts) => `#compdef ${name}\nautoload -U +X bashcompinit && bashcompinit\n${bashCompletion(name, facts)}`,
  ],
]);
