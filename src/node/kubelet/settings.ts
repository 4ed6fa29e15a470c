// The settings that a kubelet read at startup: its flags, which take precedence, and its configuration file. The file
// is not reread while it runs.

import { decodeConfig } from '#kubernetes/componentconfig/decode.ts';
import { tryLoad } from '#kubernetes/componentconfig/errors.ts';
import type { Json } from '#lib/json.ts';
import type { DeclaredConfig, DeclaredFlag, DeclaredFlags } from '#lib/settings/index.ts';
import { textBefore } from '#lib/strings.ts';
import { type HostState, parseArgvFlags, readFile } from '#linux/host/index.ts';

export type KubeletFlags = DeclaredFlags<'kubelet'>;
export type KubeletConfig = DeclaredConfig<'kubelet'>;

const defaultConfigPath = '/var/lib/kubelet/config.yaml';

/** Caches parsed configurations, because every Pod sync reads them. */
const configCache = new Map<string, Json>();

function configIn(text: string): Json {
  const known = configCache.get(text);
  if (known) return known;
  if (configCache.size > 50) configCache.clear();
  // A kubelet whose file is invalid is not running.
  const config = tryLoad(() => decodeConfig(text, 'KubeletConfiguration')).value ?? {};
  configCache.set(text, config);
  return config;
}

/** Keyed by the command line, which is a new array for each start. */
const flagsCache = new WeakMap<readonly string[], KubeletFlags>();

export function kubeletFlagsOf({ processes: { kubelet = [] } }: HostState): KubeletFlags {
  return flagsCache.getOrInsertComputed(kubelet, () => parseArgvFlags(kubelet));
}

/** The current contents of the configuration file, for a kubelet that is starting. */
export function readKubeletConfigFile(host: HostState): string {
  // A running kubelet without --config reads no file.
  const fallback = host.processes.kubelet && host.runtime !== 'hollow' ? undefined : defaultConfigPath;
  const path = kubeletFlagsOf(host).get('config') ?? fallback;
  return (path && readFile(host, path)) ?? '';
}

/** The configuration loaded at startup, or the one that a kubelet would load if it has not started yet. */
export const kubeletConfigOf = (host: HostState): KubeletConfig =>
  configIn(host.kubeletConfig ?? readKubeletConfigFile(host));

/** Looks up a setting by its flag name, then by its configuration field. */
export const getKubeletSetting = (host: HostState, flag: DeclaredFlag<'kubelet'>, field: keyof KubeletConfig): Json =>
  kubeletFlagsOf(host).get(flag) ?? kubeletConfigOf(host)[field];

export const kubeletVerbosityOf = (host: HostState): number =>
  Number(kubeletFlagsOf(host).get('v') ?? kubeletConfigOf(host).logging?.verbosity ?? 0);

/** The address on which the kubelet serves its API. */
export const kubeletBindAddressOf = (host: HostState): string =>
  getKubeletSetting(host, 'address', 'address') || '0.0.0.0';

export const isKubeletOnNodeAddress = (host: HostState): boolean =>
  ['0.0.0.0', '::', host.facts.address].includes(kubeletBindAddressOf(host));

/** Looks up a map-valued setting, such as `--kube-reserved=cpu=100m,memory=1Gi`. */
export const getKubeletMapSetting = (
  host: HostState,
  flag: DeclaredFlag<'kubelet'>,
  field: keyof KubeletConfig,
  separator = '=',
): Record<string, string> | undefined => parsePairs(getKubeletSetting(host, flag, field), separator);

/** Accepts the value of a flag, or the map in the configuration file. */
export function parsePairs(value: Json, separator: string): Record<string, string> | undefined {
  if (typeof value !== 'string') return value ?? undefined;
  return Object.fromEntries(
    value
      .split(',')
      .filter(Boolean)
      .map((pair) => [textBefore(pair, separator), pair.slice(pair.indexOf(separator) + 1)]),
  );
}
