// Validates secret, configMap, downwardAPI and projected volumes.

import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
} from '../../../apimachinery/fieldErrors.ts';
import { validateQualifiedName } from '../../support/checks.ts';
import { validateEach } from '../../validation/each.ts';
import { sortedEntries, validateLabelSelector } from '../../validation/labels.ts';
import { validateNonReservedPath } from '../../validation/paths.ts';
import { validateSignerName, validateTrustBundleName } from '../../validation/signers.ts';
import { validateFieldRef, validateResourceFieldRef, volumeFieldPaths } from './env.ts';

const fileModeText = 'must be a number between 0 and 0777 (octal), both inclusive';

const fileMode = (at: FieldPath, mode: Json): FieldError[] =>
  mode === undefined || (mode >= 0 && mode <= 0o777) ? [] : [invalidValue(at, mode, fileModeText)];

function validateItem(at: FieldPath, item: Json): FieldError[] {
  return [
    ...(item.key ? [] : [required(at.child('key'))]),
    ...(item.path ? [] : [required(at.child('path'))]),
    ...validateNonReservedPath(at.child('path'), item.path ?? ''),
    ...fileMode(at.child('mode'), item.mode),
  ];
}

const createKeyedVolumeValidator =
  (nameField: string) =>
  (at: FieldPath, source: Json): FieldError[] => [
    ...(source[nameField] ? [] : [required(at.child(nameField))]),
    ...fileMode(at.child('defaultMode'), source.defaultMode),
    ...validateEach(at.child('items'), source.items, validateItem),
  ];

export const validateSecretVolume = createKeyedVolumeValidator('secretName');
export const validateConfigMapVolume = createKeyedVolumeValidator('name');

function validateDownwardFile(at: FieldPath, file: Json): FieldError[] {
  const errors = file.path ? [] : [required(at.child('path'))];
  errors.push(...validateNonReservedPath(at.child('path'), file.path ?? ''));
  if (file.fieldRef) {
    errors.push(...validateFieldRef(at.child('fieldRef'), file.fieldRef, volumeFieldPaths));
    if (file.resourceFieldRef)
      errors.push(invalidValue(at, 'resource', 'fieldRef and resourceFieldRef can not be specified simultaneously'));
  } else if (file.resourceFieldRef)
    errors.push(...validateResourceFieldRef(at.child('resourceFieldRef'), file.resourceFieldRef, true));
  else errors.push(required(at, 'one of fieldRef and resourceFieldRef is required'));
  return [...errors, ...fileMode(at.child('mode'), file.mode)];
}

/** Upstream's field path names the volume source and omits the item index. */
export function validateDownwardVolume(at: FieldPath, source: Json): FieldError[] {
  return [
    ...fileMode(at.child('defaultMode'), source.defaultMode),
    ...(source.items ?? []).flatMap((file: Json) => validateDownwardFile(at, file)),
  ];
}

/** The paths already used in a projected volume. */
type UsedPaths = Set<string>;

function reservePath(at: FieldPath, usedPaths: UsedPaths, path: string | undefined, displayed = path): FieldError[] {
  if (!path) return [];
  if (usedPaths.has(path)) return [invalidValue(at, displayed, 'conflicting duplicate paths')];
  usedPaths.add(path);
  return [];
}

function validateToken(at: FieldPath, volume: FieldPath, token: Json): FieldError[] {
  const seconds = token.expirationSeconds;
  const invalid = (detail: string): FieldError[] => [invalidValue(at.child('expirationSeconds'), seconds, detail)];
  return [
    ...(seconds < 600 ? invalid('may not specify a duration less than 10 minutes') : []),
    ...(seconds > 2 ** 32 ? invalid('may not specify a duration larger than 2^32 seconds') : []),
    ...(token.path ? validateNonReservedPath(volume.child('path'), token.path) : [required(volume.child('path'))]),
  ];
}

function validateTrustBundle(at: FieldPath, bundle: Json): FieldError[] {
  const errors: FieldError[] = [];
  const { name, signerName } = bundle;
  if (name !== undefined && signerName !== undefined)
    errors.push(invalidValue(at, bundle, 'only one of name and signerName may be used'));
  else if (name !== undefined) {
    if (name === '') errors.push(required(at.child('name'), 'must be a valid object name'));
    errors.push(
      ...validateTrustBundleName(name).map((text) =>
        invalidValue(at.child('name'), name, `not a valid clustertrustbundlename: ${text}`),
      ),
    );
    if (bundle.labelSelector)
      errors.push(
        invalidValue(
          at.child('labelSelector'),
          bundle.labelSelector,
          'labelSelector must be unset if name is specified',
        ),
      );
  } else if (signerName !== undefined) {
    if (signerName === '') errors.push(required(at.child('signerName'), 'must be a valid signer name'));
    errors.push(
      ...validateSignerName(at.child('signerName'), signerName),
      ...validateLabelSelector(at.child('labelSelector'), bundle.labelSelector),
    );
  } else errors.push(required(at, 'either name or signerName must be specified'));
  if (!bundle.path) errors.push(required(at.child('path')));
  return [...errors, ...validateNonReservedPath(at.child('path'), bundle.path ?? '')];
}

const dayInSeconds = 24 * 60 * 60;

function domainPrefixedKey(at: FieldPath, key: string): FieldError[] {
  const errors = key ? validateQualifiedName(at, key) : [required(at)];
  return errors.length > 0 || key.includes('/')
    ? errors
    : [invalidValue(at, key, 'must be a domain-prefixed key (such as "acme.io/foo")')];
}

const keyTypes = ['RSA3072', 'RSA4096', 'ECDSAP256', 'ECDSAP384', 'ECDSAP521', 'ED25519'];
const certificatePaths = ['credentialBundlePath', 'keyPath', 'certificateChainPath'];

function validatePodCertificate(
  at: FieldPath,
  volume: FieldPath,
  certificate: Json,
  usedPaths: UsedPaths,
): FieldError[] {
  const { signerName = '', userAnnotations, keyType, maxExpirationSeconds } = certificate;
  const longest = signerName.startsWith('kubernetes.io/') ? dayInSeconds : dayInSeconds * 91;
  const errors = validateSignerName(at.child('signerName'), signerName);
  errors.push(
    ...sortedEntries<string>(userAnnotations).flatMap(([key]) =>
      domainPrefixedKey(at.child('userAnnotations'), key.toLowerCase()),
    ),
  );

  if (!keyTypes.includes(keyType)) errors.push(notSupported(at.child('keyType'), keyType ?? '', keyTypes));
  if (maxExpirationSeconds > longest)
    errors.push(
      invalidValue(
        at.child('maxExpirationSeconds'),
        maxExpirationSeconds,
        `if provided, maxExpirationSeconds must be <= ${longest}`,
      ),
    );

  if (maxExpirationSeconds < 3600)
    errors.push(
      invalidValue(
        at.child('maxExpirationSeconds'),
        maxExpirationSeconds,
        'if provided, maxExpirationSeconds must be >= 3600',
      ),
    );

  const present = certificatePaths.filter((field) => certificate[field]);
  for (const field of present)
    errors.push(
      ...validateNonReservedPath(at.child(field), certificate[field]),
      ...reservePath(volume, usedPaths, certificate[field]),
    );

  if (present.length === 0)
    errors.push(required(at, 'specify at least one of credentialBundlePath, keyPath, and certificateChainPath'));
  return errors;
}

function validateNamedSource(at: FieldPath, volume: FieldPath, source: Json, usedPaths: UsedPaths): FieldError[] {
  return [
    ...(source.name ? [] : [required(at.child('name'))]),
    ...validateEach(at.child('items'), source.items, (item, file) => [
      ...validateItem(item, file),
      ...reservePath(volume, usedPaths, file.path, source.name),
    ]),
  ];
}

type SourceCheck = (at: FieldPath, volume: FieldPath, source: Json, usedPaths: UsedPaths) => FieldError[];

const projections: readonly [field: string, check: SourceCheck][] = [
  ['secret', validateNamedSource],
  ['configMap', validateNamedSource],
  [
    'downwardAPI',
    (at, volume, source, usedPaths) =>
      (source.items ?? []).flatMap((file: Json) => [
        ...validateDownwardFile(at, file),
        ...reservePath(volume, usedPaths, file.path),
      ]),
  ],
  ['serviceAccountToken', validateToken],
  [
    'clusterTrustBundle',
    (at, volume, source, usedPaths) => [
      ...validateTrustBundle(at, source),
      ...reservePath(volume, usedPaths, source.path),
    ],
  ],
  ['podCertificate', validatePodCertificate],
];

export function validateProjectedVolume(at: FieldPath, volume: Json): FieldError[] {
  const usedPaths: UsedPaths = new Set();
  const sources = validateEach(at.child('sources'), volume.sources, (item, source) => {
    const present = projections.filter(([field]) => source[field]);
    const errors = present.flatMap(([field, check]) => check(item.child(field), at, source[field], usedPaths));
    if (present.length > 1) errors.push(forbiddenField(item, 'may not specify more than 1 volume type per source'));
    return errors;
  });
  return [...fileMode(at.child('defaultMode'), volume.defaultMode), ...sources];
}
