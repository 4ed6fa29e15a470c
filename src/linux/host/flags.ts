// Reads flags from the command line of a process.
import { parseArgvFlags } from '#lib/settings/argv.ts';
import type { ConfigurableProgram, DeclaredFlags } from '#lib/settings/index.ts';

export { parseArgvFlags };

/** Parses a command line that starts with the program. Only the flags that `Program` declares can be read. */
export const parseProgramFlags = <Program extends ConfigurableProgram = never>(
  argv: readonly string[] = [],
): DeclaredFlags<Program> => parseArgvFlags(argv.slice(1));
