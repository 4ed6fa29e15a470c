// The kubelet's response to exec and attach requests, relayed by the API server.
import type { Json } from '#lib/json.ts';

/** Ctrl-D, as a client sends it in place of a line. */
export const endOfInputKey = '\x04';

/** The command's result, or the input it is waiting for. */
export interface ExecResponse<Session = Json, Following = Json> {
  stdout: string;
  stderr: string;
  /** Undefined while the command is running or waiting for input. */
  exitCode?: number;
  /** The output chunks with their timestamps. */
  output: readonly { at: number; text: string; stream: 'stdout' | 'stderr'; isNotice?: true }[];
  /** The time at which the command exited, or up to which it has run. */
  endsAt: number;
  wants?: 'input' | 'line';
  prompt?: string;
  /** The state of an interactive shell between two input lines. */
  session?: Session;
  /** The position from which a command that follows output resumes. */
  since?: Following;
}
