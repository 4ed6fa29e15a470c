// Interprets containerd's config.toml. containerd reads the file at startup, so later edits take effect only after a
// restart.

import { getTomlValue, parseToml, TomlError, type TomlTable } from '#lib/formats/toml.ts';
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
import { listContainerdNotices, removeUnknownKeys } from './settingNotices.ts';

const path = '/etc/containerd/config.toml';

export const defaultRuntimeType = 'io.containerd.runc.v2';
/** The CRI plugin. Older configuration versions keep all CRI settings under it. */
const cri = 'io.containerd.grpc.v1.cri';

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

type ConfigKey =
  DeclaredKey<'containerd'> | `io.containerd.${'grpc.v1.cri' | `cri.v1.${'images' | 'runtime'}`}` | 'runc';

const getSetting = (table: unknown, ...keys: ConfigKey[]): unknown => getTomlValue(table, ...keys);
const text = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);
const disabledIn = (file: TomlTable): string[] =>
  Array.isArray(file.disabled_plugins) ? file.disabled_plugins.map(String) : [];
/** Configuration version 1 uses short plugin names. */
const isFirstVersion = ({ version }: TomlTable): boolean => Number(version ?? 1) < 2;

function interpretConfig(file: TomlTable): ContainerdConfig {
  const isOld = Number(file.version ?? 1) < 3;
  const own = getSetting(file.plugins, isFirstVersion(file) ? 'cri' : cri);
  const [images, runtime] = isOld
    ? [own, own]
    : [
        getSetting(file.plugins, 'io.containerd.cri.v1.images', 'pinned_images'),
        getSetting(file.plugins, 'io.containerd.cri.v1.runtime'),
      ];
  const runtimes = Object.entries(getSetting(runtime, 'containerd', 'runtimes') ?? {});
  const disabled = disabledIn(file).map((name) => (name === 'cri' ? cri : name));
  return {
    servesCri: ![cri, 'io.containerd.cri.v1.images', 'io.containerd.cri.v1.runtime'].some((plugin) =>
      disabled.includes(plugin),
    ),
    sandboxImage: text(getSetting(images, isOld ? 'sandbox_image' : 'sandbox')) ?? 'registry.k8s.io/pause:3.10.2',
    systemdCgroup: getSetting(runtime, 'containerd', 'runtimes', 'runc', 'options', 'SystemdCgroup') === true,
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

/**
 * Returns the configuration as of containerd's last start. Hosts saved by older versions fall back to the current file.
 */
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

/** Returns the fatal error that containerd logs for an invalid configuration, or undefined if it is valid. */
export function findConfigError(source: string): { error: string; position?: string } | undefined {
  try {
    const file = parseToml(source);
    const unnamed = isFirstVersion(file) ? undefined : disabledIn(file).find((name) => !name.includes('.'));
    return unnamed === undefined
      ? undefined
      : {
          error: `failed to load TOML from ${path}: invalid disabled plugin URI ${JSON.stringify(unnamed)} expect io.containerd.x.vx`,
        };
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    const { row, column } = error;
    const message = `toml: ${error.message}`;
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
