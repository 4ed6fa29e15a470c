// Runs a host's program for a container process that has changed its root directory to the host's.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { CallbackSink, type DriverWait, ShellInterpreter, TextSource } from '#linux/shell/index.ts';
import type { HostProgramRequest, HostProgramResult } from '../containers/index.ts';
import type { HostMachine } from './commandEnvironment.ts';

/** The clock stands still during an exec request, so a program that polls is stopped after this many waits. */
const maxWaits = 50;

const canSkip = (wait: DriverWait): boolean => wait.for === 'instant' || wait.for === 'pager';

export function runForContainer(machine: HostMachine, { argv, env, cwd }: HostProgramRequest): HostProgramResult {
  const result = { status: 1, stdout: '', stderr: '' };
  const collect = (stream: 'stdout' | 'stderr'): CallbackSink =>
    new CallbackSink((text) => {
      result[stream] += text;
    });
  const shell = new ShellInterpreter({ machine, environment: env, cwd, args: argv });
  const io = { input: new TextSource(''), out: collect('stdout'), err: collect('stderr'), more: new Map() };
  const program = shell.run('"$@"', io);
  let step = program.next();
  for (let waits = 0; !step.done && waits < maxWaits && canSkip(step.value); waits++) step = program.next(false);
  if (step.done) result.status = step.value;
  else {
    program.return(1);
    result.stderr += formatLimitNotice(
      `waiting for ${argv[0]} inside a container`,
      `Run it with "ssh ${machine.hostname}" instead.`,
    );
  }

  machine.environment.touch(machine.hostname);
  return result;
}
