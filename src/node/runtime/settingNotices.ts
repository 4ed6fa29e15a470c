// Finds the settings of containerd that are not simulated.
import { isTomlTable, type TomlTable } from '#lib/formats/toml.ts';
import type { Json } from '#lib/json.ts';
import { listSettingNotices } from '#lib/settings/notices.ts';
import { type HostState, parseArgvFlags, unitEnvironmentOf } from '#linux/host/index.ts';
import defaults from './defaults.json' with { type: 'json' };
import { migrateConfig } from './migrateConfig.ts';

/** The declaration treats the runtime handlers as a list. */
function normalizeConfig(file: TomlTable): Json {
  const config: Json = migrateConfig(file);
  const { containerd } = config.plugins.cri;
  containerd.runtimes = Object.values(containerd.runtimes ?? {});
  return config;
}

const listKeys = (table: Json): string[] =>
  isTomlTable(table) ? Object.entries(table).flatMap(([key, value]) => [key, ...listKeys(value)]) : [];

/** The keys that `containerd config default` omits, most of which belong to versions 1 and 2 of the file. */
const otherKeys = `accepts address args auth ca_file cert_file disable_cgroup disable_snapshot_annotations
  discard_unpacked_layers enable_tls_streaming endpoint identitytoken insecure_skip_verify key_file no_pivot password
  path platform plugin_dir returns runtime_engine runtime_root sandbox_image sandbox_mode stream_idle_timeout
  stream_server_address stream_server_port systemd_cgroup tls_cert_file tls_key_file type username ConfigPath
  CriuPath NoPivotRoot TypeUrl`.split(/\s+/);

/** Returns the file without the values whose keys containerd does not have, and the paths of those keys. */
export function removeUnknownKeys(file: TomlTable): { known: TomlTable; unknown: string[] } {
  const realKeys = new Set([...listKeys(defaults), ...otherKeys].map((key) => key.toLowerCase()));
  const unknown: string[] = [];
  const filter = (table: TomlTable, path: readonly string[]): TomlTable =>
    Object.fromEntries(
      Object.entries(table).flatMap(([key, value]) => {
        if (isTomlTable(value)) return [[key, filter(value, [...path, key])]];
        if (realKeys.has(key.toLowerCase())) return [[key, value]];
        unknown.push([...path, key].join(' '));
        return [];
      }),
    );
  return { known: filter(file, []), unknown };
}

export const listContainerdNotices = (host: HostState, file: TomlTable): string[] =>
  listSettingNotices('containerd', {
    flags: parseArgvFlags(host.processes.containerd?.slice(1) ?? []),
    config: normalizeConfig(file),
    defaultConfig: normalizeConfig(defaults),
    env: unitEnvironmentOf(host, 'containerd'),
    address: host.facts.address,
  });
