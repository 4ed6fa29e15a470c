// reboot and shutdown -r: the host goes down immediately.
import type { CommandCall, ShellCommand, ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from './commandEnvironment.ts';

/** Reboots the host, which requires root. Returns the exit status. */
// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
export function* rebootHost({ shell, err }: CommandCall): ShellProgram<number> {
  const machine = machineOf({ shell });
  if (machine.user !== 'root') {
    err.push('Call to Reboot failed: Interactive authentication required.\n');
    return 1;
  }
  machine.environment.reboot(machine.hostname);
  return 0;
}

export const reboot: ShellCommand = (call) => rebootHost(call);

export const shutdown: ShellCommand = function* (call) {
  if (call.args.some((arg) => arg === '-r' || arg === '--reboot')) return yield* rebootHost(call);
  call.err.push('shutdown: powering off is not simulated; use -r to reboot\n');
  return 1;
};
