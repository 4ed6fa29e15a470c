// Validates that a PersistentVolume has exactly one valid volume source, and formats sources as Go structs for errors.

import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  required,
} from '../../../apimachinery/fieldErrors.ts';
import { validateDns1123Label, validateDns1123Subdomain } from '../../support/checks.ts';
import { capitalizeKeys, type GoStruct, toGoStruct } from '../../support/goStructs.ts';
import type { FieldValidator } from '../../validation/each.ts';
import { validateNoBacksteps } from '../../validation/paths.ts';
import {
  combineValidators,
  commonVolumeSources,
  createIscsiInitiatorValidator,
  createIscsiValidator,
  iscsiNameTooLongMessage,
  isIscsiNameTooLong,
  requireFields,
  requireSecretRefFields,
  type VolumeSourceValidator,
  validateCsiDriverName,
  validateFieldIfSet,
  withExtraValidators,
} from '../../validation/volumeSources.ts';

const iscsiText = 'must be valid format';

function secret(at: FieldPath, { name, namespace }: Json): FieldError[] {
  return [
    ...(name ? validateDns1123Subdomain(at.child('name'), name) : [required(at.child('name'))]),
    ...(namespace ? validateDns1123Label(at.child('namespace'), namespace) : [required(at.child('namespace'))]),
  ];
}

const csiSecrets = [
  'controllerPublishSecretRef',
  'controllerExpandSecretRef',
  'nodePublishSecretRef',
  'nodeExpandSecretRef',
];

const csi: FieldValidator = (at, source) => [
  ...validateCsiDriverName(at.child('driver'), source.driver),
  ...requireFields('volumeHandle')(at, source),
  ...csiSecrets.flatMap((field) => validateFieldIfSet(field, secret)(at, source)),
];

const local: FieldValidator = (at, source) =>
  source.path ? validateNoBacksteps(at.child('path'), source.path) : [required(at.child('path'))];

const endpointsNamespace: FieldValidator = (at, namespace) =>
  namespace === ''
    ? [invalidValue(at, namespace, 'if the endpointnamespace is set, it must be a valid namespace name')]
    : validateDns1123Label(at, namespace);

const common = commonVolumeSources;

/** The sources, in the order in which the API server checks them. */
const sources = (volume: string): readonly VolumeSourceValidator[] => [
  common.hostPath,
  common.gcePersistentDisk,
  common.awsElasticBlockStore,
  withExtraValidators(common.glusterfs, validateFieldIfSet('endpointsNamespace', endpointsNamespace)),
  common.flocker,
  common.nfs,
  common.rbd,
  common.quobyte,
  common.cephfs,
  {
    field: 'iscsi',
    check: combineValidators(
      createIscsiValidator(iscsiText, (at, source) =>
        isIscsiNameTooLong(volume, source)
          ? [invalidValue(at.child('targetportal'), source.targetPortal ?? '', iscsiNameTooLongMessage)]
          : [],
      ),
      requireSecretRefFields('name'),
      createIscsiInitiatorValidator(iscsiText),
    ),
  },
  withExtraValidators(common.cinder, requireSecretRefFields('name', 'namespace')),
  common.fc,
  common.flexVolume,
  withExtraValidators(
    common.azureFile,
    validateFieldIfSet('secretNamespace', (at, value) => (value === '' ? [required(at)] : [])),
  ),
  common.vsphereVolume,
  common.photonPersistentDisk,
  common.portworxVolume,
  common.azureDisk,
  common.scaleIO,
  { field: 'local', check: local },
  withExtraValidators(common.storageos, requireSecretRefFields('name', 'namespace')),
  { field: 'csi', check: csi },
];

/** Unlike other sources, a flexVolume is validated normally even if another source is also set. */
export function validateVolumeSource(at: FieldPath, spec: Json, volume: string): FieldError[] {
  const present = sources(volume).filter(({ field }) => spec[field]);
  if (present.length === 0) return [required(at, 'must specify a volume type')];
  return present.flatMap(({ field, check, called = field, calledAgain = field }, i) => {
    if (i > 0 && field !== 'flexVolume')
      return [forbiddenField(at.child(calledAgain), 'may not specify more than 1 volume type')];
    const pinned = field !== 'local' || spec.nodeAffinity;
    return [
      ...check(at.child(called), spec[field]),
      ...(pinned ? [] : [required(at.child('nodeAffinity'), 'Local volume requires node affinity')]),
    ];
  });
}

const goCsi: GoStruct = [
  ['Driver', 'driver', ''],
  ['VolumeHandle', 'volumeHandle', ''],
  ['ReadOnly', 'readOnly', false],
  ['FSType', 'fsType', ''],
  ['VolumeAttributes', 'volumeAttributes', null],
  ['ControllerPublishSecretRef', 'controllerPublishSecretRef', null, capitalizeKeys],
  ['NodeStageSecretRef', 'nodeStageSecretRef', null, capitalizeKeys],
  ['NodePublishSecretRef', 'nodePublishSecretRef', null, capitalizeKeys],
  ['ControllerExpandSecretRef', 'controllerExpandSecretRef', null, capitalizeKeys],
  ['NodeExpandSecretRef', 'nodeExpandSecretRef', null, capitalizeKeys],
];

const goSource: GoStruct = [
  ['GCEPersistentDisk', 'gcePersistentDisk', null, capitalizeKeys],
  ['AWSElasticBlockStore', 'awsElasticBlockStore', null, capitalizeKeys],
  [
    'HostPath',
    'hostPath',
    null,
    [
      ['Path', 'path', ''],
      ['Type', 'type', null],
    ],
  ],
  ['Glusterfs', 'glusterfs', null, capitalizeKeys],
  [
    'NFS',
    'nfs',
    null,
    [
      ['Server', 'server', ''],
      ['Path', 'path', ''],
      ['ReadOnly', 'readOnly', false],
    ],
  ],
  ['RBD', 'rbd', null, capitalizeKeys],
  ['Quobyte', 'quobyte', null, capitalizeKeys],
  ['ISCSI', 'iscsi', null, capitalizeKeys],
  ['FlexVolume', 'flexVolume', null, capitalizeKeys],
  ['Cinder', 'cinder', null, capitalizeKeys],
  ['CephFS', 'cephfs', null, capitalizeKeys],
  ['FC', 'fc', null, capitalizeKeys],
  ['Flocker', 'flocker', null, capitalizeKeys],
  ['AzureFile', 'azureFile', null, capitalizeKeys],
  ['VsphereVolume', 'vsphereVolume', null, capitalizeKeys],
  ['AzureDisk', 'azureDisk', null, capitalizeKeys],
  ['PhotonPersistentDisk', 'photonPersistentDisk', null, capitalizeKeys],
  ['PortworxVolume', 'portworxVolume', null, capitalizeKeys],
  ['ScaleIO', 'scaleIO', null, capitalizeKeys],
  [
    'Local',
    'local',
    null,
    [
      ['Path', 'path', ''],
      ['FSType', 'fsType', null],
    ],
  ],
  ['StorageOS', 'storageos', null, capitalizeKeys],
  ['CSI', 'csi', null, goCsi],
];

export const goVolumeSource = (spec: Json): Json => toGoStruct(spec, goSource);
