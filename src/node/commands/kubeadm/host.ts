// kubeadm's access to its host: files with Go-style errors, log output, seeded random values and the installed version.

import type { KubectlFileSystem } from '#clients/kubectl/index.ts';
import { succeeds, tryOr } from '#lib/errors.ts';
import { formatKlogHeader } from '#lib/go/klog.ts';
import { type RandomKey, seededBytes, seededInt } from '#lib/sim/index.ts';
import { installedReleaseOf, installedVersionOf } from '#linux/host/index.ts';
import { type CommandCall, parseResolvConf } from '#linux/shell/index.ts';
import type { Release } from '#releases/index.ts';
import { createKubectlEnvironment } from '../../containers/index.ts';
import { machineOf } from '../commandEnvironment.ts';

export const filesOf = (call: CommandCall): KubectlFileSystem => createKubectlEnvironment(call).files;

export const kubernetesDir = '/etc/kubernetes';
export const adminConfPath = `${kubernetesDir}/admin.conf`;
export const kubeletDir = '/var/lib/kubelet';

export function pathExists(call: CommandCall, path: string): boolean {
  return succeeds(() => filesOf(call).stat(path));
}

/** Returns a file's contents, or undefined if it cannot be read. */
export function tryReadHostFile(call: CommandCall, path: string): string | undefined {
  return tryOr(() => filesOf(call).readFile(path), undefined);
}

/** Go's error message for a failed DNS lookup. */
export const formatNoSuchHost = (call: CommandCall, name: string, isTemporary = false): string =>
  `lookup ${name} on ${parseResolvConf(tryReadHostFile(call, '/etc/resolv.conf')).servers[0]}:53: ${isTemporary ? 'server misbehaving' : 'no such host'}`;

/** Writes a file, creating its parent directories. */
export function writeFileWithParents(call: CommandCall, path: string, text: string, mode = 0o600): void {
  const files = filesOf(call);
  files.mkdir(path.slice(0, path.lastIndexOf('/')), 0o700);
  files.writeFile(path, text, mode);
}

export const printLines = ({ out }: CommandCall, ...lines: readonly string[]): void =>
  out.push(lines.map((line) => `${line}\n`).join(''));

/** The timestamp of the last line that each invocation logged, in microseconds. */
const lastLogMicros = new WeakMap<CommandCall, number>();

export function logKlogWarning(call: CommandCall, source: string, text: string): void {
  const { host } = machineOf(call);
  const now = call.shell.machine.now();
  const earliest = Math.max(now * 1000, (lastLogMicros.get(call) ?? 0) + 1);
  const at = earliest + seededRandomInt(call, earliest === now * 1000 ? 900 : 40, source, earliest);
  lastLogMicros.set(call, at);
  call.err.push(`${formatKlogHeader('W', Math.floor(at / 1000), host.lastPid ?? 1, source, at % 1000)} ${text}\n`);
}

/**
 * Builds a key for seeded random values. It includes the host and the PID, so that each invocation gets different
 * values.
 */
const randomKeyFor = (call: CommandCall, key: RandomKey): RandomKey => [
  machineOf(call).host.facts.machineID,
  machineOf(call).host.lastPid ?? 0,
  ...key,
];
export const seededRandomInt = (call: CommandCall, below: number, ...key: RandomKey): number =>
  seededInt(below, ...randomKeyFor(call, key));
export const seededRandomBytes = (call: CommandCall, length: number, ...key: RandomKey): Uint8Array =>
  seededBytes(length, ...randomKeyFor(call, key));

/** Returns the version of the installed package, such as `v1.2.3`. */
export const getInstalledVersion = (call: CommandCall, name: 'kubeadm' | 'kubelet' = 'kubeadm'): string =>
  installedVersionOf(machineOf(call).host, name);

export const getKubeadmRelease = (call: CommandCall): Release => installedReleaseOf(machineOf(call).host, 'kubeadm');
