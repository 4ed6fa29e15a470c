// Reads the English text of a walkthrough back into the actions that a user would take.
import type { TypedLine, WalkthroughAction } from '#practice/session/labs/solution.ts';

/** Adds the row to the command's text. Returns false if the row is not part of the command. */
function continueCommand(line: TypedLine, row: string): boolean {
  const followsBackslash = line.command.endsWith(' \\');
  const [, mark, rest = ''] = (followsBackslash ? /^ {6,}()(.+)$/ : /^ {6,}(↳ |> )(.*)$/).exec(row) ?? [];
  if (mark === undefined) return false;
  if (followsBackslash) line.command = line.command.slice(0, -1) + rest;
  else line.command += mark === '> ' ? `\n${rest}` : rest;
  return true;
}

/** Reads a row below a command: a line of the edited file, or what to copy from the output. */
function readDetail(line: TypedLine, row: string): void {
  const edited = /^ {3}│ (.*)$/.exec(row)?.[1];
  if (edited?.startsWith('↳ ')) line.edit?.push(line.edit.pop() + edited.slice(2));
  else if (edited !== undefined) line.edit = [...(line.edit ?? []), edited];
  else Object.assign(line, /^ {5}Copy the (?<copied>\w+) from your own output\.$/.exec(row)?.groups);
}

export function readWalkthrough(rows: readonly string[]): WalkthroughAction[] {
  const actions: WalkthroughAction[] = [];
  /** The command to which the following rows belong, and whether they can still continue its text. */
  let line: TypedLine | undefined;
  let isInCommand = false;
  for (const row of rows) {
    const [, prompt, command = ''] = /^ {2}(\S*[$#]) (.*)$/.exec(row) ?? [];
    if (prompt) {
      line = { kind: 'command', prompt, command, output: [] };
      actions.push(line);
      isInCommand = true;
      continue;
    }
    isInCommand &&= line !== undefined && continueCommand(line, row);
    if (isInCommand) continue;

    const seconds = /^ {5}Wait about (\d+) seconds?\.$/.exec(row)?.[1];
    if (seconds) actions.push({ kind: 'wait', seconds: Number(seconds) });
    else if (line) readDetail(line, row);
  }
  for (const action of actions)
    if (action.kind === 'command' && action.edit) action.edit = action.edit.map((text) => text.replaceAll('^I', '\t'));
  return actions;
}
