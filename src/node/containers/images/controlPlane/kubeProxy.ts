// The kube-proxy image.

import { decodeConfig, findStrictDecodingError } from '#kubernetes/componentconfig/decode.ts';
import { ConfigFileError, type FileReader, readRequired, wrapError } from '#kubernetes/componentconfig/errors.ts';
import { loadKubeconfig } from '#kubernetes/componentconfig/kubeconfig.ts';
import { readKubeProxyConfig } from '#kubernetes/componentconfig/kubeProxy.ts';
import { parseIpPrefix } from '#lib/formats/ip.ts';
import type { DeclaredConfig } from '#lib/settings/index.ts';
import { parseProgramFlags } from '#linux/host/index.ts';
import { findFeatureGateError } from '#releases/commandLine.ts';
import type { Release } from '#releases/index.ts';
import type { ContainerStartContext } from '../../program.ts';
import { fileFlag } from './files.ts';
import { commonFlagNames } from './flags.ts';
import { controlPlaneImage, imageReleaseOf, klog } from './program.ts';

const kubeProxyFlagNames =
  'bind-address bind-address-hard-fail cleanup cluster-cidr config config-sync-period conntrack-max-per-core conntrack-min conntrack-tcp-timeout-close-wait conntrack-tcp-timeout-established conntrack-tcp-be-liberal conntrack-udp-timeout conntrack-udp-timeout-stream detect-local-mode healthz-bind-address hostname-override init-only iptables-masquerade-bit iptables-min-sync-period iptables-sync-period iptables-localhost-nodeports ipvs-exclude-cidrs ipvs-min-sync-period ipvs-scheduler ipvs-strict-arp ipvs-sync-period ipvs-tcp-timeout ipvs-tcpfin-timeout ipvs-udp-timeout masquerade-all metrics-bind-address nodeport-addresses oom-score-adj pod-bridge-interface pod-interface-name-prefix proxy-mode proxy-port-range write-config-to master kube-api-burst kube-api-content-type kube-api-qps';

const modes = ['', 'iptables', 'ipvs', 'nftables'];
const formatValidationError = (field: string, value: string, rule: string): string =>
  `failed validate: KubeProxyConfiguration.${field}: Invalid value: ${JSON.stringify(value)}: ${rule}`;

function validationError({ mode = '', clusterCIDR = '' }: DeclaredConfig<'kube-proxy'>): string | undefined {
  if (!modes.includes(mode))
    return formatValidationError(
      'Mode.ProxyMode',
      mode,
      'must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])',
    );
  const bad = String(clusterCIDR)
    .split(',')
    .findIndex((cidr) => cidr !== '' && !parseIpPrefix(cidr));
  if (bad >= 0)
    return formatValidationError(
      `DetectLocalConfiguration.ClusterCIDRs[${bad}]`,
      clusterCIDR.split(',')[bad],
      'must be a valid CIDR block (e.g. 10.100.0.0/16 or fde4:8dba:82e1::/48)',
    );
  return undefined;
}

function loadConfig(path: string, read: FileReader, release: Release): void {
  const text = wrapError('failed complete', () => readRequired(read, path));
  const config: DeclaredConfig<'kube-proxy'> = wrapError('failed complete: failed to decode', () =>
    decodeConfig(text, 'KubeProxyConfiguration'),
  );
  const gateError = findFeatureGateError(release, config.featureGates);
  const error = gateError ? `failed complete: ${gateError}` : validationError(config);
  if (error) throw new ConfigFileError(error);
  if (config.clientConnection?.kubeconfig) loadKubeconfig(config.clientConnection.kubeconfig, read);
}

function configuredModeOf({ argv, file }: ContainerStartContext): string | undefined {
  const flags = parseProgramFlags<'kube-proxy'>(argv);
  return readKubeProxyConfig(file(flags.get('config') ?? ''))?.mode || flags.get('proxy-mode');
}

const proxyModeOf = (start: ContainerStartContext): string => configuredModeOf(start) || 'iptables';

const defaultModeWarning =
  "No kube-proxy mode specified: defaulting to 'iptables'. Note that in Kubernetes 1.40 the default mode will switch to 'nftables'. If you wish to continue using 'iptables' mode, you must explicitly specify 'mode: iptables' in the kube-proxy config file, or '--proxy-mode iptables' on the kube-proxy command line.";
const ipvsWarning =
  "The ipvs proxier has been deprecated and will be disabled by default in Kubernetes 1.40 and removed in Kubernetes 1.43. Migrate to the 'nftables' proxier instead.";

/** Returns the startup log of the releases that announce the move to nftables, for the two modes that it affects. */
function formatModeWarnings(start: ContainerStartContext): string {
  const line = (severity: 'I' | 'E', number: number, text: string): string =>
    `${klog(start, severity, `server_linux.go:${number}`, 100)} "${text}"`;
  const mode = configuredModeOf(start);
  if (mode === 'ipvs') return `${line('I', 191, 'Using ipvs Proxier')}\n${line('E', 193, ipvsWarning)}`;
  return `${mode ? '' : `${line('E', 141, defaultModeWarning)}\n`}${line('I', 144, 'Using iptables Proxier')}`;
}

function formatStartupLog(start: ContainerStartContext): string {
  const mode = proxyModeOf(start);
  if (mode !== 'nftables' && imageReleaseOf(start).features.warnsAboutProxyMode) return formatModeWarnings(start);
  if (mode === 'ipvs') return `${klog(start, 'I', 'server_linux.go:194', 100)} "Using ipvs Proxier"`;
  return mode === 'nftables'
    ? `${klog(start, 'I', 'server_linux.go:254', 100)} "Using nftables Proxier"`
    : `${klog(start, 'I', 'server_linux.go:49', 100)} "Using iptables proxy"`;
}

function formatDecodingWarning(start: ContainerStartContext, path: string | undefined): string {
  const error = path && findStrictDecodingError(start.file(path) ?? '', 'KubeProxyConfiguration');
  if (!error) return '';
  const head = klog(start, 'I', 'options.go:503', 50);
  return `${head} "Using lenient decoding as strict decoding failed" err=${JSON.stringify(error)}\n`;
}

export const kubeProxy = controlPlaneImage('kube-proxy', { megabytes: 25.7 }, [1, 19], {
  flags: `${commonFlagNames} ${kubeProxyFlagNames}`.split(' '),
  configKind: 'KubeProxyConfiguration',
  files: [fileFlag('config', loadConfig), fileFlag('kubeconfig', loadKubeconfig)],
  listeners: () => [
    { scheme: 'http', address: '127.0.0.1', port: 10249 },
    { scheme: 'http', address: '0.0.0.0', port: 10256 },
  ],
  log: (start, flags) => `${formatDecodingWarning(start, flags.get('config'))}${formatStartupLog(start)}`,
  respond: (start, { path }) => (path === '/proxyMode' ? { status: 200, body: proxyModeOf(start) } : undefined),
  startsIn: 400,
});
