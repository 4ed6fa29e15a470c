// Generates the text of --help in kubectl's layout.

import { getOwn } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import { childrenOf, commandPath, type KubectlCommandFact, rootCommand } from '../grammar/commands.ts';
import { type FlagDefinition, FlagSet } from '../grammar/flagTypes.ts';
import { commandDescriptionOf } from './descriptions.ts';
import examples from './examples.json' with { type: 'json' };
import { flagDescription } from './flagDescriptions.ts';

const rootGroups: readonly (readonly [title: string, first: string])[] = [
  ['Basic Commands (Beginner)', 'create'],
  ['Basic Commands (Intermediate)', 'explain'],
  ['Deploy Commands', 'rollout'],
  ['Cluster Management Commands', 'certificate'],
  ['Troubleshooting and Debugging Commands', 'describe'],
  ['Advanced Commands', 'diff'],
  ['Settings Commands', 'label'],
  ['Subcommands provided by plugins', ''],
  ['Other Commands', 'api-resources'],
];

const minimumWidth = 11;

function commandLines(commands: readonly KubectlCommandFact[], siblings: readonly KubectlCommandFact[]): string {
  const width = Math.max(minimumWidth, ...siblings.map((command) => command.name.length)) + 3;
  return commands
    .map((command) => `  ${command.name.padEnd(width)}${commandDescriptionOf(command.command)}\n`)
    .join('');
}

function groupSections(command: KubectlCommandFact): string {
  const children = childrenOf(command);
  if (children.length === 0) return '';
  if (command !== rootCommand) return `Available Commands:\n${commandLines(children, children)}\n`;
  const starts = rootGroups.map(([, first]) => (first ? children.findIndex((child) => child.name === first) : -1));
  return rootGroups
    .map(([title], i) => {
      const start = starts[i] as number;
      const end = starts.slice(i + 1).find((next) => next >= 0) ?? children.length;
      return `${title}:\n${start < 0 ? '' : commandLines(children.slice(start, end), children)}\n`;
    })
    .join('');
}

/**
 * Formats the examples, each below a comment that describes it. The line between two examples is indented rather than
 * empty.
 */
function exampleLines(command: KubectlCommandFact): string {
  const own = Object.entries(getOwn<Readonly<Record<string, string>>>(examples, command.command) ?? {});
  const paragraphs = own.map(([comment, lines]) => `${comment.replace(/^/gm, '# ')}\n${lines}`.replace(/^/gm, '  '));
  return paragraphs.length > 0 ? `Examples:\n${paragraphs.join('\n  \n')}\n\n` : '';
}

function defaultText(flag: FlagDefinition): string {
  if (flag.type === 'string' && !(flag.name === 'vmodule')) return `'${flag.default}'`;
  return flag.default;
}

function flagLines(command: KubectlCommandFact, flags: readonly FlagDefinition[]): string {
  const displayed = flags.filter((flag) => !flag.hidden);
  return displayed
    .map(
      (flag) =>
        `    ${flag.short ? `-${flag.short}, ` : ''}--${flag.name}=${defaultText(flag)}:\n\t${flagDescription(command.command, flag.name)}\n\n`,
    )
    .join('');
}

export function helpText(command: KubectlCommandFact, flags: FlagSet): string {
  const aliases = command.aliases.length > 0 ? `Aliases:\n${[command.name, ...command.aliases].join(', ')}\n\n` : '';
  const options = flagLines(command, flags.own);
  const path = commandPath(command);
  return [
    `${commandDescriptionOf(command.command)}.\n\n`,
    aliases,
    exampleLines(command),
    groupSections(command),
    options && `Options:\n${options}`,
    `Usage:\n  ${command.usage}\n\n`,
    command.subcommands.length > 0
      ? `Use "${path} <command> --help" for more information about a given command.\n`
      : '',
    'Use "kubectl options" for a list of global command-line options (applies to all commands).\n',
  ].join('');
}

/** Returns the output of `kubectl options`. */
export function globalOptionsText(release: Release): string {
  const set = new FlagSet(rootCommand, release);
  const globals = [...set.byName.values()].filter((flag) => !set.own.includes(flag));
  return `The following options can be passed to any command:\n\n${flagLines(rootCommand, globals)}`;
}
