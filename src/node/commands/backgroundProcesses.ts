// Background processes that the user leaves running on a host; they outlive the shell that started them.
import { nextPid, processesOf } from '#linux/host/index.ts';
import {
  type CommandCall,
  printToolError,
  runProgram,
  type ShellCommand,
  type ShellProgram,
} from '#linux/shell/index.ts';
import { machineOf } from './commandEnvironment.ts';

const sigtermExitStatus = 143;

/** Listens on a port until the process is killed. */
export function* listenUntilKilled(call: CommandCall, port: number): ShellProgram<number> {
  const machine = machineOf(call);
  const { host, user } = machine;
  if (
    processesOf(host, machine.now()).some(({ sockets }) =>
      sockets.some((socket) => socket.protocol === 'tcp' && socket.port === port),
    )
  )
    return printToolError(call, 'Address already in use');

  if (port < 1024 && user !== 'root') return printToolError(call, 'Permission denied');
  const pid = nextPid(host);
  host.detachedProcesses = [
    ...(host.detachedProcesses ?? []),
    { pid, argv: [call.name, ...call.args], user, since: machine.now(), port },
  ];

  const isRunning = (): boolean => machine.host.detachedProcesses?.some((program) => program.pid === pid) ?? false;
  try {
    while (isRunning()) yield { for: 'change' };
    return sigtermExitStatus;
  } finally {
    machine.host.detachedProcesses = machine.host.detachedProcesses?.filter((program) => program.pid !== pid);
  }
}

/** Runs a program in a new session, and returns without waiting if the program keeps running. */
export const setsid: ShellCommand = function* (call) {
  const words = call.args.filter(
    (arg, i) => !(/^-/.test(arg) && call.args.slice(0, i).every((each) => each.startsWith('-'))),
  );
  if (words.length === 0) {
    call.err.push(`setsid: no command specified\nTry 'setsid --help' for more information.\n`);
    return 1;
  }
  const machine = machineOf(call);
  const count = (): number => machine.host.detachedProcesses?.length ?? 0;
  const before = count();
  const program = runProgram(call, words);
  for (let step = program.next(); ; step = program.next(yield step.value)) {
    if (step.done) return step.value;
    if (count() > before) return 0;
  }
};
