// su in a container, where no account has a password and a process cannot change its user.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { runProgram, type ShellCommand } from '#linux/shell/index.ts';
import { failWithMessage, operandsOf, worldOf } from './common.ts';

export const su: ShellCommand = function* (call) {
  const { programUser, tools } = worldOf(call);
  if (programUser.uid !== 0)
    return failWithMessage(
      call,
      tools === 'busybox' ? 'su: must be suid to work properly' : 'Password: su: Authentication failure',
    );
  const args = call.args.filter((arg) => arg !== '-');
  const [user = 'root'] = operandsOf(args, ['-c', '--command', '-s', '--shell']);
  if (user !== 'root') {
    call.err.push(formatLimitNotice('changing the user inside a container', 'Set securityContext.runAsUser instead.'));
    return 1;
  }
  const index = args.findIndex((arg) => arg === '-c' || arg === '--command');
  return yield* runProgram(call, index < 0 ? ['sh'] : ['sh', '-c', args[index + 1] ?? '']);
};
