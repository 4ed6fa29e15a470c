// Explains a command of the user's. `ssh HOST COMMAND` gets the explanation that the command has after a login.

import type { ClusterState } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { findSimpleCommands } from '#linux/shell/syntaxTree.ts';
import { getUserAccount, parseSshArguments } from '#node/commands/index.ts';
import { commandInShell, copyCluster, traceCommand, type UserCommand } from '../../diagnosis/why/context.ts';
import { type Explanation, explainCommand } from '../../diagnosis/why/explain.ts';
import { loginOf } from '../../terminal/login.ts';
import { hasExpansion } from '../../why/commandLine.ts';
import { findEmptyVariable } from '../../why/input/emptyVariable.ts';
import type { CommandTrace } from '../../why/types.ts';

/** The local shell has expanded them. Undefined if ssh hangs, if they differ in a loop, or if they were too long to record. */
function findReceivedArguments({ effects }: CommandTrace): readonly string[] | undefined {
  const [run, other] = effects?.programs.filter(({ argv }) => argv[0] === 'ssh') ?? [];
  return other || run?.argv.some((word) => word.endsWith('…')) ? undefined : run?.argv.slice(1);
}

/** Returns undefined unless the whole line is one ssh command that connects. `wrap` replaces its remote command. */
function findRemoteCommand(
  state: ClusterState,
  command: UserCommand,
): { remote: UserCommand; wrap(line: string): string } | undefined {
  const [ssh, ...others] = findSimpleCommands(command.line);
  if (ssh?.words[0] !== 'ssh' || others.length + ssh.redirects.length > 0) return undefined;
  const typed = parseSshArguments(ssh.values.slice(1));
  if (typed.command.length === 0) return undefined;

  const trace = traceCommand(copyCluster(state), command);
  const { status, effects } = trace;
  const args = ssh.words.some(hasExpansion) ? findReceivedArguments(trace) : ssh.values.slice(1);
  const { name, user = loginOf(state).user, command: rest } = parseSshArguments(args ?? []);
  if (!name || rest.length === 0 || status === 255 || findEmptyVariable(trace)) return undefined;

  // The destination can be an address, or the host on which the lab's own terminal runs the command without ssh.
  const line = rest.join(' ');
  const programs = effects?.programs ?? [];
  // A program that hangs is never logged, and neither is the ssh that waits for it.
  const isHanging = status === undefined;
  const host = isHanging
    ? allMachines(state).find((each) => each.name === name || each.facts.address === name)?.name
    : (programs.at(-2)?.host ?? name);
  if (!host) return undefined;

  const shell = { host, user, cwd: getUserAccount(user).home };
  const remote =
    isHanging || programs.at(-1)?.argv[0] === 'ssh'
      ? commandInShell(shell, line, command.input)
      : command.withLine?.(line, command.input);
  const wrap = (fix: string): string => ssh.replace([...ssh.words.slice(0, -typed.command.length), quoteWord(fix)]);
  return remote && { remote: { ...remote, recordedOutput: command.recordedOutput, taskHost: command.taskHost }, wrap };
}

/** The links are not verified yet. `command` is the one in whose shell they run. */
export function explainUserCommand(
  state: ClusterState,
  typed: UserCommand,
  explain = explainCommand,
): { explanation: Explanation; command: UserCommand } {
  const { remote: command = typed, wrap } = findRemoteCommand(state, typed) ?? {};
  const { cause, ...chain } = explain(state, command);
  const wrapped = wrap && cause?.fix ? { ...cause, fix: wrap(cause.fix) } : cause;
  return { explanation: { ...chain, cause: wrapped, subject: typed.line }, command };
}
