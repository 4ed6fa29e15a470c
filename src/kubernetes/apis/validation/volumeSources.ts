// Validators for the volume sources of Pods and PersistentVolumes.

import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  type FieldPath,
  invalidValue,
  notSupported,
  required,
  tooLong,
} from '../../apimachinery/fieldErrors.ts';
import { inclusiveRangeError } from '../../apimachinery/names.ts';
import { validateDns1123Label, validateDns1123Subdomain, validateOptionalOneOf } from '../support/checks.ts';
import type { FieldValidator } from './each.ts';
import { sortedEntries } from './labels.ts';
import { validateDescendingPath, validateNoBacksteps } from './paths.ts';

/** Returns a validator that requires the given fields to be non-empty. */
export const requireFields =
  (...fields: string[]): FieldValidator =>
  (at, source) =>
    fields
      .filter((field) => source[field] === undefined || source[field] === '' || source[field]?.length === 0)
      .map((field) => required(at.child(field)));

export const combineValidators =
  (...checks: FieldValidator[]): FieldValidator =>
  (at, source) =>
    checks.flatMap((check) => check(at, source));

/** Returns a validator that checks a field only if it is set. */
export const validateFieldIfSet =
  (field: string, check: FieldValidator): FieldValidator =>
  (at, source) =>
    source[field] === undefined ? [] : check(at.child(field), source[field]);

const partition: FieldValidator = (at, value) =>
  value < 0 || value > 255 ? [invalidValue(at, value, inclusiveRangeError(1, 255))] : [];

const lun: FieldValidator = (at, value) =>
  value < 0 || value > 255 ? [invalidValue(at, value, inclusiveRangeError(0, 255))] : [];

const hostPathTypes = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
];

const hostPath: FieldValidator = (at, source) =>
  source.path
    ? [
        ...validateNoBacksteps(at.child('path'), source.path),
        ...validateOptionalOneOf(at.child('type'), source.type, hostPathTypes),
      ]
    : [required(at.child('path'))];

const nfs: FieldValidator = (at, source) => [
  ...requireFields('server', 'path')(at, source),
  ...(source.path?.startsWith('/')
    ? []
    : [invalidValue(at.child('path'), source.path ?? '', 'must be an absolute path')]),
];

const iscsiNames: Record<string, RegExp> = {
  iqn: /iqn\.\d{4}-\d{2}\.([A-Za-z0-9.-]+)(:[^,;*&$|\s]+)$/,
  eui: /^eui.[A-Za-z0-9]{16}$/,
  naa: /^naa.[A-Za-z0-9]{32}$/,
};

const iscsiName =
  (unknownForm: string): FieldValidator =>
  (at, name) => {
    const pattern = iscsiNames[name.slice(0, 3)];
    if (!pattern) return [invalidValue(at, name, unknownForm)];
    return pattern.test(name) ? [] : [invalidValue(at, name, 'must be valid format')];
  };

/**
 * Builds the iSCSI validator. `unknownForm` is the error for a name that does not start with iqn, eui or naa;
 * `afterPortal` is an extra check that runs after the targetPortal check.
 */
export const createIscsiValidator =
  (unknownForm: string, afterServiceRule: FieldValidator = () => []): FieldValidator =>
  (at, source) => [
    ...requireFields('targetPortal')(at, source),
    ...afterServiceRule(at, source),
    ...(source.iqn ? iscsiName(unknownForm)(at.child('iqn'), source.iqn) : [required(at.child('iqn'))]),
    ...validateFieldIfSet('lun', lun)(at, source),
    ...((source.chapAuthDiscovery || source.chapAuthSession) && !source.secretRef
      ? [required(at.child('secretRef'))]
      : []),
  ];

export const createIscsiInitiatorValidator =
  (unknownForm: string): FieldValidator =>
  (at, source) =>
    source.initiatorName === undefined ? [] : iscsiName(unknownForm)(at.child('initiatorname'), source.initiatorName);

export const isIscsiNameTooLong = (volume: string, source: Json): boolean =>
  source.initiatorName !== undefined && `${volume}:${source.targetPortal ?? ''}`.length > 64;
export const iscsiNameTooLongMessage =
  'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.';

const fc: FieldValidator = (at, source) => {
  const wwns = source.targetWWNs ?? [];
  const wwids = source.wwids ?? [];
  const errors: FieldError[] = [];
  if (wwns.length === 0 && wwids.length === 0)
    errors.push(required(at.child('targetWWNs'), 'must specify either targetWWNs or wwids, but not both'));
  if (wwns.length > 0 && wwids.length > 0)
    errors.push(invalidValue(at.child('targetWWNs'), wwns, 'targetWWNs and wwids can not be specified simultaneously'));
  if (wwns.length > 0)
    errors.push(
      ...(source.lun === undefined
        ? [required(at.child('lun'), 'lun is required if targetWWNs is specified')]
        : lun(at.child('lun'), source.lun)),
    );
  return errors;
};

const flocker: FieldValidator = (at, source) => {
  const errors: FieldError[] = [];
  if (!source.datasetName && !source.datasetUUID)
    errors.push(required(at, 'one of datasetName and datasetUUID is required'));
  if (source.datasetName && source.datasetUUID)
    errors.push(invalidValue(at, 'resource', 'datasetName and datasetUUID can not be specified simultaneously'));
  if (source.datasetName?.includes('/'))
    errors.push(invalidValue(at.child('datasetName'), source.datasetName, "must not contain '/'"));
  return errors;
};

const registryText = 'must be a host:port pair or multiple pairs separated by commas';

function registry(at: FieldPath, source: Json): FieldError[] {
  if (!source.registry) return [required(at.child('registry'), registryText)];
  if ((source.tenant ?? '').length >= 65)
    return [required(at.child('tenant'), 'must be a UUID and may not exceed a length of 64 characters')];
  const pairs: string[] = source.registry.split(',');
  return pairs
    .filter((pair) => !/^([^:[\]]*|\[[^\]]*\]):[^:]*$/.test(pair))
    .map(() => invalidValue(at.child('registry'), source.registry, registryText));
}

const reserved = (key: string): boolean =>
  /\.(kubernetes|k8s)\.io$/.test(`.${(key.split('/')[0] ?? '').toLowerCase()}`);

const flexVolume: FieldValidator = (at, source) => [
  ...requireFields('driver')(at, source),
  ...sortedEntries(source.options)
    .filter(([key]) => reserved(key))
    .map(([key]) =>
      invalidValue(at.child('options').key(key), key, 'kubernetes.io and k8s.io namespaces are reserved'),
    ),
];

const diskUris = {
  managed: '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}',
  blob: 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd',
};

const azureDisk: FieldValidator = (at, source) => {
  const uri: string = source.diskURI ?? '';
  const errors = [
    ...requireFields('diskName', 'diskURI')(at, source),
    ...validateOptionalOneOf(at.child('cachingMode'), source.cachingMode, ['None', 'ReadOnly', 'ReadWrite']),
    ...validateOptionalOneOf(at.child('kind'), source.kind, ['Dedicated', 'Managed', 'Shared']),
  ];
  const managed = source.kind === 'Managed';
  if (managed && !uri.startsWith('/subscriptions/'))
    errors.push(notSupported(at.child('diskURI'), uri, [diskUris.managed]));
  if (!managed && source.kind !== undefined && !uri.startsWith('https://'))
    errors.push(notSupported(at.child('diskURI'), uri, [diskUris.blob]));
  return errors;
};

/** Requires the given fields of secretRef (name, or name and namespace) if secretRef is set. */
export const requireSecretRefFields = (...fields: string[]): FieldValidator =>
  validateFieldIfSet('secretRef', requireFields(...fields));

const storageOs: FieldValidator = (at, source) => [
  ...(source.volumeName
    ? validateDns1123Label(at.child('volumeName'), source.volumeName)
    : [required(at.child('volumeName'))]),
  ...(source.volumeNamespace ? validateDns1123Label(at.child('volumeNamespace'), source.volumeNamespace) : []),
];

/** Validates a CSI driver name. Also used for CSIDriver, CSINode and related kinds. */
export function validateCsiDriverName(at: FieldPath, name: string | undefined): FieldError[] {
  if (!name) return [required(at)];
  return [
    ...(name.length > 63 ? [tooLong(at, 63)] : []),
    ...validateDns1123Subdomain(at, name.toLowerCase()).map((error) => ({ ...error, value: name })),
  ];
}

export interface VolumeSourceValidator {
  field: string;
  check: FieldValidator;
  /**
   * Upstream uses different names for a few sources in error paths: `called` for errors in the source's fields,
   * `calledAgain` when more than one source is set.
   */
  called?: string;
  calledAgain?: string;
}

/** Volume sources shared by Pods and PersistentVolumes. */
export const commonVolumeSources = {
  hostPath: { field: 'hostPath', check: hostPath },
  gitRepo: {
    field: 'gitRepo',
    check: combineValidators(requireFields('repository'), (at, source) =>
      validateDescendingPath(at.child('directory'), source.directory ?? ''),
    ),
  },
  gcePersistentDisk: {
    field: 'gcePersistentDisk',
    called: 'persistentDisk',
    check: combineValidators(requireFields('pdName'), validateFieldIfSet('partition', partition)),
  },
  awsElasticBlockStore: {
    field: 'awsElasticBlockStore',
    check: combineValidators(requireFields('volumeID'), validateFieldIfSet('partition', partition)),
  },
  nfs: { field: 'nfs', check: nfs },
  flocker: { field: 'flocker', check: flocker },
  rbd: { field: 'rbd', check: requireFields('monitors', 'image') },
  cephfs: { field: 'cephfs', calledAgain: 'cephFS', check: requireFields('monitors') },
  quobyte: { field: 'quobyte', check: combineValidators(registry, requireFields('volume')) },
  fc: { field: 'fc', check: fc },
  flexVolume: { field: 'flexVolume', check: flexVolume },
  vsphereVolume: { field: 'vsphereVolume', check: requireFields('volumePath') },
  photonPersistentDisk: { field: 'photonPersistentDisk', check: requireFields('pdID') },
  portworxVolume: { field: 'portworxVolume', check: requireFields('volumeID') },
  azureDisk: { field: 'azureDisk', check: azureDisk },
  scaleIO: { field: 'scaleIO', check: requireFields('gateway', 'system', 'volumeName') },
  azureFile: { field: 'azureFile', check: requireFields('secretName', 'shareName') },
  glusterfs: { field: 'glusterfs', check: requireFields('endpoints', 'path') },
  storageos: { field: 'storageos', check: storageOs },
  cinder: { field: 'cinder', check: requireFields('volumeID') },
} as const satisfies Record<string, VolumeSourceValidator>;

/** Returns a copy of the source with additional validators. */
export const withExtraValidators = (
  source: VolumeSourceValidator,
  ...checks: FieldValidator[]
): VolumeSourceValidator => ({
  ...source,
  check: combineValidators(source.check, ...checks),
});
