// kubectl config current-context, get-contexts, get-clusters and get-users.
import { byCodePoint } from '#lib/go/goFormat.ts';
import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { aggregateErrors, CommandError } from '../../errors.ts';
import type { KubeconfigModel } from '../../kubeconfig/config.ts';
import { alignColumns } from '../../printers/tabs.ts';
import { startingConfig } from './access.ts';

export const currentContext: KubectlVerb = {
  command: 'config current-context',
  run(call) {
    const { currentContext: name } = startingConfig(call);
    if (name === '') throw new CommandError('current-context is not set');
    call.print(name);
    return 0;
  },
};

const namesVerb = (command: string, section: 'clusters' | 'users'): KubectlVerb => ({
  command,
  run(call) {
    const names = [...startingConfig(call)[section].keys()].sort(byCodePoint);
    call.print(['NAME', ...names].join('\n'));
    return 0;
  },
});

export const getClusters = namesVerb('config get-clusters', 'clusters');
export const getUsers = namesVerb('config get-users', 'users');

function contextRow(config: KubeconfigModel, name: string, nameOnly: boolean): string {
  if (nameOnly) return `${name}\n`;
  const { cluster = '', user = '', namespace = '' } = config.contexts.get(name)?.value ?? {};
  return `${name === config.currentContext ? '*' : ''}\t${name}\t${cluster}\t${user}\t${namespace}\n`;
}

function listContexts(call: KubectlCall): number {
  const output = call.flags.string('output');
  if (output !== '' && output !== 'name')
    throw new CommandError(
      `--output ${output} is not available in kubectl config get-contexts; resetting to default output format`,
    );

  const config = startingConfig(call);
  const requested = call.args.length > 0 ? call.args : [...config.contexts.keys()];
  const missing = requested.filter((name) => !config.contexts.has(name));
  const names = requested.filter((name) => config.contexts.has(name)).sort(byCodePoint);
  const header = output === '' && !call.flags.bool('no-headers') ? 'CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE\n' : '';
  call.environment.stdout(
    alignColumns(header + names.map((name) => contextRow(config, name, output === 'name')).join('')),
  );

  const error = aggregateErrors(missing.map((name) => new CommandError(`context ${name} not found`)));
  if (error) throw error;

  return 0;
}

export const getContexts: KubectlVerb = { command: 'config get-contexts', run: listContexts };
