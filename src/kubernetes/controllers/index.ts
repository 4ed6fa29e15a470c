// The controllers of kube-controller-manager. The HPA controller is exported separately because it needs its history,
// and the local-path provisioner because it is a separate program.
import type { Component } from '../client/index.ts';
import { attachDetach } from './attachdetach/index.ts';
import { bootstrapSigner, tokenCleaner } from './bootstrap/index.ts';
import { certificateApprover, certificateCleaner, certificateSigner } from './certificates/index.ts';
import { clusterRoleAggregation } from './clusterroleaggregation/index.ts';
import { cronJob } from './cronjob/index.ts';
import { daemonSet } from './daemonset/index.ts';
import { deployment } from './deployment/index.ts';
import { disruption } from './disruption/index.ts';
import { endpoints } from './endpoints/index.ts';
import { endpointSlice } from './endpointslice/index.ts';
import { endpointSliceMirroring } from './endpointslicemirroring/index.ts';
import { ephemeralVolume } from './ephemeral/index.ts';
import { garbageCollector } from './garbagecollector/index.ts';
import { job } from './job/index.ts';
import { namespace } from './namespace/index.ts';
import { nodeIpam } from './nodeipam/index.ts';
import { nodeLifecycle } from './nodelifecycle/index.ts';
import { persistentVolumeBinder } from './persistentvolume/index.ts';
import { podGarbageCollector } from './podgc/index.ts';
import { pvcProtection } from './pvcprotection/index.ts';
import { pvProtection } from './pvprotection/index.ts';
import { replicaSet } from './replicaset/index.ts';
import { replicationController } from './replicationcontroller/index.ts';
import { resourceQuota } from './resourcequota/index.ts';
import { rootCaPublisher } from './rootca/index.ts';
import { clusterTrustBundlePublisher } from './rootca/trustBundle.ts';
import { serviceAccount } from './serviceaccount/index.ts';
import { serviceAccountToken } from './serviceaccounttoken/index.ts';
import { serviceCidr } from './servicecidr/index.ts';
import { statefulSet } from './statefulset/index.ts';
import { storageVersionMigrator } from './storageversionmigrator/index.ts';
import { taintEviction } from './tainteviction/index.ts';
import { ttlAfterFinished } from './ttlafterfinished/index.ts';
import { validatingAdmissionPolicyStatus } from './validatingadmissionpolicy/index.ts';
import { volumeExpand } from './volumeexpand/index.ts';

export type { HpaHistoryByKey as AutoscalerMemory } from './horizontalpodautoscaler/history.ts';
export { horizontalPodAutoscaler } from './horizontalpodautoscaler/index.ts';
export { localPathProvisioner } from './localpath/index.ts';

export const controllers: readonly Component[] = [
  deployment,
  replicaSet,
  replicationController,
  garbageCollector,
  namespace,
  serviceAccount,
  rootCaPublisher,
  endpoints,
  endpointSlice,
  endpointSliceMirroring,
  nodeIpam,
  nodeLifecycle,
  taintEviction,
  podGarbageCollector,
  resourceQuota,
  persistentVolumeBinder,
  attachDetach,
  ephemeralVolume,
  volumeExpand,
  pvcProtection,
  pvProtection,
  job,
  ttlAfterFinished,
  cronJob,
  daemonSet,
  statefulSet,
  disruption,
  clusterRoleAggregation,
  validatingAdmissionPolicyStatus,
  certificateApprover,
  certificateCleaner,
  certificateSigner,
  serviceAccountToken,
  bootstrapSigner,
  tokenCleaner,
  clusterTrustBundlePublisher,
  storageVersionMigrator,
  serviceCidr,
];
