// Renders help text for programs built with urfave/cli.
import { alignTabbedText } from '#lib/go/tabwriter.ts';
import {
  helpCommand,
  helpFlagOf,
  type UrfaveAppSpec,
  type UrfaveCommandSpec,
  type UrfaveFlag,
  versionFlagOf,
} from './grammar.ts';

const heading = (name: string, { usage }: UrfaveCommandSpec): string =>
  `NAME:\n   ${name}${usage ? ` - ${indentContinuation(usage, name.length + 6)}` : ''}\n\nUSAGE:\n   `;

/** Indents every line after the first. */
const indentContinuation = (text: string, by: number): string => text.replace(/\n(?=[^\n])/g, `\n${' '.repeat(by)}`);

function commandList(commands: readonly UrfaveCommandSpec[]): string {
  const rows = commands.map(({ name, aliases = [], usage = '' }) => ({ names: [name, ...aliases].join(', '), usage }));
  const width = Math.max(...rows.map(({ names }) => names.length)) + 2;
  return `\n\nCOMMANDS:${rows.map(({ names, usage }) => `\n   ${names.padEnd(width)}${usage}`).join('')}`;
}

const flagList = (title: string, flags: readonly UrfaveFlag[]): string =>
  `\n\n${title}:${flags.map(([, text = '']) => `\n   ${indentContinuation(text, 6)}`).join('')}`;

function alignTabs(text: string): string {
  return alignTabbedText(`${text}\n`, { minwidth: 1, tabwidth: 8, padding: 2 });
}

export const formatAppHelp = (app: UrfaveAppSpec): string =>
  alignTabs(
    `${heading(app.name, app)}${app.usageText ?? `${app.name} [global options] command [command options]`}\n\nVERSION:\n   ${app.version}${app.description ? `\n\nDESCRIPTION:\n   ${indentContinuation(app.description, 3)}` : ''}${commandList([...(app.commands ?? []), helpCommand])}${flagList('GLOBAL OPTIONS', [...(app.flags ?? []), helpFlagOf(app), versionFlagOf(app)])}`,
  );

/**
 * `path` is the full command path. A command without subcommands lists the `help` subcommand unless help was requested
 * explicitly.
 */
export function formatCommandHelp(
  app: UrfaveAppSpec,
  path: string,
  command: UrfaveCommandSpec,
  isHelpRequested: boolean,
): string {
  const { commands = [], flags = [], argsUsage, usageText, description } = command;
  const usage = usageText
    ? indentContinuation(usageText, 3)
    : `${path} [command options]${argsUsage ? ` ${argsUsage}` : ''}`;
  const about = description ? `\n\nDESCRIPTION:\n   ${indentContinuation(description, 3)}` : '';
  const below = commands.length > 0 || !isHelpRequested ? commandList([...commands, helpCommand]) : '';
  return alignTabs(
    `${heading(path, command)}${usage}${about}${below}${flagList('OPTIONS', [...flags, helpFlagOf(app)])}`,
  );
}
