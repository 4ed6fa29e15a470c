// Merges the kubelet's flags, its configuration file and upstream's defaults, for the settings that it validates. This
// includes settings that are not simulated, so only validation and /configz may read the result.
import { parseGoDuration } from '#lib/go/duration.ts';
import type { Json } from '#lib/json.ts';
import { textBefore } from '#lib/strings.ts';

/** Each field with its flag, if it has one, and its default. A duration is a string, as in the file. */
const settings = {
  cgroupRoot: ['cgroup-root', ''],
  cgroupsPerQOS: ['cgroups-per-qos', true],
  containerLogMaxFiles: ['container-log-max-files', 5],
  containerLogMaxWorkers: ['', 1],
  containerLogMonitorInterval: ['', '10s'],
  cpuCFSQuotaPeriod: ['cpu-cfs-quota-period', '100ms'],
  enableSystemLogHandler: ['', true],
  enableSystemLogQuery: ['', false],
  enforceNodeAllocatable: ['enforce-node-allocatable', ['pods']],
  eventBurst: ['event-burst', 100],
  eventRecordQPS: ['event-qps', 50],
  hairpinMode: ['hairpin-mode', 'promiscuous-bridge'],
  healthzPort: ['healthz-port', 10_248],
  imageGCHighThresholdPercent: ['image-gc-high-threshold', 85],
  imageGCLowThresholdPercent: ['image-gc-low-threshold', 80],
  imageMaximumGCAge: ['', '0s'],
  imageMinimumGCAge: ['minimum-image-ttl-duration', '2m0s'],
  iptablesDropBit: ['', 15],
  iptablesMasqueradeBit: ['', 14],
  kubeAPIBurst: ['kube-api-burst', 100],
  kubeAPIQPS: ['kube-api-qps', 50],
  kubeReservedCgroup: ['kube-reserved-cgroup', ''],
  maxOpenFiles: ['max-open-files', 1_000_000],
  maxPods: ['max-pods', 110],
  memoryReservationPolicy: ['', 'None'],
  memoryThrottlingFactor: ['', 0.9],
  nodeLeaseDurationSeconds: ['', 40],
  nodeStatusMaxImages: ['node-status-max-images', 50],
  oomScoreAdj: ['oom-score-adj', -999],
  podLogsDir: ['', '/var/log/pods'],
  podsPerCore: ['pods-per-core', 0],
  port: ['port', 10_250],
  readOnlyPort: ['read-only-port', 0],
  registryBurst: ['registry-burst', 10],
  registryPullQPS: ['registry-qps', 5],
  reservedSystemCPUs: ['reserved-cpus', ''],
  runOnce: ['runonce', false],
  // The default is false if `maxParallelImagePulls` is above 1, which is the only case that is validated.
  serializeImagePulls: ['serialize-image-pulls', false],
  serverTLSBootstrap: ['rotate-server-certificates', false],
  shutdownGracePeriod: ['', '0s'],
  shutdownGracePeriodCriticalPods: ['', '0s'],
  systemCgroups: ['system-cgroups', ''],
  systemReservedCgroup: ['system-reserved-cgroup', ''],
  topologyManagerPolicy: ['topology-manager-policy', 'none'],
  topologyManagerScope: ['topology-manager-scope', 'container'],
} satisfies Record<string, [flag: string, fallback: Json]>;

export type KubeletField = keyof typeof settings;

/** The fields that are not pointers upstream, so that zero selects the default. */
const zeroIsDefault = ['nodeLeaseDurationSeconds', 'port'];

export const flagOfField = (field: KubeletField): string => settings[field][0];

function parseFlagValue(text: string, fallback: Json): Json {
  if (Array.isArray(fallback)) return text.split(',').filter(Boolean);
  if (typeof fallback === 'boolean') return /^(1|t|true)$/i.test(text);
  return typeof fallback === 'number' ? Number(text) : text;
}

/** Parses `KEY=VALUE:EFFECT`. */
function parseTaint(text: string): Json {
  const [pair = '', effect] = text.split(':');
  return { key: textBefore(pair, '='), value: pair.split('=')[1], effect };
}

/** Returns the configuration file with the flags and the defaults applied. */
export function mergeKubeletSettings(flags: ReadonlyMap<string, string>, config: Json): Json {
  const merged = { ...config };
  for (const [field, [flag, fallback]] of Object.entries(settings)) {
    const text = flags.get(flag);
    const value = config[field];
    const isUnset =
      value === undefined ||
      value === '' ||
      (value === 0 && zeroIsDefault.includes(field)) ||
      (field === 'imageMinimumGCAge' && parseGoDuration(value) === 0);
    const fromFile = isUnset ? fallback : value;
    merged[field] = text === undefined ? fromFile : parseFlagValue(text, fallback);
  }
  const taints = flags.get('register-with-taints');
  if (taints !== undefined) merged.registerWithTaints = taints.split(',').filter(Boolean).map(parseTaint);
  return merged;
}
