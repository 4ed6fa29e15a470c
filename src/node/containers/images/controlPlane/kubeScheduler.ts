// The kube-scheduler image.

import { CommandLine } from '#kubernetes/client/index.ts';
import { type FileReader, readRequired } from '#kubernetes/componentconfig/errors.ts';
import { loadKubeconfig } from '#kubernetes/componentconfig/kubeconfig.ts';
import { decodeSchedulerConfig } from '#kubernetes/componentconfig/scheduler.ts';
import { readSchedulerOptions, type SchedulerOptions } from '#kubernetes/scheduler/options.ts';
import type { DeclaredFlags } from '#lib/settings/index.ts';
import { additionalSchedulerName } from '#linux/host/index.ts';
import type { ContainerStartContext } from '../../program.ts';
import { listSecureAddresses } from './access.ts';
import { findClientConfigError, forbidAnonymous } from './delegatedAuth.ts';
import { createElectionLog, type ElectionLogProfile, hasYetToSync } from './electionLog.ts';
import { delegatedFiles, type FileCheck, fileFlag } from './files.ts';
import { commonFlagNames, delegatedAuthFlagNames, leaderElectionFlagNames, secureServingFlagNames } from './flags.ts';
import { controlPlaneImage } from './program.ts';

function loadConfig(path: string, read: FileReader): void {
  const kubeconfig = decodeSchedulerConfig(readRequired(read, path)).clientConnection?.kubeconfig;
  if (kubeconfig) loadKubeconfig(kubeconfig, read);
}

const kubeconfigFlag: FileCheck<'config' | 'kubeconfig'> = (flags, ...rest) =>
  flags.has('config') ? undefined : fileFlag('kubeconfig', loadKubeconfig)(flags, ...rest);

const optionsOf = ({ file }: ContainerStartContext, flags: DeclaredFlags<'kube-scheduler'>): SchedulerOptions =>
  readSchedulerOptions(new CommandLine(flags, file));

const kinds =
  'CSIStorageCapacity:storage.k8s.io Pod DeviceClass:resource.k8s.io Namespace StorageClass:storage.k8s.io CSIDriver:storage.k8s.io PersistentVolume Node CSINode:storage.k8s.io VolumeAttachment:storage.k8s.io StatefulSet:apps ResourceSlice:resource.k8s.io Service ReplicationController ReplicaSet:apps ResourceClaim:resource.k8s.io PersistentVolumeClaim PodDisruptionBudget:policy';

const shutdownLines = [
  'server.go:282 "[graceful-termination] secure server has stopped listening"',
  'server.go:284 "[graceful-termination] secure server is exiting"',
];

const logProfile: ElectionLogProfile = {
  name: 'kube-scheduler',
  startupLines: [
    [150, 'I', 'serving.go:411 Generated self-signed cert in-memory'],
    [560, 'E', 'options.go:205 The manifest file is empty, ignoring.'],
    [600, 'I', 'server.go:183 "Starting Kubernetes Scheduler" version="VERSION"'],
    [601, 'I', 'server.go:185 "Golang settings" GOGC="" GOMAXPROCS="" GOTRACEBACK=""'],
    [
      605,
      'I',
      'configmap_cafile_content.go:205 "Starting controller" name="client-ca::kube-system::extension-apiserver-authentication::client-ca-file"',
    ],
    [606, 'I', 'shared_informer.go:402 "Waiting for caches to sync"'],
    [610, 'I', 'tlsconfig.go:243 "Starting DynamicServingCertificateController"'],
    [611, 'I', 'secure_serving.go:214 Serving securely on 127.0.0.1:10259'],
  ],
  lost: [...shutdownLines.map((text) => ['I', text] as const), ['E', 'server.go:338 "Leaderelection lost"']],
  releasesLease: true,
  logsEvents: false,
  watches: kinds.split(' ').map((text) => {
    const [kind = '', group] = text.split(':');
    return group ? { kind, group } : { kind };
  }),
};

export const kubeScheduler = controlPlaneImage('kube-scheduler', { megabytes: 17.2 }, [6, 26], {
  flags: [
    commonFlagNames,
    secureServingFlagNames,
    delegatedAuthFlagNames,
    leaderElectionFlagNames,
    'config write-config-to pod-max-in-unschedulable-pods-duration',
  ]
    .join(' ')
    .split(' '),
  configKind: 'KubeSchedulerConfiguration',
  files: [fileFlag('config', loadConfig), kubeconfigFlag, ...delegatedFiles],
  findClientError: (flags, start) => findClientConfigError(start, optionsOf(start, flags).kubeconfig),
  listeners: (flags) => listSecureAddresses(flags, 10259),
  component: (start, flags) => (optionsOf(start, flags).isAdditional ? additionalSchedulerName : undefined),
  log: (start, flags) => createElectionLog(logProfile, start, optionsOf(start, flags).election?.lock),
  shutdownLog: [...shutdownLines, 'server.go:334 "Requested to terminate, exiting"'],
  // It is ready when it knows the cluster.
  respond: (start, request, at) =>
    request.path === '/readyz' && hasYetToSync(start, at)
      ? { status: 500, body: '[-]sched-handler-sync failed: reason withheld\nreadyz check failed\n' }
      : forbidAnonymous(request),
  startsIn: 700,
});
