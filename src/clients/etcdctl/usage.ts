// Formats etcdctl's usage text.
import { goQuote } from '#lib/go/goFormat.ts';
import { alignTabbedText } from '#lib/go/tabwriter.ts';
import {
  type CobraFacts,
  type CommandFact,
  type NamedCobraFlag,
  subcommandsOf,
  toFlagDefinition,
} from '../cobra/grammar.ts';
import type { ShownFlags } from '../cobra/help.ts';
import { toMinorVersion } from './settings.ts';

interface EtcdctlFacts extends CobraFacts {
  /** `choice` is the placeholder printed after the name of a command that only groups subcommands. */
  commands: Readonly<Record<string, CommandFact & { choice?: string }>>;
}

const indented = (text: string): string => text.replace(/^/gm, '  ');

function flagLine(flag: NamedCobraFlag): string {
  const { name, short, type, default: defaultValue } = toFlagDefinition(flag);
  const value = `=${type === 'string' ? goQuote(defaultValue) : defaultValue}`;
  return `  ${short ? `-${short},` : '   '} --${name}${type === 'bool' ? `[${value}]` : value}\t${flag.usage}\n`;
}

/** Lists all runnable descendants of a command, with names relative to it. */
const listSubcommands = (facts: CobraFacts, path: string, from = path.length): string =>
  subcommandsOf(facts, path)
    .map(
      (each) =>
        `${facts.commands[each]?.use === '' ? '' : `  ${each.slice(from).trimStart()}\t${facts.commands[each]?.short}\n`}${listSubcommands(facts, each, from)}`,
    )
    .join('');

export const createUsageFormatter =
  (facts: EtcdctlFacts, version: string) =>
  (path: string, { own, global }: ShownFlags): string => {
    const { short, long, example, choice, use = ' [flags]' } = facts.commands[path] ?? { short: '' };
    const commands = listSubcommands(facts, path);
    const words = use || ` ${choice ? `${choice} ` : ''}[flags]`;
    const parts = [
      `NAME:\n${indented(`${path || 'etcdctl'} - ${short}`)}\n`,
      `USAGE:\n${indented(`etcdctl ${path}`.trimEnd() + words)}\n`,
      path === '' && `VERSION:\n${indented(version)}\n`,
      commands && `API VERSION:\n${indented(toMinorVersion(version))}\n`,
      example && `Examples:\n${example}\n`,
      commands && `COMMANDS:\n${commands}`,
      long && `DESCRIPTION:\n${indented(long)}\n`,
      `OPTIONS:\n${own.map(flagLine).join('')}`,
      global.length > 0 && `GLOBAL OPTIONS:\n${global.map(flagLine).join('')}`,
    ];
    return alignTabbedText(`${parts.filter(Boolean).join('\n')}\n`, {
      minwidth: 0,
      tabwidth: 8,
      padding: 1,
      flags: { padsWithTabs: true },
    });
  };
