// cka-lab open and sandbox: open the app at a specific place instead of the home screen.
import type { Command } from 'commander';
import { SessionError } from '#practice/session/index.ts';
import { isRealLabActive } from '../../remote/labs.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { deferWarningsUntilExit } from '../../system/report.ts';
import { writeError } from '../../system/stdio.ts';
import type { EntryPoint, EntrySubject } from '../../ui/screens/home/entryPoints.ts';
import { createAppEnvironment } from './app.ts';
import type { AddCommand } from './types.ts';

function rejectUnavailable(entry: EntryPoint): void {
  if (entry !== 'current' && openSession().exam.isRunning)
    throw new SessionError(
      `The ${entry} is not available during an exam. Run \`cka-lab\` to continue the exam, or \`cka-lab exam finish\` to finish it.`,
    );
  if (entry === 'current' && isRealLabActive())
    throw new SessionError(
      'The current lab runs on a real cluster, so the app cannot open it. Run `cka-lab task` to show its task.',
    );
}

/** `id` names the item to open at the entry point. */
export async function openAppAt(entry: EntryPoint, command: Command, id?: EntrySubject): Promise<void> {
  rejectUnavailable(entry);
  const { hasTerminal, runApp } = await import('../../ui/index.tsx');
  if (!hasTerminal()) {
    writeError(
      `cka-lab ${command.name()} requires an interactive terminal${entry === 'play' ? ', or --no-app' : ''}\n`,
    );
    process.exitCode = 1;
    return;
  }
  deferWarningsUntilExit();
  await runApp(createAppEnvironment(command.optsWithGlobals().lang), 'home', entry, id);
}

function addEntryCommand(program: Command, name: string, description: string, entry: EntryPoint): Command {
  return program
    .command(name)
    .description(description)
    .option('--lang <language>', 'display language: en or ko')
    .action((_, command: Command) => openAppAt(entry, command));
}

export const open: AddCommand = (program) =>
  addEntryCommand(program, 'open', 'continue the current lab or exam in the app', 'current');

export const sandbox: AddCommand = (program) =>
  addEntryCommand(program, 'sandbox', 'experiment on a cluster with no task or score', 'sandbox');
