// The interface through which a container's shell finds the programs of its image.
import type { ShellCommand } from '#linux/shell/index.ts';
import type { ClientRepl } from './repl.ts';

/** The programs and tool variants that an image provides. */
export interface ImageToolset {
  family: 'busybox' | 'debian';
  /** Whether the DNS tools are BIND's. */
  hasBind: boolean;
  /** Whether nslookup uses the C library's resolver instead of querying the DNS server directly. */
  oldNslookup?: boolean;
  /** Resolves a command name on the PATH. */
  program(name: string): ShellCommand | undefined;
  fallbackProgram?(): ShellCommand | undefined;
  /** Returns a program's interactive terminal mode, if it has one. */
  repl?(name: string): ClientRepl | undefined;
  /** The node's tools, for containers that mount the host file system. */
  readonly host: ImageToolset;
}
