// Shared by the `kubectl config` subcommands: locating, merging and writing kubeconfig files.
import type { KubectlCall } from '../../call.ts';
import { CommandError } from '../../errors.ts';
import { lookupCommand } from '../../grammar/commands.ts';
import { FlagSet } from '../../grammar/flagTypes.ts';
import { helpText } from '../../help/index.ts';
import type { KubeconfigModel } from '../../kubeconfig/config.ts';
import { type LoadingRules, loadingRules, loadRawConfig } from '../../kubeconfig/load.ts';
import { modifyConfig } from '../../kubeconfig/modify.ts';

export const loadingRulesOf = (call: KubectlCall): LoadingRules =>
  loadingRules(call.environment, call.flags.string('kubeconfig'));

/** Loads the merged kubeconfig. A file named by --kubeconfig does not have to exist. */
export const startingConfig = (call: KubectlCall): KubeconfigModel =>
  loadRawConfig(call.environment, loadingRulesOf(call));

/**
 * Modifies a copy of the kubeconfig and writes the differences. `paths` selects whether file paths are stored relative
 * to the kubeconfig or as entered.
 */
export function changeConfig<T>(
  call: KubectlCall,
  change: (config: KubeconfigModel) => T,
  paths: 'relative' | 'typed' = 'relative',
): T {
  const rules = loadingRulesOf(call);
  const before = loadRawConfig(call.environment, rules);
  const after = structuredClone(before);
  const result = change(after);
  modifyConfig(call.environment, rules, before, after, paths);
  return result;
}

export function showHelp(call: KubectlCall): void {
  const command = lookupCommand(call.command);
  if (command) call.environment.stdout(helpText(command, new FlagSet(command)));
}

/** Prints the help and returns an error that lists the unexpected arguments. Mirrors helpErrorf. */
export function unexpectedArgs(call: KubectlCall, prefix = 'Unexpected args'): CommandError {
  showHelp(call);
  return new CommandError(`${prefix}: [${call.args.join(' ')}]`);
}

export function requireArgs(call: KubectlCall, count: number): void {
  if (call.args.length !== count) throw unexpectedArgs(call);
}
