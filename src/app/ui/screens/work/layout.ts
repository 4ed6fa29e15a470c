// Divides the rows of a work screen between the task, one panel and the terminal.

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));

/** The rows that the terminal keeps: usually, below a failing requirement and its help, and while the whole task is shown. */
const terminalRows = { usual: 8, withHelp: 5, min: 3 };

/** The rows of content that a panel needs for everything, and for what the user must see. */
export interface RowDemand {
  all: number;
  essential: number;
}

export interface LayoutDemand {
  /** The rows between the header and the footer. */
  rows: number;
  task: RowDemand;
  panel: RowDemand | undefined;
  /** The rows of the requirement that the panel is about. */
  requirement?: number;
  /** The rows that the terminal has filled. */
  usedRows: number;
  isTaskWhole: boolean;
  /** The percentage of the rows that the user has chosen for everything above the terminal. */
  share: number | undefined;
}

/** The rows of content. The terminal gets the rest. */
export interface RowDivision {
  task: number;
  panel: number;
}

export function stackRows({
  rows,
  task,
  panel,
  requirement = 0,
  usedRows,
  isTaskWhole,
  share,
}: LayoutDemand): RowDivision {
  // The task has a blank row above it, and each panel also has a title.
  const shared = rows - 3;
  const usual = clamp(Math.floor(rows * 0.38), terminalRows.min, terminalRows.usual);
  const kept =
    share === undefined ? usual : clamp(shared - Math.floor((shared * share) / 100), terminalRows.min, shared - 2);
  if (!panel) {
    const canBorrow = task.all > shared - kept && share === undefined;
    const needed = isTaskWhole ? 0 : canBorrow ? Math.min(kept, usedRows) : kept;
    return { task: Math.min(task.all, shared - Math.max(terminalRows.min, needed)), panel: 0 };
  }

  const lacking = requirement > 0 && share === undefined ? requirement + panel.essential - (shared - kept - 2) : 0;
  const room = shared - kept - 2 + clamp(lacking, 0, kept - terminalRows.withHelp);
  const leftByPanel = Math.max(room - panel.essential, Math.min(requirement, Math.floor(room / 3)));
  const taskRows = Math.min(task.all, Math.max(task.essential, room - panel.all), leftByPanel);
  if (taskRows < clamp(requirement || task.all, 1, 2)) return { task: 0, panel: Math.min(panel.all, room + 1) };

  return { task: taskRows, panel: Math.min(panel.all, room - taskRows) };
}

/** Two boxes of equal height, which take at most half of the window. `inset` is the rows of a box without its content. */
export function divideBoxes({ rows, task, panel, share }: LayoutDemand, inset: number): RowDivision {
  const limit = Math.floor((rows * (share ?? 50)) / 100) - inset;
  const height = Math.max(1, share === undefined ? Math.min(limit, Math.max(task.all, panel?.all ?? 0)) : limit);
  return { task: height, panel: height };
}
