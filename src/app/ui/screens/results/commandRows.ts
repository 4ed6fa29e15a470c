// The rows of the commands in a result. Until the user selects one, they leave out irrelevant commands.
import type { AttemptReview, ReviewedCommand } from '#practice/session/review/index.ts';

/** The first command names the row. For an editor, the others are its saves and its exit. */
export type CommandRow = readonly [ReviewedCommand, ...ReviewedCommand[]];

const isTerminalCommand = ({ kind, line, changed }: ReviewedCommand): boolean =>
  kind === 'command' && !changed && /^(clear|exit|logout)$/.test(line.trim());

function belongsTo([first]: CommandRow, { kind, line, at, continued }: ReviewedCommand): boolean {
  if (first.kind !== 'command') return false;
  if (continued) return line === first.line;
  return kind === 'save' && (first.duration === null || at <= first.at + first.duration);
}

export function condenseCommands({ commands }: AttemptReview): CommandRow[] {
  const rows: CommandRow[] = [];
  for (const command of commands.filter((one) => !isTerminalCommand(one))) {
    const last = rows.at(-1);
    if (last && belongsTo(last, command)) rows[rows.length - 1] = [...last, command];
    else rows.push([command]);
  }
  return rows;
}
