// The kube-controller-manager image.

import { isController } from '#kubernetes/client/controllerNames.ts';
import { CommandLine } from '#kubernetes/client/index.ts';
import { parseLeaderElectionFlags } from '#kubernetes/client/leaderElection.ts';
import { readRequired, wrapError } from '#kubernetes/componentconfig/errors.ts';
import { loadKubeconfig } from '#kubernetes/componentconfig/kubeconfig.ts';
import { checkCertificates, loadPrivateKey } from '#kubernetes/componentconfig/pem.ts';
import { parseIpPrefix } from '#lib/formats/ip.ts';
import type { DeclaredFlags } from '#lib/settings/index.ts';
import { listSecureAddresses } from './access.ts';
import { findClientConfigError, forbidAnonymous } from './delegatedAuth.ts';
import { createElectionLog, type ElectionLogProfile } from './electionLog.ts';
import { delegatedFiles, type FileCheck, fileFlag, keyPair } from './files.ts';
import { commonFlagNames, delegatedAuthFlagNames, leaderElectionFlagNames, secureServingFlagNames } from './flags.ts';
import { controlPlaneImage } from './program.ts';

const controllerManagerFlagNames =
  'allocate-node-cidrs allow-untagged-cloud attach-detach-reconcile-sync-period cidr-allocator-type cloud-config cloud-provider cluster-cidr cluster-name cluster-signing-cert-file cluster-signing-duration cluster-signing-key-file cluster-signing-kube-apiserver-client-cert-file cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file cluster-signing-kubelet-client-key-file cluster-signing-kubelet-serving-cert-file cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file cluster-signing-legacy-unknown-key-file concurrent-cron-job-syncs concurrent-daemonset-syncs concurrent-deployment-syncs concurrent-device-taint-eviction-syncs concurrent-endpoint-syncs concurrent-ephemeralvolume-syncs concurrent-gc-syncs concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs concurrent-namespace-syncs concurrent-rc-syncs concurrent-replicaset-syncs concurrent-resource-quota-syncs concurrent-resourceclaim-syncs concurrent-service-endpoint-syncs concurrent-service-syncs concurrent-serviceaccount-token-syncs concurrent-statefulset-syncs concurrent-ttl-after-finished-syncs concurrent-validating-admission-policy-status-syncs configure-cloud-routes controller-shutdown-timeout controller-start-interval controllers disable-attach-detach-reconcile-sync disable-force-detach-on-timeout enable-dynamic-provisioning enable-garbage-collector enable-hostpath-provisioner enable-leader-migration endpoint-updates-batch-period endpointslice-updates-batch-period external-cloud-volume-plugin flex-volume-plugin-dir horizontal-pod-autoscaler-cpu-initialization-period horizontal-pod-autoscaler-downscale-stabilization horizontal-pod-autoscaler-initial-readiness-delay horizontal-pod-autoscaler-sync-period horizontal-pod-autoscaler-tolerance large-cluster-size-threshold leader-migration-config legacy-service-account-token-clean-up-period max-endpoints-per-slice min-resync-period mirroring-concurrent-service-endpoint-syncs mirroring-endpointslice-updates-batch-period mirroring-max-endpoints-per-subset namespace-sync-period node-cidr-mask-size node-cidr-mask-size-ipv4 node-cidr-mask-size-ipv6 node-eviction-rate node-monitor-grace-period node-monitor-period node-startup-grace-period pv-recycler-increment-timeout-nfs pv-recycler-minimum-timeout-hostpath pv-recycler-minimum-timeout-nfs pv-recycler-pod-template-filepath-hostpath pv-recycler-pod-template-filepath-nfs pv-recycler-timeout-increment-hostpath pvclaimbinder-sync-period resource-quota-sync-period root-ca-file route-reconciliation-period secondary-node-eviction-rate service-account-private-key-file service-cluster-ip-range terminated-pod-gc-threshold unhealthy-zone-threshold use-service-account-credentials';

const logProfile: ElectionLogProfile = {
  name: 'kube-controller-manager',
  startupLines: [
    [100, 'I', 'serving.go:411 Generated self-signed cert in-memory'],
    [180, 'E', 'options.go:205 The manifest file is empty, ignoring.'],
    [205, 'I', 'controllermanager.go:211 "Starting" version="VERSION"'],
    [206, 'I', 'controllermanager.go:213 "Golang settings" GOGC="" GOMAXPROCS="" GOTRACEBACK=""'],
    [
      223,
      'I',
      'dynamic_cafile_content.go:161 "Starting controller" name="request-header::/etc/kubernetes/pki/front-proxy-ca.crt"',
    ],
    [227, 'I', 'secure_serving.go:214 Serving securely on 127.0.0.1:10257'],
    [
      232,
      'I',
      'dynamic_cafile_content.go:161 "Starting controller" name="client-ca-bundle::/etc/kubernetes/pki/ca.crt"',
    ],
    [234, 'I', 'tlsconfig.go:243 "Starting DynamicServingCertificateController"'],
  ],
  lost: [['E', 'controllermanager.go:440 "leaderelection lost/stopped"']],
  releasesLease: false,
  logsEvents: true,
  watches: [],
};

const signingCA: FileCheck<'cluster-signing-cert-file' | 'cluster-signing-key-file'> = (flags, read, release) =>
  wrapError(
    `failed to init kubernetes.io/kubelet-serving certificate controller: error reading CA cert file ${JSON.stringify(flags.get('cluster-signing-cert-file') ?? '')}`,
    () => keyPair('cluster-signing-cert-file', 'cluster-signing-key-file', 'csr-controller')(flags, read, release),
  );

const signers = ['kubelet-serving', 'kubelet-client', 'kube-apiserver-client'] as const;

/** A signer's own CA needs both files, and replaces the common CA. */
function validateSignerFlags(flags: DeclaredFlags<'kube-controller-manager'>): string | undefined {
  const given = signers
    .map((name) => ({
      name,
      hasCertificate: flags.has(`cluster-signing-${name}-cert-file`),
      hasKey: flags.has(`cluster-signing-${name}-key-file`),
    }))
    .filter(({ hasCertificate, hasKey }) => hasCertificate || hasKey);
  const errors = given
    .filter(({ hasCertificate, hasKey }) => hasCertificate !== hasKey)
    .map(
      ({ name, hasKey }) =>
        `"cluster-signing-${name}": cannot specify ${hasKey ? 'key without cert' : 'cert without key'}`,
    );
  if (given.length > 0 && (flags.has('cluster-signing-cert-file') || flags.has('cluster-signing-key-file')))
    errors.push(
      'cannot specify --cluster-signing-{cert,key}-file and other --cluster-signing-*-file flags at the same time',
    );
  return errors.length > 1 ? `[${errors.join(', ')}]` : errors[0];
}

function validateClusterCidr(flags: DeclaredFlags<'kube-controller-manager'>): string | undefined {
  if (!new CommandLine(flags).isOn('allocate-node-cidrs', false)) return undefined;
  const ranges = (flags.get('cluster-cidr') ?? '').split(',');
  const index = ranges.findIndex((range) => !parseIpPrefix(range.trim()));
  return index < 0 ? undefined : `invalid CIDR[${index}]: <nil> (invalid CIDR address: ${ranges[index]})`;
}

export const kubeControllerManager = controlPlaneImage('kube-controller-manager', { megabytes: 23.1 }, [16, 54], {
  describeFlags: () => ({
    'cluster-signing-duration': 'The max length of duration signed certificates will be given.',
    'node-monitor-grace-period':
      'Amount of time which we allow running Node to be unresponsive before marking it unhealthy.',
    'terminated-pod-gc-threshold':
      'Number of terminated pods that can exist before the terminated pod garbage collector starts deleting terminated pods.',
  }),
  flags: [
    commonFlagNames,
    secureServingFlagNames,
    delegatedAuthFlagNames,
    leaderElectionFlagNames,
    controllerManagerFlagNames,
  ]
    .join(' ')
    .split(' '),
  files: [
    fileFlag('kubeconfig', loadKubeconfig),
    ...delegatedFiles,
    fileFlag(
      'service-account-private-key-file',
      loadPrivateKey,
      'error reading key for service account token controller',
    ),
    fileFlag(
      'root-ca-file',
      (path, read) => checkCertificates(readRequired(read, path)),
      (path) => `error parsing root-ca-file at ${path}`,
    ),
    signingCA,
    ...signers.map((name) =>
      keyPair(`cluster-signing-${name}-cert-file`, `cluster-signing-${name}-key-file`, 'csr-controller'),
    ),
  ],
  rules: [
    validateSignerFlags,
    validateClusterCidr,
    (flags) => {
      const unknown = (flags.get('controllers') ?? '*')
        .split(',')
        .find((name) => name !== '*' && !isController(name.replace(/^-/, '')));
      return unknown === undefined
        ? undefined
        : `"${unknown.replace(/^-/, '')}" is not in the list of known controllers`;
    },
  ],
  findClientError: (flags, start) => findClientConfigError(start, flags.get('kubeconfig')),
  listeners: (flags) => listSecureAddresses(flags, 10257),
  respond: (_, request) => forbidAnonymous(request),
  log: (start, flags) =>
    createElectionLog(logProfile, start, parseLeaderElectionFlags(logProfile.name, new CommandLine(flags))?.lock),
  shutdownLog: ['controllermanager.go:434 Requested to terminate. Exiting.'],
  startsIn: 1000,
});
