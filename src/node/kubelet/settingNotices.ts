// Reports the settings of a started kubelet that are not simulated.
import { listSettingNotices } from '#lib/settings/notices.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  type HostState,
  installedReleaseOf,
  logUnitNotices,
  parseArgvFlags,
  unitEnvironmentOf,
} from '#linux/host/index.ts';
import { listChangedFeatureGates } from '#releases/commandLine.ts';
import { kubeletConfigOf } from './settings.ts';

export function logSettingNotices(host: HostState, now: Instant): void {
  if (host.runtime === 'hollow') return;
  const flags = parseArgvFlags(host.processes.kubelet?.slice(1) ?? []);
  const config = kubeletConfigOf(host);
  const release = installedReleaseOf(host, 'kubelet');
  const notices = listSettingNotices('kubelet', {
    flags,
    ...(flags.has('config') ? { config } : {}),
    env: unitEnvironmentOf(host, 'kubelet'),
    address: host.facts.address,
    changedGates: listChangedFeatureGates(release, config.featureGates, flags.get('feature-gates')),
  });
  logUnitNotices(host, 'kubelet', now, notices);
}
