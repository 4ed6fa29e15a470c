// The interfaces of a shell, its commands and the machine that it runs on. They refer to each other, so they share a
// file, which imports none of their implementations.

import type { Function as FunctionNode, ParsedScript, ProcessSubstitutionPart } from 'unbash';
import type { EffectLog } from '#lib/effects.ts';
import type { Instant, Wait } from '#lib/sim/index.ts';
import type { IcmpEcho, NetworkFlow } from '#lib/wire/flow.ts';
import type { KernelInfo, MountEntry, NeighborEntry, NetworkLink, NetworkRoute } from '../host/index.ts';
import type { LoopCheckpoint, ResumableLoop } from './checkpointTypes.ts';
import type { ShellFileSystem } from './fileSystem.ts';
import type { AddressLookup, CaptureHandle, ConnectResult, PingResult } from './networkTypes.ts';
import type { DriverProgram, ShellProgram } from './program.ts';
import type { InputSource, OutputSink } from './streams.ts';
import type { MountOperations, OpenSocket, ProcessCredentials, VisibleProcess } from './systemTypes.ts';
import type { ShellTask, TaskScheduler } from './tasks.ts';
import type { ShellVariables } from './variables.ts';

/** A shell's state and operations. Implemented by ShellInterpreter. */
export interface Shell {
  readonly machine: ShellMachine;
  variables: ShellVariables;
  readonly functions: Map<string, ShellFunctionDefinition>;
  readonly aliases: Map<string, string>;
  /** `set -o` and `shopt` options that are on, by name. */
  readonly options: Set<string>;
  args: readonly string[];
  name: string;
  cwd: string;
  status: number;
  pipeStatus: readonly number[];
  jobs: ShellJob[];
  /** The exit statuses of processes that have left the job table, keyed by PID. */
  readonly statuses: Map<string, number>;
  /** The top-level shell, whose PID is `$$`. Never a subshell. */
  readonly main: Shell;
  readonly history: string[];
  readonly traps: Map<string, string>;
  /** The specifications given to `complete`, keyed by command. */
  readonly completions: Map<string, string>;
  readonly tasks: TaskScheduler<CommandCall>;
  readonly interactive: boolean;
  /** Whether errors use the interactive format. Subshells inherit it, except for some background jobs. */
  atPrompt: boolean;
  /** The source text being run. `place` is the offset of the current command in it. */
  source: string;
  place: number;
  /** The offset of the running top-level command. A stopped job is named after the rest of the line from there. */
  reached: number;
  /** The nesting depth of functions and sourced files. */
  depth: number;
  /** The call stack of functions, sourced files and the script, innermost first. */
  calls: readonly ShellCallFrame[];
  /** Returns the text of the current command, for `$BASH_COMMAND`. */
  command: (() => string) | undefined;
  /** The name of the trap that is currently running. */
  trapping: string | undefined;
  /** The nesting level of substitutions, `eval` and traps. */
  indirection: number;
  /** The number of enclosing loops. */
  loops: number;
  /** The subshell nesting level (`$BASH_SUBSHELL`). */
  level: number;
  /** The PID of the last background process (`$!`). */
  lastPid: number | undefined;
  /** The permission bits that are cleared on new files. */
  umask: number;
  /** The exit status of the last command substitution, used for a command that has only assignments. */
  substituted: number | undefined;
  /** Signals that have been received but not yet handled. */
  readonly signals: string[];
  /** Ctrl-C reached its current command. The shell stops too, unless the command handles the signal. */
  isChildInterrupted: boolean;
  /** The file descriptors that `exec` without a command has redirected permanently. */
  readonly descriptors: Map<number, InputSource | OutputSink>;
  began: number;
  match: readonly string[];
  /** A cache of command paths, valid as long as PATH is unchanged. */
  readonly found: { path: string | undefined; programs: Map<string, string> };
  readonly errorFormatter: ErrorFormatter;
  readonly pids: { next: number };
  /** The environment that the shell was started with. */
  readonly initialEnvironment: Readonly<Record<string, string>>;
  /** How many scripts are running inside each other: 1 in the outermost script of a host or container. */
  scripts: number;
  substitutions: SubstitutionFiles;
  /** The process substitution paths used by the current command. */
  substitutionPaths: string[];
  /** Creates a copy of the shell whose changes do not affect the parent. */
  subshell(): Shell;
  /** Formats an error message in this shell's style, with a trailing newline. */
  formatError(problem: string, operation?: 'open' | 'create'): string;
  /** The file that contains the code being run. */
  readonly file: string;
  /** The current line number. */
  readonly line: number;
  /** The value of IFS, or its default if it is unset. */
  readonly separator: string;
  /** The value of `$name`. */
  parameter(name: string): string | undefined;
  /** Looks up an array that the shell maintains itself, such as PIPESTATUS. */
  list(name: string): readonly string[] | undefined;
  readonly pid: number;
  /** A pseudorandom number. It is deterministic: the same input at the same instant produces the same value. */
  nextRandom(): number;
  resolve(path: string): string;
  /** Runs a command substitution and returns its output. */
  capture(script: ParsedScript, source: string): ShellProgram<string>;
  /** Runs a script in a new subshell. */
  runInSubshell(script: ParsedScript, io: ShellIo): ShellProgram<number>;
  /** Looks up a builtin by name. */
  builtin(name: string): ShellCommand | undefined;
  /** Runs an argv as a command. */
  call(argv: readonly string[], io: ShellIo): ShellProgram<number>;
  /** Runs a script in a new shell that inherits only the environment. */
  runScript(
    text: string | undefined,
    options: Pick<ShellOptions, 'environment' | 'name' | 'args' | 'errorFormatter' | 'options' | 'file'>,
    io: ShellIo,
  ): ShellProgram<number>;
  /** Delivers a signal to the innermost running script. Returns false if it has no trap for the signal. */
  deliverSignal(signal: string): boolean;
  /** Creates the context of a child process, which sees only the given environment variables. */
  process(environment: Readonly<Record<string, string>>): Shell;
  /** Reads a file, or the output of a process substitution. */
  readFile(path: string): string;
  /** Opens a file as a stream, which is necessary for infinite devices. `onRead` receives a regular file's text. */
  open(path: string, onRead?: (text: string) => void): InputSource;
  /** The streams of the current command. Substitutions print their errors there. */
  standard: ShellIo;
  /** Starts a program as a background job. */
  startJob(program: ShellProgram<number>, text: string, shell: Shell): ShellJob;
  /**
   * Runs a command line to completion and returns its exit status. On Ctrl-C, the driver throws ShellInterrupted into
   * the generator.
   */
  run(text: string, io: ShellIo): DriverProgram<number>;
  /** Runs the background tasks until they have all finished. */
  rest(): DriverProgram<void>;
  /** Runs nested source text in this shell, as `eval` and traps do. */
  within(text: string, io: ShellIo): ShellProgram<number>;
  /** Runs a script or command line, printing its errors to stderr. Throws only ShellExit. */
  guarded(text: string, io: ShellIo): ShellProgram<number>;
  script(script: ParsedScript, io: ShellIo, source: string): ShellProgram<number>;
  /** The shell has ended, through `exit` or a fatal error. */
  ended: boolean;
}

/** The files of a shell's process substitutions. */
export interface SubstitutionFiles {
  read(path: string): string | undefined;
  /** Sets up a process substitution and returns the path that replaces it. */
  place(shell: Shell, part: ProcessSubstitutionPart): ShellProgram<string>;
  /** Runs a command, then releases the process substitutions that its words created. */
  runAndRelease(shell: Shell, program: ShellProgram<number>): ShellProgram<number>;
  release(paths: readonly string[]): void;
  feed(shell: Shell, io: ShellIo): ShellProgram<void>;
}

/** The standard streams of a command line. `more` holds additional file descriptors, keyed by number. */
export interface ShellIo {
  input: InputSource;
  out: OutputSink;
  err: OutputSink;
  more: ReadonlyMap<number, InputSource | OutputSink>;
}

export interface ShellJob {
  number: number;
  task: ShellTask;
  text: string;
  pid: number;
  /** The subshell that runs the job. */
  shell?: Shell;
  /** The tasks that Ctrl-Z stopped together with the job. */
  group?: readonly ShellTask[];
  /** The job was just killed by a signal. */
  isKilled?: boolean;
}

export interface ShellOptions {
  machine: ShellMachine;
  environment: Readonly<Record<string, string>>;
  cwd: string;
  /** The prefix of the shell's messages: `bash`, `-bash` or a script's path. */
  name?: string;
  args?: readonly string[];
  interactive?: boolean;
  /** The command history, oldest first. */
  history?: string[];
  /** Formats the shell's error messages. */
  errorFormatter?: ErrorFormatter | undefined;
  /** The options that are initially on, such as `errexit`. */
  options?: readonly string[];
  /** The path of the script. */
  file?: string | undefined;
}

export interface ShellFunctionDefinition {
  body: FunctionNode['body'];
  /** The source text that the positions in the body refer to. */
  source: string;
  /** The file that contains the source. */
  file: string;
}

export interface ShellCallFrame {
  name: string;
  file: string;
  isFunction: boolean;
  /** The source text and offset of the call site. Undefined for the script itself. */
  from?: { source: string; place: number };
}

/** An assignment whose value has been expanded but not yet applied. */
export interface ExpandedAssignment {
  name: string;
  /** The assignment as `set -x` prints it. */
  shown: string;
  /**
   * The assignment as an argument of `export` or a similar builtin. Undefined for arrays, which are traced before the
   * command.
   */
  word?: string;
  apply(): void;
}

/** One invocation of a command: its arguments, its streams and the calling shell. */
export interface CommandCall {
  name: string;
  args: readonly string[];
  shell: Shell;
  input: InputSource;
  out: OutputSink;
  err: OutputSink;
  /** The exported variables, plus those assigned for this command only. */
  env: Readonly<Record<string, string>>;
  /**
   * The assignments among the arguments of `declare`, `local`, `export` or `readonly`. Their names appear in `args`.
   */
  declared: readonly ExpandedAssignment[];
}

export type ShellCommand = (call: CommandCall) => ShellProgram<number>;

export interface ShellWindowSize {
  readonly columns: number;
  readonly rows: number;
}

export interface ShellMachine extends ShellWindowSize {
  readonly hostname: string;
  readonly user: string;
  readonly files: ShellFileSystem;
  now(): Instant;
  homeOf(user: string): string | undefined;
  /** Looks up an installed program by its bare name, including the shell's standard utilities. */
  program(name: string): ShellCommand | undefined;
  /** Like `program`, but also finds a program whose package is not installed. */
  standaloneProgram?(name: string): ShellCommand | undefined;
  /** Returns what runs instead of a program that does not exist. */
  fallbackProgram?(): ShellCommand | undefined;
  /** The PEM certificates that the administrator added to the system's trust store. */
  trustedAuthorities?(): string | undefined;
  /** The names of all installed programs, for completion and `type`. */
  programs(): readonly string[];
  /** The kernel, process and mount information for system tools. */
  readonly system?: SystemView | undefined;
  /** The network, if the machine has one. */
  readonly networkEnvironment?: NetworkEnvironment | undefined;
  /** The flavor of the installed utilities, which affects file listings. Defaults to GNU. */
  readonly tools?: 'busybox' | 'gnu';
  /** Set while the machine runs a command line whose effects are recorded. */
  readonly effects?: EffectLog | undefined;
  /** The PID of the shell. */
  readonly pid?: number;
  /** Returns the error formatter for a shell invoked under this name. Defaults to bash's. */
  errorFormatter?(name: string): ErrorFormatter | undefined;
  /** Called before each command. Returns a wait that must complete before the command runs. */
  beforeCommand?(argv: readonly string[]): Wait | undefined;
  /**
   * Signals a process that is not one of the shell's jobs. Returns false if it does not exist, and `refused` if it
   * belongs to another user.
   */
  signal?(pid: number, signal: string): boolean | 'refused';
  /** Called when a shell on this machine sets or removes a trap. */
  trapped?(signal: string, action: string | undefined, shell: Shell): void;
  /** Called at the start of every iteration of a top-level loop in the machine's first script. */
  atHead?(loop: ResumableLoop): void;
  /**
   * Returns the checkpoint at which to resume the first script, if it has run before. The checkpoint is returned only
   * once.
   */
  takeCheckpoint?(): LoopCheckpoint | undefined;
}

/** Formats a shell error as one line without a newline. `doing` is the file operation that failed, if any. */
export type ErrorFormatter = (shell: Shell, problem: string, operation?: 'open' | 'create') => string;

export interface SystemView {
  /** For a container, the kernel of its node. */
  readonly kernel: KernelInfo;
  /** The user and groups that programs run as. */
  readonly credentials: ProcessCredentials;
  /** Whether programs have a Linux capability, such as `SYS_TIME`. */
  may(capability: string): boolean;
  /** The running processes, including the calling shell. */
  processes(shell: Shell): readonly VisibleProcess[];
  /** Listening sockets first, then connected ones. */
  sockets(shell: Shell): readonly OpenSocket[];
  /** The mounts, in the order in which they were mounted. */
  mounts(): readonly MountEntry[];
  /** The mount operations available to root; undefined if mounting is not permitted. */
  readonly mounting?: MountOperations | undefined;
}

export interface NetworkEnvironment {
  /** The local IP address. */
  readonly address: string;
  /** The milliseconds that a client needs to start and resolve its peer, where that delay matters. */
  readonly startupDelayMs?: number | undefined;
  /** The flavor of the network tools, if it differs from that of the other utilities. */
  readonly tools?: 'busybox' | 'gnu' | undefined;
  /** The installed curl version. */
  readonly curl: string;
  /** The version of the BIND tools. Without them, nslookup is one of the two BusyBox variants. */
  readonly bind?: string | undefined;
  readonly hasOldNslookup?: boolean | undefined;
  /** The network interfaces, excluding the loopback. */
  links(): readonly NetworkLink[];
  routes(): readonly NetworkRoute[];
  /** The neighbor (ARP) table. Not available in containers. */
  neighbors?(): readonly NeighborEntry[];
  lookUp(call: CommandCall, name: string, longest?: number): ShellProgram<AddressLookup>;
  connect(
    call: CommandCall,
    to: { host: string; address: string; port: number; protocol?: 'TCP' | 'UDP' },
  ): ConnectResult;
  /**
   * Records a retransmission by a client that received no response. A client that is simulated ahead of time has
   * already reported it up front.
   */
  recordRetransmission?(flow: NetworkFlow): void;
  ping(address: string, echo?: IcmpEcho): PingResult;
  /** Starts a packet capture. */
  capture?(): CaptureHandle;
  /** Listens on a port until the process is killed. */
  listen(call: CommandCall, port: number): ShellProgram<number>;
}
