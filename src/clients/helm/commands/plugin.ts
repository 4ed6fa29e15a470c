// helm plugin: stubs, since no plugins are available in the simulator.
import { formatLimitNotice, isKnownSite } from '#lib/unsimulated/index.ts';
import { atLeast, exactly, type HelmCommand } from '../call.ts';
import { formatUiTable } from '../output.ts';

const list: HelmCommand = {
  path: 'plugin list',
  takes: exactly(0),
  run: ({ print }) => print(formatUiTable([['NAME', 'VERSION', 'TYPE', 'APIVERSION', 'PROVENANCE', 'SOURCE']])),
};

const install: HelmCommand = {
  path: 'plugin install',
  takes: exactly(1),
  run({ args: [source = ''], environment }) {
    if (isKnownSite(source.split('/')[2] ?? ''))
      environment.noteLimit?.(
        formatLimitNotice('installing a Helm plugin', 'Run "helm --help" to list the built-in commands.'),
      );
    throw new Error(
      `cannot get information about plugin source ${JSON.stringify(source)} (if it's a local directory, does it exist?), last error was: Cannot detect VCS`,
    );
  },
};

/** Creates a subcommand that requires an installed plugin and therefore always fails. */
const createPluginNotFoundCommand = (subcommand: string): HelmCommand => ({
  path: `plugin ${subcommand}`,
  takes: atLeast(1),
  run({ args }) {
    throw new Error(args.map((name) => `plugin: ${name} not found`).join('\n'));
  },
});

export const plugin: readonly HelmCommand[] = [
  list,
  install,
  createPluginNotFoundCommand('uninstall'),
  createPluginNotFoundCommand('update'),
];
