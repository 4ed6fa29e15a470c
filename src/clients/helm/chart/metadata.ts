// Types and validation for chart metadata (Chart.yaml), dependencies and the lock file (Chart.lock).
import { succeeds } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { goStringMap } from '#lib/go/goValues.ts';
import {
  anything,
  bool,
  decode,
  list,
  map,
  namedString,
  pointer,
  type Shape,
  string,
  struct,
  withDefaults,
} from '#lib/go/unmarshal.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { parseVersion } from '../semver.ts';

export interface ChartDependency {
  name: string;
  version?: string;
  repository: string;
  condition?: string;
  tags?: string[];
  enabled?: boolean;
  'import-values'?: Json[];
  alias?: string;
}

export interface ChartMetadata {
  name: string;
  version: string;
  apiVersion: string;
  home?: string;
  sources?: string[];
  description?: string;
  keywords?: string[];
  maintainers?: { name?: string; email?: string; url?: string }[];
  icon?: string;
  condition?: string;
  tags?: string;
  appVersion?: string;
  deprecated?: boolean;
  annotations?: Record<string, string>;
  kubeVersion?: string;
  dependencies?: ChartDependency[];
  type?: string;
}

export interface ChartLock {
  /** An RFC 3339 timestamp. */
  generated: string;
  digest: string;
  dependencies: ChartDependency[];
}

const dependency = struct('v2.Dependency', {
  name: string,
  version: string,
  repository: string,
  condition: string,
  tags: list(string),
  enabled: bool,
  'import-values': list(anything),
  alias: string,
});
const dependencyList = list(pointer(withDefaults(dependency, { name: '', repository: '' })));

export const metadataShape = struct('v2.Metadata', {
  name: string,
  home: string,
  sources: list(string),
  version: string,
  description: string,
  keywords: list(string),
  maintainers: list(pointer(struct('v2.Maintainer', { name: string, email: string, url: string }))),
  icon: string,
  apiVersion: string,
  condition: string,
  tags: string,
  appVersion: string,
  deprecated: bool,
  annotations: map(string),
  kubeVersion: string,
  dependencies: dependencyList,
  type: string,
});

export const lockShape = struct('v2.Lock', {
  generated: namedString('time.Time'),
  digest: string,
  dependencies: dependencyList,
});

const goNames: Readonly<Record<string, string>> = {
  apiVersion: 'APIVersion',
  url: 'URL',
  'import-values': 'ImportValues',
};
const goNameOf = (key: string): string => getOwn(goNames, key) ?? key.charAt(0).toUpperCase() + key.slice(1);

/** Converts a value for use in templates: fields get their Go names, and unset ones get zero values. */
function toTemplateValue(value: Json, shape: Shape<unknown>): Json {
  const { goType, fields, item } = shape;
  if (fields)
    return Object.fromEntries(
      Object.entries(fields).map(([key, field]) => [goNameOf(key), toTemplateValue(value?.[key], field.shape)]),
    );
  if (goType.startsWith('map[')) return goStringMap(value ?? {});
  if (item) return (value ?? []).map((each: Json) => toTemplateValue(each, item));
  return value ?? decode(null, shape, { errorPrefix: '' });
}

/** Returns the `.Chart` object for templates. */
export const toTemplateMetadata = (metadata: ChartMetadata): Record<string, Json> =>
  toTemplateValue(metadata, metadataShape);

/** Replaces whitespace with spaces and removes non-printable characters. */
function sanitizeStrings(value: Json): Json {
  if (typeof value === 'string') return value.replace(/\s/gu, ' ').replace(/[^ \p{L}\p{M}\p{N}\p{P}\p{S}]/gu, '');
  return Array.isArray(value) ? value.map(sanitizeStrings) : value;
}

const invalid = (message: string): Error => new Error(`validation: ${message}`);

function checkDependencies(dependencies: readonly (ChartDependency | undefined)[]): void {
  const names = new Set<string>();
  for (const each of dependencies) {
    if (!each) throw invalid('dependencies must not contain empty or null nodes');
    for (const key of ['name', 'version', 'repository', 'condition', 'tags'] as const)
      if (each[key] !== undefined) Object.assign(each, { [key]: sanitizeStrings(each[key]) });
    if (each.alias && !/^[a-zA-Z0-9_-]+$/.test(each.alias))
      throw invalid(`dependency ${goQuote(each.name)} has disallowed characters in the alias`);
    const name = each.alias || each.name;
    if (names.has(name)) throw invalid(`more than one dependency with name or alias ${goQuote(name)}`);
    names.add(name);
  }
}

/** Sanitizes the metadata's strings in place and throws if the metadata is invalid. */
export function checkMetadata(metadata: ChartMetadata): void {
  for (const key of [
    'name',
    'description',
    'home',
    'icon',
    'condition',
    'tags',
    'appVersion',
    'kubeVersion',
    'sources',
    'keywords',
  ] as const) {
    if (metadata[key] !== undefined) Object.assign(metadata, { [key]: sanitizeStrings(metadata[key]) });
  }

  const { name, version, type = '' } = metadata;
  if (!metadata.apiVersion) throw invalid('chart.metadata.apiVersion is required');
  if (!name) throw invalid('chart.metadata.name is required');
  if (name === '.' || name === '..') throw invalid(`chart.metadata.name ${goQuote(name)} is not allowed`);
  if (name.includes('/') || name.split('\\').includes('..'))
    throw invalid(`chart.metadata.name ${goQuote(name)} is invalid`);
  if (!version) throw invalid('chart.metadata.version is required');
  if (!succeeds(() => parseVersion(version))) throw invalid(`chart.metadata.version ${goQuote(version)} is invalid`);
  if (!['', 'application', 'library'].includes(type))
    throw invalid('chart.metadata.type must be application or library');
  if (metadata.maintainers?.some((each) => !each)) throw invalid('maintainers must not contain empty or null nodes');

  checkDependencies(metadata.dependencies ?? []);
}
