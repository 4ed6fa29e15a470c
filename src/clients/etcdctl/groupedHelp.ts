// The help of an etcdctl that sorts its commands into groups and lists the global flags only in `etcdctl options`.
import { type CobraFacts, inheritedFlagsOf, subcommandsOf } from '../cobra/grammar.ts';
import { formatFlagList, formatStandardUsage, visibleFlags } from '../cobra/help.ts';
import type { CobraAction, CobraApp } from '../cobra/index.ts';

const options: CobraAction = ({ app, call }) => {
  const flags = visibleFlags(inheritedFlagsOf(app.facts, 'options'));
  call.out.push(`The following options can be passed to any command:\n\n${formatFlagList(flags)}`);
};

/** The description of a command with subcommands refers to its help, unless it has examples of its own. */
function addSubcommandHints(facts: CobraFacts): CobraFacts['commands'] {
  const commands = { ...facts.commands };
  for (const name of subcommandsOf(facts, '')) {
    const command = commands[name];
    if (command && !command.example && subcommandsOf(facts, name).length > 0)
      commands[name] = { ...command, short: `${command.short}. Use \`etcdctl ${name} --help\` to see subcommands` };
  }
  return commands;
}

export function withGroupedHelp(app: CobraApp, groups: Readonly<Record<string, string>>): CobraApp {
  const commands: CobraFacts['commands'] = {
    ...addSubcommandHints(app.facts),
    options: { short: 'Show the global command-line flags' },
  };
  const facts = { ...app.facts, commands };
  return {
    ...app,
    facts,
    actions: { ...app.actions, options },
    describe: (path) => (commands[path]?.long ?? commands[path]?.short ?? '').trimEnd(),
    usage: (path, { own }) =>
      path === ''
        ? formatStandardUsage({ name: app.name, facts }, path, { own: [], global: [] }, groups)
        : formatStandardUsage({ name: app.name, facts }, path, { own, global: [] }),
    helpFooter: 'Use "etcdctl options" for a list of global command-line options (applies to all commands).\n',
  };
}
