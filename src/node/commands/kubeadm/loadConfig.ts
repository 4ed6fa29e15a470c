// Loads a kubeadm command's configuration from its file or flags, and fills in defaults from the host.

import { CobraError, type ParsedFlags } from '#clients/cobra/index.ts';
import { isLoopbackAddress, parseIpAddress } from '#lib/formats/ip.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { type KubeadmConfigDocuments, parseConfigDocuments, readConfig } from './documents.ts';
import { warnAboutNonRecommendedValues } from './fetchConfig.ts';
import { getKubeadmRelease, logKlogWarning, seededRandomInt } from './host.ts';
import { type JoinConfiguration, joinConfiguration } from './phases/commandConfigurations.ts';
import {
  kubeletConfiguration,
  kubeProxyConfiguration,
  mergeOverDefaults,
  withDefaultProxyMode,
} from './phases/componentConfigs.ts';
import {
  type BootstrapToken,
  clusterConfiguration,
  controlPlaneTaint,
  type InitConfiguration,
  initConfiguration,
  type KubeadmApiEndpoint,
  type NodeRegistration,
} from './phases/configuration.ts';
import {
  formatAggregateErrors,
  parseHostPort,
  validateInitConfiguration,
  validateJoinConfiguration,
} from './phases/validation.ts';
import { resolveDeployableVersion } from './release.ts';
import { withDetectedRegistration } from './runtime.ts';

const letters = 'abcdefghijklmnopqrstuvwxyz0123456789';

export function generateBootstrapToken(call: CommandCall, number = 0): string {
  const text = (part: string, length: number): string =>
    Array.from({ length }, (_, i) => letters[seededRandomInt(call, letters.length, 'token', part, number, i)]).join('');
  return `${text('id', 6)}.${text('secret', 16)}`;
}

const fillMissingTokens = (call: CommandCall, tokens: readonly BootstrapToken[]): BootstrapToken[] =>
  tokens.map((each, i) => (each.token ? each : { ...each, token: generateBootstrapToken(call, i) }));

function defaultNodeRegistration(
  call: CommandCall,
  given: NodeRegistration,
  isControlPlane: boolean,
): NodeRegistration {
  const name = (given.name || machineOf(call).hostname).trim().toLowerCase();
  const taints = given.taints ?? (isControlPlane ? [controlPlaneTaint] : null);
  const { criSocket } = given;
  if (/^unix:/.test(criSocket) || !criSocket.startsWith('/')) return { ...given, name, taints };
  const sentence = `Usage of CRI endpoints without URL scheme is deprecated and can cause kubelet errors in the future. Automatically prepending scheme "unix" to the "criSocket" with value ${goQuote(criSocket)}. Please update your configuration!`;
  logKlogWarning(call, 'initconfiguration.go:127', sentence);
  return { ...given, name, taints, criSocket: `unix://${criSocket}` };
}

function defaultApiEndpoint(call: CommandCall, { advertiseAddress, bindPort }: KubeadmApiEndpoint): KubeadmApiEndpoint {
  if (advertiseAddress && !parseIpAddress(advertiseAddress))
    throw new CobraError(
      `couldn't use "${advertiseAddress}" as "apiserver-advertise-address", must be ipv4 or ipv6 address`,
    );
  if (isLoopbackAddress(advertiseAddress)) throw new CobraError('unable to select an IP from lo network interface');
  const isOpen = !advertiseAddress || /^0\.0\.0\.0$|^::$/.test(advertiseAddress);
  return { advertiseAddress: isOpen ? machineOf(call).host.facts.address : advertiseAddress, bindPort };
}

/** Fills in the host-specific defaults and resolves the Kubernetes version to a number. */
function* applyDynamicDefaults(call: CommandCall, config: InitConfiguration): ShellProgram<InitConfiguration> {
  const { cluster } = config;
  const bootstrapTokens = fillMissingTokens(call, config.bootstrapTokens);
  const nodeRegistration = defaultNodeRegistration(call, config.nodeRegistration, true);
  const localAPIEndpoint = defaultApiEndpoint(call, config.localAPIEndpoint);
  const kubernetesVersion = yield* resolveDeployableVersion(call, cluster.kubernetesVersion);
  const { apiServer, controlPlaneEndpoint } = cluster;
  const endpoint = controlPlaneEndpoint ? parseHostPort(controlPlaneEndpoint) : undefined;
  return {
    ...config,
    bootstrapTokens,
    nodeRegistration,
    localAPIEndpoint,
    cluster: {
      ...cluster,
      kubernetesVersion,
      ...(endpoint && !endpoint.port
        ? { controlPlaneEndpoint: `${controlPlaneEndpoint}:${localAPIEndpoint.bindPort}` }
        : {}),
      ...(apiServer.certSANs
        ? { apiServer: { ...apiServer, certSANs: apiServer.certSANs.map((name) => name.toLowerCase()) } }
        : {}),
    },
  };
}

function warnAboutValidityPeriods(
  call: CommandCall,
  { certificateValidityPeriod: own, caCertificateValidityPeriod: authority }: InitConfiguration['cluster'],
): void {
  const warnTooLong = (field: string, value: string, than: string): void =>
    logKlogWarning(call, 'validation.go:79', `WARNING: ${field}: the value ${value} is more than the ${than}`);
  const span = parseGoDuration;
  if (span(own) > span('8760h'))
    warnTooLong('certificateValidityPeriod', own, 'recommended default for certificate expiration: 8760h0m0s');
  if (span(authority) > span('87600h'))
    warnTooLong(
      'caCertificateValidityPeriod',
      authority,
      'recommended default for CA certificate expiration: 87600h0m0s',
    );
  if (span(own) > span(authority))
    warnTooLong('certificateValidityPeriod', own, `caCertificateValidityPeriod: ${authority}`);
}

function* defaultAndValidate(call: CommandCall, config: InitConfiguration): ShellProgram<InitConfiguration> {
  const whole = yield* applyDynamicDefaults(call, config);
  warnAboutValidityPeriods(call, whole.cluster);
  const errorMessage = formatAggregateErrors(validateInitConfiguration(whole, getKubeadmRelease(call)));
  if (errorMessage) throw new CobraError(errorMessage);
  return whole;
}

interface InitConfigValues {
  init?: Json;
  cluster?: Json;
  /** The command talks to the container runtime, so it detects the CRI socket if none is configured. */
  detectsCri?: boolean;
}

export function* initConfigFromDocuments(
  call: CommandCall,
  {
    InitConfiguration: init,
    ClusterConfiguration: given,
    KubeletConfiguration: kubelet,
    KubeProxyConfiguration: kubeProxy,
  }: KubeadmConfigDocuments,
): ShellProgram<InitConfiguration> {
  if (!init && !given)
    throw new CobraError('no InitConfiguration or ClusterConfiguration kind was found in the configuration file');
  const cluster = clusterConfiguration(given);
  const release = getKubeadmRelease(call);
  const own = {
    ...(kubelet ? { kubelet: mergeOverDefaults(kubeletConfiguration(cluster), kubelet) } : {}),
    ...(kubeProxy
      ? {
          kubeProxy: withDefaultProxyMode(
            mergeOverDefaults(kubeProxyConfiguration(cluster, release), kubeProxy),
            release,
          ),
        }
      : {}),
  };
  const config = yield* defaultAndValidate(call, { ...initConfiguration(init, cluster), ...own });
  warnAboutNonRecommendedValues(call, config);
  return config;
}

/** Loads the configuration from a file, or from the given values if `path` is empty. */
export function loadInitConfiguration(
  call: CommandCall,
  path: string,
  { init, cluster, detectsCri = false }: InitConfigValues = {},
): ShellProgram<InitConfiguration> {
  const detect = (given: Json): Json => (detectsCri ? withDetectedRegistration(call, given) : given);
  if (!path) return defaultAndValidate(call, initConfiguration(detect(init), clusterConfiguration(cluster)));
  const documents = parseConfigDocuments(call, readConfig(call, path), { source: 'initconfiguration.go:334' });
  const { InitConfiguration: own, ClusterConfiguration: shared } = documents;
  return initConfigFromDocuments(call, own || shared ? { ...documents, InitConfiguration: detect(own) } : documents);
}

function defaultAndValidateJoinConfig(call: CommandCall, given: JoinConfiguration): JoinConfiguration {
  const { controlPlane } = given;
  const nodeRegistration = defaultNodeRegistration(call, given.nodeRegistration, controlPlane !== undefined);
  const config = {
    ...given,
    nodeRegistration,
    ...(controlPlane
      ? { controlPlane: { ...controlPlane, localAPIEndpoint: defaultApiEndpoint(call, controlPlane.localAPIEndpoint) } }
      : {}),
  };
  const errorMessage = formatAggregateErrors(validateJoinConfiguration(config));
  if (errorMessage) throw new CobraError(errorMessage);
  return config;
}

export function joinConfigFromDocuments(
  call: CommandCall,
  { JoinConfiguration: join }: KubeadmConfigDocuments,
): JoinConfiguration {
  if (!join) throw new CobraError('no JoinConfiguration found in the supplied config');
  return defaultAndValidateJoinConfig(call, joinConfiguration(join));
}

const flagsAllowedWithConfig = [
  'config',
  'ignore-preflight-errors',
  'dry-run',
  'kubeconfig',
  'node-name',
  'kubeconfig-dir',
  'upload-certs',
  'print-manifest',
  'allow-missing-template-keys',
  'output',
  'show-managed-fields',
  'print-join-command',
  'rootfs',
  'v',
  'log-file',
  'yes',
];

/** Rejects flags that cannot be combined with --config. */
export function validateMixedArguments(flags: ParsedFlags): void {
  if (!flags.changed('config')) return;
  const mixed = flags
    .typed()
    .map((word) => word.replace(/^--|=.*$/gs, ''))
    .filter((name) => !flagsAllowedWithConfig.includes(name) && !name.startsWith('skip-'));
  if (mixed.length > 0)
    throw new CobraError(`can not mix '--config' with arguments [${[...new Set(mixed)].sort().join(' ')}]`);
}

/** Returns a string flag's value, or an empty string if the command has no such flag. */
export const getStringFlag = (flags: ParsedFlags, name: string): string => (flags.has(name) ? flags.string(name) : '');
export const getListFlag = (flags: ParsedFlags, name: string): readonly string[] =>
  flags.has(name) ? flags.list(name) : [];
export const getBoolFlag = (flags: ParsedFlags, name: string): boolean => flags.has(name) && flags.bool(name);

/** The phases to skip: from --skip-phases, or else from the configuration. */
export function getSkippedPhases(flags: ParsedFlags, configured?: readonly string[]): readonly string[] {
  const typed = getListFlag(flags, 'skip-phases');
  return typed.length > 0 ? typed : (configured ?? []);
}
