// Controls the kubelet's systemd service, writes its configuration files, and removes files for kubeadm.

import { CobraError } from '#clients/cobra/index.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { isActive, startUnit, stopUnit } from '#linux/host/index.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { filesOf, printLines, seededRandomInt, writeFileWithParents } from './host.ts';
import { kubeletConfiguration, resolverSetting } from './phases/componentConfigs.ts';
import type { InitConfiguration, NodeRegistration } from './phases/configuration.ts';
import { pollUntil } from './polling.ts';
import type { KubeadmWriteContext } from './writeContext.ts';

export function stopKubelet(call: CommandCall): void {
  const machine = machineOf(call);
  stopUnit(machine.host, 'kubelet', machine.now());
  machine.environment.touch(machine.hostname);
}

export function startKubelet(call: CommandCall): void {
  const machine = machineOf(call);
  startUnit(machine.host, 'kubelet', machine.now());
  machine.environment.touch(machine.hostname);
}

const troubleshootingHelp = `
Unfortunately, an error has occurred, likely caused by:
	- The kubelet is not running
	- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)

If you are on a systemd-powered system, you can try to troubleshoot the error with the following commands:
	- 'systemctl status kubelet'
	- 'journalctl -xeu kubelet'

`;

export function* awaitKubelet(call: CommandCall): ShellProgram<void> {
  const machine = machineOf(call);
  printLines(
    call,
    '[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s',
  );

  const from = machine.now();
  if (yield* pollUntil(call, 240_000, () => isActive(machine.host, 'kubelet') && machine.now() > from)) {
    printLines(call, `[kubelet-check] The kubelet is healthy after ${formatElapsed(call, from)}`);
    return;
  }

  printLines(call, '[kubelet-check] The kubelet is not healthy after 4m0s');
  call.out.push(troubleshootingHelp);

  const reason =
    'The HTTP call equal to \'curl -sSL http://127.0.0.1:10248/healthz\' returned error: Get "http://127.0.0.1:10248/healthz": dial tcp 127.0.0.1:10248: connect: connection refused';
  throw new CobraError(`failed while waiting for the kubelet to start: ${reason}`);
}

/** Formats the time elapsed since `from` with Go's nanosecond precision, such as `1.653448813s`. */
export function formatElapsed(call: CommandCall, from: number): string {
  const milliseconds = machineOf(call).now() - from + 3 + seededRandomInt(call, 20, 'spent', from);
  const rest = String(seededRandomInt(call, 1_000_000, 'nanoseconds', from, milliseconds)).padStart(6, '0');
  return milliseconds < 1000 ? `${milliseconds}.${rest}ms` : `${(milliseconds / 1000).toFixed(3)}${rest}s`;
}

function writeConfig({ call, directories }: KubeadmWriteContext, name: string, text: string): void {
  printLines(call, `[kubelet-start] Writing kubelet configuration to file "${directories.kubelet}/${name}"`);
  writeFileWithParents(call, `${directories.kubelet}/${name}`, text, 0o644);
}

/** Writes the cluster-wide kubelet configuration with this host's runtime endpoint and resolver file. */
export function writeKubeletConfig(
  writer: KubeadmWriteContext,
  { cluster, kubelet = kubeletConfiguration(cluster) }: Pick<InitConfiguration, 'cluster' | 'kubelet'>,
  containerRuntimeEndpoint: string,
): void {
  const resolved = { ...resolverSetting, ...kubelet };
  const own: Json = { ...writer.patches.apply('kubeletconfiguration', resolved), containerRuntimeEndpoint };
  printLines(
    writer.call,
    '[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"',
  );
  writeConfig(writer, 'config.yaml', toYaml(own));
}

export const writeInstanceConfig = (writer: KubeadmWriteContext, endpoint: string): void =>
  writeConfig(writer, 'instance-config.yaml', `containerRuntimeEndpoint: ${JSON.stringify(endpoint)}\n`);

/** Formats a taint as `node-role.kubernetes.io/control-plane:NoSchedule`. */
export const formatTaint = ({ key, value, effect }: Json): string => `${key}${value ? `=${value}` : ''}:${effect}`;

/** Writes the host-specific flags to kubeadm-flags.env. A worker's kubelet registers the node's taints itself. */
export function writeKubeletFlags(
  { call, directories }: KubeadmWriteContext,
  { name, kubeletExtraArgs = [], taints }: NodeRegistration,
  registersTaints: boolean,
): void {
  const wanted = registersTaints ? (taints ?? []) : [];
  const flags = [
    ...(wanted.length > 0 ? [{ name: 'register-with-taints', value: wanted.map(formatTaint).join(',') }] : []),
    ...(name === machineOf(call).hostname ? [] : [{ name: 'hostname-override', value: name }]),
  ].filter((each) => !kubeletExtraArgs.some((given) => given.name === each.name));
  const all = [...flags, ...kubeletExtraArgs].sort((a, b) => (a.name < b.name ? -1 : 1));
  printLines(
    call,
    `[kubelet-start] Writing kubelet environment file with flags to file "${directories.kubelet}/kubeadm-flags.env"`,
  );
  writeFileWithParents(
    call,
    `${directories.kubelet}/kubeadm-flags.env`,
    `KUBELET_KUBEADM_ARGS="${all.map((flag) => `--${flag.name}=${flag.value ?? ''}`).join(' ')}"\n`,
    0o644,
  );
}

/** Removes a file, or a directory recursively. */
export function removeAll(call: CommandCall, path: string): void {
  const { files } = call.shell.machine;
  if (!files.stat(path, false)) return;
  if (files.stat(path, false)?.directory) emptyDirectory(call, path);
  files.remove(path);
}

/** Removes a directory's contents but keeps the directory. */
export function emptyDirectory(call: CommandCall, directory: string): void {
  for (const name of call.shell.machine.files.names(directory) ?? []) removeAll(call, `${directory}/${name}`);
}

export const isDirectoryEmpty = (call: CommandCall, directory: string): boolean =>
  (call.shell.machine.files.names(directory) ?? []).length === 0;

export const makeDirectory = (call: CommandCall, path: string, mode: number): void => filesOf(call).mkdir(path, mode);
