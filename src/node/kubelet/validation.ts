// Validates the kubelet's settings, whether or not they are simulated, with the messages and in the order of upstream's
// pkg/kubelet/apis/config/validation/validation.go.
import { isQualifiedName, isValidLabelValue } from '#kubernetes/apimachinery/names.ts';
import { aggregateText } from '#kubernetes/componentconfig/errors.ts';
import { formatGoDuration, parseGoDuration } from '#lib/go/duration.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { parseArgvFlags } from '#linux/host/index.ts';
import { isFeatureGateOn } from '#releases/commandLine.ts';
import type { Release } from '#releases/index.ts';
import { findConstructionError } from './constructionErrors.ts';
import { flagOfField, type KubeletField, mergeKubeletSettings } from './effectiveSettings.ts';
import { validateLogging, validateTracing } from './telemetryValidation.ts';

/** An error message, or false for a rule that is satisfied. */
type Finding = string | false;
type Validator = (config: Json, isOn: (gate: string) => boolean) => Finding[];

const check = (isWrong: unknown, message: string): Finding => Boolean(isWrong) && `invalid configuration: ${message}`;

const nameOf = (field: KubeletField): string =>
  `${field} (--${flagOfField(field) || field.replace(/[A-Z]/g, '-$&').toLowerCase()})`;

const checkNotNegative = (config: Json, field: KubeletField): Finding =>
  check(config[field] < 0, `${nameOf(field)} ${config[field]} must not be a negative number`);

/** Zero disables an optional port. */
const checkRange = (config: Json, field: KubeletField, min: number, max: number, allowsZero = false): Finding =>
  check(
    (config[field] < min || config[field] > max) && !(allowsZero && config[field] === 0),
    `${nameOf(field)} ${config[field]} must be between ${min} and ${max}, inclusive`,
  );

/** Formats choices as `"a", "b" or "c"`. */
const formatChoices = (choices: readonly string[]): string =>
  `${choices
    .slice(0, -1)
    .map((choice) => goQuote(choice))
    .join(', ')} or ${goQuote(choices.at(-1) ?? '')}`;

const checkOption = (value: string, name: string, choices: readonly string[]): Finding =>
  check(
    !choices.includes(value),
    `option ${goQuote(value)} specified for ${name}. Valid options are ${formatChoices(choices)}`,
  );

const validateBasics: Validator = (config, isOn) => {
  const period = parseGoDuration(config.cpuCFSQuotaPeriod);
  const quota = `${nameOf('cpuCFSQuotaPeriod')} {${formatGoDuration(period)}}`;
  return [
    check(config.nodeLeaseDurationSeconds <= 0, 'nodeLeaseDurationSeconds must be greater than 0'),
    check(
      config.systemCgroups && !config.cgroupRoot,
      `${nameOf('systemCgroups')} was specified and ${nameOf('cgroupRoot')} was not specified`,
    ),
    checkNotNegative(config, 'eventBurst'),
    checkNotNegative(config, 'eventRecordQPS'),
    checkRange(config, 'healthzPort', 1, 65_535, true),
    isOn('CustomCPUCFSQuotaPeriod')
      ? check(period < 1 || period > 1000, `${quota} must be between 1ms and 1sec, inclusive`)
      : check(period !== 100, `${quota} requires feature gate CustomCPUCFSQuotaPeriod`),
  ];
};

const validateImageCollection: Validator = (config) => {
  const { imageGCHighThresholdPercent: high, imageGCLowThresholdPercent: low } = config;
  const min = parseGoDuration(config.imageMinimumGCAge);
  const max = parseGoDuration(config.imageMaximumGCAge);
  return [
    checkRange(config, 'imageGCHighThresholdPercent', 0, 100),
    checkRange(config, 'imageGCLowThresholdPercent', 0, 100),
    check(
      low >= high,
      `${nameOf('imageGCLowThresholdPercent')} ${low} must be less than ${nameOf('imageGCHighThresholdPercent')} ${high}`,
    ),
    check(min < 0, `imageMinimumGCAge ${formatGoDuration(min)} must not be negative`),
    check(max < 0, `imageMaximumGCAge ${formatGoDuration(max)} must not be negative`),
    check(
      max > 0 && max <= min,
      `imageMaximumGCAge ${formatGoDuration(max)} must be greater than imageMinimumGCAge ${formatGoDuration(min)}`,
    ),
  ];
};

const validateLimits: Validator = (config, isOn) => [
  checkRange(config, 'iptablesDropBit', 0, 31),
  checkRange(config, 'iptablesMasqueradeBit', 0, 31),
  checkNotNegative(config, 'kubeAPIBurst'),
  checkNotNegative(config, 'kubeAPIQPS'),
  check(
    config.nodeStatusMaxImages < -1,
    `${nameOf('nodeStatusMaxImages')} ${config.nodeStatusMaxImages} must be -1 or greater`,
  ),
  checkNotNegative(config, 'maxOpenFiles'),
  checkNotNegative(config, 'maxPods'),
  checkRange(config, 'oomScoreAdj', -1000, 1000),
  checkNotNegative(config, 'podsPerCore'),
  checkRange(config, 'port', 1, 65_535),
  checkRange(config, 'readOnlyPort', 0, 65_535),
  checkNotNegative(config, 'registryBurst'),
  checkNotNegative(config, 'registryPullQPS'),
  check(
    config.maxParallelImagePulls < 1,
    `maxParallelImagePulls ${config.maxParallelImagePulls} must be a positive number`,
  ),
  check(
    config.serializeImagePulls && config.maxParallelImagePulls > 1,
    'maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls (--serialize-image-pulls) is set to false',
  ),
  check(
    config.serverTLSBootstrap && !isOn('RotateKubeletServerCertificate'),
    'serverTLSBootstrap true requires feature gate RotateKubeletServerCertificate',
  ),
  check(config.runOnce, 'runOnce (--runOnce) true, Runonce mode has been deprecated and should not be set'),
];

const validateTaints: Validator = ({ registerWithTaints = [] }) =>
  registerWithTaints.flatMap(({ key = '', value = '', effect = '', timeAdded }: Json) => [
    (isQualifiedName(key).length > 0 ||
      isValidLabelValue(value).length > 0 ||
      !['', 'NoSchedule', 'PreferNoSchedule', 'NoExecute'].includes(effect)) &&
      `invalid taint: {${key} ${value} ${effect} <nil>}`,
    check(timeAdded, 'taint.TimeAdded is not nil'),
  ]);

const topologyPolicies = ['none', 'best-effort', 'restricted', 'single-numa-node'];

const validateTopology: Validator = ({ topologyManagerPolicy: policy, topologyManagerScope: scope }) => [
  check(
    !topologyPolicies.includes(policy),
    `${nameOf('topologyManagerPolicy')} ${goQuote(policy)} must be one of: ["${topologyPolicies.join('" "')}"]`,
  ),
  check(
    scope !== 'container' && scope !== 'pod',
    `${nameOf('topologyManagerScope')} ${goQuote(scope)} must be one of: "container", or "pod"`,
  ),
];

const validateShutdown: Validator = (config, isOn) => {
  const total = parseGoDuration(config.shutdownGracePeriod);
  const critical = parseGoDuration(config.shutdownGracePeriodCriticalPods);
  const totalText = `shutdownGracePeriod {${formatGoDuration(total)}}`;
  const criticalText = `shutdownGracePeriodCriticalPods {${formatGoDuration(critical)}}`;
  const hasPeriod = total > 0 || critical > 0;
  const hasPriorities = config.shutdownGracePeriodByPodPriority?.length > 0;
  return [
    ...(isOn('GracefulNodeShutdown')
      ? [
          check(critical > total, `${criticalText} must be <= ${totalText}`),
          check(total !== 0 && total < 1000, `${totalText} must be either zero or otherwise >= 1 sec`),
          check(critical !== 0 && critical < 1000, `${criticalText} must be either zero or otherwise >= 1 sec`),
        ]
      : [
          check(
            hasPeriod,
            'specifying shutdownGracePeriod or shutdownGracePeriodCriticalPods requires feature gate GracefulNodeShutdown',
          ),
        ]),
    isOn('GracefulNodeShutdownBasedOnPodPriority')
      ? check(
          hasPriorities && hasPeriod,
          'Cannot specify both shutdownGracePeriodByPodPriority and shutdownGracePeriod at the same time',
        )
      : check(
          hasPriorities,
          'Specifying shutdownGracePeriodByPodPriority requires feature gate GracefulNodeShutdownBasedOnPodPriority',
        ),
  ];
};

const validateSwapAndBackoff: Validator = ({ memorySwap, crashLoopBackOff }, isOn) => {
  const behavior = memorySwap?.swapBehavior ?? '';
  const given = crashLoopBackOff?.maxContainerRestartPeriod;
  const seconds = parseGoDuration(given ?? '5m') / 1000;
  const field = 'CrashLoopBackOff.MaxContainerRestartPeriod';
  return [
    check(
      !['', 'LimitedSwap', 'NoSwap'].includes(behavior),
      `memorySwap.swapBehavior ${goQuote(behavior)} must be one of: "", "LimitedSwap" or "NoSwap"`,
    ),
    isOn('KubeletCrashLoopBackOffMax')
      ? check(seconds < 1 || seconds > 300, `${field} (got: ${seconds} seconds) must be set between 1s and 300s`)
      : check(given, `FeatureGate KubeletCrashLoopBackOffMax not enabled, ${field} must not be set`),
  ];
};

const reservations = ['system', 'kube'] as const;
const enforcementsOf = (owner: string): string[] => [`${owner}-reserved`, `${owner}-reserved-compressible`];

const validateEnforcement: Validator = (config) => {
  const levels: string[] = config.enforceNodeAllocatable;
  const name = nameOf('enforceNodeAllocatable');
  const validateLevel = (level: string, index: number): Finding[] => {
    if (levels.indexOf(level) < index) return [check(true, `duplicated enforcements ${goQuote(level)} in ${name}`)];
    if (level === 'none')
      return [check(levels.length > 1, `${name} may not contain additional enforcements when "none" is specified`)];
    const unknown = checkOption(level, name, ['pods', ...reservations.flatMap(enforcementsOf), 'none']);
    if (unknown) return [unknown];
    return [
      ...reservations.map((owner) =>
        check(
          level.startsWith(owner) && !config[`${owner}ReservedCgroup`],
          `${nameOf(`${owner}ReservedCgroup`)} must be specified when ${formatChoices(enforcementsOf(owner))} included in ${name}`,
        ),
      ),
      check(
        !config.cgroupsPerQOS,
        `${nameOf('cgroupsPerQOS')} must be set to true when ${goQuote(level)} contained in ${name}`,
      ),
    ];
  };
  return [
    ...reservations.map(enforcementsOf).map((pair) =>
      check(
        pair.every((level) => levels.includes(level)),
        `both "${pair.join('" and "')}" cannot be specified together in ${name}`,
      ),
    ),
    ...levels.flatMap(validateLevel),
    checkOption(config.hairpinMode, nameOf('hairpinMode'), ['none', 'hairpin-veth', 'promiscuous-bridge']),
  ];
};

const validatePullVerification: Validator = (config, isOn) => {
  const field = 'imagePullCredentialsVerificationPolicy';
  const hasAllowlist = config.preloadedImagesVerificationAllowlist?.length > 0;
  const gate = 'must not be set if KubeletEnsureSecretPulledImages feature gate is not enabled';
  if (!isOn('KubeletEnsureSecretPulledImages'))
    return [
      check(config[field], `\`${field}\` ${gate}`),
      check(hasAllowlist, `\`preloadedImagesVerificationAllowlist\` ${gate}`),
    ];
  const policies = ['NeverVerify', 'NeverVerifyPreloadedImages', 'NeverVerifyAllowlistedImages', 'AlwaysVerify'];
  return [
    checkOption(config[field] || 'NeverVerifyPreloadedImages', field, policies),
    check(
      hasAllowlist && config[field] !== 'NeverVerifyAllowlistedImages',
      'can\'t set `preloadedImagesVerificationAllowlist` if `imagePullCredentialsVertificationPolicy` is not "NeverVerifyAllowlistedImages"',
    ),
  ];
};

/** Returns the error for a list of CPUs such as `0,2-3`. */
function findCpuSetError(text: string): string | undefined {
  for (const range of text.split(',')) {
    const bounds = range.split(/-(.*)/s, 2);
    const wrong = bounds.find((bound) => !/^\d+$/.test(bound));
    if (wrong !== undefined) return `strconv.Atoi: parsing ${goQuote(wrong)}: invalid syntax`;
    if (Number(bounds[0]) > Number(bounds[1])) return `invalid range ${goQuote(range)} (${bounds.join(' > ')})`;
  }
  return undefined;
}

const validateReservations: Validator = (config) => {
  const { reservedSystemCPUs: cpus, reservedMemory = [] } = config;
  const error = cpus && findCpuSetError(cpus);
  return [
    check(
      cpus && (config.systemReservedCgroup || config.kubeReservedCgroup),
      `can't use ${nameOf('reservedSystemCPUs')} with ${nameOf('systemReservedCgroup')} or ${nameOf('kubeReservedCgroup')}`,
    ),
    check(error, `unable to parse ${nameOf('reservedSystemCPUs')} ${cpus}, error: ${error}`),
    ...reservedMemory.flatMap(({ numaNode = 0, limits }: Json) =>
      Object.entries(limits ?? {}).flatMap(([resource, quantity]) => [
        check(
          !/^(memory$|hugepages-)/.test(resource),
          `the limit type ${goQuote(resource)} for NUMA node ${numaNode} is not supported, only [memory hugepages-<HugePageSize>] is accepted`,
        ),
        check(
          Number.parseFloat(String(quantity)) === 0,
          `reserved memory may not be zero for NUMA node ${numaNode} and resource ${goQuote(resource)}`,
        ),
      ]),
    ),
  ];
};

const validateMemoryQos: Validator = ({ memoryThrottlingFactor: factor, memoryReservationPolicy: policy }, isOn) => [
  check(
    factor <= 0 || factor > 1,
    `memoryThrottlingFactor ${factor} must be greater than 0 and less than or equal to 1.0`,
  ),
  check(
    policy === 'TieredReservation' && !isOn('MemoryQoS'),
    'memoryReservationPolicy "TieredReservation" requires MemoryQoS feature gate to be enabled',
  ),
  checkOption(policy, 'memoryReservationPolicy', ['None', 'TieredReservation']),
];

const validateLogs: Validator = (config) => [
  check(
    config.enableSystemLogQuery && !config.enableSystemLogHandler,
    'enableSystemLogHandler is required for enableSystemLogQuery',
  ),
  check(config.containerLogMaxWorkers < 1, 'containerLogMaxWorkers must be greater than or equal to 1'),
  check(
    parseGoDuration(config.containerLogMonitorInterval) < 3000,
    'containerLogMonitorInterval must be a positive time duration greater than or equal to 3s',
  ),
  check(config.containerLogMaxFiles <= 1, 'containerLogMaxFiles must be greater than 1'),
  // A relative path is resolved against the configuration file, which also normalizes it.
  check(
    config.podLogsDir.startsWith('/') && /\/\.{0,2}(\/|$)/.test(config.podLogsDir) && config.podLogsDir !== '/',
    `pod logs path ${goQuote(config.podLogsDir)} must be normalized`,
  ),
];

const validateUserNamespaces: Validator = ({ userNamespaces }) => {
  const ids = userNamespaces?.idsPerPod ?? 65_536;
  return [
    check(ids < 65_536, 'userNamespaces.idsPerPod must not be less than 65536') ||
      check(ids % 65_536, 'userNamespaces.idsPerPod must be a multiple of 65536') ||
      check(ids >= 2 ** 32, 'userNamespaces.idsPerPod must not be more than 4294967295'),
  ];
};

const validators: readonly Validator[] = [
  validateBasics,
  validateImageCollection,
  validateLimits,
  validateTaints,
  validateTopology,
  validateShutdown,
  validateSwapAndBackoff,
  validateEnforcement,
  validatePullVerification,
  validateReservations,
  ({ tracing }) => validateTracing(tracing ?? {}),
  validateMemoryQos,
  validateLogs,
  validateUserNamespaces,
];

function findError(flags: ReadonlyMap<string, string>, file: Json, release: Release): string | undefined {
  const config = mergeKubeletSettings(flags, file);
  const isOn = (gate: string): boolean => isFeatureGateOn(release, gate, file.featureGates, flags.get('feature-gates'));
  const format = flags.get('logging-format') ?? (file.logging?.format || 'text');
  const loggingErrors = validateLogging({ ...file.logging, format }, isOn('LoggingAlphaOptions'));
  if (loggingErrors.length > 0) return `initialize logging: ${aggregateText(loggingErrors)}`;
  const errors = validators.flatMap((validate) => validate(config, isOn)).filter((finding) => finding !== false);
  return errors.length > 0
    ? `failed to validate kubelet configuration, error: ${aggregateText(errors)}, path: &TypeMeta{Kind:,APIVersion:,}`
    : findConstructionError(flags, file);
}

/** Returns the error with which the kubelet exits. `isInFile` is false if the file is valid without the flags. */
export function validateKubeletConfiguration(
  argv: readonly string[],
  file: Json,
  release: Release,
): { message: string; isInFile: boolean } | undefined {
  const message = findError(parseArgvFlags(argv), file, release);
  return message === undefined ? undefined : { message, isInFile: findError(new Map(), file, release) !== undefined };
}
