// The interfaces through which tools reach the container process that runs them, and its terminal.

import type { Instant } from '#lib/sim/index.ts';
import type { NetworkClient } from '#lib/wire/index.ts';
import type {
  CommandCall,
  InputSource,
  NetworkEnvironment,
  Shell,
  ShellIo,
  ShellMachine,
  ShellProgram,
  SystemView,
} from '#linux/shell/index.ts';
import type {
  ContainerProgram,
  ContainerStartContext,
  OpenLines,
  ProgramReplayState,
  ProgramUser,
  SharedProcess,
} from '../program.ts';
import type { ReplayLog } from '../replayLog.ts';
import type { ContainerFiles } from './files.ts';
import type { ContainerOutputChunk } from './lines.ts';
import type { ImageToolset } from './toolset.ts';

/**
 * Why simulation stopped before the program exited: the time limit (`until`) or step limit (`budget`) was reached, or
 * the program is blocked indefinitely (`forever`), is in an infinite loop (`endless`) or is waiting for stdin
 * (`input`).
 */
export type HaltReason = 'until' | 'budget' | 'forever' | 'endless' | 'input';

/** The event that a program is blocked on, such as an instant or a change to its files. */
export interface ContainerWait {
  for: string;
  at?: Instant;
  until?: Instant | undefined;
}

export interface SentSignal {
  at: Instant;
  pid: number;
  signal: string;
  isOutside?: true;
}

/** An interactive shell or client that a command has started. */
export interface InteractiveProgram {
  kind: 'sh' | 'bash';
  /** The command line of a client such as mysql or redis-cli. Not set for a shell. */
  client?: readonly string[];
  /** The directory of the container that is its root directory. */
  root: string;
  cwd: string;
  env: Readonly<Record<string, string>>;
}

/**
 * The result of a terminal request: the text that was read (null at the end of the input), or the exit status of an
 * interactive program.
 */
export interface TerminalReply {
  at: Instant;
  value: string | number | null;
}

/** The terminal of an exec or attach session. Implemented by ReplayingTerminal. */
export interface ContainerTerminal {
  /** What the command is waiting for, once it has used up the recorded replies. */
  pending: InteractiveProgram | 'read' | undefined;
  /** How much of the world's output, writes and signals the replay has produced. */
  replayed: { chunks: number; changes: number; signals: number };
  readonly input: InputSource;
  /** False if standard input is a pipe. Shells and clients then read it as a script. */
  readonly isInteractive: boolean;
  /** Hands the terminal to an interactive shell or client, and returns its exit status. */
  open(call: CommandCall, client?: readonly string[]): ShellProgram<number>;
}

/** The execution environment of one program in a container. Implemented by SimulatedContainerWorld. */
export interface ContainerWorld extends ShellMachine {
  clock: Instant;
  readonly files: ContainerFiles;
  readonly chunks: ContainerOutputChunk[];
  readonly ports: { port: number; since: Instant; text: string }[];
  /** Signals that the program sent. Processes in other containers are identified by their host PIDs. */
  readonly signals: SentSignal[];
  /** Number of requests sent to each `host:port`. */
  readonly requests: Map<string, number>;
  /** Trap actions that the program's shells have set, by signal. */
  readonly traps: Map<string, string>;
  /** The chroot directory; empty for the container's own root. */
  readonly root: string;
  /** The image's built-in program that has permanently taken over this process. */
  child: ContainerProgram | undefined;
  /**
   * The container's main process, with its start parameters and resource usage. Set when this program is exec'd in a
   * running container.
   */
  mainProcess:
    | { start: ContainerStartContext; program: ContainerProgram | undefined; usage(): { cpu: number; memory: number } }
    | undefined;
  terminal: boolean;
  /** Set while a user is connected to the command's standard input. */
  session: ContainerTerminal | undefined;
  /** Cores kept busy until the process is killed, and bytes of memory held. */
  cores: number;
  memory: number;
  usesNetwork: boolean;
  outOfMemory: boolean;
  /** For a program that receives input from other processes, the instant after which that input is unknown. */
  inputKnownUntil: number;
  /** Whether the program is in a loop with no exit. */
  isEndless: boolean;
  /** The latest loop-head checkpoint from which a replay can resume. */
  from: ProgramReplayState['from'];
  readonly open: OpenLines;
  readonly start: ContainerStartContext;
  readonly inside: ImageToolset;
  readonly until: Instant;
  /** Recorded inputs from earlier runs of the main process. */
  readonly replayLog?: ReplayLog | undefined;
  readonly system: SystemView;
  /** The numeric user and group IDs that the program runs as. */
  readonly programUser: ProgramUser;
  /** PID offset: this container's PIDs start after this number. */
  readonly before: number;
  readonly pid: number;
  readonly tools: 'busybox' | 'gnu';
  /** Returns a file's contents, or undefined if it does not exist. */
  textOf(path: string): string | undefined;
  /** Visible processes of other containers. The result is recorded for replay, like file reads. */
  companions(): readonly SharedProcess[];
  signal(pid: number, signal: string): boolean;
  /**
   * Returns the network client and marks the program as dependent on the network, since other workloads can then change
   * its behavior.
   */
  network(): NetworkClient | undefined;
  readonly networkEnvironment: NetworkEnvironment;
  /** Counts an outgoing request. */
  sent(host: string, port: number): void;
  /** Charges a UDP exchange to the step budget. */
  sentDatagram(): void;
  /** Returns the earliest instant at which a program blocked on `wait` can resume. */
  due(wait: ContainerWait): Instant;
  /** Advances the clock to the end of a wait. Returns the halt reason if the program cannot resume. */
  pass(wait: ContainerWait): HaltReason | undefined;
  /** Ctrl-C arrives at a program that was waiting forever: its traps and the commands after it can run. */
  wake(at: Instant): void;
  /** Whether the simulation stopped while the program was still running, and not waiting for input. */
  readonly isHalted: boolean;
  /** Whether the program has reached the head of a loop with no exit. Unlike `isEndless`, it needs no replay log. */
  readonly isInEndlessLoop: boolean;
  readonly hasBackgroundTask: boolean;
  /** Simulated run time, excluding time during which the host was suspended. */
  readonly age: number;
  /**
   * Whether the program uses at least 1% of a core or holds memory. Past steps are ignored once it is blocked
   * indefinitely.
   */
  readonly isBusy: boolean;
  /** Each command uses a full core while it runs. Programs that burn CPU continuously set `cores` instead. */
  usage(): { cpu: number; memory: number };
  /** Records timestamped output for the container log or an attached client. */
  recordOutput(stream: ContainerOutputChunk['stream'], text: string, at?: Instant): void;
  /** Returns the standard streams of the main process. If `input` is undefined, reading stdin halts the simulation. */
  io(input: string | undefined): ShellIo;
  /** Creates a shell for the main process or for an interactive session. */
  shell(name?: string, interactive?: boolean): Shell;
}
