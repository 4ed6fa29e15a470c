// The reviewed mutants that leave a real cluster healthy too. The review is model-labelled, from upstream's defaults and
// source code. A mutant is `without LINE`, or the changed line, in which `x` or `9` is the typo.

interface HarmlessMutants {
  files: RegExp;
  mutants: RegExp;
}

/** Matches the deletion of each key's line, and a typo in the key, which a lenient decoder ignores. */
function unset(files: RegExp, keys: string): HarmlessMutants {
  const names = keys.split(/\s+/);
  const typos = names.map((name) => `${name.slice(0, -1)}x`);
  return { files, mutants: new RegExp(`^(without (${names.join('|')})|${typos.join('|')}):`) };
}

const withoutFlags = (files: RegExp, flags: string): HarmlessMutants => ({
  files,
  mutants: new RegExp(`^without - --(${flags.split(/\s+/).join('|')})=`),
});

const manifests = /\/manifests\//;
const etcd = /etcd\.yaml/;
const apiServer = /apiserver\.yaml/;
const controllerManager = /controller-manager\.yaml/;
const leaderElected = /(controller-manager|scheduler)\.yaml/;
const kubeletConfig = /config\.yaml/;
const dropIn = /10-kubeadm/;

export const harmlessMutants: readonly HarmlessMutants[] = [
  // Labels, annotations and the names of the Pod and its container matter only to kubeadm.
  unset(manifests, 'annotations component'),
  { files: manifests, mutants: /^(component|name): (etcx|kube-[\w-]+x)$|^(without )?kubeadm\.kubernetes\.io\// },
  // These fields are optional, and a component starts within the default thresholds of its probes.
  unset(manifests, 'imagePullPolicy protocol resources requests cpu memory priority status readOnly'),
  unset(manifests, 'securityContext seccompProfile type'),
  unset(manifests, 'livenessProbe readinessProbe startupProbe'),
  unset(manifests, 'failureThreshold initialDelaySeconds periodSeconds timeoutSeconds'),
  // A probe defaults to the Pod's address, on which the API server listens, and to HTTP, which etcd's probe port serves.
  unset(apiServer, 'host'),
  unset(etcd, 'scheme'),
  // Nothing uses the system's CA certificates. A volume without a source is an emptyDir.
  { files: manifests, mutants: /^(without )?(- mountPath|path): \/(etc\/ssl\/cert|.*\/ca-certificate)[sx]$/ },
  { files: /(apiserver|controller-manager)\.yaml/, mutants: /^- hostPatx:$/ },

  // The default is the same value, or works as well.
  withoutFlags(leaderElected, 'bind-address leader-elect'),
  withoutFlags(apiServer, 'advertise-address secure-port'),
  withoutFlags(etcd, 'feature-gates snapshot-count watch-progress-notify-interval'),
  // Only health checks, which need no credentials, reach the ports of these two components.
  withoutFlags(
    leaderElected,
    'authentication-kubeconfig authorization-kubeconfig client-ca-file requestheader-client-ca-file',
  ),
  // Only cloud providers use the cluster's name, and a CIDR's host bits are ignored.
  { files: controllerManager, mutants: /^(without )?- --cluster-name=/ },
  { files: manifests, mutants: /^- --(cluster-cidr|service-cluster-ip-range)=[\d.]+\.9\// },
  // The first address type is always found.
  { files: apiServer, mutants: /^- --kubelet-preferred-address-types=InternalIP,/ },
  // The existing ServiceCIDR and the ConfigMap extension-apiserver-authentication keep the previous values.
  withoutFlags(manifests, 'service-cluster-ip-range'),
  { files: apiServer, mutants: /^(without )?- --requestheader-(allowed-names|extra-headers-prefix)=/ },
  // These have their real effect (see effects/), but only on new nodes, certificates, tokens and clients, or on metrics.
  withoutFlags(
    controllerManager,
    'allocate-node-cidrs cluster-signing-cert-file cluster-signing-key-file controllers service-account-private-key-file',
  ),
  withoutFlags(apiServer, 'enable-admission-plugins enable-bootstrap-token-auth proxy-client-key-file'),
  { files: apiServer, mutants: /^- --(advertise-address|service-account-issuer)=/ },
  // A single member with data has no peers, and ignores the flags for a new cluster. The API server uses 127.0.0.1.
  { files: etcd, mutants: /^(without )?- --(initial-cluster|name)=|^- --advertise-client-urls=/ },
  { files: etcd, mutants: /^- --listen-client-urls=https:\/\/127\.0\.0\.1:2379,http:\/\/172/ },
  withoutFlags(etcd, 'client-cert-auth listen-peer-urls peer-client-cert-auth peer-trusted-ca-file'),

  // kubeadm writes the default values of these fields. The runtime decides the cgroup driver.
  unset(kubeletConfig, 'anonymous enabled webhook cacheTTL authorization mode cacheAuthorizedTTL cacheUnauthorizedTTL'),
  unset(kubeletConfig, 'logging flushFrequency options json text infoBufferSize verbosity'),
  unset(
    kubeletConfig,
    `cgroupDriver containerRuntimeEndpoint cpuManagerReconcilePeriod crashLoopBackOff evictionPressureTransitionPeriod
    fileCheckFrequency healthzBindAddress healthzPort httpCheckFrequency imageMaximumGCAge imageMinimumGCAge memorySwap
    nodeStatusReportFrequency nodeStatusUpdateFrequency runtimeRequestTimeout shutdownGracePeriod
    shutdownGracePeriodCriticalPods streamingConnectionIdleTimeout syncFrequency volumeStatsAggPeriod`,
  ),
  { files: kubeletConfig, mutants: /^cgroupDriver: systemx$/ },

  // A comment, two optional files whose variables are empty, and a file that a registered kubelet does not read.
  { files: dropIn, mutants: /^(without )?(#|EnvironmentFil[ex]=-)/ },
  { files: dropIn, mutants: /\$KUBELET_(KUBEADM|EXTRA)_ARGx|bootstrap-kubelet\.conx/ },
  // A kubeconfig needs no type.
  unset(/\/kubernetes\/[\w-]+\.conf/, 'apiVersion kind'),
];
