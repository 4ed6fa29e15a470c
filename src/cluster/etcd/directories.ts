// etcd data directories on hosts: locates a member's directory and writes its files.
import type { ProgramCommandLine } from '#kubernetes/client/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  type ContainerRun,
  findProgramByArgv,
  type HostPod,
  type HostState,
  makeDirectory,
  readFile,
} from '#linux/host/index.ts';
import { getProgramCommandLine, toHostPath } from '../profiles/programs.ts';

export interface RunningEtcd {
  host: HostState;
  commandLine: ProgramCommandLine<'etcd'>;
  /** Undefined on a control plane without containers, where etcd stores no data on disk. */
  run: ContainerRun | undefined;
  pod: HostPod | undefined;
  /** The data directory's path on the host. Undefined if it is in the container's writable layer. */
  directory: string | undefined;
}

export function inspectRunningEtcd(host: HostState, argv: readonly string[]): RunningEtcd {
  const commandLine = getProgramCommandLine<'etcd'>({ host, arguments: argv });
  const { run, pod } = findProgramByArgv(host, argv) ?? {};
  const path = (commandLine.text('data-dir') ?? `/${commandLine.text('name') ?? 'default'}.etcd`).replace(/\/+$/, '');
  return { host, commandLine, run, pod, directory: run && toHostPath(run, path) };
}

export const databasePath = (directory: string): string => `${directory}/member/snap/db`;

export const readDatabaseFile = ({ host, directory }: Pick<RunningEtcd, 'host' | 'directory'>): string | undefined =>
  directory === undefined ? undefined : readFile(host, databasePath(directory));

export const listOpenDatabases = ({ files }: HostState): string[] =>
  Object.keys(files).filter((path) => files[path]?.isOpen);

/** The WAL files that etcd creates on its first start, with their sizes in bytes. */
const walFiles: readonly [path: string, size: number][] = [
  ['0.tmp', 64_000_000],
  ['0000000000000000-0000000000000000.wal', 64_000_000],
];

/**
 * Creates the data directory and its files. `text` is the database file's content, which identifies the data it holds.
 */
export function writeDataDirectory(host: HostState, directory: string, text: string, at: Instant): void {
  for (const dir of ['', '/member', '/member/snap', '/member/wal'])
    makeDirectory(host, `${directory}${dir}`, { mode: 0o700 });

  // A member that did not exit normally has left its mark.
  for (const path of listOpenDatabases(host)) {
    const { isOpen: _, ...closed } = host.files[path]!;
    host.files[path] = closed;
  }

  const file = { mode: 0o600, owner: 'root', at };
  host.files[databasePath(directory)] = { ...file, text, isOpen: true };
  for (const [name, size] of walFiles) host.files[`${directory}/member/wal/${name}`] ??= { ...file, text: '', size };
}
