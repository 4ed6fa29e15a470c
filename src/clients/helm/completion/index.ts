// Shell completion for Helm commands, flags, flag values and arguments. Mirrors Cobra's __complete.

import {
  type CobraFacts,
  commandNameOf,
  findCommand,
  flagsFor,
  inheritedFlagsOf,
  lookUpFlagFacts,
  type NamedCobraFlag,
  subcommandsOf,
} from '../../cobra/grammar.ts';
import { type ParsedFlags, parseCobraCommand } from '../../cobra/index.ts';
import {
  type CompletionCandidates,
  type CompletionWord,
  completionDirectives,
  directiveNames,
} from '../../kubectl/verbs/completion/result.ts';
import type { HelmCall, KubectlEnvironment } from '../call.ts';
import { readHelmSettings } from '../settings.ts';
import { completeArgument, completeFlagValue, fileCompletion } from './arguments.ts';

const sortByName = (flags: readonly NamedCobraFlag[]): NamedCobraFlag[] =>
  [...flags].sort((a, b) => (a.name < b.name ? -1 : 1));

/** Returns flag name candidates, with inherited flags first. */
function flagNames(facts: CobraFacts, path: string, typed: ParsedFlags): CompletionWord[] {
  const own = [
    ...lookUpFlagFacts(facts, facts.commands[path]?.flags),
    { name: 'help', short: 'h', usage: `help for ${commandNameOf(path) || 'helm'}` },
  ];
  const open = [...sortByName(inheritedFlagsOf(facts, path)), ...sortByName(own)].filter(
    ({ name, deprecated, value }) => !deprecated && (value?.startsWith('string') === true || !typed.changed(name)),
  );
  return open.flatMap(({ name, short, usage }) => [
    { word: `--${name}`, text: usage },
    ...(short ? [{ word: `-${short}`, text: usage }] : []),
  ]);
}

/** Returns the flag whose value is being completed: `--name va`, `-n va` or `--name=va`. */
function findPendingFlag(
  facts: CobraFacts,
  before: readonly string[],
  current: string,
): { flag: string; before: readonly string[]; text: string } | undefined {
  const [, joined, start = ''] = /^(--?[^=]+)=(.*)$/s.exec(current) ?? [];
  const last = joined ?? before.at(-1) ?? '';
  if (!/^-[^=]+$/.test(last)) return undefined;
  const rest = joined === undefined ? before.slice(0, -1) : before;
  const known = flagsFor({ facts }, findCommand({ facts }, rest).path);
  const flag = last.startsWith('--') ? known.named(last.slice(2)) : known.byShort.get(last.slice(-1));
  return flag && (joined !== undefined || !flag.alone)
    ? { flag: flag.name, before: rest, text: joined === undefined ? current : start }
    : undefined;
}

function findCandidates(
  facts: CobraFacts,
  environment: KubectlEnvironment,
  before: readonly string[],
  current: string,
): CompletionCandidates {
  const value = before.includes('--') ? undefined : findPendingFlag(facts, before, current);
  const { path, flags, args } = parseCobraCommand({ name: 'helm', facts }, value?.before ?? before);
  const call: HelmCall = {
    path,
    flags,
    args,
    environment,
    settings: readHelmSettings(flags, environment),
    print: environment.stdout,
    printError: environment.stderr,
  };
  if (value) return completeFlagValue(call, value.flag, value.text);
  if (current.startsWith('-')) return { words: flagNames(facts, path, flags), directive: completionDirectives.noFiles };

  const group = path === 'help' ? findCommand({ facts }, args) : { path, args };
  const below = group.args.length === 0 ? subcommandsOf(facts, group.path) : [];
  if (below.length === 0) return completeArgument(call, current);

  return {
    words: below.sort().map((each) => ({ word: commandNameOf(each), text: facts.commands[each]?.short ?? '' })),
    directive: completionDirectives.noFiles,
  };
}

/**
 * Returns the candidates for the last word. Falls back to file completion if the command line is invalid or the server
 * is unreachable.
 */
function getCompletions(
  facts: CobraFacts,
  environment: KubectlEnvironment,
  words: readonly string[],
): CompletionCandidates {
  const current = words.at(-1) ?? '';
  try {
    const found = findCandidates(facts, environment, words.slice(0, -1), current);
    const text = current.replace(/^--?[^=]+=/s, '');
    return { ...found, words: found.words.filter(({ word }) => word.startsWith(text)) };
  } catch {
    return fileCompletion;
  }
}

/** Implements `__complete` and `__completeNoDesc`, which shell completion scripts call. */
export function runHelmCompletion(
  facts: CobraFacts,
  environment: KubectlEnvironment,
  [command, ...words]: readonly string[],
): number {
  const { words: found, directive } = getCompletions(facts, environment, words);
  const lines = found.map(({ word, text }) => (command === '__complete' && text ? `${word}\t${text}` : word));
  environment.stdout([...lines, `:${directive}\n`].join('\n'));
  environment.stderr(`Completion ended with directive: ${directiveNames(directive)}\n`);
  return 0;
}
