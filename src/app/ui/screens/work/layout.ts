// Divides the rows and columns of a work screen between the task, a help panel and the terminal.

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));

/** The rows that the terminal keeps while the whole task is shown. */
const minTerminalRows = 3;

/** Returns the outer width of the side pane. `share` is the percentage that the user chose. */
export const computeSideWidth = (columns: number, share: number | undefined, minWidth = 0): number =>
  share === undefined
    ? clamp(Math.floor(columns * 0.35), minWidth, 64)
    : clamp(Math.floor((columns * share) / 100), 26, columns - 46);

/** The rows of content that a panel needs for everything, and for what the user must see. */
export interface RowDemand {
  all: number;
  essential: number;
}

interface StackedDemand {
  /** The rows between the header and the footer. */
  rows: number;
  task: RowDemand;
  help: RowDemand | undefined;
  /** The rows that the terminal has filled. */
  usedRows: number;
  isTaskWhole: boolean;
  share: number | undefined;
}

/** Returns the rows of content of the task and the help panel in a narrow window. The terminal gets the rest. */
export function stackRows({ rows, task, help, usedRows, isTaskWhole, share }: StackedDemand) {
  // The task has a blank row above it, and each panel also has a title.
  const shared = rows - 3;
  // This is 8 rows at 80x24.
  const usual = Math.max(minTerminalRows, Math.floor(rows * 0.38));
  const kept =
    share === undefined ? usual : clamp(shared - Math.floor((shared * share) / 100), minTerminalRows, shared - 2);
  if (!help) {
    const canBorrow = task.all > shared - kept && share === undefined;
    const needed = isTaskWhole ? 0 : canBorrow ? Math.min(kept, usedRows) : kept;
    return { task: Math.min(task.all, shared - Math.max(minTerminalRows, needed)), help: 0 };
  }
  const room = shared - kept - 2;
  const taskRows = Math.min(task.all, Math.max(task.essential, room - help.all), room - help.essential);
  if (taskRows < clamp(task.all, 1, 2)) return { task: 0, help: Math.min(help.all, room + 1) };
  return { task: taskRows, help: Math.min(help.all, room - taskRows) };
}
