// Yes-or-no questions of commands.
import { closeSync, openSync, readSync, writeSync } from 'node:fs';
import { currentRedirect, isStdoutTerminal, readStdinLine, writeOut } from './stdio.ts';
import { wasTyped } from './typedCommand.ts';

export function canAsk(): boolean {
  const redirect = currentRedirect();
  return redirect ? redirect.ask !== undefined : process.stdin.isTTY === true && isStdoutTerminal();
}

/**
 * Call only if `canAsk`, and before the command changes anything: the simulated shell stops the command at the question,
 * and runs it again once it has the answer.
 */
export function confirm(question: string): boolean {
  const prompt = `${question} [y/N] `;
  const ask = currentRedirect()?.ask;
  if (!ask) writeOut(prompt);
  return /^\s*y/i.test((ask ? ask(prompt) : readStdinLine()) ?? '');
}

let assumesYes = false;

/** Call with the value of `--yes` before each command. */
export function setAssumesYes(isSet: boolean): void {
  assumesYes = isSet;
}

/** Whether the user typed the command at a terminal without redirections or `--yes`. */
export const shouldAsk = (): boolean => !assumesYes && canAsk() && (currentRedirect()?.isTyped ?? wasTyped() ?? true);

/** Stricter than `confirm`, because a command that was typed ahead can be read as the answer. */
export const isYes = (answer = ''): boolean => /^\s*y(?:es)?\s*$/i.test(answer);

function askAtTerminal(prompt: string): string {
  const terminal = openSync('/dev/tty', 'r+');
  try {
    writeSync(terminal, prompt);
    const answer = Buffer.alloc(4096);
    return answer.toString('utf8', 0, readSync(terminal, answer));
  } finally {
    closeSync(terminal);
  }
}

/** Returns true at once unless the user typed the command. Also asks in a pipeline, where kubectl and ssh often run. */
export function confirmIfTyped(question: string): boolean {
  const isTyped = currentRedirect() || assumesYes ? undefined : wasTyped();
  if (isTyped === undefined) return !shouldAsk() || confirm(question);
  return !isTyped || isYes(askAtTerminal(`${question} [y/N] `));
}
