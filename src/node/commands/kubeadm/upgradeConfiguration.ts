// The UpgradeConfiguration that `kubeadm upgrade --config FILE` reads. A flag on the command line overrides the file.

import { type CobraContext, CobraError, type ParsedFlags } from '#clients/cobra/index.ts';
import type { Json } from '#lib/json.ts';
import { parseConfigDocuments, readConfig } from './documents.ts';
import { getStringFlag } from './loadConfig.ts';

const flagsByField: Readonly<Record<string, string>> = {
  allowExperimentalUpgrades: 'allow-experimental-upgrades',
  allowRCUpgrades: 'allow-release-candidate-upgrades',
  certificateRenewal: 'certificate-renewal',
  contextLines: 'context-lines',
  dryRun: 'dry-run',
  etcdUpgrade: 'etcd-upgrade',
  forceUpgrade: 'force',
  ignorePreflightErrors: 'ignore-preflight-errors',
  patches: 'patches',
  skipPhases: 'skip-phases',
};

function applyAsDefaults(flags: ParsedFlags, settings: Json): void {
  for (const [field, flag] of Object.entries(flagsByField)) {
    const value = field === 'patches' ? settings.patches?.directory : settings[field];
    if (value !== undefined) flags.setUnlessChanged(flag, String(value));
  }
}

/**
 * Applies the section of the file for a subcommand to its flags. Returns the arguments, with the file's version if none
 * was given.
 */
export function applyUpgradeConfiguration(
  { call, flags, args }: CobraContext,
  section: 'apply' | 'diff' | 'node' | 'plan',
): readonly string[] {
  const path = getStringFlag(flags, 'config');
  if (!path) return args;

  const text = readConfig(call, path, `unable to load config from file ${JSON.stringify(path)}`);
  const { UpgradeConfiguration: configuration } = parseConfigDocuments(call, text, {
    source: 'upgradeconfiguration.go:54',
  });
  if (!configuration) throw new CobraError('no UpgradeConfiguration found in the supplied config');

  const settings = configuration[section] ?? {};
  applyAsDefaults(flags, settings);
  return args.length === 0 && settings.kubernetesVersion ? [settings.kubernetesVersion] : args;
}
