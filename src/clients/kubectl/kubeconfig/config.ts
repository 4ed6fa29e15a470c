// The in-memory model of a kubeconfig: named clusters, users and contexts, each with the file that it came from.
import { byCodePoint } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';

export interface KubeconfigEntry {
  /** The fields, named as in the file. */
  value: Record<string, Json>;
  /** The file that the entry came from. Undefined for a new entry. */
  origin?: string;
}

export type KubeconfigSection = 'clusters' | 'users' | 'contexts';

export interface KubeconfigModel {
  clusters: Map<string, KubeconfigEntry>;
  users: Map<string, KubeconfigEntry>;
  contexts: Map<string, KubeconfigEntry>;
  currentContext: string;
  preferences?: Json;
  extensions?: Json;
}

export type KubeconfigFieldKind = 'text' | 'bool' | 'data' | 'json';

/**
 * The fields of each section's entries and their types, in JSON output order. `data` fields are base64-encoded in the
 * file.
 */
export const kubeconfigFields: Readonly<Record<KubeconfigSection, Readonly<Record<string, KubeconfigFieldKind>>>> = {
  clusters: {
    server: 'text',
    'tls-server-name': 'text',
    'insecure-skip-tls-verify': 'bool',
    'certificate-authority': 'text',
    'certificate-authority-data': 'data',
    'proxy-url': 'text',
    'disable-compression': 'bool',
    extensions: 'json',
  },
  users: {
    'client-certificate': 'text',
    'client-certificate-data': 'data',
    'client-key': 'text',
    'client-key-data': 'data',
    token: 'text',
    tokenFile: 'text',
    as: 'text',
    'as-uid': 'text',
    'as-groups': 'json',
    'as-user-extra': 'json',
    username: 'text',
    password: 'text',
    'auth-provider': 'json',
    exec: 'json',
    extensions: 'json',
  },
  contexts: { cluster: 'text', user: 'text', namespace: 'text', extensions: 'json' },
};

/** The key that holds an entry within its list item, as in `- cluster: {...}`. */
export const sectionEntryKeys: Readonly<Record<KubeconfigSection, string>> = {
  clusters: 'cluster',
  users: 'user',
  contexts: 'context',
};

/** Fields that are written even when they are empty. */
const alwaysWrittenFields: Readonly<Record<KubeconfigSection, readonly string[]>> = {
  clusters: ['server'],
  users: [],
  contexts: ['cluster', 'user'],
};

/** Fields that hold file paths, which are relative to the directory of the kubeconfig. */
export const pathFields: Readonly<Record<KubeconfigSection, readonly string[]>> = {
  clusters: ['certificate-authority'],
  users: ['client-certificate', 'client-key', 'tokenFile'],
  contexts: [],
};

export const kubeconfigSections: readonly KubeconfigSection[] = ['clusters', 'users', 'contexts'];

export const emptyConfig = (): KubeconfigModel => ({
  clusters: new Map(),
  users: new Map(),
  contexts: new Map(),
  currentContext: '',
});

function cleanEntry(section: KubeconfigSection, raw: Json): Record<string, Json> {
  const value: Record<string, Json> = {};
  for (const field of Object.keys(kubeconfigFields[section]))
    if (raw?.[field] !== undefined && raw[field] !== null) value[field] = raw[field];
  return value;
}

/** Builds a config from a parsed kubeconfig file. */
export function decodeKubeconfig(raw: Json, origin: string): KubeconfigModel {
  const config = emptyConfig();
  for (const section of kubeconfigSections) {
    for (const item of raw?.[section] ?? []) {
      const name = String(item?.name ?? '');
      // The first entry with a given name wins.
      config[section].getOrInsertComputed(name, () => ({
        value: cleanEntry(section, item?.[sectionEntryKeys[section]]),
        origin,
      }));
    }
  }
  config.currentContext = raw?.['current-context'] ?? '';
  if (raw?.preferences && Object.keys(raw.preferences).length > 0) config.preferences = raw.preferences;
  if (raw?.extensions?.length > 0) config.extensions = raw.extensions;
  return config;
}

const isEmpty = (value: Json): boolean =>
  value === undefined ||
  value === null ||
  value === '' ||
  value === false ||
  (Array.isArray(value) && value.length === 0);

function entryToFile(section: KubeconfigSection, entry: KubeconfigEntry): Json {
  const out: Record<string, Json> = {};
  for (const field of Object.keys(kubeconfigFields[section])) {
    const value = entry.value[field];
    if (!isEmpty(value))
      out[field] =
        field === 'exec'
          ? execToFile(value)
          : field === 'auth-provider'
            ? { name: value.name, config: value.config ?? null }
            : value;
    else if (alwaysWrittenFields[section].includes(field)) out[field] = '';
  }
  return out;
}

/** Serializes an exec credential plugin, with its fields in JSON output order. */
const execToFile = (exec: Json): Json => ({
  command: exec.command ?? '',
  args: exec.args ?? null,
  env: exec.env ?? null,
  ...(exec.apiVersion === undefined ? {} : { apiVersion: exec.apiVersion }),
  ...(exec.installHint ? { installHint: exec.installHint } : {}),
  provideClusterInfo: exec.provideClusterInfo ?? false,
  ...(exec.interactiveMode ? { interactiveMode: exec.interactiveMode } : {}),
});

/** Converts a config to its file form, with each list sorted by name. */
export function encodeKubeconfig(config: KubeconfigModel): Json {
  const list = (section: KubeconfigSection): Json => {
    const entries = [...config[section]]
      .sort(([a], [b]) => byCodePoint(a, b))
      .map(([name, entry]) => ({ name, [sectionEntryKeys[section]]: entryToFile(section, entry) }));
    return entries.length > 0 ? entries : null;
  };
  return {
    kind: 'Config',
    apiVersion: 'v1',
    ...(config.preferences ? { preferences: config.preferences } : {}),
    clusters: list('clusters'),
    users: list('users'),
    contexts: list('contexts'),
    'current-context': config.currentContext,
    ...(config.extensions ? { extensions: config.extensions } : {}),
  };
}
