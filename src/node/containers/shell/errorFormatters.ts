// Error formatters for container shells. They convert the interpreter's bash-style messages to those of BusyBox ash and
// Debian's dash.
import type { ErrorFormatter } from '#linux/shell/index.ts';

export const isShell = (name: string): boolean =>
  ['sh', 'bash', 'ash', 'dash'].includes(name.slice(name.lastIndexOf('/') + 1));
export const isBash = (name: string): boolean => name.slice(name.lastIndexOf('/') + 1) === 'bash';

type FileOperation = Parameters<ErrorFormatter>[2];

/** Applies the rewrites that ash and dash have in common. */
function rewriteCommonErrors(
  problem: string,
  operation: FileOperation,
  file: (operation: 'open' | 'create', path: string, reason: string) => string,
): string {
  const [, path = '', reason = ''] = /^(.*): (.*)$/s.exec(problem) ?? [];
  if (operation) return file(operation, path, reason);
  if (
    reason === 'command not found' ||
    (path.includes('/') && !path.includes(' ') && reason === 'No such file or directory')
  )
    return `${path}: not found`;
  const pid = /^kill: \((\d+)\) - No such process$/.exec(problem)?.[1];
  if (pid !== undefined) return `can't kill pid ${pid}: No such process`;
  return problem.replace(/^(\w+: )(.*): No such file or directory$/, (whole, name: string, target: string) =>
    name === 'cd: ' ? `cd: can't cd to ${target}` : whole,
  );
}

const ash: ErrorFormatter = (shell, problem, operation) => {
  const text = rewriteCommonErrors(
    problem,
    operation,
    (verb, path, reason) =>
      `can't ${verb} ${path}: ${reason !== 'No such file or directory' ? reason : verb === 'open' ? 'no such file' : 'nonexistent directory'}`,
  )
    .replace(/^(cd: can't cd to .*)$/, '$1: No such file or directory')
    .replace(/^syntax error near unexpected token `(.*)'$/, 'syntax error: unexpected "$1"')
    .replace(/^unexpected EOF while .*$/, 'syntax error: unterminated quoted string');
  // ash prints line numbers only when it runs a script file.
  return `${shell.name}: ${shell.interactive || isShell(shell.name) ? '' : `line ${shell.line}: `}${text}`;
};

const dash: ErrorFormatter = (shell, problem, operation) => {
  const text = rewriteCommonErrors(
    problem,
    operation,
    (verb, path, reason) =>
      `cannot ${verb} ${path}: ${reason !== 'No such file or directory' ? reason : verb === 'open' ? 'No such file' : 'Directory nonexistent'}`,
  )
    .replace(/^syntax error near unexpected token `(.*)'$/, 'Syntax error: "$1" unexpected')
    .replace(/^unexpected EOF while .*$/, 'Syntax error: Unterminated quoted string')
    .replace(/^can't kill pid \d+: (.*)$/, 'kill: $1')
    .replace(/^syntax error: unexpected end of file$/, 'Syntax error: end of file unexpected');
  return `${shell.name}: ${shell.line}: ${text}`;
};

/** Returns the error formatter for a shell, or undefined when bash's messages apply unchanged. */
export const getErrorFormatter = (name: string, family: 'busybox' | 'debian'): ErrorFormatter | undefined =>
  isBash(name) || !isShell(name) ? undefined : family === 'debian' ? dash : ash;
