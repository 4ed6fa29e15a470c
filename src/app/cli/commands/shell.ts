// cka-lab shell: opens the simulated bash, or starts the user's shell with the simulated kubectl available.
import { Option } from 'commander';
import { openUserLab } from '../../run/kubectl.ts';
import { closeOrphanedCluster, createDiskSessionStore } from '../../session/diskSessionStore.ts';
import { runUserShell } from '../../shell/userShell.ts';
import { labHome } from '../../system/home.ts';
import { runSimulatedShell } from '../simulatedShell.ts';
import type { AddCommand } from './types.ts';

interface ShellOptions {
  simulated?: boolean;
  native?: boolean;
}

const greeting = 'This is the simulated bash. The commands of cka-lab work here, and `exit` leaves it.\n';

function runShell({ simulated, native }: ShellOptions): Promise<number> {
  closeOrphanedCluster();
  if (simulated) return runSimulatedShell([], greeting);
  // Tasks and solutions need the syntax of bash.
  if (process.platform === 'win32' && !native && process.stdin.isTTY && process.stdout.isTTY)
    return runSimulatedShell([], `${greeting}For your own shell, run \`cka-lab shell --native\`.\n`);
  const lease = openUserLab();
  return runUserShell(labHome(), createDiskSessionStore(undefined, lease), () => lease.visit());
}

export const shell: AddCommand = (program) => {
  program
    .command('shell')
    .description('open the simulated bash (--simulated), or your own shell with the simulated kubectl, helm, and ssh')
    .addOption(
      new Option('--simulated', 'open the simulated bash, in which every task and solution works as written').conflicts(
        'native',
      ),
    )
    .option('--native', 'on Windows, open your own shell instead of the simulated bash')
    .action(async (options: ShellOptions) => {
      process.exitCode = await runShell(options);
    });
};
