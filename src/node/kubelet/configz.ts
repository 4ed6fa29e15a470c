// The kubelet's configuration as /configz shows it: the file, with the flags and the defaults applied.
import { formatGoDuration, parseGoDuration } from '#lib/go/duration.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import type { HostState } from '#linux/host/index.ts';
import { mergeKubeletSettings } from './effectiveSettings.ts';
import { kubeletConfigOf, kubeletFlagsOf, parsePairs } from './settings.ts';

const asText = (text: string): Json => text;
const asBoolean = (text: string): Json => /^(1|t|true)$/i.test(text);
const asList = (text: string): Json => text.split(',').filter(Boolean);
const asPairs = (text: string): Json => parsePairs(text, '=');

/** The simulated flags that `mergeKubeletSettings` does not know, by the path of their field. */
const flagsByField: Readonly<Record<string, [flag: string, parse: (text: string) => Json]>> = {
  address: ['address', asText],
  allowedUnsafeSysctls: ['allowed-unsafe-sysctls', asList],
  'authentication.anonymous.enabled': ['anonymous-auth', asBoolean],
  'authentication.x509.clientCAFile': ['client-ca-file', asText],
  'authorization.mode': ['authorization-mode', asText],
  cgroupDriver: ['cgroup-driver', asText],
  clusterDNS: ['cluster-dns', asList],
  clusterDomain: ['cluster-domain', asText],
  containerLogMaxSize: ['container-log-max-size', asText],
  containerRuntimeEndpoint: ['container-runtime-endpoint', asText],
  evictionHard: ['eviction-hard', (text) => parsePairs(text, '<')],
  evictionPressureTransitionPeriod: ['eviction-pressure-transition-period', asText],
  failSwapOn: ['fail-swap-on', asBoolean],
  healthzBindAddress: ['healthz-bind-address', asText],
  kubeReserved: ['kube-reserved', asPairs],
  'logging.verbosity': ['v', Number],
  registerNode: ['register-node', asBoolean],
  resolvConf: ['resolv-conf', asText],
  serializeImagePulls: ['serialize-image-pulls', asBoolean],
  staticPodPath: ['pod-manifest-path', asText],
  systemReserved: ['system-reserved', asPairs],
  tlsCertFile: ['tls-cert-file', asText],
};

/** kubeadm writes `0s` for these, which selects the default. */
const defaultDurations: Readonly<Record<string, string>> = {
  'authentication.webhook.cacheTTL': '2m',
  'authorization.webhook.cacheAuthorizedTTL': '5m',
  'authorization.webhook.cacheUnauthorizedTTL': '30s',
  cpuManagerReconcilePeriod: '10s',
  evictionPressureTransitionPeriod: '5m',
  fileCheckFrequency: '20s',
  httpCheckFrequency: '20s',
  nodeStatusReportFrequency: '5m',
  nodeStatusUpdateFrequency: '10s',
  runtimeRequestTimeout: '2m',
  streamingConnectionIdleTimeout: '4h',
  syncFrequency: '1m',
  volumeStatsAggPeriod: '1m',
};

const defaults = {
  address: '0.0.0.0',
  containerLogMaxSize: '10Mi',
  containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
  evictionHard: {
    'imagefs.available': '15%',
    'imagefs.inodesFree': '5%',
    'memory.available': '100Mi',
    'nodefs.available': '10%',
    'nodefs.inodesFree': '5%',
  },
  failSwapOn: true,
  healthzBindAddress: '127.0.0.1',
  registerNode: true,
  resolvConf: '/etc/resolv.conf',
  serializeImagePulls: true,
  tlsCertFile: '/var/lib/kubelet/pki/kubelet.crt',
  tlsPrivateKeyFile: '/var/lib/kubelet/pki/kubelet.key',
};

/** Go leaves these out if they have their zero value. */
const omittedIfEmpty =
  /^(cgroupRoot|systemCgroups|\w+ReservedCgroup|reservedSystemCPUs|podsPerCore|readOnlyPort|runOnce|serverTLSBootstrap)$/;

function updateField(config: Json, path: string, change: (value: Json) => Json): void {
  const [name = '', ...rest] = path.split('.');
  if (rest.length > 0) config[name] ??= {};
  if (rest.length > 0) updateField(config[name], rest.join('.'), change);
  else config[name] = change(config[name]);
}

export function buildEffectiveConfig(host: HostState): Json {
  const flags = kubeletFlagsOf(host) as ReadonlyMap<string, string>;
  const file: Json = kubeletConfigOf(host);
  const given = Object.entries(file).filter(([, value]) => value !== '');
  const config = deepCopy(mergeKubeletSettings(flags, { ...defaults, ...Object.fromEntries(given) }));
  for (const [path, [flag, parse]] of Object.entries(flagsByField)) {
    const text = flags.get(flag);
    if (text !== undefined) updateField(config, path, () => parse(text));
  }
  for (const [path, fallback] of Object.entries(defaultDurations))
    updateField(config, path, (text = '0s') => formatGoDuration(parseGoDuration(text) || parseGoDuration(fallback)));
  return Object.fromEntries(Object.entries(config).filter(([name, value]) => value || !omittedIfEmpty.test(name)));
}
