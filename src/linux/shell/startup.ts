// Initializes a shell that is not a subshell: imports exported functions and sets the default variables.
import { parse } from 'unbash';
import { readonlySpecialVariables } from './specialParameters.ts';
import type { Shell } from './types.ts';

/** The defaults for variables that the environment does not set. */
export const defaultShellVariables = {
  IFS: ' \t\n',
  OPTIND: '1',
  PS4: '+ ',
  PS1: '\\u@\\h:\\w\\$ ',
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
};

/** Imports a function that the parent shell exported. */
function importFunction({ functions }: Shell, variable: string, text: string): void {
  const name = /^BASH_FUNC_(.+)%%$/.exec(variable)?.[1];
  const source = `${name} ${text}`;
  const definition = name === undefined ? undefined : parse(source).commands[0]?.command;
  if (name !== undefined && definition?.type === 'Function')
    functions.set(name, { body: definition.body, source, file: 'environment' });
}

export function initializeShell(shell: Shell, environment: Readonly<Record<string, string>>): void {
  const { variables } = shell;
  for (const [variable, text] of Object.entries(environment)) importFunction(shell, variable, text);
  variables.set('PWD', shell.cwd);
  // SHLVL counts nested shells. Shells in containers do not maintain it.
  if (!shell.machine.errorFormatter) {
    for (const [variable, marks] of Object.entries(readonlySpecialVariables))
      variables.put(variable, { value: undefined, readonly: true, ...marks });
    variables.set('SHLVL', String(Number(environment.SHLVL ?? 0) + 1));
    variables.mark('SHLVL', { exported: true });
  }
  variables.mark('PWD', { exported: true });
  for (const [name, value] of Object.entries(defaultShellVariables))
    if (variables.get(name) === undefined) variables.set(name, value);
}
