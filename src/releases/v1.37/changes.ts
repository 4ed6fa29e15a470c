// What v1.37 changes in the API, the feature gates and the command lines.
import type { ApiChanges, FeatureGateChanges, FlagChanges } from '../api.ts';
import descriptions from './api/descriptions.json' with { type: 'json' };
import discovery from './api/discovery.json' with { type: 'json' };
import rbac from './api/rbac.json' with { type: 'json' };
import tables from './api/tables.json' with { type: 'json' };
import types from './api/types.json' with { type: 'json' };
import gateDefaults from './featureGates.json' with { type: 'json' };

export const apiChanges: ApiChanges = {
  discovery,
  types,
  descriptions,
  tables,
  storageVersions: {
    'mutatingadmissionpolicies.admissionregistration.k8s.io': 'v1',
    'mutatingadmissionpolicybindings.admissionregistration.k8s.io': 'v1',
  },
  rbac,
};

export const featureGates: FeatureGateChanges = {
  enabled: ['ClusterTrustBundleProjection', 'MaxUnavailableStatefulSet', 'PodCertificateRequest', 'VolumeLimitScaling'],
  defaults: gateDefaults,
  locked: {
    DeclarativeValidationTakeover: false,
    DisableCPUQuotaWithExclusiveCPUs: true,
    DRAExtendedResource: true,
    DRAPrioritizedList: true,
    DRAResourceClaimDeviceStatus: true,
    HostnameOverride: true,
    HPAConfigurableTolerance: true,
    InPlacePodVerticalScalingInitContainers: true,
    NodeDeclaredFeatures: true,
    PLEGOnDemandRelist: true,
    PodReadyToStartContainersCondition: true,
    RelaxedServiceNameValidation: true,
    WatchCacheInitializationPostStartHook: true,
  },
  removed: [
    'AnonymousAuthConfigurableEndpoints',
    'AnyVolumeDataSource',
    'APIServerTracing',
    'AuthorizeNodeWithSelectors',
    'AuthorizeWithSelectors',
    'BtreeWatchCache',
    'ConsistentListFromCache',
    'GangScheduling',
    'JobBackoffLimitPerIndex',
    'JobPodReplacementPolicy',
    'JobSuccessPolicy',
    'LogarithmicScaleDown',
    'OrderedNamespaceDeletion',
    'PodLifecycleSleepAction',
    'PodLifecycleSleepActionAllowZero',
    'PreventStaticPodAPIReferences',
    'RelaxedDNSSearchValidation',
    'ResilientWatchCacheInitialization',
    'RetryGenerateName',
    'SchedulerQueueingHints',
    'SidecarContainers',
    'StreamingCollectionEncodingToJSON',
    'StreamingCollectionEncodingToProtobuf',
    'StructuredAuthenticationConfiguration',
    'WorkloadAwarePreemption',
  ],
};

export const flags: FlagChanges = {
  kubectl: {
    '': [{ name: 'proxy-url', default: "''" }],
    annotate: [{ name: 'recursive', short: 'R', default: 'true' }],
    explain: [{ name: 'max-depth', default: '0' }],
    run: [
      {
        name: 'filename',
        short: 'f',
        default: '[]',
        deprecated: 'it is ignored by kubectl run and will be removed in a future release',
      },
    ],
  },
  added: { 'kube-controller-manager': ['concurrent-disruption-syncs'] },
  removed: {
    'kube-controller-manager': ['concurrent-service-syncs'],
    // The flags of the embedded cAdvisor.
    kubelet: [
      'application-metrics-count-limit',
      'boot-id-file',
      'container-hints',
      'containerd',
      'containerd-namespace',
      'enable-load-reader',
      'event-storage-age-limit',
      'event-storage-event-limit',
      'global-housekeeping-interval',
      'log-cadvisor-usage',
      'machine-id-file',
      'storage-driver-buffer-duration',
      'storage-driver-db',
      'storage-driver-host',
      'storage-driver-password',
      'storage-driver-secure',
      'storage-driver-table',
      'storage-driver-user',
    ],
  },
};
