// chroot: runs a command or a shell with a different root directory.
import { deriveCall, findProgram, type ShellCommand, ShellInterpreter } from '#linux/shell/index.ts';
import { chrootContainer } from '../chroot.ts';
import { failWithMessage, worldOf } from './common.ts';

export const chroot: ShellCommand = function* (call) {
  const world = worldOf(call);
  const isGnu = world.tools === 'gnu';
  const [directory, ...words] = call.args;
  if (directory === undefined)
    return isGnu
      ? failWithMessage(call, "chroot: missing operand\nTry 'chroot --help' for more information.", 125)
      : failWithMessage(call, 'Usage: chroot NEWROOT [PROG ARGS]');

  const root = call.shell.resolve(directory);
  const found = world.files.stat(root);
  const findProblem = (): string | undefined => {
    if (world.programUser.uid !== 0) return 'Operation not permitted';
    if (!found) return 'No such file or directory';
    return found.directory ? undefined : 'Not a directory';
  };
  const reason = findProblem();
  if (reason)
    return failWithMessage(
      call,
      `chroot: ${isGnu ? 'cannot' : "can't"} change root directory to '${directory}': ${reason}`,
      isGnu ? 125 : 1,
    );

  const shell = new ShellInterpreter(
    { machine: chrootContainer(world, root), environment: call.env, cwd: '/' },
    undefined,
    call.shell.tasks,
  );
  const [name = '', ...args] = words.length > 0 ? words : [call.env.SHELL ?? '/bin/sh', '-i'];
  const program = findProgram(shell, name);
  shell.standard = { input: call.input, out: call.out, err: call.err, more: new Map() };
  if (typeof program === 'function') return yield* program(deriveCall(call, { name, args, shell }));

  const problem = program.status === 127 ? 'No such file or directory' : 'Permission denied';
  return failWithMessage(
    call,
    isGnu ? `chroot: failed to run command '${name}': ${problem}` : `chroot: can't execute '${name}': ${problem}`,
    program.status,
  );
};
