// Yes-or-no questions of commands. Ask before the command changes anything: the simulated shell stops the command at the
// question, and runs it again once it has the answer.
import { closeSync, openSync, readSync, writeSync } from 'node:fs';
import { currentRedirect, isStderrTerminal, isStdoutTerminal, readStdinLine, writeError, writeOut } from './stdio.ts';
import { wasTyped } from './typedCommand.ts';

let assumesYes = false;

/** Call with the value of `--yes` before each command. */
export function setAssumesYes(isSet: boolean): void {
  assumesYes = isSet;
}

export const isYesAssumed = (): boolean => assumesYes;

export const formatPrompt = (question: string): string => `${question} [y/N] `;

/** A command that was typed ahead, such as `yq`, can be read as the answer. */
export const isYes = (answer = ''): boolean => /^\s*y(?:es)?\s*$/i.test(answer);

const hasTerminal = (): boolean => process.stdin.isTTY === true && (isStdoutTerminal() || isStderrTerminal());

/** Where a script cannot be told from a typed command, whatever runs in a terminal counts as typed. */
export function isTypedCommand(): boolean {
  const redirect = currentRedirect();
  return redirect ? redirect.ask !== undefined : (wasTyped() ?? hasTerminal());
}

/** Works whatever the standard streams are connected to. */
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

/** Returns undefined if there is no terminal at which the user could answer. */
function ask(prompt: string): string | undefined {
  const redirect = currentRedirect();
  if (redirect) return redirect.ask?.(prompt);
  if (process.platform !== 'win32' && wasTyped()) return askAtTerminal(prompt);
  if (!hasTerminal()) return undefined;

  (isStdoutTerminal() ? writeOut : writeError)(prompt);
  return readStdinLine() ?? '';
}

/** The command exits with 1 unless the user agrees. */
function accept(answer: string | undefined): boolean {
  if (!isYes(answer)) process.exitCode = 1;
  return isYes(answer);
}

export const askYesOrNo = (question: string): boolean => accept(ask(formatPrompt(question)));

/** Confirms a change to a real file or cluster. If the question cannot be asked, it throws `refusal`. */
export function confirmRealChange(question: string, refusal: Error): boolean {
  if (assumesYes) return true;

  const answer = ask(formatPrompt(question));
  if (answer === undefined) throw refusal;
  return accept(answer);
}
