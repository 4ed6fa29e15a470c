// The settings of kube-controller-manager.
import { inNetwork, parseIpPrefix } from '../formats/ip.ts';
import { textBefore } from '../strings.ts';
import { diagnosticFlags, type SettingsDeclaration, type ValueMatcher } from './declaration.ts';
import { leaderElectedSettings } from './leaderElected.ts';

/** The Service range matters only if it overlaps the Pod range, from which it is then excluded. */
const isOutsidePodRange: ValueMatcher = (value, { flags }) =>
  value
    .split(',')
    .every((services) =>
      (flags.get('cluster-cidr')?.split(',') ?? []).every(
        (pods) => !inNetwork(textBefore(services, '/'), pods) && !inNetwork(textBefore(pods, '/'), services),
      ),
    );

/** With any other size, the real controller exits. */
const fitsPodRange =
  (family?: 4 | 6): ValueMatcher =>
  (value, { flags }) =>
    (flags.get('cluster-cidr')?.split(',') ?? []).map(parseIpPrefix).every((range) => {
      if (!range || (family && range.family !== family)) return true;
      return Number(value) >= range.length && Number(value) <= (range.family === 4 ? 32 : range.length + 16);
    });

export const kubeControllerManagerSettings = {
  simulated: [
    ...leaderElectedSettings.simulated,
    '--allocate-node-cidrs',
    '--cluster-cidr',
    '--cluster-signing-cert-file',
    '--cluster-signing-duration',
    '--cluster-signing-key-file',
    '--cluster-signing-kube-apiserver-client-cert-file',
    '--cluster-signing-kube-apiserver-client-key-file',
    '--cluster-signing-kubelet-client-cert-file',
    '--cluster-signing-kubelet-client-key-file',
    '--cluster-signing-kubelet-serving-cert-file',
    '--cluster-signing-kubelet-serving-key-file',
    '--controllers',
    '--node-cidr-mask-size',
    '--node-cidr-mask-size-ipv4',
    '--node-cidr-mask-size-ipv6',
    '--node-monitor-grace-period',
    '--root-ca-file',
    '--service-account-private-key-file',
    '--terminated-pod-gc-threshold',
  ],
  partial: [...leaderElectedSettings.partial, '--use-service-account-credentials'],
  unobservable: [
    ...leaderElectedSettings.unobservable,
    // Only cloud providers use the name.
    '--cluster-name',
    '--concurrent-cron-job-syncs',
    '--concurrent-daemonset-syncs',
    '--concurrent-deployment-syncs',
    '--concurrent-device-taint-eviction-syncs',
    '--concurrent-disruption-syncs',
    '--concurrent-endpoint-syncs',
    '--concurrent-ephemeralvolume-syncs',
    '--concurrent-gc-syncs',
    '--concurrent-horizontal-pod-autoscaler-syncs',
    '--concurrent-job-syncs',
    '--concurrent-namespace-syncs',
    '--concurrent-rc-syncs',
    '--concurrent-replicaset-syncs',
    '--concurrent-resource-quota-syncs',
    '--concurrent-resourceclaim-syncs',
    '--concurrent-service-endpoint-syncs',
    '--concurrent-service-syncs',
    '--concurrent-serviceaccount-token-syncs',
    '--concurrent-statefulset-syncs',
    '--concurrent-ttl-after-finished-syncs',
    '--concurrent-validating-admission-policy-status-syncs',
    '--min-resync-period',
    '--mirroring-concurrent-service-endpoint-syncs',
  ],
  accepted: diagnosticFlags,
  supportedValues: {
    ...leaderElectedSettings.supportedValues,
    '--cluster-cidr': (value) => value.split(',').every(parseIpPrefix),
    '--node-cidr-mask-size': fitsPodRange(),
    '--node-cidr-mask-size-ipv4': fitsPodRange(4),
    '--node-cidr-mask-size-ipv6': fitsPodRange(6),
    '--service-cluster-ip-range': isOutsidePodRange,
    '--use-service-account-credentials': 'true',
  },
  assumed: ['--root-ca-file', '--use-service-account-credentials'],
} as const satisfies SettingsDeclaration;
