// The containerd command as run from a shell, mainly to print its configuration.

import { getOwn } from '#lib/json.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { type CommandCall, type ShellCommand, syncCommand } from '#linux/shell/index.ts';
import { renderDefaultContainerdConfig } from '../runtime/index.ts';
import { machineOf } from './commandEnvironment.ts';

const usage =
  'NAME:\n   containerd config - Information on the containerd config\n\nUSAGE:\n   containerd config [command [command options]]\n\nCOMMANDS:\n   default  See the output of the default config\n   dump     See the output of the final main config with imported in subconfig files\n';

/** Returns the configuration that containerd would load if it started now. */
function dumpConfig(call: CommandCall): string {
  const { files } = machineOf(call);
  const path = '/etc/containerd/config.toml';
  const defaults = renderDefaultContainerdConfig();
  const text = files.stat(path) ? files.read(path) : defaults;
  const listKeys = (toml: string): string => toml.replace(/=.*|["' ]/g, '');
  if (listKeys(text) !== listKeys(defaults))
    call.err.push(
      formatLimitNotice(
        'merging the defaults in "containerd config dump"',
        'It prints the file, including keys that containerd ignores. Run "crictl info" to see the settings in effect.',
      ),
    );
  return text;
}

const configurations: Readonly<Record<string, (call: CommandCall) => string>> = {
  default: renderDefaultContainerdConfig,
  dump: dumpConfig,
};

export const containerd: ShellCommand = syncCommand((call) => {
  const { args, out, err } = call;
  const [first = '', second = ''] = args;
  if (first === '--version' || first === '-v')
    out.push('containerd containerd.io v2.2.0 1c4457e00facac03ce1d75f7b6777a7a851e5c41\n');
  else if (first === 'config') out.push(getOwn(configurations, second)?.(call) ?? usage);
  else {
    err.push(
      `containerd: ${first === '' ? 'failed to get listen for main ttrpc endpoint: another instance is running' : `unknown command ${JSON.stringify(first)}`}\n`,
    );
    return 1;
  }
  return 0;
});
