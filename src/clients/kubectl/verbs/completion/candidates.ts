// Computes completions for the last word: commands, flags, flag values and arguments. Mirrors cobra's __complete.
import type { KubectlCall } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { createFactory } from '../../factory.ts';
import { childrenOf, type KubectlCommandFact, lookupCommand, rootCommand } from '../../grammar/commands.ts';
import { findCommand, type ResolvedKubectlCommand } from '../../grammar/find.ts';
import type { FlagDefinition } from '../../grammar/flagTypes.ts';
import { type ParsedKubectlArguments, parseFlags } from '../../grammar/parse.ts';
import { requiredFlags } from '../../grammar/required.ts';
import { commandDescriptionOf } from '../../help/descriptions.ts';
import { flagDescription } from '../../help/flagDescriptions.ts';
import { completeArguments, completeFlagValue } from './arguments.ts';
import { type CompletionCandidates, type CompletionWord, completionDirectives } from './result.ts';

const files: CompletionCandidates = { words: [], directive: completionDirectives.usual };
const isList = ({ type }: FlagDefinition): boolean => ['slice', 'array', 'map', 'pairs'].includes(type);

/** The parsed command line before the last word. */
interface ParsedPrefix {
  found: ResolvedKubectlCommand;
  parsed: ParsedKubectlArguments;
}

/** Returns no candidates for an invalid command line or configuration, or an unreachable server. */
export function findCompletions(call: KubectlCall): CompletionCandidates {
  const before = call.args.slice(0, -1);
  const current = call.args.at(-1) ?? '';
  try {
    return search(call, before, current);
  } catch {
    return files;
  }
}

function search(call: KubectlCall, before: readonly string[], current: string): CompletionCandidates {
  const dashed = before.includes('--');
  const flag = dashed ? undefined : findPendingFlag(before, current);
  if (flag) {
    const prefix = parsePrefix(call, flag.before);
    const definition = definitionOf(prefix.found, flag.name);
    if (flag.joined || !definition.alone)
      return completeFlagValue(callFor(call, prefix.parsed), prefix.found.command.command, definition.name, flag.text);
  }
  const prefix = parsePrefix(call, before);
  if (!dashed && current.startsWith('-')) return flagNames(prefix, current);
  return nouns(call, prefix, current);
}

function parsePrefix(call: KubectlCall, before: readonly string[]): ParsedPrefix {
  const found = findCommand(before, clientReleaseOf(call.environment));
  return { found, parsed: parseFlags(found.args, found.flags) };
}

/** Builds a call whose requests honor the flags entered so far. */
const callFor = (call: KubectlCall, parsed: ParsedKubectlArguments): KubectlCall => ({
  ...call,
  flags: parsed.flags,
  args: parsed.args,
  factory: createFactory(parsed.flags, call.environment),
});

interface PendingFlag {
  name: string;
  /** The part of the value entered so far. */
  text: string;
  /** The value follows `=` in the same word. */
  joined: boolean;
  before: readonly string[];
}

/** Finds the flag whose value is being completed: `--name=va`, `-n=va`, `--name va` or `-n va`. */
function findPendingFlag(before: readonly string[], current: string): PendingFlag | undefined {
  const equals = current.indexOf('=');
  if (current.startsWith('-')) {
    if (equals < 0) return undefined;
    return {
      name: current.startsWith('--') ? current.slice(2, equals) : current.slice(equals - 1, equals),
      text: current.slice(equals + 1),
      joined: true,
      before,
    };
  }
  const last = before.at(-1) ?? '';
  if (!last.startsWith('-') || last.includes('=') || last.length < 2) return undefined;
  return {
    name: last.startsWith('--') ? last.slice(2) : last.slice(-1),
    text: current,
    joined: false,
    before: before.slice(0, -1),
  };
}

function definitionOf({ flags }: ResolvedKubectlCommand, name: string): FlagDefinition {
  const found = name.length > 1 ? flags.named(name) : (flags.byShort.get(name) ?? flags.named(name));
  if (!found) throw new Error(`no flag ${name}`);
  return found;
}

const matching = (words: readonly CompletionWord[], current: string): CompletionWord[] =>
  words.filter(({ word }) => word.startsWith(current));

function namesOf(command: KubectlCommandFact, flag: FlagDefinition): CompletionWord[] {
  const text = flag.name === 'help' ? `help for ${command.name}` : flagDescription(command.command, flag.name);
  return [{ word: `--${flag.name}`, text }, ...(flag.short ? [{ word: `-${flag.short}`, text }] : [])];
}

function missingRequiredFlags({ found, parsed }: ParsedPrefix): FlagDefinition[] {
  return requiredFlags(found.command.command)
    .filter((name) => !parsed.flags.changed(name))
    .map((name) => definitionOf(found, name));
}

/**
 * Completes flag names: global flags, then local ones, each sorted by name. While a required flag is missing, offers
 * only that flag.
 */
function flagNames(prefix: ParsedPrefix, current: string): CompletionCandidates {
  const { found, parsed } = prefix;
  const selected = matching(
    missingRequiredFlags(prefix).flatMap((flag) => namesOf(found.command, flag)),
    current,
  );
  if (selected.length > 0) return { words: selected, directive: completionDirectives.noFiles };

  const help = found.flags.byName.get('help') as FlagDefinition;
  const own = [...found.flags.own, help]
    .filter(({ hidden, name }) => !hidden || name === 'help')
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const globals = [...found.flags.byName.values()].filter((flag) => !found.flags.own.includes(flag) && flag !== help);
  const all =
    found.command === rootCommand
      ? [...globals, ...own].sort((a, b) => (a.name < b.name ? -1 : 1))
      : [...globals, ...own];
  const open = all.filter((flag) => isList(flag) || !parsed.flags.changed(flag.name));
  return {
    words: matching(
      open.flatMap((flag) => namesOf(found.command, flag)),
      current,
    ),
    directive: completionDirectives.noFiles,
  };
}

function nouns(call: KubectlCall, prefix: ParsedPrefix, current: string): CompletionCandidates {
  const { found, parsed } = prefix;
  // Subcommands are not offered once a local flag of the command is set.
  const isGroup =
    childrenOf(found.command).length > 0 &&
    parsed.args.length === 0 &&
    !found.flags.own.some(({ name }) => parsed.flags.changed(name));
  const commands = isGroup ? matching(subcommands(found.command), current) : [];
  const flags = matching(
    missingRequiredFlags(prefix).flatMap((flag) => namesOf(found.command, flag)),
    current,
  );
  if (found.command.command === 'help') return helpTopics(parsed.args, current);
  if (found.command === rootCommand && parsed.args.length > 0) return files;

  const named = completeArguments(callFor(call, parsed), found.command.command, parsed.args, current);
  return {
    words: [...commands, ...flags, ...named.words],
    directive: isGroup ? completionDirectives.noFiles : named.directive,
  };
}

const byName = (a: KubectlCommandFact, b: KubectlCommandFact): number => (a.name < b.name ? -1 : 1);

function subcommands(command: KubectlCommandFact): CompletionWord[] {
  const unlisted =
    command === rootCommand ? ['help', 'options'].map((name) => lookupCommand(name) as KubectlCommandFact) : [];
  return [...childrenOf(command), ...unlisted]
    .sort(byName)
    .map((child) => ({ word: child.name, text: commandDescriptionOf(child.command) }));
}

function helpTopics(args: readonly string[], current: string): CompletionCandidates {
  const { command, args: rest } = findCommand(args);
  return {
    words: rest.length === 0 ? matching(subcommands(command), current) : [],
    directive: completionDirectives.noFiles,
  };
}
