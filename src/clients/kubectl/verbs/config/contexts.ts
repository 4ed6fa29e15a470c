// kubectl config use-context, rename-context and set-context.
import { goQuote } from '#lib/go/goFormat.ts';
import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { CommandError } from '../../errors.ts';
import type { KubeconfigModel } from '../../kubeconfig/config.ts';
import { changeConfig, loadingRulesOf, requireArgs, unexpectedArgs } from './access.ts';

const quote = goQuote;

export const useContext: KubectlVerb = {
  command: 'config use-context',
  run(call) {
    requireArgs(call, 1);
    const [name = ''] = call.args;
    if (name === '') throw new CommandError('empty context names are not allowed');
    changeConfig(call, (config) => {
      if (!config.contexts.has(name)) throw new CommandError(`no context exists with the name: ${quote(name)}`);
      config.currentContext = name;
    });
    call.print(`Switched to context ${quote(name)}.`);
    return 0;
  },
};

export const renameContext: KubectlVerb = {
  command: 'config rename-context',
  run(call) {
    requireArgs(call, 2);
    const [name = '', newName = ''] = call.args;
    if (newName === '') throw new CommandError('You must specify a new non-empty context name');
    changeConfig(call, (config) => rename(call, config, name, newName));
    call.print(`Context ${quote(name)} renamed to ${quote(newName)}.`);
    return 0;
  },
};

function rename(call: KubectlCall, config: KubeconfigModel, name: string, newName: string): void {
  const context = config.contexts.get(name);
  if (!context)
    throw new CommandError(`cannot rename the context ${quote(name)}, it's not in ${loadingRulesOf(call).defaultFile}`);
  if (config.contexts.has(newName))
    throw new CommandError(
      `cannot rename the context ${quote(name)}, the context ${quote(newName)} already exists in ${loadingRulesOf(call).defaultFile}`,
    );
  config.contexts.set(newName, context);
  config.contexts.delete(name);
  if (config.currentContext === name) config.currentContext = newName;
}

function contextName(call: KubectlCall, config: KubeconfigModel): string {
  const current = call.flags.bool('current');
  const [name = ''] = call.args;
  if (name === '' && !current) throw new CommandError('you must specify a non-empty context name or --current');
  if (name !== '' && current) throw new CommandError('you cannot specify both a context name and --current');
  if (current && config.currentContext === '') throw new CommandError('no current context is set');
  return current ? config.currentContext : name;
}

export const setContext: KubectlVerb = {
  command: 'config set-context',
  run(call) {
    if (call.args.length > 1) throw unexpectedArgs(call);
    const { name, exists } = changeConfig(call, (config) => {
      const chosen = contextName(call, config);
      const old = config.contexts.get(chosen);
      const value = { ...old?.value };
      for (const field of ['cluster', 'user', 'namespace'])
        if (call.flags.changed(field)) value[field] = call.flags.string(field);
      config.contexts.set(chosen, { ...old, value });
      return { name: chosen, exists: old !== undefined };
    });
    call.print(`Context ${quote(name)} ${exists ? 'modified' : 'created'}.`);
    return 0;
  },
};
