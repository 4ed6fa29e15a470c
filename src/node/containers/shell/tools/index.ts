// Registry of the utilities available in containers: those shared with hosts, plus container-only ones.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { deriveCall, type ShellCommand, syncCommand, tools } from '#linux/shell/index.ts';
import { chroot } from './chroot.ts';
import { blockForever, failWithMessage, worldOf } from './common.ts';
import { endlessInputTools } from './endlessInput.ts';
import { withFamilyErrors } from './errorMessages.ts';
import { httpd } from './httpd.ts';
import { packageTools } from './packages.ts';
import { dd, stress } from './stress.ts';
import { su } from './su.ts';

/** Runs an applet through the multi-call binary, as in `busybox ls`. */
const busybox: ShellCommand = function* (call) {
  const [name, ...args] = call.args;
  const command = name === undefined ? undefined : worldOf(call).program(name);
  return name !== undefined && command
    ? yield* command(deriveCall(call, { name, args }))
    : failWithMessage(
        call,
        name === undefined ? 'BusyBox v1.37.0 multi-call binary.' : `${name}: applet not found`,
        127,
      );
};

const containerTools: Readonly<Record<string, ShellCommand>> = {
  ...tools,
  ...packageTools,
  ...endlessInputTools,
  ash: tools.sh,
  busybox,
  chroot,
  crond: () => blockForever(),
  dash: tools.sh,
  dd,
  httpd,
  less: tools.cat,
  more: tools.cat,
  stress,
  'stress-ng': stress,
  su,
  time: tools.nohup,
};

export const isTool = (name: string): boolean => Object.hasOwn(containerTools, name);

/** Returns a tool with its error messages adapted to the image family, or a notice if it is not simulated. */
export const toolOf = (name: string, family: 'busybox' | 'debian'): ShellCommand =>
  isTool(name)
    ? withFamilyErrors(family, containerTools[name] as ShellCommand)
    : syncCommand((call) => failWithMessage(call, formatLimitNotice(`${name} in this image`).trimEnd()));
