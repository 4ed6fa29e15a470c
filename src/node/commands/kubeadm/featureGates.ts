// Parses kubeadm's --feature-gates flag.

import { CobraError } from '#clients/cobra/index.ts';
import { getOwn } from '#lib/json.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { getKubeadmRelease, logKlogWarning } from './host.ts';

const booleanValues: Readonly<Record<string, boolean>> = {
  1: true,
  t: true,
  T: true,
  true: true,
  TRUE: true,
  True: true,
  0: false,
  f: false,
  F: false,
  false: false,
  FALSE: false,
  False: false,
};

export function parseFeatureGatesFlag(call: CommandCall, text: string): { featureGates?: Record<string, boolean> } {
  const found: Record<string, boolean> = {};
  for (const pair of text.split(',').filter(Boolean)) {
    const [, name, value] = /^([^=]*)=(.*)$/s.exec(pair)?.map((part) => part.trim()) ?? [];
    if (name === undefined || value === undefined)
      throw new CobraError(`missing bool value for feature-gate key:${pair}`);
    const description = getOwn(getKubeadmRelease(call).tools.kubeadm.featureGates, name);
    if (description === undefined) throw new CobraError(`unrecognized feature-gate key: ${name}`);
    if (description.startsWith('DEPRECATED'))
      logKlogWarning(
        call,
        'features.go:153',
        `Setting deprecated feature gate ${name}=${value}. It will be removed in a future release.`,
      );
    const truth = getOwn(booleanValues, value);
    if (truth === undefined)
      throw new CobraError(`invalid value ${value} for feature-gate key: ${name}, use true|false instead`);
    found[name] = truth;
  }
  return Object.keys(found).length > 0 ? { featureGates: found } : {};
}
