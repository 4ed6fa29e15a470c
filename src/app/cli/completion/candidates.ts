// Computes the completions of a cka-lab command line from the commander program, so every command and flag completes
// without being listed here.
import type { Argument, Command, Option } from 'commander';
import {
  type CompletionCandidates,
  type CompletionWord,
  completionDirectives,
} from '#clients/kubectl/verbs/completion/result.ts';
import { findSubcommand } from '../commands/help.ts';
import { commandPathOf } from '../text/helpText.ts';
import { listKnownValues } from './values.ts';

/** The words before the one being completed. */
interface ParsedPrefix {
  command: Command;
  operands: readonly string[];
  /** The option that still needs its value. */
  pending?: Option | undefined;
}

const findOption = (command: Command, flag: string): Option | undefined =>
  command.options.find(({ long, short }) => flag === long || flag === short);

function parsePrefix(program: Command, words: readonly string[]): ParsedPrefix {
  return words.reduce<ParsedPrefix>(
    ({ command, operands, pending }, word) => {
      if (pending) return { command, operands };
      if (word.startsWith('-')) {
        const option = findOption(command, word);
        return { command, operands, pending: option?.required ? option : undefined };
      }
      const subcommand = operands.length === 0 ? findSubcommand(command, word) : undefined;
      return subcommand ? { command: subcommand, operands } : { command, operands: [...operands, word] };
    },
    { command: program, operands: [] },
  );
}

const listSubcommands = (command: Command): CompletionWord[] =>
  command
    .createHelp()
    .visibleCommands(command)
    .map((subcommand) => ({ word: subcommand.name(), text: subcommand.description() }));

const listFlags = (command: Command): CompletionWord[] =>
  command
    .createHelp()
    .visibleOptions(command)
    .map(({ long, short, description }) => ({ word: long ?? short ?? '', text: description }));

/** Returns undefined if the value is a path, which the shell completes. */
function listValues(command: Command, parameter: Argument | Option): readonly CompletionWord[] | undefined {
  if (parameter.argChoices) return parameter.argChoices.map((word) => ({ word }));
  const placeholder = 'flags' in parameter ? parameter.flags : `<${parameter.name()}>`;
  if (/<(?:file|directory|paths?)>/.test(placeholder)) return undefined;
  return listKnownValues(commandPathOf(command), parameter.name());
}

function listOperands({ command, operands }: ParsedPrefix): readonly CompletionWord[] | undefined {
  if (command.name() === 'help' && command.parent) {
    const topic = parsePrefix(command.parent, operands);
    return topic.operands.length === 0 ? listSubcommands(topic.command) : [];
  }
  const last = command.registeredArguments.at(-1);
  const argument = command.registeredArguments[operands.length] ?? (last?.variadic ? last : undefined);
  const values = argument ? listValues(command, argument) : [];
  return values && [...(operands.length === 0 ? listSubcommands(command) : []), ...values];
}

function filterByPrefix(words: readonly CompletionWord[] | undefined, prefix: string): CompletionCandidates {
  return words
    ? { words: words.filter(({ word }) => word.startsWith(prefix)), directive: completionDirectives.noFiles }
    : { words: [], directive: completionDirectives.usual };
}

/** Completes the last word, which may be empty. For `--flag=value`, the candidates are the values alone, as in Cobra. */
function completeCommandLine(program: Command, words: readonly string[]): CompletionCandidates {
  const current = words.at(-1) ?? '';
  const prefix = parsePrefix(program, words.slice(0, -1));
  const { command, pending } = prefix;
  if (pending) return filterByPrefix(listValues(command, pending), current);
  if (command.name() === 'start' && /^[.~]|^(?!-).*[/\\]/.test(current)) return filterByPrefix(undefined, current);
  if (!current.startsWith('-')) return filterByPrefix(listOperands(prefix), current);

  const [, flag, value] = /^([^=]*)=(.*)$/.exec(current) ?? [];
  if (flag === undefined) return filterByPrefix(listFlags(command), current);

  const option = findOption(command, flag);
  return filterByPrefix(option ? listValues(command, option) : [], value ?? '');
}

/** Returns the response of Cobra's protocol. */
export function formatCompletions(program: Command, line: readonly string[], hasDescriptions = true): string {
  const { words, directive } = completeCommandLine(program, line);
  const lines = words.map(({ word, text }) => (hasDescriptions && text ? `${word}\t${text}\n` : `${word}\n`));
  return `${lines.join('')}:${directive}\n`;
}
