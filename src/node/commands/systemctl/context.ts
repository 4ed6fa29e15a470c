// The context passed to each systemctl subcommand (host, unit arguments and options), and output helpers.
import type { HostState } from '#linux/host/index.ts';
import { type CommandCall, type ShellProgram, write } from '#linux/shell/index.ts';
import type { HostMachine } from '../commandEnvironment.ts';
import { writeWithPager } from '../editors.ts';

export interface SystemctlContext {
  call: CommandCall;
  machine: HostMachine;
  host: HostState;
  verb: string;
  units: readonly string[];
  /** Keyed by long option name. Options without a value map to an empty string. */
  options: ReadonlyMap<string, string>;
}

export type SystemctlVerb = (order: SystemctlContext) => ShellProgram<number>;

export const printDiagnostic = ({ call, options }: SystemctlContext, text: string): void => {
  if (!options.has('quiet')) call.err.push(`${text}\n`);
};

/** Prints to stdout through the pager, unless --no-pager is set. */
export const printPaged = ({ call, options }: SystemctlContext, text: string): ShellProgram<void> =>
  options.has('no-pager') ? write(call.out, text) : writeWithPager(call, text);

export const isRoot = ({ machine }: SystemctlContext): boolean => machine.user === 'root';

export const authRequiredMessage = 'Interactive authentication required.';
