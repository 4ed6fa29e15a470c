// Connects to the exam task that `cka-lab exam task` has selected, once a command on the user's computer needs its cluster.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { confirmLoss } from '../cluster/confirmLoss.ts';
import type { LabLease } from '../cluster/index.ts';
import { formatConnectQuestion } from '../cluster/runningCommands.ts';
import { packageDirectory } from '../content/packageFolder.ts';
import { DatabaseFile } from '../store/databaseFile.ts';

/** Matches what completion and prompt themes run without the user's request. */
const incidentalCommand = /^(?:__complete|completion |config (?:view|current-context)\b)/;

/** Returns false if the command must not run. `argv` is that of kubectl or helm. The caller must not hold the lease. */
export function connectSelectedTask(lease: LabLease, argv: readonly string[] = []): boolean {
  const { selected, current, pausedAt } = new DatabaseFile(lease.directory, 'exam').read() ?? {};
  if (selected === undefined || selected === current || pausedAt !== undefined) return true;
  const question = formatConnectQuestion(lease, selected);
  if (question && incidentalCommand.test(argv.join(' '))) return true;
  if (question && !confirmLoss(question)) return false;
  // The kubectl program does not contain the code of exams.
  const args = [
    ...process.execArgv,
    join(packageDirectory(), 'bin', 'cka-lab.js'),
    'exam',
    'connect',
    String(selected),
  ];
  return spawnSync(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit'] }).status === 0;
}
