// `replacements`: copies a value from one object into fields of others.
import { goQuote } from '#lib/go/goFormat.ts';
import { decode, list, yamlUnmarshalOptions } from '#lib/go/unmarshal.ts';
import { isObject, type Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { CommandError } from '../errors.ts';
import {
  type FieldOptions,
  type Replacement,
  type ReplacementField,
  replacement as replacementShape,
  type Selector,
  type TargetSelector,
} from './fields.ts';
import { loadFile } from './files.ts';
import { formatResourceId, type KustomizeResource, scalarText } from './resource.ts';
import { matchesResourceSelector } from './selectors.ts';

/**
 * Splits a path such as `spec.template.spec.containers.[name=a].env.*.value`. A name that contains a dot escapes it as
 * `\.` or is enclosed in brackets.
 */
function splitFieldPath(path: string): string[] {
  const parts: string[] = [];
  let part = '';
  let depth = 0;
  for (let i = 0; i < path.length; i++) {
    const char = path.charAt(i);
    if (char === '\\' && path[i + 1] === '.') part += path[++i];
    else if (char === '.' && depth === 0) {
      parts.push(part);
      part = '';
    } else {
      if (char === '[') depth++;
      if (char === ']') depth--;
      part += char;
    }
  }
  return [...parts, part];
}

const matcher = /^\[([^=]+)=(.*)\]$/;

interface FieldRef {
  holder: Json;
  key: string | number;
}

/** The empty list or map to create, depending on the next path segment. */
const emptyFor = (next: string | undefined): Json =>
  next !== undefined && (matcher.test(next) || next === '-') ? [] : {};

function itemsOf(list: Json[], part: string, create: boolean): (string | number)[] {
  if (part === '*') return list.map((_, i) => i);
  const [, field, value] = matcher.exec(part) ?? [];
  if (field !== undefined) {
    const found = list.flatMap((item, i) => (String(item?.[field]) === value ? [i] : []));
    if (found.length > 0 || !create) return found;
    list.push({ [field]: value });
    return [list.length - 1];
  }
  if (part === '-') return [list.length];
  return /^\d+$/.test(part) && (Number(part) < list.length || create) ? [Number(part)] : [];
}

function findFields(value: Json, parts: readonly string[], create: boolean): FieldRef[] {
  const [part = '', ...rest] = parts;
  const name = /^\[([^=]+)\]$/.exec(part)?.[1] ?? part;
  const listKeys = () => {
    if (Array.isArray(value)) return itemsOf(value, part, create);
    if (!isObject(value)) return [];
    if (part === '*') return Object.keys(value);
    return Object.hasOwn(value, name) || create ? [name] : [];
  };
  const keys = listKeys();
  if (rest.length === 0) return keys.map((key) => ({ holder: value, key }));
  return keys.flatMap((key) => {
    if (create && (value[key] === undefined || value[key] === null)) value[key] = emptyFor(rest[0]);
    return findFields(value[key], rest, create);
  });
}

const formatSelector = ({ group, version, kind, name, namespace }: Selector): string =>
  formatResourceId({
    group: group ?? '',
    version: version ?? '',
    kind: kind ?? '',
    name: name ?? '',
    namespace: namespace ?? '',
  });

function assertScalar(value: unknown): void {
  if (typeof value === 'object' && value !== null)
    throw new CommandError('delimiter option can only be used with scalar nodes');
}

function extractPart(value: Json, options: FieldOptions | undefined): Json {
  if (!options?.delimiter) return value;
  assertScalar(value);
  const parts = String(value).split(options.delimiter);
  const index = options.index ?? 0;
  if (index < 0 || index >= parts.length)
    throw new CommandError(`options.index ${index} is out of bounds for value ${value}`);
  return parts[index];
}

function sourceOf(resources: readonly KustomizeResource[], { source = {}, sourceValue }: Replacement): Json {
  if (sourceValue !== undefined) return sourceValue;
  const found = resources.filter((resource) => matchesResourceSelector(source, resource));
  if (found.length === 0)
    throw new CommandError(
      `nothing selected by ${formatSelector(source)}${source.fieldPath ? `:${source.fieldPath}` : ''}`,
    );

  if (found.length > 1) throw new CommandError(`multiple matches for selector ${formatSelector(source)}`);
  const { fieldPath = 'metadata.name' } = source;
  const [field] = findFields((found[0] as KustomizeResource).object, splitFieldPath(fieldPath), false);
  if (!field)
    throw new CommandError(`fieldPath \`${fieldPath}\` is missing for replacement source ${formatSelector(source)}`);

  return extractPart(field.holder[field.key], source.options);
}

/**
 * Applies the `delimiter` option: returns the old value with one part replaced, or the new value if there is no
 * delimiter.
 */
function insertPart(old: Json, value: Json, options: FieldOptions | undefined): Json {
  if (!options?.delimiter) return value;
  assertScalar(old);
  const parts = String(old ?? '').split(options.delimiter);
  const index = options.index ?? 0;
  if (index < 0) parts.unshift(scalarText(value));
  else if (index >= parts.length) parts.push(scalarText(value));
  else parts[index] = scalarText(value);
  return parts.join(options.delimiter);
}

const tagOf = (value: Json): string =>
  typeof value === 'boolean' ? '!!bool' : Number.isInteger(value) ? '!!int' : '!!float';

/** Converts a value to the type of the one it replaces. The replacement for a number or boolean must parse as one. */
function coerceToFieldType(old: Json, value: Json): Json {
  // A newly created field has no type yet, so the type is inferred from the value.
  if (old === undefined && typeof value === 'string' && /^-?\d+(\.\d+)?$|^(true|false)$/.test(value))
    return JSON.parse(value);
  if (typeof old === 'string' && typeof value !== 'string' && typeof value !== 'object') return String(value);
  if (typeof value !== 'string' || (typeof old !== 'number' && typeof old !== 'boolean')) return value;
  if (typeof old === 'number' && /^-?\d+(\.\d+)?$/.test(value)) return Number(value);
  if (typeof old === 'boolean' && (value === 'true' || value === 'false')) return value === 'true';
  throw new CommandError(`map[string]interface {}(nil): yaml: cannot decode !!str \`${value}\` as a ${tagOf(old)}`);
}

function applyTo(resource: KustomizeResource, target: TargetSelector, value: Json): void {
  const { fieldPaths = ['metadata.name'], options = {} } = target;
  for (const path of fieldPaths) {
    const fields = findFields(resource.object, splitFieldPath(path), options.create ?? false);
    if (fields.length === 0) throw new CommandError(`unable to find field ${goQuote(path)} in replacement target`);
    for (const { holder, key } of fields)
      holder[key] = coerceToFieldType(holder[key], insertPart(holder[key], value, options));
  }
}

function replace(resources: readonly KustomizeResource[], replacement: Replacement): void {
  if (!replacement.source && replacement.sourceValue === undefined)
    throw new CommandError('replacements must specify a source and at least one target');
  if (!replacement.targets?.length)
    throw new CommandError('replacements must specify a source and at least one target');
  const value = sourceOf(resources, replacement);
  for (const target of replacement.targets) {
    const { select } = target;
    if (!select) throw new CommandError('target must specify resources to select');
    const rejected = (resource: KustomizeResource): boolean =>
      (target.reject ?? []).some((selector) => matchesResourceSelector(selector, resource));
    for (const resource of resources)
      if (matchesResourceSelector(select, resource) && !rejected(resource)) applyTo(resource, target, value);
  }
}

export function applyReplacement(
  environment: KubectlEnvironment,
  directory: string,
  resources: readonly KustomizeResource[],
  entry: ReplacementField,
): void {
  const read: unknown = entry.path && parseYaml(loadFile(environment, directory, entry.path));
  const replacements = entry.path
    ? decode(Array.isArray(read) ? read : [read], list(replacementShape), yamlUnmarshalOptions())
    : [entry];
  for (const replacement of replacements) replace(resources, replacement);
}
