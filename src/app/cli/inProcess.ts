// Runs a command of cka-lab inside the process of the simulated shell, on the cluster that the shell has loaded.
import { type Command, CommanderError } from 'commander';
import { CanceledError } from '#lib/sim/index.ts';
import type { LabLease } from '../cluster/index.ts';
import { shareUserLab } from '../run/kubectl.ts';
import type { CommandLineInterface, SimulatedCaller } from '../shell/cliProgram.ts';
import { simulatedShellVariables } from '../system/callingShell.ts';
import { reportFailure } from '../system/report.ts';
import { QuestionPending, redirectStreams, type StreamRedirect, writeError } from '../system/stdio.ts';

/** The commands that neither open a screen nor wait for anything but the answer to a question. */
const inProcessCommands = new Set([
  ...['check', 'submit', 'hint', 'why', 'solution', 'task', 'start', 'reset', 'stop', 'skip'],
  ...['test', 'exam', 'incident', 'status', 'labs', 'next', 'help', '--help', '-h', 'version', '--version'],
]);

/** Whether `start` may read this argument as a real file, which the hosts of an untrusted lab must not request. */
export const mayBeFileName = (argument: string): boolean => /[./\\]/.test(argument);

let createProgram: (() => Command) | undefined;
let caller: SimulatedCaller | undefined;

/** The entry point provides this, because the program's own commands open the shell. */
export function setProgramFactory(create: () => Command): void {
  createProgram = create;
}

/** Undefined unless the running command was typed in a simulated shell of this process. */
export const getSimulatedCaller = (): SimulatedCaller | undefined => caller;

async function parse(args: readonly string[]): Promise<number> {
  try {
    await createProgram?.().parseAsync(args, { from: 'user' });
    return Number(process.exitCode ?? 0);
  } catch (error) {
    if (error instanceof QuestionPending) throw error;
    if (error instanceof CommanderError) return error.exitCode;
    if (error instanceof CanceledError) writeError('^C\n');
    else reportFailure('cka-lab', error);
    return error instanceof CanceledError ? 130 : 1;
  }
}

export const createInProcessCli = (
  lease: LabLease,
  formatCompletions: (program: Command, words: readonly string[]) => string,
): CommandLineInterface => ({
  // A real cluster's credential plugin may need the terminal.
  canRunInProcess: ([name = '', ...rest]) =>
    inProcessCommands.has(name) &&
    !(name === 'start' && rest.some(mayBeFileName)) &&
    (name === 'why' || !rest.some((arg) => arg.startsWith('--kubeconfig'))),
  readsInput: ([name, ...rest]) =>
    name === 'shell' ||
    (name === 'drill' && !rest.includes('--list')) ||
    (name === 'progress' && rest[0] === 'import' && rest.includes('-')),
  complete: ([, ...words]) => (createProgram ? formatCompletions(createProgram(), words) : ''),
  async run(from: SimulatedCaller, streams: StreamRedirect) {
    Object.assign(process.env, simulatedShellVariables);
    const restores = [redirectStreams(streams), shareUserLab(lease)];
    caller = from;
    try {
      return await parse(from.args);
    } finally {
      caller = undefined;
      process.exitCode = undefined;
      for (const restore of restores) restore();
    }
  },
});
