// cka-lab background PID: a hidden command, which the app starts to do slow work ahead of the user.
import { serveBackgroundJobs } from '../../background/worker.ts';
import type { AddCommand } from './types.ts';

export const background: AddCommand = (program) =>
  program
    .command('background', { hidden: true })
    .argument('<pid>')
    .action((pid: string) => {
      if (!process.send) throw new Error('only the app can run this command. Run `cka-lab` to open the app');
      serveBackgroundJobs(Number(pid));
    });
