// Finds the running control plane programs and their flags. The result is always derived from host state, never stored.
import { CommandLine, type ProgramCommandLine } from '#kubernetes/client/index.ts';
import { parseEncryptionConfig } from '#kubernetes/componentconfig/encryption.ts';
import { hasValidCertificates, isValidPrivateKey } from '#kubernetes/componentconfig/pem.ts';
import type { ConfigurableProgram, DeclaredFlags } from '#lib/settings/index.ts';
import {
  type ContainerRun,
  findCommandLine,
  findProgramByArgv,
  type HostState,
  isActive,
  parseArgvFlags,
} from '#linux/host/index.ts';
import type { ControlPlaneProgram } from './profile.ts';

export interface RunningProgram {
  host: HostState;
  arguments: readonly string[];
}

/** Returns every running instance of a program, with its host and command line. */
export const listRunningInstances = (program: ControlPlaneProgram, hosts: readonly HostState[]): RunningProgram[] =>
  hosts.flatMap((host) => {
    const found = findCommandLine(host, program);
    return found ? [{ host, arguments: found }] : [];
  });

/** Returns the first running instance of a program, or undefined. */
export function findRunningInstance(
  program: ControlPlaneProgram,
  hosts: readonly HostState[],
): RunningProgram | undefined {
  for (const host of hosts) {
    const found = findCommandLine(host, program);
    if (found) return { host, arguments: found };
  }
  return undefined;
}

/** Maps a container path to its host path through the container's mounts. */
export function toHostPath({ config }: ContainerRun, path: string): string | undefined {
  const [mount] = (config?.mounts ?? [])
    .filter(({ containerPath }) => `${path}/`.startsWith(`${containerPath}/`))
    .sort((a, b) => b.containerPath.length - a.containerPath.length);
  return mount && `${mount.hostPath}${path.slice(mount.containerPath.length)}`;
}

/** Flags cannot change while a program runs, so they are parsed once per start. */
const flagCache = new WeakMap<readonly string[], Map<string, string>>();

function flagsFrom(argv: readonly string[]): Map<string, string> {
  return flagCache.getOrInsertComputed(argv, () => parseArgvFlags(argv.slice(1)));
}

/** Whether a running component picks up the new contents of a file. It ignores contents that it cannot use. */
function reloads(flags: DeclaredFlags<'kube-apiserver'>, flag: string, text: string): boolean {
  if (flag === 'encryption-provider-config')
    return (
      (flags.get('encryption-provider-config-automatic-reload') ?? 'false') !== 'false' &&
      parseEncryptionConfig(text) !== undefined
    );
  if (flag === 'tls-private-key-file') return isValidPrivateKey(text);
  return flag !== 'root-ca-file' && /(ca|cert)-?file$/.test(flag) && hasValidCertificates(text);
}

/** The contents of a file that a component works with: what it loaded at startup, unless it has reloaded the file. */
function fileInUse({ host, arguments: argv }: RunningProgram, path: string, flag: string): string | undefined {
  const current = host.files[path]?.text;
  const loaded = findProgramByArgv(host, argv)?.run?.past?.read?.[path];
  // Nothing is recorded for a component that does not run in a container, or that an earlier release started.
  if (loaded === undefined || loaded === null || loaded === current) return current;
  return current !== undefined && reloads(flagsFrom(argv), flag, current) ? current : loaded;
}

/**
 * The flags of a program and the files that they name. A program that is not running has none. Pass the program's name
 * as the type argument, to read the flags that it declares.
 */
export const getProgramCommandLine = <Program extends ConfigurableProgram = never>(
  running: RunningProgram | undefined,
): ProgramCommandLine<Program> =>
  new CommandLine(flagsFrom(running?.arguments ?? []), (path, flag) => running && fileInUse(running, path, flag));

/** Returns the command line of the program's first running instance. */
export const commandLineFor = <Program extends ControlPlaneProgram & ConfigurableProgram>(
  program: Program,
  hosts: readonly HostState[],
): ProgramCommandLine<Program> => getProgramCommandLine<Program>(findRunningInstance(program, hosts));

export const isRunning = (program: ControlPlaneProgram | 'kubelet', hosts: readonly HostState[]): boolean =>
  program === 'kubelet'
    ? hosts.some((host) => isActive(host, 'kubelet'))
    : findRunningInstance(program, hosts) !== undefined;
