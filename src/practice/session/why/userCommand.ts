// Explains a command of the user's. `ssh HOST COMMAND` gets the explanation that the command has after a login.
import type { ClusterState } from '#cluster/index.ts';
import { splitShellWords, unquoteWord } from '#lib/formats/shellWords.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { getUserAccount, parseSshArguments } from '#node/commands/index.ts';
import { commandInShell, copyCluster, traceCommand, type UserCommand } from '../../diagnosis/why/context.ts';
import { type Explanation, explainCommand } from '../../diagnosis/why/explain.ts';
import { loginOf } from '../../terminal/login.ts';

/** Returns undefined unless the whole line is one ssh command that connects. `prefix` is the line without its command. */
function findRemoteCommand(
  state: ClusterState,
  command: UserCommand,
): { remote: UserCommand; prefix: string } | undefined {
  const words = splitShellWords(command.line);
  if (words[0] !== 'ssh' || /[|&;<>\n]/.test(command.line.replace(/'[^']*'|"(\\.|[^"\\])*"/g, ''))) return undefined;
  const { name, user = loginOf(state).user, command: rest } = parseSshArguments(words.slice(1).map(unquoteWord));
  if (!name || rest.length === 0) return undefined;
  const { status, effects } = traceCommand(copyCluster(state), command);
  if (status === 255) return undefined;
  // The destination can be an address, or the host on which the lab's own terminal runs the command without ssh.
  const line = rest.join(' ');
  const programs = effects?.programs ?? [];
  const shell = { host: programs.at(-2)?.host ?? name, user, cwd: getUserAccount(user).home };
  const remote =
    programs.at(-1)?.argv[0] === 'ssh'
      ? commandInShell(shell, line, command.input)
      : command.withLine?.(line, command.input);
  const prefix = words.slice(0, -rest.length).join(' ');
  return remote && { remote: { ...remote, recordedOutput: command.recordedOutput }, prefix };
}

/** The links are not verified yet. `command` is the one in whose shell they run. */
export function explainUserCommand(
  state: ClusterState,
  typed: UserCommand,
): { explanation: Explanation; command: UserCommand } {
  const { remote: command = typed, prefix } = findRemoteCommand(state, typed) ?? {};
  const { cause, ...chain } = explainCommand(state, command);
  const wrapped = prefix && cause?.fix ? { ...cause, fix: `${prefix} ${quoteWord(cause.fix)}` } : cause;
  return { explanation: { ...chain, cause: wrapped, subject: typed.line }, command };
}
