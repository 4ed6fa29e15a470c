// What v1.38 changes in the API, the feature gates and the command lines. Gates and flags are relative to the recorded
// release, so they include the changes of v1.37.
import type { ApiChanges, FeatureGateChanges, FlagChanges } from '../api.ts';
import { flags as previousFlags, featureGates as previousGates } from '../v1.37/changes.ts';
import descriptions from './api/descriptions.json' with { type: 'json' };
import discovery from './api/discovery.json' with { type: 'json' };
import types from './api/types.json' with { type: 'json' };
import gateDefaults from './featureGates.json' with { type: 'json' };

export const apiChanges: ApiChanges = {
  discovery,
  types,
  descriptions,
  tables: {},
  storageVersions: {},
  rbac: { rules: {}, subjects: {} },
};

export const featureGates: FeatureGateChanges = {
  enabled: [
    ...previousGates.enabled,
    'AtomicWriteVolumeUserFields',
    'ContainerStopSignals',
    'DRAOptionalNodeOperations',
    'EmptyDirVolumeMode',
    'GRPCContainerProbeTLS',
    'H2CContainerProbe',
    'InPlacePodVerticalScalingSchedulerPreemption',
    'StatefulSetRecreateStrategy',
  ],
  defaults: gateDefaults,
  locked: {
    ...previousGates.locked,
    AuthorizePodWebsocketUpgradeCreatePermission: true,
    DRADeviceBindingConditions: true,
    DRADeviceTaintRules: true,
    DRADeviceTaints: true,
    DRAPartitionableDevices: true,
    ExtendWebSocketsToKubelet: true,
    HPAGeneration: true,
    InPlacePodLevelResourcesVerticalScaling: true,
    PodCertificateRequest: true,
    PodLevelResources: true,
    PortForwardWebsockets: true,
    StrictIPCIDRValidation: true,
    TranslateStreamCloseWebsocketRequests: true,
    WatchList: true,
    WatchListClient: true,
  },
  removed: [
    ...previousGates.removed,
    'AggregatedDiscoveryRemoveBetaType',
    'AllowOverwriteTerminationGracePeriodSeconds',
    'CRDValidationRatcheting',
    'CustomResourceFieldSelectors',
    'DynamicResourceAllocation',
    'ExecProbeTimeout',
    'KubeletTracing',
    'MatchLabelKeysInPodAffinity',
    'NodeSwap',
    'PodGroupPreemptionPolicy',
    'PodSchedulingReadiness',
    'RecoverVolumeExpansionFailure',
    'RelaxedEnvironmentVariableValidation',
    'SeparateTaintEvictionController',
    'ServiceAccountTokenPodNodeInfo',
    'SupplementalGroupsPolicy',
    'SystemdWatchdog',
    'WinDSR',
    'WinOverlay',
    'WindowsHostNetwork',
  ],
};

export const flags: FlagChanges = {
  kubectl: {
    ...previousFlags.kubectl,
    proxy: [
      { name: 'reject-paths', default: "'^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach,^/api/.*/nodes/.*/proxy/run'" },
    ],
  },
  added: {
    'kube-apiserver': [
      'disable-pod-subresources',
      'enable-endpoint-load-metrics',
      'storage-compression-config',
      'watch-cache-max-events',
    ],
    'kube-controller-manager': [
      ...(previousFlags.added['kube-controller-manager'] ?? []),
      'cluster-domain',
      'concurrent-eviction-request-syncs',
      'concurrent-imperative-eviction-responder-syncs',
      'leader-elect-recovery-deadline',
      'service-serving-signer-cert',
      'service-serving-signer-key',
      'service-serving-trust-bundle',
    ],
  },
  removed: previousFlags.removed,
};
