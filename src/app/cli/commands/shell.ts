// cka-lab shell: opens the simulated bash, or starts the user's shell with the simulated kubectl available.
import { Option } from 'commander';
import { openUserLab } from '../../run/kubectl.ts';
import { closeOrphanedCluster, createDiskSessionStore } from '../../session/diskSessionStore.ts';
import { runUserShell } from '../../shell/userShell.ts';
import { labHome } from '../../system/home.ts';
import { runSimulatedShell } from '../simulatedShell.ts';
import type { AddCommand } from './types.ts';

const greeting =
  'This is a simulated computer, without your own files, aliases and programs: for those, use `cka-lab shell --native`.\n`cka-lab scp FILE base:` copies a file here, and `exit` leaves.\n';

function runShell(isNative: boolean): Promise<number> {
  closeOrphanedCluster();
  if (!isNative) return runSimulatedShell([], greeting);

  const lease = openUserLab();
  return runUserShell(labHome(), createDiskSessionStore(undefined, lease), () => lease.visit());
}

export const shell: AddCommand = (program) => {
  program
    .command('shell')
    .description('open the simulated bash, in which every task and solution works as written')
    .addOption(new Option('--simulated', 'open the simulated bash (default)').conflicts('native'))
    .option('--native', 'open your own shell, in which only kubectl, helm, ssh, and scp are simulated')
    .action(async ({ native = false }: { native?: boolean }) => {
      process.exitCode = await runShell(native);
    });
};
