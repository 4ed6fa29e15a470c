// The settings of etcd.
import type { SettingsDeclaration } from './declaration.ts';

export const etcdSettings = {
  simulated: [
    '--advertise-client-urls',
    '--cert-file',
    '--client-cert-auth',
    '--data-dir',
    '--force-new-cluster',
    '--initial-advertise-peer-urls',
    '--initial-cluster',
    '--initial-cluster-state',
    '--initial-cluster-token',
    '--key-file',
    '--listen-client-urls',
    '--listen-metrics-urls',
    '--name',
    '--quota-backend-bytes',
    '--trusted-ca-file',
  ],
  // Traffic between members is not simulated.
  partial: [
    '--auto-tls',
    '--listen-peer-urls',
    '--peer-auto-tls',
    '--peer-cert-file',
    '--peer-client-cert-auth',
    '--peer-key-file',
    '--peer-trusted-ca-file',
    '--snapshot-count',
    '--wal-dir',
  ],
  unobservable: ['--backend-batch-interval', '--backend-batch-limit', '--compaction-batch-limit'],
  accepted: ['--log-level'],
  supportedValues: {
    '--client-cert-auth': /^(true|false)$/,
    '--experimental-initial-corrupt-check': 'true',
    '--experimental-watch-progress-notify-interval': '5s',
    '--force-new-cluster': /^(true|false)$/,
    '--listen-peer-urls': (value, { flags }) =>
      value === (flags.get('initial-advertise-peer-urls') ?? 'http://localhost:2380') ||
      /^https?:\/\/0\.0\.0\.0:2380$/.test(value),
    '--peer-cert-file': /\/peer\.crt$/,
    '--peer-client-cert-auth': 'true',
    '--peer-key-file': /\/peer\.key$/,
    '--peer-trusted-ca-file': /\/etcd\/ca\.crt$/,
    '--watch-progress-notify-interval': '5s',
  },
} as const satisfies SettingsDeclaration;

/** etcd has its own feature gates. These are the values in a kubeadm cluster. */
export const etcdFeatureGates: Readonly<Record<string, boolean>> = {
  AllAlpha: false,
  AllBeta: false,
  CompactHashCheck: false,
  FastLeaseKeepAlive: true,
  InitialCorruptCheck: true,
  LeaseCheckpoint: false,
  LeaseCheckpointPersist: false,
  PriorityRequest: false,
  SetMemberLocalAddr: false,
  StopGRPCServiceOnDefrag: false,
  TxnModeWriteWithSharedBuffer: true,
};
