// The contract between the kubectl framework and its commands: the command interface and the context that a command
// receives.
import type { Program, WaitResult } from '#lib/sim/index.ts';
import type { KubectlEnvironment } from './environment.ts';
import type { KubectlFactory } from './factoryTypes.ts';
import type { KubectlFlags } from './flagValues.ts';

export type { Program } from '#lib/sim/index.ts';
export type { KubectlEnvironment } from './environment.ts';
export { addSource, CommandError, exitError, usageError } from './errors.ts';

/** The setting that a command reads from the kubeconfig first: the server or the namespace. */
type FirstKubeconfigLookup = 'server' | 'namespace';

/** A kubectl command. Each is implemented in one file or directory and registered in the index of verbs. */
export interface KubectlVerb {
  /** The command path as listed in commands.json, such as `create deployment`. */
  readonly command: string;
  /**
   * Runs the command and returns the exit status. Failures are thrown as CommandError, ApiError, an AggregateError of
   * these, or file errors; errors.ts formats them.
   */
  run(call: KubectlCall): Program<number> | number;
  /**
   * The exit status for failures that do not specify one. `diff` uses 2, because 1 means that differences were found.
   */
  readonly failureStatus?: number;
  /**
   * The setting that the command reads from the kubeconfig first. It determines the error message for a nonexistent
   * --context, --cluster or --user.
   */
  readonly asksFirst?: FirstKubeconfigLookup | ((call: KubectlCall) => FirstKubeconfigLookup);
}

export interface KubectlCall {
  /** The command path, such as `create deployment`. */
  readonly command: string;
  /** The positional arguments. */
  readonly args: readonly string[];
  /** The number of `args` before `--`, or -1 if there is no `--` (Cobra's ArgsLenAtDash). */
  readonly argsLenAtDash: number;
  readonly flags: KubectlFlags;
  readonly environment: KubectlEnvironment;
  readonly factory: KubectlFactory;
  /** Writes text to standard output and appends a newline if it is missing. */
  print(text: string): void;
  /** Writes text to standard error and appends a newline if it is missing. */
  printError(text: string): void;
}

/** Reads all of standard input. */
export function* readInput(): Program<string> {
  const input: WaitResult = yield { for: 'input' };
  return typeof input === 'string' ? input : '';
}
