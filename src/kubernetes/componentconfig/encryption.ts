// Loads and validates an EncryptionConfiguration (upstream: apiserver/pkg/server/options/encryptionconfig).

import { fromBase64 } from '#lib/go/goBase64.ts';
import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue, required } from '../apimachinery/fieldErrors.ts';
import { decodeConfig } from './decode.ts';
import {
  ConfigFileError,
  type FileReader,
  parseWith,
  readRequired,
  throwIfInvalid,
  tryLoad,
  wrapError,
} from './errors.ts';

const keySizes: Readonly<Record<string, readonly number[]>> = {
  aescbc: [16, 24, 32],
  aesgcm: [16, 24, 32],
  secretbox: [32],
};

const atLeastOne = (at: FieldPath, subject: string = String(at)): FieldError =>
  required(at, `at least one ${subject} is required`);
const mandatory = (at: FieldPath, field: string, owner: string): FieldError =>
  required(at.child(field), `${field} is a mandatory field for a ${owner}`);

function validateKey({ name, secret }: Json, at: FieldPath, sizes: readonly number[]): FieldError[] {
  const errors = name ? [] : [mandatory(at, 'name', 'key')];
  if (!secret) return [...errors, mandatory(at, 'secret', 'key')];
  const invalid = (detail: string): FieldError[] => [...errors, invalidValue(at.child('secret'), 'REDACTED', detail)];
  const { value: bytes } = tryLoad(() => parseWith(fromBase64, secret));
  if (!bytes) return invalid('secrets must be base64 encoded');
  return sizes.includes(bytes.length)
    ? errors
    : invalid(`secret is not of the expected length, got ${bytes.length}, expected one of [${sizes.join(' ')}]`);
}

function validateProvider(provider: Json, at: FieldPath): FieldError[] {
  const [name, ...others] = Object.keys(provider);
  if (name === undefined)
    return [
      invalidValue(
        at,
        provider,
        'provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity',
      ),
    ];

  if (others.length > 0)
    return [
      invalidValue(
        at,
        provider,
        'more than one provider specified in a single element, should split into different list elements',
      ),
    ];

  if (name === 'kms')
    return ['name', 'endpoint']
      .filter((field) => !provider.kms[field])
      .map((field) => mandatory(at.child('kms'), field, field === 'name' ? 'provider' : 'kms'));

  const sizes = keySizes[name];
  if (!sizes) return [];

  const keys: Json[] = provider[name].keys ?? [];
  const keysPath = at.child(name, 'keys');
  return keys.length === 0
    ? [atLeastOne(keysPath, 'keys')]
    : keys.flatMap((key, i) => validateKey(key, keysPath.index(i), sizes));
}

function resourceNameProblem(name: string): string | undefined {
  if (/[A-Z]/.test(name)) return 'resource name should not contain capital letters';
  if (name === '*') return "use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources";
  if (name.endsWith('.events.k8s.io'))
    return "'*.events.k8s.io' objects are stored using the 'events' API group in etcd. Use 'events' instead in the config file";
  if (name.endsWith('.extensions')) return "'extensions' group has been removed and cannot be used for encryption";
  return name !== '*.*' && name.endsWith('.*')
    ? 'encrypting the same resource across groups is not supported'
    : undefined;
}

function validateResources(names: readonly string[], at: FieldPath): FieldError[] {
  if (names.length === 0) return [atLeastOne(at)];
  const groupOf = (name: string): string => name.replace(/^[^.]*\.?/, '');
  const masks = (wildcard: string, name: string): boolean =>
    wildcard !== name && (wildcard === '*.*' || wildcard === `*.${groupOf(name)}`);
  const errors: FieldError[] = [];
  if (new Set(names).size < names.length)
    errors.push(invalidValue(at, names, 'the same resource cannot be specified multiple times'));
  if (names.some((wildcard) => names.some((name) => masks(wildcard, name))))
    errors.push(
      invalidValue(
        at,
        names,
        "using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked",
      ),
    );

  for (const [i, name] of names.entries()) {
    const problem = resourceNameProblem(name);
    if (problem) errors.push(invalidValue(at.index(i), name, problem));
  }

  return errors;
}

function validate({ resources: rules = [] }: Json): FieldError[] {
  const root = FieldPath.root('resources');
  if (rules.length === 0) return [atLeastOne(root)];
  return rules.flatMap(({ resources = [], providers = [] }: Json, i: number) => {
    const at = root.index(i).child('providers');
    return [
      ...validateResources(resources, root.index(i).child('resources')),
      ...(providers.length === 0
        ? [atLeastOne(at)]
        : providers.flatMap((provider: Json, j: number) => validateProvider(provider, at.index(j)))),
    ];
  });
}

export function loadEncryptionConfig(path: string, read: FileReader): Json {
  const file = `encryption provider configuration file ${JSON.stringify(path)}`;
  return wrapError('error while parsing file', () => {
    const text = wrapError(`error while loading file: error reading ${file}`, () => readRequired(read, path));
    if (text === '') throw new ConfigFileError(`error while loading file: ${file} is empty`);
    const config = wrapError(`error decoding ${file}`, () => decodeConfig(text, 'EncryptionConfiguration'));
    throwIfInvalid(validate(config));
    return config;
  });
}

/** Returns the configuration in a text, or undefined if the API server would reject it. */
export const parseEncryptionConfig = (text: string): Json | undefined =>
  tryLoad(() => loadEncryptionConfig('', () => text)).value;
