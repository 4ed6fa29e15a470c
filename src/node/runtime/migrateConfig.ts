// Upgrades containerd's configuration to its current version, as the daemon does when it starts. A plugin always reads the
// table with its own name, and `version` only decides which older tables are migrated into it.
import { getTomlValue, isTomlTable, type TomlTable } from '#lib/formats/toml.ts';
import { withoutField } from '#lib/json.ts';
import defaults from './defaults.json' with { type: 'json' };

/** Before version 3, this plugin had all CRI settings. Version 1 called it `cri`. */
const serverPlugin = 'io.containerd.grpc.v1.cri';
const imagePlugin = 'io.containerd.cri.v1.images';
const runtimePlugin = 'io.containerd.cri.v1.runtime';

export const criPlugins: readonly string[] = [serverPlugin, imagePlugin, runtimePlugin];

export const versionOf = ({ version }: TomlTable): number => Number(version ?? 1);

function getTable(table: unknown, ...keys: string[]): TomlTable {
  const value = getTomlValue(table, ...keys);
  return isTomlTable(value) ? value : {};
}

/** Returns the settings that are in effect, with those of all CRI plugins in `plugins.cri`, as lib/settings names them. */
export function migrateConfig(file: TomlTable): TomlTable {
  const version = versionOf(file);
  const plugins = getTable(file, 'plugins');
  const server = getTable(plugins, version < 2 && 'cri' in plugins ? 'cri' : serverPlugin);
  const isMigrated = ([key]: [string, unknown]): boolean => version < 3 || key in defaults.plugins[serverPlugin];
  const old = Object.fromEntries(Object.entries(server).filter(isMigrated));

  // Only the old table has `sandbox_image`, and only the runtime plugin has runtime handlers.
  const images = withoutField(getTable(plugins, imagePlugin), 'sandbox_image');
  const runtime = withoutField(getTable(plugins, runtimePlugin), 'sandbox_image');
  const cri = {
    ...old,
    ...runtime,
    ...images,
    containerd: { ...getTable(old, 'containerd'), ...getTable(runtime, 'containerd') },
  };
  const others = Object.entries(plugins).filter(([name]) => name !== 'cri' && !criPlugins.includes(name));
  return { ...file, plugins: { ...Object.fromEntries(others), cri } };
}
