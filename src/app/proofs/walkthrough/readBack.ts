// Reads the English text of a walkthrough back into the actions that a user would take.
import type { TypedLine, WalkthroughAction } from '#practice/session/labs/solution.ts';

export function readWalkthrough(rows: readonly string[]): WalkthroughAction[] {
  const actions: WalkthroughAction[] = [];
  /** The command to which the following rows belong, and whether they can still continue its text. */
  let line: TypedLine | undefined;
  let isInCommand = false;
  for (const row of rows) {
    const [, prompt, command = ''] = /^ {2}(\S*[$#]) (.*)$/.exec(row) ?? [];
    const followsBackslash: boolean = isInCommand && !!line?.command.endsWith(' \\');
    const continuation: RegExp = followsBackslash ? /^ {6,}()(.+)$/ : /^ {6,}(↳ |> )(.*)$/;
    const [, mark, rest = ''] = continuation.exec(row) ?? [];
    const edited = /^ {3}│ (.*)$/.exec(row)?.[1];
    const seconds = /^ {5}Wait about (\d+) seconds?\.$/.exec(row)?.[1];
    const continues: boolean = isInCommand && mark !== undefined;
    if (prompt) {
      line = { kind: 'command', prompt, command, output: [] };
      actions.push(line);
    } else if (line && continues)
      line.command = mark ? line.command + (mark === '> ' ? '\n' : '') + rest : line.command.slice(0, -1) + rest;
    else if (line && edited?.startsWith('↳ ')) line.edit?.push(line.edit.pop() + edited.slice(2));
    else if (line && edited !== undefined) line.edit = [...(line.edit ?? []), edited];
    else if (seconds) actions.push({ kind: 'wait', seconds: Number(seconds) });
    else if (line) Object.assign(line, /^ {5}Copy the (?<copied>\w+) from your own output\.$/.exec(row)?.groups);
    isInCommand = prompt !== undefined || continues;
  }
  for (const action of actions)
    if (action.kind === 'command' && action.edit) action.edit = action.edit.map((text) => text.replaceAll('^I', '\t'));
  return actions;
}
