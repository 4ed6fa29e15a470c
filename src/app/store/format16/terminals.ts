// Gives saved terminals and exams their one shape.
import type { RunningExam, RunningTask, SavedTerminalState } from '#practice/progress/index.ts';
import type { SavedShell, TerminalState } from '#practice/terminal/index.ts';
import type { Migration } from '../savedKinds.ts';

const firstShell: SavedShell = { host: 'base', user: 'candidate', cwd: '/home/candidate' };

/** Format 2 had one history for all shells. */
function moveHistoryToShells({ terminal }: { terminal?: SavedTerminalState } = {}): void {
  const saved = terminal as (TerminalState & { history?: string[] }) | undefined;
  if (!saved?.history) return;

  const { history, shells } = saved;
  saved.shells = (shells.length > 0 ? shells : [firstShell]).map((shell) => ({ history, ...shell }));
  delete saved.history;
}

/** Each task had a terminal, and they shared only the `shell` on the bastion host. Tasks without a host keep theirs. */
function shareTerminal({ shell, ...exam }: RunningExam & { shell?: SavedShell }): RunningExam {
  if (exam.tasks.every(({ host }) => host === undefined)) return exam;

  const own = exam.tasks.find(({ n }) => n === exam.current)?.terminal as TerminalState | undefined;
  const joined = shell ? { ...own, shells: [shell, ...(own?.shells.slice(1) ?? [])] } : own;
  const terminal = exam.terminal ?? (joined && { ...joined });
  return { ...exam, ...(terminal && { terminal }), tasks: exam.tasks.map(({ terminal: _, ...task }) => task) };
}

/** The cluster of a task that was created `ahead` has none of the user's work, so it is created again when it is opened. */
function forgetUnopenedCluster({ ahead, ...task }: RunningTask & { ahead?: true }): RunningTask {
  const { before: _before, asideAt: _asideAt, ...unopened } = task;
  return ahead ? unopened : task;
}

export const unifyTerminals: Migration = {
  progress(progress) {
    for (const owner of [progress, progress.opened]) moveHistoryToShells(owner);
    return progress;
  },
  exam(exam) {
    for (const task of exam.tasks) moveHistoryToShells(task);
    return shareTerminal({ ...exam, tasks: exam.tasks.map(forgetUnopenedCluster) });
  },
};
