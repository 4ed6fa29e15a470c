// kubectl config delete-cluster, delete-context and delete-user.
import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { CommandError, usageError } from '../../errors.ts';
import type { KubeconfigSection } from '../../kubeconfig/config.ts';
import { changeConfig, loadingRulesOf, showHelp } from './access.ts';

/** Without a name, delete-user fails with a usage error, while the other two print the help. */
function remove(call: KubectlCall, section: KubeconfigSection, subject: string): number {
  if (call.args.length !== 1 && section === 'users') throw usageError(call, 'user to delete is required');
  if (call.args.length !== 1) {
    showHelp(call);
    return 0;
  }
  const [name = ''] = call.args;
  const file = loadingRulesOf(call).defaultFile;
  changeConfig(call, (config) => {
    if (!config[section].has(name)) throw new CommandError(`cannot delete ${subject} ${name}, not in ${file}`);
    if (section === 'contexts' && config.currentContext === name)
      call.printError(
        'warning: this removed your active context, use "kubectl config use-context" to select a different one',
      );
    config[section].delete(name);
  });
  call.print(`deleted ${subject} ${name} from ${file}`);
  return 0;
}

export const deleteCluster: KubectlVerb = {
  command: 'config delete-cluster',
  run: (call) => remove(call, 'clusters', 'cluster'),
};
export const deleteContext: KubectlVerb = {
  command: 'config delete-context',
  run: (call) => remove(call, 'contexts', 'context'),
};
export const deleteUser: KubectlVerb = { command: 'config delete-user', run: (call) => remove(call, 'users', 'user') };
