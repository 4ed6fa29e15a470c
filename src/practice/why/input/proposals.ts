// What the rules that correct a kubectl command work with.

import type { FlagSet } from '#clients/kubectl/grammar/flagTypes.ts';
import { firstPositionalIndex } from '#clients/kubectl/grammar/positionals.ts';
import { sentence } from '../steps.ts';
import type { CommandTrace, Location, Sentence, UserShell, WhyContext } from '../types.ts';

export const inCommand: Location = { text: sentence('slips.command'), part: 'input' };

export interface TypedCommand {
  /** The words after `kubectl`. */
  args: readonly string[];
  /** What the first group of the rule's pattern has matched. */
  word: string;
  flags: FlagSet;
  /** The subcommands that kubectl has recognized, such as `rollout status`. */
  verb: string;
  trace: CommandTrace;
  shell: UserShell;
  context: WhyContext;
  /** Runs the line with other arguments on a copy. */
  succeedsWith(args: readonly string[]): boolean;
}

export interface Proposal {
  args: readonly string[];
  text: Sentence;
}

export const propose = (args: readonly string[], key: string, params: Sentence['params'] = {}): Proposal => ({
  args,
  text: sentence(`slips.${key}`, params),
});

/** Returns the indexes of the words that are neither flags nor their values. */
export function listPositionals({ args, flags }: Pick<TypedCommand, 'args' | 'flags'>): number[] {
  const found: number[] = [];
  for (let next = 0, offset = 0; offset >= 0; next += offset + 1) {
    offset = firstPositionalIndex(args.slice(next), flags);
    if (offset >= 0) found.push(next + offset);
  }
  return found;
}
