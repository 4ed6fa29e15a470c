// The type label and the fields that `kubectl describe` prints for each volume source.
import { goValue } from '#lib/go/goFormat.ts';
import { parseQuantity } from '../../apimachinery/quantity.ts';
import type {
  ConfigMapProjection,
  CSIPersistentVolumeSource,
  CSIVolumeSource,
  DownwardAPIVolumeSource,
  EmptyDirVolumeSource,
  ISCSIPersistentVolumeSource,
  ISCSIVolumeSource,
  PersistentVolumeSpec,
  ProjectedVolumeSource,
  SecretProjection,
  SecretReference,
  Volume,
} from '../types.ts';
import { writeClaimTemplate } from './claims.ts';
import type { DescribeWriter } from './describeWriter.ts';
import { formatSortedPairs, truncateToBytes } from './metadata.ts';

/** Either a field name with the value to print if it is unset, or a function that formats the source. */
export type VolumeSourceField<Source> =
  readonly [name: keyof Source, zero: string | number | boolean] | ((source: Source) => string);

export interface VolumeSourceFormat<Source> {
  type: string;
  fields?: readonly (readonly [label: string, field: VolumeSourceField<Source>])[];
  describeExtra?: (out: DescribeWriter, source: Source) => void;
}

/** The formats of the volume sources in `Holder`, by field name. */
type VolumeSourceFormats<Holder, Name extends keyof Holder = keyof Holder> = {
  readonly [N in Name]?: VolumeSourceFormat<NonNullable<Holder[N]>>;
};

type SecretField = (source: { secretRef?: SecretReference }) => string;

const text = <Name extends string>(name: Name): readonly [Name, string] => [name, ''];
const flag = <Name extends string>(name: Name): readonly [Name, boolean] => [name, false];
const fsType = ['FSType:', text('fsType')] as const;
const readOnly = ['ReadOnly:', flag('readOnly')] as const;
const list =
  <Name extends string>(name: Name) =>
  (source: Partial<Record<Name, string[]>>): string =>
    goValue(source[name] ?? []);

/**
 * Formats secretRef as Go prints the pointer. Pods reference Secrets in the same namespace; PersistentVolumes can
 * reference any namespace.
 */
const localSecret: SecretField = ({ secretRef }) =>
  secretRef ? `&LocalObjectReference{Name:${secretRef.name ?? ''},}` : 'nil';
const anySecret: SecretField = ({ secretRef }) =>
  secretRef ? `&SecretReference{Name:${secretRef.name ?? ''},Namespace:${secretRef.namespace ?? ''},}` : 'nil';

function emptyDirLimit({ sizeLimit }: EmptyDirVolumeSource): string {
  const limit = parseQuantity(sizeLimit ?? '0');
  return limit.sign > 0 ? limit.toString() : '<unset>';
}

function writeNamed(
  out: DescribeWriter,
  label: string,
  { name = '', optional }: SecretProjection | ConfigMapProjection,
): void {
  out.field(label, name, 2);
  out.field('Optional', optional === true, 2);
}

/** Writes the sources of a projected volume. Source types without a defined format are skipped. */
function writeProjections(out: DescribeWriter, { sources }: ProjectedVolumeSource): void {
  for (const { secret, downwardAPI, configMap, serviceAccountToken } of sources ?? []) {
    if (secret) writeNamed(out, 'SecretName', secret);
    else if (downwardAPI) out.field('DownwardAPI', true, 2);
    else if (configMap) writeNamed(out, 'ConfigMapName', configMap);
    else if (serviceAccountToken) out.field('TokenExpirationSeconds', serviceAccountToken.expirationSeconds, 2);
  }
}

function writeDownwardItems(out: DescribeWriter, { items = [] }: DownwardAPIVolumeSource): void {
  out.heading('Items', 2);
  for (const { path, fieldRef, resourceFieldRef } of items) {
    if (fieldRef) out.row(3, `${fieldRef.fieldPath} -> ${path}`);
    if (resourceFieldRef) out.row(3, `${resourceFieldRef.resource} -> ${path}`);
  }
}

const maxAttributeLength = 140;

function writeAttributes(out: DescribeWriter, { volumeAttributes }: CSIVolumeSource | CSIPersistentVolumeSource): void {
  const pairs = formatSortedPairs(volumeAttributes).map((pair) => truncateToBytes(pair, maxAttributeLength));
  if (pairs.length === 0) out.field('VolumeAttributes', '<none>', 2);
  // Lines after the first are indented twice because upstream writes them with two calls.
  pairs.forEach((pair, i) =>
    i === 0 ? out.row(2, 'VolumeAttributes:', `    ${pair}`) : out.row(4, '', `    ${pair}`),
  );
}

const iscsi = (secret: SecretField): VolumeSourceFormat<ISCSIVolumeSource | ISCSIPersistentVolumeSource> => ({
  type: "ISCSI (an ISCSI Disk resource that is attached to a kubelet's host machine and then exposed to the pod)",
  fields: [
    ['TargetPortal:', text('targetPortal')],
    ['IQN:', text('iqn')],
    ['Lun:', ['lun', 0]],
    ['ISCSIInterface', text('iscsiInterface')],
    fsType,
    readOnly,
    ['Portals:', list('portals')],
    ['DiscoveryCHAPAuth:', flag('chapAuthDiscovery')],
    ['SessionCHAPAuth:', flag('chapAuthSession')],
    ['SecretRef:', secret],
    ['InitiatorName:', ['initiatorName', '<none>']],
  ],
});

const scaleIO = { type: 'ScaleIO (a persistent volume backed by a block device in ScaleIO)' };
const scaleIOFields = [
  ['Gateway:', text('gateway')],
  ['System:', text('system')],
  ['Protection Domain:', text('protectionDomain')],
  ['Storage Pool:', text('storagePool')],
  ['Storage Mode:', text('storageMode')],
  ['VolumeName:', text('volumeName')],
] as const;
const glusterfs = { type: "Glusterfs (a Glusterfs mount on the host that shares a pod's lifetime)" };
const azureFile = { type: 'AzureFile (an Azure File Service mount on the host and bind mount to the pod)' };
const csi = { type: 'CSI (a Container Storage Interface (CSI) volume source)', describeExtra: writeAttributes };

type SharedSourceName = keyof Volume & keyof PersistentVolumeSpec;

/** Volume sources shared by Pods and PersistentVolumes. */
const sharedSources = (secret: SecretField): VolumeSourceFormats<Volume | PersistentVolumeSpec, SharedSourceName> => ({
  hostPath: {
    type: 'HostPath (bare host directory volume)',
    fields: [
      ['Path:', text('path')],
      ['HostPathType:', ['type', '<none>']],
    ],
  },
  gcePersistentDisk: {
    type: 'GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)',
    fields: [['PDName:', text('pdName')], fsType, ['Partition:', ['partition', 0]], readOnly],
  },
  awsElasticBlockStore: {
    type: 'AWSElasticBlockStore (a Persistent Disk resource in AWS)',
    fields: [['VolumeID:', text('volumeID')], fsType, ['Partition:', ['partition', 0]], readOnly],
  },
  nfs: {
    type: 'NFS (an NFS mount that lasts the lifetime of a pod)',
    fields: [['Server:', text('server')], ['Path:', text('path')], readOnly],
  },
  iscsi: iscsi(secret),
  rbd: {
    type: "RBD (a Rados Block Device mount on the host that shares a pod's lifetime)",
    fields: [
      ['CephMonitors:', list('monitors')],
      ['RBDImage:', text('image')],
      fsType,
      ['RBDPool:', text('pool')],
      ['RadosUser:', text('user')],
      ['Keyring:', text('keyring')],
      ['SecretRef:', secret],
      readOnly,
    ],
  },
  quobyte: {
    type: "Quobyte (a Quobyte mount on the host that shares a pod's lifetime)",
    fields: [['Registry:', text('registry')], ['Volume:', text('volume')], readOnly],
  },
  azureDisk: {
    type: 'AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)',
    fields: [
      ['DiskName:', text('diskName')],
      ['DiskURI:', text('diskURI')],
      ['Kind: ', text('kind')],
      fsType,
      ['CachingMode:', text('cachingMode')],
      readOnly,
    ],
  },
  vsphereVolume: {
    type: 'vSphereVolume (a Persistent Disk resource in vSphere)',
    fields: [['VolumePath:', text('volumePath')], fsType, ['StoragePolicyName:', text('storagePolicyName')]],
  },
  cinder: {
    type: 'Cinder (a Persistent Disk resource in OpenStack)',
    fields: [['VolumeID:', text('volumeID')], fsType, readOnly, ['SecretRef:', secret]],
  },
  photonPersistentDisk: {
    type: 'PhotonPersistentDisk (a Persistent Disk resource in photon platform)',
    fields: [['PdID:', text('pdID')], fsType],
  },
  portworxVolume: { type: 'PortworxVolume (a Portworx Volume resource)', fields: [['VolumeID:', text('volumeID')]] },
  cephfs: {
    type: "CephFS (a CephFS mount on the host that shares a pod's lifetime)",
    fields: [
      ['Monitors:', list('monitors')],
      ['Path:', text('path')],
      ['User:', text('user')],
      ['SecretFile:', text('secretFile')],
      ['SecretRef:', secret],
      readOnly,
    ],
  },
  storageos: {
    type: 'StorageOS (a StorageOS Persistent Disk resource)',
    fields: [['VolumeName:', text('volumeName')], ['VolumeNamespace:', text('volumeNamespace')], fsType, readOnly],
  },
  fc: {
    type: 'FC (a Fibre Channel disk)',
    fields: [
      ['TargetWWNs:', ({ targetWWNs }) => (targetWWNs ?? []).join(', ')],
      ['LUN:', ['lun', '<none>']],
      fsType,
      readOnly,
    ],
  },
  flexVolume: {
    type: 'FlexVolume (a generic volume resource that is provisioned/attached using an exec based plugin)',
    fields: [
      ['Driver:', text('driver')],
      fsType,
      ['SecretRef:', secret],
      readOnly,
      ['Options:', ({ options }) => goValue(options ?? {})],
    ],
  },
  flocker: {
    type: 'Flocker (a Flocker volume mounted by the Flocker agent)',
    fields: [
      ['DatasetName:', text('datasetName')],
      ['DatasetUUID:', text('datasetUUID')],
    ],
  },
});

export const podVolumeSourceFormats: VolumeSourceFormats<Volume> = {
  ...sharedSources(localSecret),
  emptyDir: {
    type: "EmptyDir (a temporary directory that shares a pod's lifetime)",
    fields: [
      ['Medium:', text('medium')],
      ['SizeLimit:', emptyDirLimit],
    ],
  },
  gitRepo: {
    type: 'GitRepo (a volume that is pulled from git when the pod is created)',
    fields: [
      ['Repository:', text('repository')],
      ['Revision:', text('revision')],
    ],
  },
  secret: {
    type: 'Secret (a volume populated by a Secret)',
    fields: [
      ['SecretName:', text('secretName')],
      ['Optional:', flag('optional')],
    ],
  },
  configMap: {
    type: 'ConfigMap (a volume populated by a ConfigMap)',
    fields: [
      ['Name:', text('name')],
      ['Optional:', flag('optional')],
    ],
  },
  persistentVolumeClaim: {
    type: 'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
    fields: [['ClaimName:', text('claimName')], readOnly],
  },
  ephemeral: {
    type: 'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
    describeExtra: (out, { volumeClaimTemplate }) => {
      if (volumeClaimTemplate) writeClaimTemplate(out.nested(2), volumeClaimTemplate);
    },
  },
  downwardAPI: {
    type: 'DownwardAPI (a volume populated by information about the pod)',
    describeExtra: writeDownwardItems,
  },
  projected: {
    type: 'Projected (a volume that contains injected data from multiple sources)',
    describeExtra: writeProjections,
  },
  image: {
    type: 'Image (a container image or OCI artifact)',
    fields: [
      ['Reference:', text('reference')],
      ['PullPolicy:', text('pullPolicy')],
    ],
  },
  glusterfs: { ...glusterfs, fields: [['EndpointsName:', text('endpoints')], ['Path:', text('path')], readOnly] },
  scaleIO: { ...scaleIO, fields: [...scaleIOFields, fsType, readOnly] },
  azureFile: {
    ...azureFile,
    fields: [['SecretName:', text('secretName')], ['ShareName:', text('shareName')], readOnly],
  },
  csi: { ...csi, fields: [['Driver:', text('driver')], fsType, readOnly] },
};

export const persistentVolumeSourceFormats: VolumeSourceFormats<PersistentVolumeSpec> = {
  ...sharedSources(anySecret),
  local: {
    type: 'LocalVolume (a persistent volume backed by local storage on a node)',
    fields: [['Path:', text('path')]],
  },
  glusterfs: {
    ...glusterfs,
    fields: [
      ['EndpointsName:', text('endpoints')],
      ['EndpointsNamespace:', ['endpointsNamespace', '<unset>']],
      ['Path:', text('path')],
      readOnly,
    ],
  },
  scaleIO: {
    ...scaleIO,
    fields: [
      ...scaleIOFields,
      ['SecretName:', (source) => source.secretRef?.name ?? ''],
      ['SecretNamespace:', (source) => source.secretRef?.namespace ?? ''],
      fsType,
      readOnly,
    ],
  },
  azureFile: {
    ...azureFile,
    fields: [
      ['SecretName:', text('secretName')],
      ['SecretNamespace:', text('secretNamespace')],
      ['ShareName:', text('shareName')],
      readOnly,
    ],
  },
  csi: { ...csi, fields: [['Driver:', text('driver')], fsType, ['VolumeHandle:', text('volumeHandle')], readOnly] },
};
