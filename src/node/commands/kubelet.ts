// The kubelet command as run from a shell: only validates its flags and files. The running kubelet is started by
// systemd.

import { formatKlogHeader } from '#lib/go/klog.ts';
import { formatComponentHelp, isHelpRequest } from '#lib/settings/help.ts';
import { kubeletFlagNames } from '#lib/settings/kubeletFlags.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { installedReleaseOf, installedVersionOf } from '#linux/host/index.ts';
import type { ShellCommand } from '#linux/shell/index.ts';
import { listFlags } from '#releases/commandLine.ts';
import { machineOf } from './commandEnvironment.ts';

// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
export const kubelet: ShellCommand = function* (call) {
  const { args, out, err, shell } = call;
  const machine = machineOf({ shell });

  // The kubelet is not installed on the user's workstation, which is not a node, or where its package was removed.
  if (machine.host === machine.environment.workstation() || (machine.host.packages && !machine.host.packages.kubelet)) {
    err.push(shell.formatError('kubelet: command not found'));
    return 127;
  }

  if (args.includes('--version') || args.includes('--version=true')) {
    out.push(`Kubernetes ${installedVersionOf(machine.host, 'kubelet')}\n`);
    return 0;
  }

  if (isHelpRequest(args)) {
    const flags = listFlags(installedReleaseOf(machine.host, 'kubelet'), 'kubelet', kubeletFlagNames);
    out.push(`${formatComponentHelp('kubelet', flags)}\n`);
    return 0;
  }

  const startupError = machine.environment.kubeletFault(machine.hostname, args);
  if (startupError === undefined) {
    err.push(
      formatLimitNotice(
        'running the kubelet in the foreground',
        'The configuration is valid. Run "systemctl start kubelet".',
      ),
    );
    return 1;
  }

  err.push(
    `${formatKlogHeader('E', machine.now(), shell.pid + 1, 'run.go:72')} "command failed" err=${JSON.stringify(startupError)}\n`,
  );

  return 1;
};
