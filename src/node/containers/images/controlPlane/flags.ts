// Flag names shared by several control plane programs.

export const commonFlagNames =
  'add-dir-header alsologtostderr contention-profiling feature-gates help kubeconfig log-flush-frequency logging-format log-json-info-buffer-size log-json-split-stream log-text-info-buffer-size log-text-split-stream profiling v version vmodule emulated-version emulation-forward-compatible min-compatibility-version show-hidden-metrics-for-version allow-metric-labels allow-metric-labels-manifest disabled-metrics';
export const secureServingFlagNames =
  'bind-address cert-dir http2-max-streams-per-connection permit-address-sharing permit-port-sharing secure-port tls-cert-file tls-cipher-suites tls-curve-preferences tls-min-version tls-private-key-file tls-sni-cert-key disable-http2-serving';
export const delegatedAuthFlagNames =
  'authentication-kubeconfig authentication-skip-lookup authentication-token-webhook-cache-ttl authentication-tolerate-lookup-failure authorization-always-allow-paths authorization-kubeconfig authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl client-ca-file requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers requestheader-username-headers';
export const leaderElectionFlagNames =
  'leader-elect leader-elect-lease-duration leader-elect-renew-deadline leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace leader-elect-retry-period master kube-api-burst kube-api-content-type kube-api-qps';
