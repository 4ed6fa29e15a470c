// The settings that kube-controller-manager and kube-scheduler share.
import { contentType, type SettingsDeclaration, type ValueMatcher } from './declaration.ts';

const isOwnKubeconfig: ValueMatcher = (value, { flags, config }) =>
  value === (config?.clientConnection?.kubeconfig ?? flags.get('kubeconfig'));

export const leaderElectedSettings = {
  simulated: [
    '--bind-address',
    '--kube-api-burst',
    '--kube-api-qps',
    '--kubeconfig',
    '--leader-elect',
    '--leader-elect-lease-duration',
    '--leader-elect-renew-deadline',
    '--leader-elect-resource-name',
    '--leader-elect-resource-namespace',
    '--leader-elect-retry-period',
    '--secure-port',
  ],
  partial: [
    '--authentication-kubeconfig',
    '--authorization-kubeconfig',
    '--client-ca-file',
    '--requestheader-client-ca-file',
    '--tls-cert-file',
    '--tls-private-key-file',
  ],
  unobservable: ['--log-flush-frequency', '--http2-max-streams-per-connection', '--kube-api-content-type'],
  supportedValues: {
    '--kube-api-content-type': contentType,
    '--authentication-kubeconfig': isOwnKubeconfig,
    '--authorization-kubeconfig': isOwnKubeconfig,
    '--client-ca-file': /(?<!\/etcd)\/ca\.crt$/,
    '--requestheader-client-ca-file': /\/front-proxy-ca\.crt$/,
  },
} as const satisfies SettingsDeclaration;
