// etcdctl and etcdutl on a host. They are not packages, so a Kubernetes upgrade does not change their version.

import { runEtcdctl } from '#clients/etcdctl/etcdctl.ts';
import { runEtcdutl } from '#clients/etcdctl/etcdutl.ts';
import { initialReleaseOf } from '#linux/host/index.ts';
import type { CommandCall, ShellCommand } from '#linux/shell/index.ts';
import { machineOf } from './commandEnvironment.ts';

const versionOn = (call: CommandCall): string => initialReleaseOf(machineOf(call).host).tools.etcd.version;

export const etcdctl: ShellCommand = (call) => runEtcdctl(call, versionOn(call));
export const etcdutl: ShellCommand = (call) => runEtcdutl(call, versionOn(call));
