// Validates a Pod's volumes, each of which needs exactly one valid source.

import type { Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  required,
} from '../../../apimachinery/fieldErrors.ts';
import { isDNS1123Label, isDNS1123Subdomain } from '../../../apimachinery/names.ts';
import { parseQuantity } from '../../../apimachinery/quantity.ts';
import { validateOptionalOneOf, validateWithNameRule } from '../../support/checks.ts';
import { type FieldValidator, validateEach } from '../../validation/each.ts';
import { validateAnnotations, validateLabels } from '../../validation/labels.ts';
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
  withExtraValidators,
} from '../../validation/volumeSources.ts';
import { validateClaimSpec } from '../persistentvolumeclaim/validation.ts';
import {
  validateConfigMapVolume,
  validateDownwardVolume,
  validateProjectedVolume,
  validateSecretVolume,
} from './projected.ts';

const emptyDir: FieldValidator = (at, source) =>
  source.sizeLimit !== undefined && parseQuantity(source.sizeLimit).sign < 0
    ? [forbiddenField(at.child('sizeLimit'), 'SizeLimit field must be a valid resource quantity')]
    : [];

const iscsiText = 'must be valid format starting with iqn, eui, or naa';

const csi: FieldValidator = (at, source) => {
  const secret = source.nodePublishSecretRef;
  const errors = validateCsiDriverName(at.child('driver'), source.driver);
  if (!secret) return errors;
  return [
    ...errors,
    ...(secret.name
      ? validateWithNameRule(isDNS1123Subdomain, at.child('name'), secret.name)
      : [required(at.child('nodePublishSecretRef', 'name'))]),
  ];
};

/** Templates may omit the image reference. */
const image: FieldValidator = (at, source) =>
  validateOptionalOneOf(at.child('pullPolicy'), source.pullPolicy || undefined, ['Always', 'IfNotPresent', 'Never']);

const templateMetadata = [
  'name',
  'generateName',
  'namespace',
  'selfLink',
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'ownerReferences',
  'finalizers',
  'managedFields',
];

/** The metadata of a PVC template may contain only labels and annotations. */
function validateTemplateMetadata(at: FieldPath, metadata: Json): FieldError[] {
  return [
    ...validateAnnotations(at.child('annotations'), metadata?.annotations),
    ...validateLabels(at.child('labels'), metadata?.labels),
    ...templateMetadata
      .filter((field) => metadata?.[field])
      .map((field) => forbiddenField(at.child(field), 'cannot be set')),
  ];
}

const ephemeral: FieldValidator = (at, { volumeClaimTemplate: template }) => {
  const where = at.child('volumeClaimTemplate');
  return template
    ? [
        ...validateTemplateMetadata(where.child('metadata'), template.metadata),
        ...validateClaimSpec(where.child('spec'), template.spec),
      ]
    : [required(where)];
};

const common = commonVolumeSources;

/** All sources, in the order in which the API server checks them. */
const sources: readonly VolumeSourceValidator[] = [
  { field: 'emptyDir', check: emptyDir },
  common.hostPath,
  common.gitRepo,
  common.gcePersistentDisk,
  common.awsElasticBlockStore,
  { field: 'secret', check: validateSecretVolume },
  common.nfs,
  {
    field: 'iscsi',
    check: combineValidators(createIscsiValidator(iscsiText), createIscsiInitiatorValidator(iscsiText)),
  },
  common.glusterfs,
  common.flocker,
  { field: 'persistentVolumeClaim', check: requireFields('claimName') },
  common.rbd,
  withExtraValidators(common.cinder, requireSecretRefFields('name')),
  common.cephfs,
  common.quobyte,
  { field: 'downwardAPI', calledAgain: 'downwarAPI', check: validateDownwardVolume },
  common.fc,
  common.flexVolume,
  { field: 'configMap', check: validateConfigMapVolume },
  common.azureFile,
  common.vsphereVolume,
  common.photonPersistentDisk,
  common.portworxVolume,
  common.azureDisk,
  withExtraValidators(common.storageos, requireSecretRefFields('name')),
  { field: 'projected', check: validateProjectedVolume },
  common.scaleIO,
  { field: 'csi', check: csi },
  { field: 'ephemeral', check: ephemeral },
  { field: 'image', check: image },
];

/** The names of all volume source fields. */
export const volumeSources: readonly string[] = sources.map(({ field }) => field);

interface Owner {
  /** True for the volumes of a Pod, false for those of a template. */
  isPod?: boolean;
  podName?: string | undefined;
}

function validateSource(at: FieldPath, volume: Json, { isPod, podName }: Owner): FieldError[] {
  const present = sources.filter(({ field }) => volume[field]);
  if (present.length === 0) return [required(at, 'must specify a volume type')];
  const errors = present.flatMap(({ field, check, called = field, calledAgain = field }, i) => [
    ...(i > 0
      ? [forbiddenField(at.child(calledAgain), 'may not specify more than 1 volume type')]
      : check(at.child(called), volume[field])),
    ...(i === 0 && field === 'image' && isPod ? requireFields('reference')(at.child('image'), volume.image) : []),
    ...(field === 'iscsi' && isIscsiNameTooLong(volume.name ?? '', volume.iscsi)
      ? [invalidValue(at.child('name'), volume.name ?? '', iscsiNameTooLongMessage)]
      : []),
  ]);
  if (present[0]?.field === 'ephemeral' && podName && volume.name) {
    const claim = `${podName}-${volume.name}`;
    errors.push(
      ...isDNS1123Subdomain(claim).map((text) =>
        invalidValue(at.child('name'), volume.name, `PVC name ${JSON.stringify(claim)}: ${text}`),
      ),
    );
  }
  return errors;
}

/** Returns the errors and the valid volumes by name. Only valid volumes can be mounted. */
export function validateVolumes(
  at: FieldPath,
  volumes: Json[] | undefined,
  owner: Owner,
): { errors: FieldError[]; known: Map<string, Json> } {
  const { podName } = owner;
  const known = new Map<string, Json>();
  const ephemeralClaimNames = new Set(
    (volumes ?? []).filter((volume) => podName && volume.ephemeral).map((volume) => `${podName}-${volume.name}`),
  );
  const errors = validateEach(at, volumes, (item, volume) => {
    const wrong = validateSource(item, volume, owner);
    wrong.push(
      ...(volume.name
        ? validateWithNameRule(isDNS1123Label, item.child('name'), volume.name)
        : [required(item.child('name'))]),
    );
    if (known.has(volume.name)) wrong.push(duplicate(item.child('name'), volume.name));
    if (wrong.length === 0) known.set(volume.name, volume);
    const claim = volume.persistentVolumeClaim?.claimName;
    if (ephemeralClaimNames.has(claim))
      wrong.push(
        invalidValue(
          item.child('persistentVolumeClaim', 'claimName'),
          claim,
          'must not reference a PVC that gets created for an ephemeral volume',
        ),
      );
    return wrong;
  });
  return { errors, known };
}
