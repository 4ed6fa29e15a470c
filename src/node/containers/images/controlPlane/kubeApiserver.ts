// The kube-apiserver image.

import { aggregateText } from '#kubernetes/componentconfig/errors.ts';
import { parseIpPrefix } from '#lib/formats/ip.ts';
import type { DeclaredFlag, DeclaredFlags } from '#lib/settings/index.ts';
import type { ContainerStartContext } from '../../program.ts';
import { resolveKubernetesVersion } from '../kubernetesVersions.ts';
import { findWriteDenial, listSecureAddresses } from './access.ts';
import { commonFlagNames, secureServingFlagNames } from './flags.ts';
import { kubeApiserverFiles } from './kubeApiserverFiles.ts';
import { controlPlaneImage, klog } from './program.ts';

const apiServerFlagNames =
  'admission-control admission-control-config-file advertise-address aggregator-reject-forwarding-redirect allow-privileged anonymous-auth api-audiences apiserver-count audit-log-batch-buffer-size audit-log-batch-max-size audit-log-batch-max-wait audit-log-batch-throttle-burst audit-log-batch-throttle-enable audit-log-batch-throttle-qps audit-log-compress audit-log-format audit-log-maxage audit-log-maxbackup audit-log-maxsize audit-log-mode audit-log-path audit-log-truncate-enabled audit-log-truncate-max-batch-size audit-log-truncate-max-event-size audit-log-version audit-policy-file audit-webhook-batch-buffer-size audit-webhook-batch-max-size audit-webhook-batch-max-wait audit-webhook-batch-throttle-burst audit-webhook-batch-throttle-enable audit-webhook-batch-throttle-qps audit-webhook-config-file audit-webhook-initial-backoff audit-webhook-mode audit-webhook-truncate-enabled audit-webhook-truncate-max-batch-size audit-webhook-truncate-max-event-size audit-webhook-version authentication-config authentication-token-webhook-cache-ttl authentication-token-webhook-config-file authentication-token-webhook-version authorization-config authorization-mode authorization-policy-file authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl authorization-webhook-config-file authorization-webhook-version client-ca-file coordinated-leadership-lease-duration coordinated-leadership-renew-deadline coordinated-leadership-retry-period cors-allowed-origins debug-socket-path default-not-ready-toleration-seconds default-unreachable-toleration-seconds default-watch-cache-size delete-collection-workers disable-admission-plugins egress-selector-config-file enable-admission-plugins enable-aggregator-routing enable-bootstrap-token-auth enable-garbage-collector enable-logs-handler enable-priority-and-fairness encryption-provider-config encryption-provider-config-automatic-reload endpoint-reconciler-type etcd-cafile etcd-certfile etcd-compaction-interval etcd-count-metric-poll-period etcd-db-metric-poll-interval etcd-healthcheck-timeout etcd-keyfile etcd-prefix etcd-readycheck-timeout etcd-servers etcd-servers-overrides event-ttl external-hostname goaway-chance identity-lease-duration-seconds identity-lease-renew-interval-seconds kubelet-certificate-authority kubelet-client-certificate kubelet-client-key kubelet-port kubelet-preferred-address-types kubelet-read-only-port kubelet-timeout kubernetes-service-node-port lease-reuse-duration-seconds livez-grace-period max-connection-bytes-per-sec max-mutating-requests-inflight max-requests-inflight min-request-timeout oidc-ca-file oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url oidc-required-claim oidc-signing-algs oidc-username-claim oidc-username-prefix peer-advertise-ip peer-advertise-port peer-ca-file proxy-client-cert-file proxy-client-key-file request-timeout requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers requestheader-username-headers runtime-config runtime-config-emulation-forward-compatible service-account-extend-token-expiration service-account-issuer service-account-jwks-uri service-account-key-file service-account-lookup service-account-max-token-expiration service-account-signing-endpoint service-account-signing-key-file service-cluster-ip-range service-node-port-range shutdown-delay-duration shutdown-send-retry-after shutdown-watch-termination-grace-period storage-backend storage-initialization-timeout storage-media-type strict-transport-security-directives token-auth-file tracing-config-file watch-cache watch-cache-sizes';

const admissionPlugins =
  'AlwaysAdmit AlwaysDeny AlwaysPullImages CertificateApproval CertificateSigning CertificateSubjectRestriction ClusterTrustBundleAttest DefaultIngressClass DefaultStorageClass DefaultTolerationSeconds DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration ImagePolicyWebhook LimitPodHardAntiAffinityTopology LimitRanger MutatingAdmissionPolicy MutatingAdmissionWebhook NamespaceAutoProvision NamespaceExists NamespaceLifecycle NodeDeclaredFeatureValidator NodeRestriction OwnerReferencesPermissionEnforcement PersistentVolumeClaimResize PersistentVolumeLabel PodNodeSelector PodResizeValidator PodSecurity PodTolerationRestriction PodTopologyLabels Priority ResourceQuota RuntimeClass ServiceAccount StorageObjectInUseProtection TaintNodesByCondition ValidatingAdmissionPolicy ValidatingAdmissionWebhook'.split(
    ' ',
  );

/** A test compares these with the plugins that the API server runs. */
const defaultPlugins = `NamespaceLifecycle LimitRanger ServiceAccount TaintNodesByCondition PodSecurity Priority
  DefaultTolerationSeconds DefaultStorageClass StorageObjectInUseProtection PersistentVolumeClaimResize RuntimeClass
  CertificateApproval CertificateSigning ClusterTrustBundleAttest CertificateSubjectRestriction DefaultIngressClass
  PodTopologyLabels PodResizeValidator MutatingAdmissionPolicy MutatingAdmissionWebhook ValidatingAdmissionPolicy
  ValidatingAdmissionWebhook ResourceQuota`;

function describeFlags(): Record<string, string> {
  const defaults = defaultPlugins.replace(/\s+/g, ', ');
  const all = `Comma-delimited list of admission plugins: ${admissionPlugins.join(', ')}. The order of plugins in this flag does not matter.`;
  return {
    'authorization-mode': `Ordered list of plug-ins to do authorization on secure port. Comma-delimited list of: ${modes.join(',')}.`,
    'default-unreachable-toleration-seconds':
      'Indicates the tolerationSeconds of the toleration for unreachable:NoExecute that is added by default to every pod that does not already have such a toleration.',
    'event-ttl': 'Amount of time to retain events.',
    'service-node-port-range': 'A port range to reserve for services with NodePort visibility.',
    'disable-admission-plugins': `admission plugins that should be disabled although they are in the default enabled plugins list (${defaults}). ${all}`,
    'enable-admission-plugins': `admission plugins that should be enabled in addition to default enabled ones (${defaults}). ${all}`,
  };
}

const unknownPlugin =
  (flag: DeclaredFlag<'kube-apiserver'>) =>
  (flags: DeclaredFlags<'kube-apiserver'>): string | undefined => {
    const unknown = (flags.get(flag) ?? '').split(',').filter((name) => name && !admissionPlugins.includes(name));
    return unknown.length ? `${flag} plugin "${unknown[0]}" is unknown` : undefined;
  };

const isCidr = (text: string): boolean => parseIpPrefix(text) !== undefined;
const modes = ['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node'];

function validateServiceAccountFlags(flags: DeclaredFlags<'kube-apiserver'>): string | undefined {
  const hasIssuer = flags.has('service-account-issuer');
  const errors = [
    !hasIssuer && 'service-account-issuer is a required flag',
    !flags.has('service-account-key-file') &&
      'either `--service-account-key-file` or `--service-account-signing-endpoint` must be set',
    !(hasIssuer && flags.has('service-account-signing-key-file')) &&
      '--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together',
  ];
  return aggregateText(errors.filter((error) => error !== false)) || undefined;
}

function findAuditLogError(flags: DeclaredFlags<'kube-apiserver'>, start: ContainerStartContext): string | undefined {
  const path = flags.get('audit-log-path');
  if (!path || path === '-') return undefined;
  const isDirectory = start.mounts?.some((mount) => mount.path === path.replace(/\/$/, '') && !mount.isFile);
  const reason = isDirectory ? 'is a directory' : findWriteDenial(start, path);
  return reason && `ensureLogFile: open ${path}: ${reason}`;
}

export const kubeApiserver = controlPlaneImage('kube-apiserver', { megabytes: 27.6 }, [48, 252], {
  flags: [commonFlagNames, secureServingFlagNames, apiServerFlagNames].join(' ').split(' '),
  describeFlags,
  files: kubeApiserverFiles,
  rules: [
    (flags) => (flags.has('etcd-servers') ? undefined : '--etcd-servers must be specified'),
    (flags) => {
      const wrong = (flags.get('authorization-mode') ?? '').split(',').find((mode) => mode && !modes.includes(mode));
      return wrong && `authorization-mode "${wrong}" is not a valid mode`;
    },
    (flags) =>
      (flags.get('service-cluster-ip-range') ?? '').split(',').every((range) => !range || isCidr(range))
        ? undefined
        : 'service-cluster-ip-range[0] is not a valid cidr',
    validateServiceAccountFlags,
    unknownPlugin('enable-admission-plugins'),
    unknownPlugin('disable-admission-plugins'),
  ],
  findWriteError: findAuditLogError,
  listeners: (flags) => listSecureAddresses(flags, 6443),
  // The "serving" line is not logged here: it depends on reaching etcd, which is determined outside the container.
  log: (start) => () => [
    {
      at: start.at,
      stream: 'stderr',
      text: `${klog(start, 'I', 'server.go:187')} Version: v${resolveKubernetesVersion(start.image)}`,
    },
  ],
  startsIn: 2000,
  answersElsewhere: true,
});
