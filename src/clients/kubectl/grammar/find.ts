// Finds the command in an argument list, skipping flags and their values as Cobra does.
import { goQuote } from '#lib/go/goFormat.ts';
import { baselineRelease } from '#releases/index.ts';
import { CommandError, UnknownCommand } from '../errors.ts';
import { childrenOf, commandPath, findChild, type KubectlCommandFact, rootCommand } from './commands.ts';
import { FlagSet } from './flagTypes.ts';
import { firstPositionalIndex } from './positionals.ts';
import { suggestionsFor } from './suggest.ts';

export interface ResolvedKubectlCommand {
  command: KubectlCommandFact;
  flags: FlagSet;
  /** The arguments without the command names. */
  args: string[];
}

/** Command names from other tools, keyed by the kubectl command to suggest for them. */
const suggestedFor = { get: ['list', 'ls'], delete: ['rm', 'remove'], describe: ['inspect'], top: ['stats'] };

/** kubectl registers these two commands last, in the reverse of their help order. */
const registeredLast = ['api-versions', 'api-resources'];
const topLevelCommandNames = (): string[] => [
  ...childrenOf(rootCommand).flatMap(({ name }) => (registeredLast.includes(name) ? [] : [name])),
  ...registeredLast,
];

/**
 * Finds the command, with the flags that it has in `release`. Throws `unknown command "x" for "kubectl"` with
 * suggestions if there is none.
 */
export function findCommand(argv: readonly string[], release = baselineRelease): ResolvedKubectlCommand {
  let command = rootCommand;
  let flags = new FlagSet(command, release);
  const args = [...argv];
  for (;;) {
    const at = firstPositionalIndex(args, flags);
    const child = at < 0 ? undefined : findChild(command, args[at] as string);
    if (!child) break;
    args.splice(at, 1);
    command = child;
    flags = new FlagSet(command, release);
  }
  if (command === rootCommand) {
    const unknown = args[firstPositionalIndex(args, flags)];
    // An unknown command may be a plugin, and flags cannot precede a plugin name.
    if (unknown !== undefined && argv[0]?.startsWith('-'))
      throw new CommandError(`Error: flags cannot be placed before plugin name: ${argv[0]}`, { verbatim: true });
    if (unknown !== undefined)
      throw new UnknownCommand(
        `unknown command ${goQuote(unknown)} for ${goQuote(commandPath(command))}${suggestionsFor(unknown, topLevelCommandNames(), suggestedFor)}`,
      );
  }
  return { command, flags, args };
}
