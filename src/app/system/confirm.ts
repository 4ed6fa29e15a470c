// Yes-or-no questions of commands. A script is never asked.
import { currentRedirect, isStdoutTerminal, readStdinLine, writeOut } from './stdio.ts';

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
