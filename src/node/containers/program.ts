// The model of a container's program: its behavior up to any instant is derived from its start parameters.

import type { Instant, SleepPeriod } from '#lib/sim/index.ts';
import type { NetworkClient, WebRequest, WebResponse } from '#lib/wire/index.ts';
import type {
  ApiClientStatus,
  CapturedExchange,
  ContainerApiConnection,
  KernelInfo,
  MountEntry,
  NetworkLink,
  NetworkRoute,
  ProcessPrivileges,
  RecurringLine,
} from '#linux/host/index.ts';
import type { LoopCheckpoint, OpenSocket } from '#linux/shell/index.ts';

/** The partial output lines that a program has not yet terminated with a newline. */
export type OpenLines = Partial<Record<'stdout' | 'stderr', string>>;

/** Recorded inputs in compressed form, because many results are empty and many repeat. */
export interface PackedInputs {
  values: unknown[];
  /** In call order: an index into `answers`, or, if negative, the length of a run of empty results. */
  order: number[];
}

/** The JSON-serializable replay state of a program that has been running. */
export interface ProgramReplayState {
  /** Everything that the program did up to this time is committed. */
  until: Instant;
  /** The inputs recorded since the `from` checkpoint. */
  inputs?: PackedInputs;
  /** The standard output since the last newline. It is not in the log yet, but an attached client receives it. */
  unfinished?: string;
  /** A checkpoint at the head of a loop. Earlier inputs no longer affect the program. */
  from?: LoopCheckpoint & { at: Instant; open?: OpenLines };
  /** The contents of mutable files that a server read at startup. It does not reread them unless it reloads. */
  read?: Record<string, string | null>;
  /** When the server was signaled to reload those files. */
  readAt?: Instant;
  /** When a volume with those files was updated, if the server has not seen the update yet. */
  renewedAt?: Instant;
}

/** The parameters and environment that a container's program is started with. */
export interface ContainerStartContext {
  image: string;
  /** Set if a placeholder runs instead of the image. That of an init container or a Job exits with 0. */
  placeholder?: { ports: readonly number[]; exits?: boolean };
  /** Entrypoint and arguments, as the runtime executes them. */
  argv: readonly string[];
  env: Readonly<Record<string, string>>;
  at: Instant;
  /** When the container was created, if that was before this program started. */
  since?: Instant;
  /** The periods during which the host was suspended and the program did not run. */
  sleeps?: readonly SleepPeriod[];
  /** Set if nothing reads the program's output at the end of this run, so a load generator can skip more of it. */
  isUnobserved?: true;
  /** The hostname inside the container, which is the Pod's name. */
  hostname: string;
  ip: string;
  /** The host's kernel. */
  kernel?: KernelInfo;
  /** Returns the container's mount table, as the kernel lists it. */
  mounted?(): readonly MountEntry[];
  /** The capabilities and other privileges of its processes. */
  privileges?: ProcessPrivileges;
  /** The OOM score adjustment: how strongly the kernel prefers to kill it when memory is low. */
  oomScore?: number;
  /** Returns the visible network interfaces. `routes` returns the routing table. */
  links?(): readonly NetworkLink[];
  routes?(): readonly NetworkRoute[];
  /** The traffic on the Pod's interface since a packet capture started in it, and the time up to which it is known. */
  wire?: { until: Instant; heard(): readonly CapturedExchange[] };
  /**
   * Returns a file from the image or a mount, as it was before any container wrote to it. For a directory (a path
   * ending in `/`), returns its entry names.
   */
  file(path: string): string | undefined;
  /**
   * Returns the writes made by others, in order: earlier runs, other containers sharing a volume, and exec commands.
   */
  changes?(): readonly FileChange[];
  /** Returns the permission bits of a mounted file, if they differ from the default. */
  mode?(path: string): number | undefined;
  /** Whether the ownership and mode of a mounted host file keep the container's user from reading it. */
  isReadDenied?(path: string): boolean;
  /** Returns the paths of the mounted files that `file` can read, for directory listings. */
  paths?(): readonly string[];
  /** The same for the files in /proc, which few programs list. */
  procPaths?(): readonly string[];
  mounts?: readonly ContainerProgramMount[];
  /** The working directory: the image's, unless the Pod overrides it. */
  directory?: string;
  user?: ProgramUser;
  /** The lowest port that the program is permitted to listen on. */
  lowestPort?: number;
  /** stdin is open, so reading it blocks until a client attaches. */
  stdin?: boolean;
  /** Standard input is a terminal. */
  tty?: boolean;
  /** The root file system is read-only. */
  readOnly?: boolean;
  network?: NetworkClient;
  /** Runs one of the node's programs. Set only for commands that a client is connected to. */
  runOnHost?: ((request: HostProgramRequest) => HostProgramResult) | undefined;
  /** Returns the visible processes of other containers. This program's first process has PID `before` + 1. */
  companions?(): readonly SharedProcess[];
  /** The environment and files of another container of the Pod, given the PID of one of its visible processes. */
  containerOfProcess?(pid: number): ContainerStartContext | undefined;
  before?: number;
  /** Returns the host's listening sockets, if the container uses the host network. */
  sockets?(): readonly OpenSocket[];
  /** Returns the ports that other containers in the Pod were listening on before this one started. */
  portsInUse?(): readonly number[];
  /** The memory limit in bytes. */
  memoryLimit?: number;
  /** When a prediction is made. It sends only a few requests beyond this time, unless `horizon` requires more. */
  predictedAt?: Instant;
  /** A prediction finds any exit up to this time. */
  horizon?: Instant;
  /** The recorded history, which is replayed before the program continues. */
  past?: ProgramReplayState | undefined;
  /**
   * Set when files that the program read have since changed: the time and the new contents. Used by programs that
   * reload automatically.
   */
  renewed?: { at: Instant; file(path: string): string | undefined };
  /** The history of the program's status with the API server. */
  apiStatuses?: readonly ApiClientStatus[];
  /** The state of its connection to the API server. Undefined until it has tried to connect. */
  api?: ContainerApiConnection;
  recurring?: readonly RecurringLine[];
  /**
   * The in-memory state of the cluster component that it implements. `served` is the number of requests it has
   * received.
   */
  memory?: unknown;
  served?: number;
  /** A signal sent to PID 1. */
  signal?: { at: Instant; name: string };
  /** Identifies this run, as the seed for deterministic random values. */
  key: readonly (string | number)[];
}

export interface HostProgramRequest {
  argv: readonly string[];
  env: Readonly<Record<string, string>>;
  cwd: string;
  at: Instant;
}

export interface HostProgramResult {
  status: number;
  stdout: string;
  stderr: string;
}

/** Runs a program as root on the named host. */
export type HostProgramRunner = (host: string, request: HostProgramRequest) => HostProgramResult;

/** A process from outside the container, with its PID as the container sees it. */
export interface SharedProcess {
  pid: number;
  ppid: number;
  argv: readonly string[];
  user: number;
  since: Instant;
  /** Its PID on the host, to which signals are delivered. */
  outside?: number | undefined;
}

/** A mount point in a container. */
export interface ContainerProgramMount {
  path: string;
  readOnly: boolean;
  /** The mount is a single file. */
  isFile?: boolean;
  /** The mount is the host's root file system. */
  isHost?: boolean;
  /** The name of the directory that the mount's files are symlinked into, which is replaced atomically. */
  dataDirectory?: string;
  /** The container's user cannot write to it because of its ownership on the host. */
  isClosed?: true;
  /** Only root can enter the directory. */
  isRootOnly?: true;
  /** The size limit in bytes, if any. */
  limit?: number;
  /** The directory's permission bits, if it is not world-writable. */
  mode?: number;
  /** The Pod's fsGroup, which owns the files. */
  group?: number;
  /** The files are stored in memory and use no disk space. */
  inMemory?: true;
}

/** The identity that a process runs as. */
export interface ProgramUser {
  uid: number;
  gid: number;
  groups: readonly number[];
  /** Group memberships defined in the image are ignored. */
  isStrict?: true;
}

export interface ProgramLogLine {
  at: Instant;
  text: string;
  stream: 'stdout' | 'stderr';
}

export interface ProgramExit {
  at: Instant;
  code: number;
}

export type ContainerRequest = WebRequest;

/** A server's response and its side effects. */
export interface ContainerResponse extends WebResponse {
  /** The files that the server writes while handling the request. */
  changes?: readonly FileChange[];
  /** What it appends to its log files. */
  appends?: readonly FileAppend[];
}

export interface FileAppend {
  path: string;
  text: string;
}

export interface FileChange {
  at: Instant;
  path: string;
  /** Undefined if the file was removed. */
  text?: string | undefined;
  /** The path is a directory, and `text` is empty. */
  directory?: true;
  /** The permission bits, if they differ from the default. */
  mode?: number;
  /** The owner, if it is not root. */
  uid?: number;
  /** The size in bytes of a large file whose contents are not stored. */
  size?: number;
  /** Set if the write has only appended text. It is not saved. */
  append?: AppendedText;
}

/** Lets a follower get the new text without reading the file, which would copy its whole contents. */
export interface AppendedText {
  text: string;
  /** Undefined if the version before was not the result of an append, or was loaded. */
  previous: AppendedText | undefined;
}

interface ContainerProcess {
  pid: number;
  command: string;
  /** The UID that the process switches to, if it differs from the one that started it. */
  user?: number;
}

/** Where and how a program that is configured with addresses serves a port. */
interface PortBinding {
  /** `0.0.0.0` stands for every address. */
  addresses: readonly string[];
  scheme: string;
}

export interface ContainerProgram {
  /** SIGHUP makes the program reread its files. */
  reloads?: true;
  /** The files that it loaded at startup, by path. Later changes to them do not affect this run. */
  loadedFiles?: Record<string, string | null>;
  /** Returns the notices in its log about settings that are not simulated. */
  listNotices?(): readonly string[];
  /** The program can be a client of the API server, but is not configured as one. */
  ignoresApi?: true;
  /** The cluster add-on component that the program implements. */
  component?: string;
  /** The program depends on its request count, so `served` must be tracked. */
  counts?: true;
  /** When the program reread its files automatically. */
  readAgain?: Instant | undefined;
  /** The program daemonizes, so its caller continues immediately. */
  isDaemon?: true;
  /** The signals that it sends to other processes. */
  signals?: readonly { pid: number; signal: string }[];
  /** When and how the program exits voluntarily, if that is known. */
  ending?: ProgramExit | undefined;
  /** The program's exit has been predicted only up to this time. */
  knownUntil?: Instant | undefined;
  /** Milliseconds from SIGTERM to exit. `never` means that it needs SIGKILL, like a shell running as PID 1. */
  stopsIn: number | 'never';
  /** The program has a SIGTERM handler, which must be simulated to find the outcome. */
  handles?: boolean;
  /** The exit code after SIGTERM. */
  stopCode: number;
  logs(until: Instant): ProgramLogLine[];
  /** Returns the lines that the program logs when it is signaled to stop. */
  shutdownLog?(at: Instant): ProgramLogLine[];
  /**
   * The listening ports and when each opened. `mute` marks a protocol other than HTTP. `tls` marks a port on which
   * `converse` returns a certificate for the method `tls`.
   */
  ports: readonly ({ port: number; since: Instant; mute?: true; tls?: true } & Partial<PortBinding>)[];
  /** The processes as `ps` shows them, if there are several or the process title differs from the command line. */
  processes?: readonly ContainerProcess[];
  /** Handles an HTTP request on one of the listening ports. */
  respond?(port: number, path: string, at: Instant, request: ContainerRequest): ContainerResponse;
  /** Its ports accept HTTP, HTTPS and gRPC alike. */
  speaksAnyProtocol?: true;
  /** The image does not produce the responses, so callers must send their requests through the network. */
  answersElsewhere?: true;
  /** Handles a request in another protocol, such as Redis or SQL. The response includes any resulting file writes. */
  converse?(port: number, at: Instant, request: ContainerRequest): ContainerResponse;
  /** Returns every file write and removal up to an instant, in order. */
  changes?(until: Instant): FileChange[];
  /** Returns the CPU (nanocores) and memory (bytes) usage, for programs whose usage depends on their activity. */
  usage?(at: Instant): { cpu: number; memory: number };
  /** When the program has written the host files that other components wait for. */
  provides?: Instant;
  /** One of the image's native programs took over from the shell script. */
  serves?: boolean;
  /** The requests that the program sends per second, by hostname as it specifies them. */
  sends?: readonly { host: string; port: number; perSecond: number }[];
  /** The program is blocked reading stdin, and continues when a client attaches. */
  waits?: boolean;
  /** The program was OOM-killed. */
  outOfMemory?: boolean;
  /** The program's behavior also depends on the network. */
  asksNetwork?: boolean;
  /** The program repeats requests forever, and changes nothing but logs. */
  isClientLoop?: boolean;
  /** Returns the next instant after `at` at which the program acts without an external trigger. */
  next?(at: Instant): Instant | undefined;
}

/** The program could not be started. */
export interface StartFailure {
  startError: string;
}
