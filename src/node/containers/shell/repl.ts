// Interactive clients (REPLs) at a terminal. Each input line is handled as a separate invocation of the client.
import type { ContainerStartContext } from '../program.ts';

/** The container in which the client runs. */
interface ReplContext {
  readonly start: ContainerStartContext;
}

export interface ClientRepl {
  /** Whether these arguments start an interactive session, as opposed to running once and exiting. */
  isOpenedBy(args: readonly string[]): boolean;
  greeting?(world: ReplContext): string;
  /** Returns the prompt. `isContinuation` is true if the input so far is an incomplete statement. */
  prompt(args: readonly string[], world: ReplContext, isContinuation: boolean): string;
  isIncomplete?(text: string): boolean;
  isEndedBy(text: string): boolean;
  exitMessage?: string;
  /** Returns the arguments for later invocations, for example after switching databases. */
  after?(args: readonly string[], text: string): readonly string[];
}
