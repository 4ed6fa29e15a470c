// Named differences in kubectl, the API server and the other components. See features.ts.

export interface KubectlFeatures {
  /** `describe` prints `successThreshold=` and `failureThreshold=` instead of `#success=` and `#failure=`. */
  readonly describesProbeThresholdsByName: boolean;
  /** `describe statefulset` prints the Service name, the Pod management policy and the PVC retention policy. */
  readonly describesStatefulSetPolicies: boolean;
  /** `run` validates in a new order and without usage hints, and prints the Pod before the Service. */
  readonly runWithoutGenerators: boolean;
  /** `exec` rejects more than one argument before `--`. */
  readonly execRejectsExtraArguments: boolean;
  /** `get` rejects --label-columns together with custom columns. */
  readonly rejectsLabelColumnsWithCustomColumns: boolean;
  /** The error for an unknown resource type names the group. */
  readonly namesGroupOfUnknownResource: boolean;
  /** `top pod` applies --field-selector to the Pods instead of sending it to the Metrics API. */
  readonly topSelectsPodsByField: boolean;
  /** `cluster-info dump` creates files that only their owner can read. */
  readonly dumpsPrivateFiles: boolean;
  /** `label` and `annotate` reject --list together with changes, and `label` reports a missing label on standard error. */
  readonly labelListRejectsChanges: boolean;
  /** `create ingress` and `create service` reject a rule, an annotation, a backend or a port that they would misread. */
  readonly createValidatesWholeValues: boolean;
  /** `create pdb` and `set selector` turn `!=` into `NotIn`. */
  readonly convertsNotEqualsSelectors: boolean;
  /** `explain` prints nothing but the error for a field that does not exist. */
  readonly explainOmitsHeaderOnError: boolean;
  /** The kuberc has the version `v1`, which `kuberc set` writes. */
  readonly kubercHasV1: boolean;
}

export interface ApiServerFeatures {
  /** A HorizontalPodAutoscaler has a generation, which its status and conditions report as observed. */
  readonly hpaGeneration: boolean;
  /** A HorizontalPodAutoscaler with an Object or External metric may have `minReplicas: 0`. */
  readonly hpaScaleToZero: boolean;
  /** The wide table of Nodes has the architecture after the kernel version. */
  readonly nodeTableHasArchitecture: boolean;
  /** The table of CustomResourceDefinitions has their scope and versions. */
  readonly detailedCrdTable: boolean;
  /** A list of StorageClasses marks only the one that new PVCs get as `(default)`. */
  readonly marksEffectiveDefaultStorageClass: boolean;
  /** The error for an update of a StatefulSet names each immutable field. */
  readonly namesImmutableStatefulSetFields: boolean;
  /** A custom resource below a minimum of its schema is `Too few` or `Too short` instead of an invalid value. */
  readonly crdReportsTooFew: boolean;
}

export interface ComponentFeatures {
  /** The controller manager sets the `Unused` condition of bound PVCs. */
  readonly pvcUnusedCondition: boolean;
  /** The controller manager publishes the API server's CA as a ClusterTrustBundle. */
  readonly clusterTrustBundlePublisher: boolean;
  /** The controller manager carries out StorageVersionMigrations. */
  readonly storageVersionMigrator: boolean;
  /** The controller manager reconciles a new or changed HorizontalPodAutoscaler at once. */
  readonly hpaSyncsChangesAtOnce: boolean;
  /** If several HorizontalPodAutoscalers select the same Pods, the message names two of them as examples. */
  readonly hpaNamesTwoRivals: boolean;
  /** A StatefulSet with the OnDelete strategy also advances `status.currentRevision`. */
  readonly onDeleteCompletesUpdate: boolean;
  /** The scheduler reports the node and the number of victims that preemption found. */
  readonly reportsPreemptionPlacement: boolean;
  /** The scheduler no longer adds `no new claims to deallocate` to the reason that a Pod is unschedulable. */
  readonly omitsDeallocationNote: boolean;
  /** kube-proxy logs a warning if no mode is set, and the removal schedule of the ipvs mode. */
  readonly warnsAboutProxyMode: boolean;
  /** The kubelet allows the sysctls `tcp_slow_start_after_idle` and `tcp_notsent_lowat`. */
  readonly safeTcpTuningSysctls: boolean;
  /** The kubelet explains why PodReadyToStartContainers is False. */
  readonly explainsSandboxCondition: boolean;
  /** The kubelet reports missing pull Secrets only after a pull has failed. */
  readonly reportsPullSecretsOnFailure: boolean;
  /** The kubelet reports the ephemeral-storage capacity in bytes instead of Ki. */
  readonly decimalStorageCapacity: boolean;
}
