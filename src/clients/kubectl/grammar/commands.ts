// kubectl's command tree, built from the recorded data in commands.json and the global data in kubectl.json.

import commands from '#kubernetes/apis/facts/commands.json' with { type: 'json' };
import facts from '#kubernetes/apis/facts/kubectl.json' with { type: 'json' };
import { getOwn } from '#lib/json.ts';

export interface KubectlFlagFact {
  name: string;
  short?: string;
  /** The default as --help shows it: strings in single quotes, lists in brackets. */
  default: string;
  deprecated?: string;
}

export interface KubectlCommandFact {
  /** Without the leading `kubectl`; '' for kubectl itself. */
  command: string;
  /** The last word of the command path. */
  name: string;
  usage: string;
  /** Aliases of `name`. */
  aliases: readonly string[];
  /** The names of its subcommands, in the order of --help. */
  subcommands: readonly string[];
  flags: readonly KubectlFlagFact[];
  /** Whether the command is omitted from command lists. */
  hidden?: boolean;
}

interface RecordedCommand {
  usage: string[];
  aliases?: string[];
  subcommands?: string[];
  flags?: KubectlFlagFact[];
}

/** The Git commit that kubectl reports it was built from. */
export const clientCommit = '1d2b5b3c2c1f6b4a9f0d5c6c9b5f5e3a1c7d8e9f';
export const globalFlags: readonly KubectlFlagFact[] = facts.globals;

function toCommandFact(command: string, recorded: RecordedCommand): KubectlCommandFact {
  const name = command.split(' ').at(-1) || 'kubectl';
  const aliases = (recorded.aliases ?? []).filter((alias) => alias !== name);
  return {
    command,
    name,
    usage: recorded.usage[0] ?? '',
    aliases,
    subcommands: recorded.subcommands ?? [],
    flags: recorded.flags ?? [],
  };
}

const hiddenCommand = (command: string, usage: string): KubectlCommandFact => ({
  command,
  name: command,
  usage,
  aliases: [],
  subcommands: [],
  flags: [],
  hidden: true,
});

/** Commands that exist but are not listed by --help. */
const unlisted = [
  hiddenCommand('options', 'kubectl options'),
  hiddenCommand('alpha', 'kubectl alpha'),
  hiddenCommand('help', 'kubectl help [command] [flags] [options]'),
  hiddenCommand('__complete', ''),
  hiddenCommand('__completeNoDesc', ''),
];

/** Caches the commands that have been looked up. */
const commandCache = new Map(unlisted.map((fact) => [fact.command, fact]));

export function lookupCommand(command: string): KubectlCommandFact | undefined {
  const recorded = commandCache.has(command) ? undefined : getOwn<RecordedCommand>(commands, command);
  if (recorded) commandCache.set(command, toCommandFact(command, recorded));
  return commandCache.get(command);
}

export const rootCommand = lookupCommand('') as KubectlCommandFact;

const childCommand = (parent: KubectlCommandFact, word: string): KubectlCommandFact | undefined =>
  lookupCommand(parent.command ? `${parent.command} ${word}` : word);

/** Returns the subcommands in the order of --help. */
export const childrenOf = (parent: KubectlCommandFact): KubectlCommandFact[] =>
  parent.subcommands.map((word) => childCommand(parent, word)).filter((child) => child !== undefined);

/** Finds a subcommand by its name or an alias. */
export function findChild(parent: KubectlCommandFact, word: string): KubectlCommandFact | undefined {
  const exact = childCommand(parent, word);
  if (exact) return exact;
  return childrenOf(parent).find((child) => child.aliases.includes(word));
}

/** Returns the full command as it appears in messages, such as `kubectl create deployment`. */
export const commandPath = (command: KubectlCommandFact): string =>
  command.command ? `kubectl ${command.command}` : 'kubectl';
