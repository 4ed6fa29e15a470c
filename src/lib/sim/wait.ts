// The blocking operations of a command. Commands are generators that yield a wait, and the driver resumes them with its
// result.
import type { Instant } from './eventQueue.ts';

/** Opens text in the user's editor. Resumes with the edited text and whether the editor succeeded. */
export interface EditorWait {
  for: 'editor';
  /** The prefix and extension of the temporary file, such as kubectl-edit- and .yaml. */
  prefix: string;
  extension: string;
  text: string;
  /** The editor's command line, from KUBE_EDITOR or EDITOR. */
  command: string;
}

/** Waits for the next write to the cluster, or until `until`. Resumes with undefined. */
export interface ChangeWait {
  for: 'change';
  until?: Instant;
  /** Signals that the program has a handler for. If one arrives, the answer is `interruptKey`. */
  catches?: readonly string[];
}

/** Ctrl-C, as delivered to a program that handles it instead of exiting. */
export const interruptKey = '\x03';

/** Waits until an instant. Resumes with undefined, or with Ctrl-C. */
interface InstantWait {
  for: 'instant';
  at: Instant;
  handlesInterrupt?: boolean;
  /** As in ChangeWait. */
  catches?: readonly string[];
}

/** Waits for a line of input. Resumes with the line without its newline, undefined at end of input, or Ctrl-C. */
interface LineWait {
  for: 'line';
  handlesInterrupt?: boolean;
  /** Do not echo the input. */
  silent?: boolean;
}

/** Reads all of standard input. Resumes with its bytes, as `fromBytes` represents them. */
interface InputWait {
  for: 'input';
  /** The program rejects more bytes than this, so reading may stop once there are more. */
  limit?: number;
}

/** Opens a port on the user's machine. Resumes with a ListenResult. */
export interface ListenWait {
  for: 'listen';
  network: 'tcp4' | 'tcp6' | 'unix';
  /** A host, or the path of a socket. */
  address: string;
  /** 0 selects a free port. */
  port: number;
}

/** Serves connections on the opened ports until the user or the service stops it. Resumes with undefined. */
export interface ServeWait {
  for: 'serve';
  /** The service, which is opaque to this layer. The client layer defines its type. */
  service: unknown;
  /** The host that owns the ports, if there are several hosts. */
  host?: string;
  /**
   * Set when the service has finished while running concurrently with other tasks, so that its program can continue.
   */
  isOver?: boolean;
}

/**
 * Runs another program on the machine. It inherits the command's standard streams and environment. Resumes with a
 * SubprocessResult.
 */
export interface ProgramWait {
  for: 'program';
  /** A path, or a name to look up in PATH. */
  command: string;
  args: readonly string[];
  /** Environment variables in addition to the inherited ones. */
  env?: Readonly<Record<string, string>>;
  /**
   * Uniquely named temporary directories that exist while the program runs. Their paths precede the other arguments.
   */
  directories?: readonly { prefix: string; files: Readonly<Record<string, string>> }[];
}

export type Wait = EditorWait | ChangeWait | InstantWait | LineWait | InputWait | ListenWait | ServeWait | ProgramWait;

/** The edited text and the path of its temporary file, which kubectl may keep. */
export interface EditorResult {
  text: string;
  /** The temporary file's path, for messages. */
  path: string;
  /** Set when the editor could not be run or failed. */
  error?: string;
}

/** The result of opening a port. */
export interface ListenResult {
  port: number;
  /** The error in Go's wording, such as `bind: address already in use`. */
  error?: string;
}

/** The exit status of a program. */
export interface SubprocessResult {
  status: number;
  /** Set if the program could not be started, in Go's wording. */
  error?: string;
}

export type WaitResult = EditorResult | ListenResult | SubprocessResult | string | undefined;

/** A running command. It yields waits, is resumed with their results, and returns its result. */
export type Program<Result> = Generator<Wait, Result, WaitResult>;
