// cka-lab shell: starts the user's shell with the simulated kubectl available.
import type { Session } from '#practice/session/index.ts';
import { labHome } from '../../system/home.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { runSimulatedShell } from '../../shell/simulatedShell.ts';
import { runUserShell } from '../../shell/userShell.ts';
import type { AddCommand } from './types.ts';

/** Returns the label and working directory of the connected exam task or the open lab. */
function currentWorkspace(session: Session): { lab: string; directory: string } | undefined {
  const exam = session.exam.view();
  const task = exam?.tasks.find(({ n }) => n === exam.connected);
  // The prompt does not change, so it must not name the task.
  if (task) return { lab: 'exam', directory: task.directory };
  const open = session.current();
  return open && { lab: open.lab.id, directory: open.directory };
}

async function runShell(isNative: boolean): Promise<number> {
  if (process.platform === 'win32' && !isNative && process.stdin.isTTY && process.stdout.isTTY) {
    const { plainOutlet, runInline } = await import('../../ui/inline/index.ts');
    return runSimulatedShell(plainOutlet, runInline);
  }
  const lease = openUserLab();
  return runUserShell(labHome(), currentWorkspace(openSession()), () => lease.visit());
}

export const shell: AddCommand = (program) => {
  program
    .command('shell')
    .description('open your shell with the simulated kubectl, helm, and ssh')
    .option('--native', 'on Windows, open your own shell instead of the simulated bash')
    .action(async ({ native = false }: { native?: boolean }) => {
      process.exitCode = await runShell(native);
    });
};
