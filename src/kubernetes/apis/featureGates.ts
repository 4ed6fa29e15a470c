// Feature gates that are disabled by default in some release, and the fields they guard. The API server silently drops
// such a field unless the existing object already uses it. Mirrors dropDisabledFields in the upstream strategies.

import type { Json } from '#lib/json.ts';
import { getAtPath } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import { podSpecPath } from './podSpecs.ts';

interface GatedField {
  gate: string;
  /** The resource that has the field. If omitted, the field is in the Pod spec of any resource. */
  resource?: string;
  /** A dotted path in which `|` separates alternatives, and a list stands for each of its items. */
  field: string;
  /** Also drop the parent object if removing the field leaves it empty. */
  emptied?: true;
}

const containers = 'containers|initContainers|ephemeralContainers';
const probes = `${containers}.livenessProbe|readinessProbe|startupProbe`;
const fileVolumes = 'configMap|secret|downwardAPI';
const derivedAttributes = 'devices.requests.exactly|firstAvailable.derivedAttributes';
const resourceSlices = 'resourceslices.resource.k8s.io';

const gatedFields: readonly GatedField[] = [
  { gate: 'AtomicWriteVolumeUserFields', field: `volumes.${fileVolumes}|projected.defaultUser` },
  { gate: 'AtomicWriteVolumeUserFields', field: `volumes.${fileVolumes}.items.user` },
  { gate: 'AtomicWriteVolumeUserFields', field: `volumes.projected.sources.${fileVolumes}.items.user` },
  {
    gate: 'AtomicWriteVolumeUserFields',
    field: 'volumes.projected.sources.serviceAccountToken|clusterTrustBundle|podCertificate.user',
  },
  { gate: 'CgroupNamespacesSupport', field: `${containers}.hostCgroupNamespace` },
  { gate: 'CgroupOptions', field: `${containers}.securityContext.cgroupOptions` },
  { gate: 'ClusterTrustBundleProjection', field: 'volumes.projected.sources.clusterTrustBundle' },
  { gate: 'ContainerStopSignals', field: `${containers}.lifecycle.stopSignal`, emptied: true },
  { gate: 'EmptyDirVolumeMode', field: 'volumes.emptyDir.mode' },
  { gate: 'EvictionRequestAPI', field: 'evictionResponders' },
  { gate: 'GenericWorkload', field: 'schedulingGroup' },
  { gate: 'GRPCContainerProbeTLS', field: `${probes}.grpc.mode` },
  { gate: 'H2CContainerProbe', field: `${probes}.httpGet.protocol` },
  { gate: 'H2CContainerProbe', field: `${containers}.lifecycle.postStart|preStop.httpGet.protocol` },
  { gate: 'NetworkIsolatedPods', field: 'podNetwork' },
  { gate: 'PodCertificateRequest', field: 'volumes.projected.sources.podCertificate' },
  { gate: 'SecurityProfileOCI', field: 'securityContext.seccompProfile.oci' },
  { gate: 'SecurityProfileOCI', field: `${containers}.securityContext.seccompProfile.oci` },
  { gate: 'VolumeBindMountOptions', field: `${containers}.volumeMounts.bindMountOptions` },
  { gate: 'CSIVolumeHealth', resource: 'csinodes.storage.k8s.io', field: 'status.storageHealth' },
  { gate: 'CSIControllerGetNodeInfo', resource: 'csinodes.storage.k8s.io', field: 'spec.driverRegistrations' },
  { gate: 'DRADerivedAttributes', resource: 'resourceclaims.resource.k8s.io', field: `spec.${derivedAttributes}` },
  {
    gate: 'DRADerivedAttributes',
    resource: 'resourceclaimtemplates.resource.k8s.io',
    field: `spec.spec.${derivedAttributes}`,
  },
  {
    gate: 'DRADeviceCompatibilityGroups',
    resource: resourceSlices,
    field: 'spec.devices.consumesCounters.compatibilityGroups',
  },
  {
    gate: 'DRAExtendedResourceCapacity',
    resource: 'deviceclasses.resource.k8s.io',
    field: 'spec.extendedResourceRequest',
  },
  {
    gate: 'DRANodeAllocatableResources',
    resource: resourceSlices,
    field: 'spec.devices.nodeAllocatableResourceMappings|nodeAllocatableResources',
  },
  { gate: 'DRAOptionalNodeOperations', resource: resourceSlices, field: 'spec.skipNodeOperations' },
  { gate: 'DRAPartitionableDevicesType', resource: resourceSlices, field: 'spec.partitionTypeAttribute' },
  { gate: 'InPlacePodVerticalScalingSchedulerPreemption', resource: 'nodes', field: 'spec.podPreemptionPolicy' },
  {
    gate: 'MaxUnavailableStatefulSet',
    resource: 'statefulsets.apps',
    field: 'spec.updateStrategy.rollingUpdate.maxUnavailable',
  },
  { gate: 'PodFailurePolicyName', resource: 'jobs.batch', field: 'spec.podFailurePolicy.rules.name' },
  {
    gate: 'PodFailurePolicyName',
    resource: 'cronjobs.batch',
    field: 'spec.jobTemplate.spec.podFailurePolicy.rules.name',
  },
  { gate: 'VolumeLimitScaling', resource: 'csidrivers.storage.k8s.io', field: 'spec.preventPodSchedulingIfMissing' },
  { gate: 'WorkloadWithDeployment', resource: 'deployments.apps', field: 'spec.scheduling' },
  { gate: 'WorkloadWithJob', resource: 'jobs.batch', field: 'spec.scheduling' },
  { gate: 'WorkloadWithJob', resource: 'cronjobs.batch', field: 'spec.jobTemplate.spec.scheduling' },
];

/** The alternative names at each level of a path. */
type PathSteps = readonly (readonly string[])[];

let parsedFields: readonly (GatedField & { steps: PathSteps })[] | undefined;

/** Runs on every write, so it allocates nothing. */
function hasField(value: Json, steps: PathSteps, level = 0): boolean {
  if (value === undefined || value === null) return false;
  if (level === steps.length) return true;
  if (Array.isArray(value)) {
    for (const item of value) if (hasField(item, steps, level)) return true;
  } else for (const name of steps[level] ?? []) if (hasField(value[name], steps, level + 1)) return true;
  return false;
}

function dropField(value: Json, [names = [], ...rest]: PathSteps, emptied: boolean): void {
  for (const owner of [value].flat()) {
    for (const name of names.filter((each) => hasField(owner?.[each], rest))) {
      if (rest.length > 0) dropField(owner[name], rest, emptied);
      const isEmptied = emptied && rest.length === 1 && Object.keys(owner[name]).length === 0;
      if (rest.length === 0 || isEmptied) delete owner[name];
    }
  }
}

interface GateSettings {
  /** The values of --feature-gates. */
  readonly featureGates: Readonly<Record<string, boolean>>;
  readonly release: Release;
}

/** Drops the fields of disabled feature gates, in place. */
export function dropDisabledFields(resource: string, object: Json, old: Json, settings: GateSettings): void {
  const isEnabled = (gate: string): boolean =>
    settings.featureGates[gate] ?? settings.release.featureGates.enabled.includes(gate);
  const pods = podSpecPath(resource);
  const [podSpec, oldPodSpec] = pods ? [getAtPath(object, pods), getAtPath(old, pods)] : [];
  parsedFields ??= gatedFields.map((each) => ({
    ...each,
    steps: each.field.split('.').map((step) => step.split('|')),
  }));
  for (const each of parsedFields) {
    if (each.resource && each.resource !== resource) continue;
    const root = each.resource ? object : podSpec;
    if (hasField(root, each.steps) && !isEnabled(each.gate) && !hasField(each.resource ? old : oldPodSpec, each.steps))
      dropField(root, each.steps, each.emptied ?? false);
  }
  // A cross-namespace dataSourceRef is dropped entirely.
  const claims = resource === 'persistentvolumeclaims' && !isEnabled('CrossNamespaceVolumeDataSource');
  if (claims && object.spec?.dataSourceRef?.namespace && !old?.spec?.dataSourceRef) delete object.spec.dataSourceRef;
}
