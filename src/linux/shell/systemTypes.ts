// The processes, sockets, credentials and mounts that system tools work with.
import type { Instant } from '#lib/sim/index.ts';
import type { ListeningSocket, MountEntry, ProcessUsage } from '../host/index.ts';

/** A process, with its PID as seen from the observer's PID namespace. */
export interface VisibleProcess {
  pid: number;
  ppid: number;
  /** The user name, or the numeric UID if it has no name. */
  user: string;
  argv: readonly string[];
  /** The command name, truncated to the length that the kernel keeps. */
  comm: string;
  since: Instant;
  /** The terminal, such as `pts/0`; undefined if the process has none. */
  tty?: string | undefined;
  /** The systemd unit that the process belongs to. */
  unit?: string | undefined;
  /** The cgroup path. */
  cgroup: string;
  /** The process's resource usage. */
  usage(): ProcessUsage;
  /** Ends the process with this exit status. Available for commands started from this shell. */
  end?(status: number): void;
}

/** A socket and its owning process. `pid` is undefined if the process is not visible. */
export interface OpenSocket extends ListeningSocket {
  /** The remote endpoint; undefined for a listening socket. */
  peer?: { address: string; port: number };
  pid?: number;
}

export interface ProcessCredentials {
  uid: number;
  gid: number;
  /** The GIDs of all the user's groups. */
  groups: readonly number[];
}

export interface MountOperations {
  memory(mounted: MountEntry): void;
  /** Creates a bind mount. */
  bind(source: string, path: string): void;
  /** Returns false if the mount is busy and cannot be removed. */
  unmount(path: string): boolean;
}
