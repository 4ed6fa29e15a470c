// Yes-or-no questions of commands.
import { closeSync, openSync, readSync, writeSync } from 'node:fs';
import { currentRedirect, isStdoutTerminal, readStdinLine, writeOut } from './stdio.ts';
import { wasTyped } from './typedCommand.ts';

export function canAsk(): boolean {
  const redirect = currentRedirect();
  return redirect ? redirect.ask !== undefined : process.stdin.isTTY === true && isStdoutTerminal();
}

let assumesYes = false;

/** Call with the value of `--yes` before each command. */
export function setAssumesYes(isSet: boolean): void {
  assumesYes = isSet;
}

export const isYesAssumed = (): boolean => assumesYes;

export const formatPrompt = (question: string): string => `${question} [y/N] `;

/** A command that was typed ahead, such as `yq`, can be read as the answer. */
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

function askOnStandardStreams(prompt: string): string | undefined {
  const ask = currentRedirect()?.ask;
  if (ask) return ask(prompt);

  writeOut(prompt);
  return readStdinLine();
}

/**
 * Where a question is asked:
 * - `terminal`: whenever input and output are a terminal, also in a script.
 * - `typed`: the same, but only if the user typed the command.
 * - `pipeline`: also in a typed pipeline, where kubectl and ssh often run.
 */
export type QuestionScope = 'terminal' | 'typed' | 'pipeline';

/**
 * Returns true at once with `--yes`, and outside the scope. Call it before the command changes anything: the simulated
 * shell stops the command at the question, and runs it again once it has the answer.
 */
export function confirm(question: string, scope: QuestionScope = 'typed'): boolean {
  if (assumesYes || (scope !== 'pipeline' && !canAsk())) return true;

  const redirect = currentRedirect();
  const isTyped = scope === 'terminal' || (redirect?.isTyped ?? wasTyped());
  if (isTyped === false) return true;

  const prompt = formatPrompt(question);
  if (scope === 'pipeline' && isTyped && !redirect) return isYes(askAtTerminal(prompt));
  return !canAsk() || isYes(askOnStandardStreams(prompt));
}
