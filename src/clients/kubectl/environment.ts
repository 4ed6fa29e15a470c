// The environment that the caller provides to kubectl: output streams, file system and server connections.

import type { Transport } from '#kubernetes/client/index.ts';
import type { EffectLog, ObjectTarget, PatchAttempt } from '#lib/effects.ts';
import type { TimeZone } from '#lib/go/timeZone.ts';
import type { Download } from '#lib/wire/index.ts';
import { baselineRelease, type Release, releaseOf } from '#releases/index.ts';

export interface FileStat {
  directory: boolean;
  size: number;
  /** Permission bits, such as 0o644. */
  mode: number;
  /** Set for a device, socket or named pipe. */
  special?: string | undefined;
}

export interface SymbolicLink {
  /** The absolute path of the link itself. */
  path: string;
  /** The target as it is stored in the link. */
  target: string;
  /** The absolute path of the target. */
  resolved: string;
}

/**
 * The file system of the host that runs kubectl. Paths are passed as typed; relative ones resolve against the
 * environment's `cwd`. Failures are Errors with Go's message, which includes the path as given (`open x: no such file
 * or directory`). Their `code` is the errno name (ENOENT, EACCES, EISDIR, ENOTDIR), if there is one.
 */
export interface KubectlFileSystem {
  /** Reads a file as UTF-8. */
  readFile(path: string): string;
  /**
   * Reads a file as bytes, and may stop once it has more than `limit`. Defined only if the file system supports binary
   * files.
   */
  readBytes?(path: string, limit?: number): Uint8Array;
  /** Writes a file. `mode` (default 0o644) applies only if the file is created. */
  writeFile(path: string, text: string, mode?: number): void;
  /** Like `writeFile`, for bytes. Defined only if the file system supports binary files. */
  writeBytes?(path: string, bytes: Uint8Array, mode?: number): void;
  /** The names in a directory, sorted. */
  readDir(path: string): string[];
  /** Follows symbolic links. Fails with a message such as `stat x: no such file or directory`. */
  stat(path: string): FileStat;
  /** Returns undefined if the path is not a symbolic link. */
  readLink?(path: string): SymbolicLink | undefined;
  /** Creates a directory and its parents. */
  mkdir(path: string, mode?: number): void;
  remove(path: string): void;
}

export interface KubectlEnvironment {
  stdout(text: string): void;
  stderr(text: string): void;
  files: KubectlFileSystem;
  /** Whether the path is the kubeconfig that the lab itself writes, which is always UTF-8. */
  isLabKubeconfig?(path: string): boolean;
  env: Readonly<Record<string, string | undefined>>;
  cwd: string;
  home: string;
  /** The user's login name on the host. */
  user: string;
  /** The path of the kubectl executable, for the programs that it runs. */
  program?: string;
  /** The version of this kubectl, such as `v1.2.3`. Read it with `clientVersionOf` or `clientReleaseOf`. */
  version?: string | undefined;
  /** Whether standard output is a terminal. */
  terminal: boolean;
  /**
   * Whether the host runs Windows, where paths have drive letters and backslashes, and path lists are separated by `;`.
   */
  windows?: boolean;
  /** The terminal width in columns. */
  width?: number;
  /** Connects to the API server at `https://host:port`. Returns undefined if no server is listening there. */
  connect(server: string): Transport | undefined;
  /** Called for each patch and target, whether or not the patch can be applied. */
  notePatch?(attempt: PatchAttempt): void;
  /** Resolves a hostname, in environments with name resolution beyond /etc/hosts. `error` is that of Go's resolver. */
  resolve?(name: string): { ip: string } | { error: string };
  /** Fetches a URL, as for `-f https://...`. Returns undefined if the server is unreachable. */
  fetch?(url: string): Download | undefined;
  /** Queues a `cka-lab:` line, which is printed when the command exits. Provided by `withLimitNotices`. */
  noteLimit?(notice: string | undefined): void;
  /** Whether the user is working without a task or a tutorial. */
  isSandbox?: boolean | undefined;
  /** If set, kubectl reports what it was asked to do. */
  effects?: EffectLog | undefined;
  /** Called for each object of a manifest. Provided by kubectl itself if `effects` is set. */
  noteManifest?(target: ObjectTarget): void;
  /**
   * Enables the discovery cache in `~/.kube/cache`. `list` caches only the group list and third-party groups to save
   * space; the other documents are fetched each time.
   */
  keepsDiscovery?: 'whole' | 'list';
  /** Returns how long the server has been running since `from`. Defaults to the full elapsed time. */
  servedSince?(from: number): number;
  /** The time zone for formatting times, such as `Europe/Berlin`. Defaults to UTC. */
  readonly zone?: TimeZone | undefined;
  /** The current simulated time. */
  now(): number;
}

export const clientVersionOf = ({ version }: Pick<KubectlEnvironment, 'version'>): string =>
  version ?? baselineRelease.kubectlBuild.gitVersion;

export const clientReleaseOf = ({ version }: Pick<KubectlEnvironment, 'version'>): Release => releaseOf(version);
