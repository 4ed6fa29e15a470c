// Locates and parses the kuberc file, which holds the user's kubectl preferences. Mirrors kubectl/pkg/kuberc.

import { errorCode, errorMessage, tryOr, withErrorPrefix } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { type Json, mapValues } from '#lib/json.ts';
import { parseYaml, splitYamlDocuments } from '#lib/yaml/yaml.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { clientReleaseOf } from '../environment.ts';
import { readYamlText } from '../textFiles.ts';

export interface KubercOption {
  name: string;
  default: string;
}

export interface KubercAlias {
  name: string;
  command: string;
  prependArgs: readonly string[];
  appendArgs: readonly string[];
  options: readonly KubercOption[];
}

export interface KubercPreferences {
  defaults: readonly { command: string; options: readonly KubercOption[] }[];
  aliases: readonly KubercAlias[];
}

const alphaApiVersion = 'kubectl.config.k8s.io/v1alpha1';

/** The versions that this kubectl reads. It writes the first. */
export const listKubercVersions = (environment: KubectlEnvironment): string[] => [
  ...(clientReleaseOf(environment).features.kubercHasV1 ? ['kubectl.config.k8s.io/v1'] : []),
  'kubectl.config.k8s.io/v1beta1',
  alphaApiVersion,
];

/** Returns the file's path and whether it was specified explicitly; undefined if KUBERC=off. */
export function kubercFile(
  { env, home }: KubectlEnvironment,
  flag: string,
): { path: string; explicit: boolean } | undefined {
  if (env.KUBERC === 'off') {
    if (flag) throw new Error('disabling kuberc via KUBERC=off and passing kuberc flag are mutually exclusive');
    return undefined;
  }
  const named = flag || env.KUBERC;
  return named ? { path: named, explicit: true } : { path: `${home}/.kube/kuberc`, explicit: false };
}

/** Returns the value of `--kuberc`, which is needed before the command is resolved. */
function findKubercFlag(argv: readonly string[]): string {
  for (const [i, word] of argv.entries()) {
    if (word === '--') return '';
    const path = word === '--kuberc' ? argv[i + 1] : /^--kuberc=(.*)$/.exec(word)?.[1];
    if (path) return path;
    if (word === '--kuberc' || path === '') throw new Error('kuberc file is not found');
  }
  return '';
}

const known = {
  preference: [
    'apiVersion',
    'kind',
    'defaults',
    'overrides',
    'aliases',
    'credentialPluginPolicy',
    'credentialPluginAllowlist',
  ],
  defaults: ['command', 'options', 'flags'],
  aliases: ['name', 'command', 'prependArgs', 'appendArgs', 'options', 'flags'],
};

function unknownFields(raw: Json): string[] {
  const unrecognized = (object: Json, names: readonly string[], path: string): string[] =>
    Object.keys(object ?? {})
      .filter((key) => !names.includes(key))
      .map((key) => `unknown field ${goQuote(`${path}${key}`)}`);
  const inList = (field: 'defaults' | 'aliases'): string[] =>
    (raw[field] ?? []).flatMap((entry: Json, i: number) => unrecognized(entry, known[field], `${field}[${i}].`));
  return [...unrecognized(raw, known.preference, ''), ...inList('defaults'), ...inList('aliases')];
}

const stringOrEmpty = (value: Json): string => value ?? '';
const toStrings = (list: Json): string[] => (list ?? []).map(stringOrEmpty);
/** v1alpha1 calls this field `flags`. */
const optionsOf = (entry: Json): KubercOption[] =>
  (entry.options ?? entry.flags ?? []).map((option: Json) => ({
    name: stringOrEmpty(option.name),
    default: stringOrEmpty(option.default),
  }));

function decode(raw: Json): KubercPreferences {
  return {
    defaults: (raw.defaults ?? raw.overrides ?? []).map((entry: Json) => ({
      command: stringOrEmpty(entry.command),
      options: optionsOf(entry),
    })),
    aliases: (raw.aliases ?? []).map((entry: Json) => ({
      name: stringOrEmpty(entry.name),
      command: stringOrEmpty(entry.command),
      prependArgs: toStrings(entry.prependArgs),
      appendArgs: toStrings(entry.appendArgs),
      options: optionsOf(entry),
    })),
  };
}

const isOptionalString = (value: Json): boolean => value === undefined || value === null || typeof value === 'string';
const isListOf = (value: Json, isRight: (entry: Json) => boolean): boolean =>
  value === undefined || value === null || (Array.isArray(value) && value.every(isRight));
const hasStringFields = (entry: Json, ...fields: readonly string[]): boolean =>
  entry !== null && typeof entry === 'object' && fields.every((field) => isOptionalString(entry[field]));

/** Whether the document is a Preference with correctly typed fields. For example, `default: true` is not a string. */
function isPreference(document: Json, versions: readonly string[]): boolean {
  if (document?.kind !== 'Preference' || !versions.includes(document.apiVersion)) return false;
  const hasOptions = (entry: Json): boolean =>
    isListOf(entry.options ?? entry.flags, (option) => hasStringFields(option, 'name', 'default'));
  const isDefault = (entry: Json): boolean => hasStringFields(entry, 'command') && hasOptions(entry);
  const isAlias = (entry: Json): boolean =>
    hasStringFields(entry, 'name', 'command') &&
    isListOf(entry.prependArgs, isOptionalString) &&
    isListOf(entry.appendArgs, isOptionalString) &&
    hasOptions(entry);
  return isListOf(document.defaults ?? document.overrides, isDefault) && isListOf(document.aliases, isAlias);
}

/** Returns the first Preference document; undefined for an empty file. */
function findPreferenceDocument(path: string, environment: KubectlEnvironment): Json | undefined {
  const text = readYamlText(environment, path);
  const documents = splitYamlDocuments(text).filter((document) => document.trim() !== '');
  const found = documents
    .map((document) => tryOr(() => parseYaml(document), undefined))
    .find((document) => isPreference(document, listKubercVersions(environment)));
  if (!found && documents.length > 0)
    throw new Error(`no valid preferences found in ${path}, use --v=5 to see details`);
  return found;
}

function validatePreferences({ aliases, defaults }: KubercPreferences): void {
  const seen = new Set<string>();
  const checkOptions = (options: readonly KubercOption[]): void => {
    const dashed = options.find(({ name }) => name.startsWith('-'));
    if (dashed) throw new Error(`flag name ${dashed.name} should be in long form without dashes`);
  };
  for (const { name, options } of aliases) {
    if (!/^[a-zA-Z]+$/.test(name)) throw new Error('invalid alias name, can only include alphabetical characters');
    checkOptions(options);
    if (seen.has(name)) throw new Error(`duplicate alias name ${name}`);
    seen.add(name);
  }
  for (const { options } of defaults) checkOptions(options);
}

/**
 * Loads the kuberc. A file that cannot be loaded is an error if it was specified explicitly, and at most a warning
 * otherwise.
 */
export function readPreferences(
  argv: readonly string[],
  environment: KubectlEnvironment,
): KubercPreferences | undefined {
  const file = kubercFile(environment, findKubercFlag(argv));
  if (!file) return undefined;

  let raw: Json | undefined;
  try {
    raw = findPreferenceDocument(file.path, environment);
  } catch (error) {
    if (file.explicit) throw new Error(`kuberc error kuberc: ${errorMessage(error)}`);
    if (errorCode(error) !== 'ENOENT')
      environment.stderr(`kuberc: no preferences loaded from ${file.path}: ${errorMessage(error)}`);
    return undefined;
  }

  if (!raw) return undefined;
  const unrecognized = unknownFields(raw);
  if (unrecognized.length > 0)
    environment.stderr(
      `kuberc: ignoring strict decoding error in ${file.path}: strict decoding error: ${unrecognized.join(', ')}`,
    );

  const preferences = decode(raw);
  validatePreferences(preferences);
  return preferences;
}

/** Converts all scalars to strings, since every preference value is a string however it is written. */
function stringifyScalars(value: Json): Json {
  if (Array.isArray(value)) return value.map(stringifyScalars);
  if (value === null || typeof value !== 'object') return value === null ? null : String(value);
  return mapValues(value, (each) => stringifyScalars(each));
}

/** Parses the file without validation, for the commands that view and modify it. */
export function parseRawPreferences(text: string): Json {
  return withErrorPrefix('error parsing kuberc file: ', () => stringifyScalars(parseYaml(text) ?? null));
}
