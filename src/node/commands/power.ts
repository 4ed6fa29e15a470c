// reboot and shutdown -r: the host goes down immediately.
import { type CommandCall, defineTool, reportUnsimulated, type ShellProgram } from '#linux/shell/index.ts';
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

export const reboot = defineTool(['f|force', 'reboot', 'no-wall', 'd|no-wtmp', 'n|no-sync'], (call) =>
  rebootHost(call),
);

export const shutdown = defineTool(['r|reboot', 'h', 'P|poweroff', 'no-wall'], function* (call, { has, words }) {
  if (!has('r')) return reportUnsimulated(call, call.args.join(' ') || '-P', 'A host can only be rebooted.');
  const [time = 'now'] = words;
  if (!/^(now|\+?0)$/.test(time)) return reportUnsimulated(call, `-r ${time}`, 'Use "shutdown -r now".');
  return yield* rebootHost(call);
});
