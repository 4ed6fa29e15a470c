// Interprets containerd's config.toml. containerd reads the file at startup, so later edits take effect only after a
// restart.

import { getTomlValue, parseToml, TomlError, type TomlTable } from '#lib/formats/toml.ts';
import { getOwn } from '#lib/json.ts';
import type { DeclaredKey } from '#lib/settings/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  appendJournalEntry,
  type HostState,
  isActive,
  logUnitNotices,
  mainPid,
  readFile,
  unitEnvironmentOf,
} from '#linux/host/index.ts';
import { criPlugins, migrateConfig, versionOf } from './migrateConfig.ts';
import { listContainerdNotices, removeUnknownKeys } from './settingNotices.ts';

const path = '/etc/containerd/config.toml';

export const defaultRuntimeType = 'io.containerd.runc.v2';

interface ContainerdConfig {
  /** Whether the CRI service is enabled. */
  servesCri: boolean;
  /** The pause image for Pod sandboxes. */
  sandboxImage: string;
  /** OCI runtime types by RuntimeClass handler name. */
  runtimes: ReadonlyMap<string, string>;
  /** Whether systemd manages the cgroups of containers. */
  systemdCgroup: boolean;
}

type ConfigKey = DeclaredKey<'containerd'> | 'runc';

const getSetting = (table: unknown, ...keys: ConfigKey[]): unknown => getTomlValue(table, ...keys);
const text = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);
const disabledIn = (file: TomlTable): string[] =>
  Array.isArray(file.disabled_plugins) ? file.disabled_plugins.map(String) : [];

function interpretConfig(file: TomlTable): ContainerdConfig {
  const cri = getSetting(migrateConfig(file), 'plugins', 'cri');
  const runtimes = Object.entries(getSetting(cri, 'containerd', 'runtimes') ?? {});
  const sandboxImage = getSetting(cri, 'sandbox_image') ?? getSetting(cri, 'pinned_images', 'sandbox');
  return {
    servesCri: !disabledIn(file).some((name) => name === 'cri' || criPlugins.includes(name)),
    sandboxImage: text(sandboxImage) ?? 'registry.k8s.io/pause:3.10.2',
    systemdCgroup: getSetting(cri, 'containerd', 'runtimes', 'runc', 'options', 'SystemdCgroup') === true,
    runtimes: new Map([
      ['runc', defaultRuntimeType],
      ...runtimes.map(([name, settings]): [string, string] => [
        name,
        text(getSetting(settings, 'runtime_type')) ?? defaultRuntimeType,
      ]),
    ]),
  };
}

/** Parsed configurations by file contents, cached because they are read constantly and rarely change. */
const configCache = new Map<string, ContainerdConfig>();

/** Returns the configuration as of containerd's last start, or the file's if it has not started yet. */
export function getContainerdConfig(host: HostState): ContainerdConfig {
  const source = host.runtimeConfig ?? readFile(host, path) ?? '';
  let found = configCache.get(source);
  if (!found) {
    try {
      found = interpretConfig(parseToml(source));
    } catch (error) {
      if (!(error instanceof TomlError)) throw error;
      found = interpretConfig({});
    }
    configCache.set(source, found);
  }
  return found;
}

/** Whether the host's runtime is available to the kubelet and crictl. */
export const isCriAvailable = (host: HostState): boolean =>
  isActive(host, 'containerd') && getContainerdConfig(host).servesCri;

/** The gRPC error that a client gets when containerd's CRI service is disabled. */
export const formatUnknownServiceError = (api: 'runtime' | 'image' = 'runtime'): string =>
  `rpc error: code = Unimplemented desc = unknown service runtime.v1.${api === 'image' ? 'Image' : 'Runtime'}Service`;

/** The wording of containerd's parser for the library's messages. It reads any unknown value, such as `True`, as a number. */
const goTomlMessages: Readonly<Record<string, string>> = {
  'invalid value': 'incomplete number',
  'illegal character in key': 'expected character =',
};

/** Returns the fatal error that containerd logs for an invalid configuration, or undefined if it is valid. */
export function findConfigError(source: string): { error: string; position?: string } | undefined {
  try {
    const file = parseToml(source);
    // Version 1 uses short plugin names.
    const unnamed = versionOf(file) < 2 ? undefined : disabledIn(file).find((name) => !name.includes('.'));
    return unnamed === undefined
      ? undefined
      : {
          error: `failed to load TOML from ${path}: invalid disabled plugin URI ${JSON.stringify(unnamed)} expect io.containerd.x.vx`,
        };
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    const { row, column } = error;
    const message = `toml: ${getOwn(goTomlMessages, error.message) ?? error.message}`;
    return {
      error: `failed to unmarshal TOML at row ${row} column ${column}: ${message}`,
      position: `column=${column} error=${JSON.stringify(message)} file=${path} row=${row}`,
    };
  }
}

function loadProxySettings(host: HostState): void {
  const variables = unitEnvironmentOf(host, 'containerd');
  const read = (name: string): string => variables[name] || variables[name.toLowerCase()] || '';
  const url = read('HTTPS_PROXY');
  if (url)
    host.runtimeProxy = {
      url,
      exceptions: read('NO_PROXY')
        .split(/[\s,]+/)
        .filter(Boolean),
    };
  else delete host.runtimeProxy;
}

/** Loads the configuration when containerd starts. Returns the exit code if containerd cannot continue. */
export function startContainerd(host: HostState, at: Instant): { code: number } | undefined {
  const source = readFile(host, path) ?? '';
  const pid = mainPid(host, 'containerd');
  const logLine = (line: string): void =>
    appendJournalEntry(host, at, {
      unit: 'containerd',
      from: 'containerd',
      ...(pid === undefined ? {} : { pid }),
      text: line,
    });
  const fault = findConfigError(source);
  if (!fault) {
    host.runtimeConfig = source;
    loadProxySettings(host);
    const { known, unknown } = removeUnknownKeys(parseToml(source));
    for (const key of unknown)
      logLine(
        `time="${new Date(at).toISOString()}" level=warning msg="Ignoring unknown key in TOML" error="strict mode: fields in the document are missing in the target struct" key=${JSON.stringify(key)}`,
      );
    logUnitNotices(host, 'containerd', at, listContainerdNotices(host, known));
    return undefined;
  }

  if (fault.position)
    logLine(
      `time="${new Date(at).toISOString().replace('Z', '000000Z')}" level=error msg="Failure unmarshaling TOML" ${fault.position}`,
    );

  logLine(`containerd: ${fault.error}`);
  return { code: 1 };
}
