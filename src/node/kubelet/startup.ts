// Kubelet startup checks: the command line, the configuration, the files that they reference, and the runtime. If one
// fails, the kubelet exits immediately.

import { findStrictDecodingError } from '#kubernetes/componentconfig/decode.ts';
import { tryLoad } from '#kubernetes/componentconfig/errors.ts';
import { decodeKubeconfig, loadKubeconfig } from '#kubernetes/componentconfig/kubeconfig.ts';
import { hasValidCertificates, loadCABundle } from '#kubernetes/componentconfig/pem.ts';
import { parseTime } from '#lib/json.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { findFlagValueError } from '#lib/settings/flagValues.ts';
import { kubeletFlagNames } from '#lib/settings/kubeletFlags.ts';
import type { Instant } from '#lib/sim/index.ts';
import { textBefore } from '#lib/strings.ts';
import {
  buildSpawnFailure,
  type HostState,
  installedReleaseOf,
  isActive,
  parseProgramFlags,
  processesOf,
  programNameAt,
  readFile,
} from '#linux/host/index.ts';
import { acceptsFlag, findFeatureGateError } from '#releases/commandLine.ts';
import type { Release } from '#releases/index.ts';
import { formatUnknownServiceError, isCriAvailable } from '../runtime/index.ts';
import { validateNodeAllocatable } from './allocatable.ts';
import { loadKubeletClient } from './clientConfig.ts';
import { clearConfigCache } from './configCache.ts';
import { loadKubeletConfig, resourceSettingsError } from './configuration.ts';
import { logFatalError, logKubeletMessage } from './journal.ts';
import { readHostKubeconfig } from './kubeconfig.ts';
import { ensureKubeletFiles } from './rootDirectory.ts';
import { logSettingNotices } from './settingNotices.ts';
import { type KubeletConfig, type KubeletFlags, kubeletFlagsOf, readKubeletConfigFile } from './settings.ts';
import { logKubeletServing, logKubeletStarted, logKubeletVersion } from './startLog.ts';
import { manifestDirectory, manifestSourceExists } from './staticPods.ts';
import { validateKubeletConfiguration } from './validation.ts';

/** Why the kubelet fails to start: its error message, or the path of a missing executable. */
type StartupError = { message: string; subject?: StartupSubject | undefined } | { noProgram: string };

/** What a failed check examined. `path` is the file, or the runtime's endpoint. */
interface StartupSubject {
  check: 'config' | 'clientCA' | 'kubeconfig' | 'swap' | 'runtime';
  path: string;
}

const program = '/usr/bin/kubelet';
const defaultRuntimeEndpoint = 'unix:///run/containerd/containerd.sock';

const failed = (message: string, subject?: StartupSubject): StartupError => ({ message, subject });

/** Flags that take a number. */
const numericFlags = new Set(['healthz-port', 'max-pods', 'pods-per-core', 'port', 'read-only-port', 'v']);
/** Boolean flags, which need no value. */
const booleanFlags =
  /^(fail-(swap-on|cgroupv1)|runonce|local-storage-capacity-isolation|authentication-token-webhook|log-cadvisor-usage|storage-driver-secure|protect-kernel-defaults|register-node|rotate-(server-)?certificates|seccomp-default|serialize-image-pulls|enable-.*|make-iptables-util-chains|cgroups-per-qos|cpu-cfs-quota|logtostderr|alsologtostderr|anonymous-auth|help|version)$/;

/** The error in the kubelet's command line, if any. */
function validateFlags(args: readonly string[], release: Release): string | undefined {
  for (let i = 0; i < args.length; i += 1) {
    const [, name, attached] = /^--?([^=]+)(?:=(.*))?$/s.exec(args[i] as string) ?? [];
    if (name === undefined) return `unknown command ${args[i]}`;
    if (!acceptsFlag(release, 'kubelet', name, kubeletFlagNames.includes(name)))
      return `failed to parse kubelet flag: unknown flag: --${name}`;
    const value = attached ?? (booleanFlags.test(name) ? 'true' : args[++i]);
    if (value === undefined) return `failed to parse kubelet flag: flag needs an argument: --${name}`;
    const valueError = findFlagValueError('kubelet', name, value);
    if (valueError) return `failed to parse kubelet flag: ${valueError}`;
    if (numericFlags.has(name) && !/^-?\d+$/.test(value))
      return `failed to parse kubelet flag: invalid argument ${JSON.stringify(value)} for "--${name}" flag: strconv.ParseInt: parsing ${JSON.stringify(value)}: invalid syntax`;
  }
  return undefined;
}

const allowedReservedLabels =
  'beta.kubernetes.io/arch, beta.kubernetes.io/instance-type, beta.kubernetes.io/os, failure-domain.beta.kubernetes.io/region, failure-domain.beta.kubernetes.io/zone, kubernetes.io/arch, kubernetes.io/hostname, kubernetes.io/os, node.kubernetes.io/instance-type, topology.kubernetes.io/region, topology.kubernetes.io/zone';

/** Rejects the reserved Kubernetes labels that a node may not set on itself, such as its role. */
function validateNodeLabels(text = ''): string | undefined {
  const keys = text.split(',').map((pair) => textBefore(pair, '='));
  const isOurs = (key: string): boolean => /(^|\.)(kubernetes|k8s)\.io\//.test(key);
  const refused = keys
    .filter(
      (key) =>
        isOurs(key) &&
        !/(^|\.)(kubelet|node)\.kubernetes\.io\//.test(key) &&
        !allowedReservedLabels.split(', ').includes(key),
    )
    .sort();
  if (refused.length === 0) return undefined;
  return `failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${refused.join(' ')}]
--node-labels in the 'kubernetes.io' namespace must begin with an allowed prefix (kubelet.kubernetes.io, node.kubernetes.io) or be in the specifically allowed set (${allowedReservedLabels})`;
}

const decodeError = (host: HostState, path: string): string | undefined =>
  tryLoad(() => decodeKubeconfig(path, (file) => readFile(host, file))).error;

/** Whether the kubeconfig has a server, and credentials that are present and not expired. */
function isUsable(host: HostState, path: string, now: Instant): boolean {
  const access = readHostKubeconfig(host, path);
  const isKnown =
    access?.token !== undefined || (hasValidCertificates(access?.certificate ?? '') && isPem(access?.key));
  return (
    isKnown &&
    Boolean(access?.server) &&
    decodeError(host, path) === undefined &&
    !tryLoad(() => loadKubeconfig(path, (file) => readFile(host, file))).error?.startsWith('invalid configuration') &&
    expiredIn(host, path, now) === undefined
  );
}

/** The expiry time of a kubeconfig's client certificate if it has expired. Undefined if it is valid or unreadable. */
function expiredIn(host: HostState, path: string, now: Instant): string | undefined {
  try {
    const { notAfter } = parseCertificate(readHostKubeconfig(host, path)?.certificate ?? '');
    return now > parseTime(notAfter) ? notAfter : undefined;
  } catch {
    return undefined;
  }
}

const isPem = (text = ''): boolean => /-----BEGIN [A-Z ]+-----/.test(text);

/** The error for a kubeconfig whose CA data is not PEM. A kubeconfig without a CA uses the host's trust store. */
function validateKubeconfigCa(host: HostState, path: string): string | undefined {
  const authority = readHostKubeconfig(host, path)?.authority;
  return authority === undefined || hasValidCertificates(authority)
    ? undefined
    : 'failed to run Kubelet: failed to initialize kubelet client: unable to load root certificates: unable to parse bytes as PEM block';
}

function validateRuntimeEndpoint(host: HostState, endpoint: string): StartupError | undefined {
  const socket = endpoint.replace(/^unix:\/\//, '');
  const exists = isActive(host, 'containerd') && /^\/(var\/)?run\/containerd\/containerd\.sock$/.test(socket);
  if (exists && isCriAvailable(host)) return undefined;
  const error = exists
    ? formatUnknownServiceError()
    : `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${socket}: connect: no such file or directory"`;
  return failed(
    `failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint ${JSON.stringify(endpoint)}: ${error}`,
    { check: 'runtime', path: endpoint },
  );
}

function findClientCaError(host: HostState, flags: KubeletFlags, config: KubeletConfig): StartupError | undefined {
  const ca = flags.get('client-ca-file') ?? config.authentication?.x509?.clientCAFile;
  const error = ca && tryLoad(() => loadCABundle('client-ca-bundle', ca, (path) => readFile(host, path))).error;
  return error ? failed(`failed to run Kubelet: ${error}`, { check: 'clientCA', path: ca }) : undefined;
}

function findKubeconfigError(host: HostState, flags: KubeletFlags, now: Instant): StartupError | undefined {
  const kubeconfig = flags.get('kubeconfig');
  if (!kubeconfig) return undefined;
  const subject = { check: 'kubeconfig', path: kubeconfig } as const;

  if (!isUsable(host, kubeconfig, now)) {
    const bootstrap = flags.get('bootstrap-kubeconfig');
    const error = bootstrap
      ? decodeError(host, bootstrap)
      : tryLoad(() => loadKubeconfig(kubeconfig, (path) => readFile(host, path))).error;
    const step = bootstrap ? 'unable to load bootstrap kubeconfig' : 'invalid kubeconfig';
    if (error) return failed(`failed to run Kubelet: ${step}: ${error}`, subject);
  }

  const mistrusted = validateKubeconfigCa(host, kubeconfig);
  return mistrusted ? failed(mistrusted, subject) : undefined;
}

function findSettingsError(flags: KubeletFlags, config: KubeletConfig): StartupError | undefined {
  const mode = flags.get('authorization-mode') ?? (config.authorization?.mode || 'Webhook');
  if (mode !== 'Webhook' && mode !== 'AlwaysAllow')
    return failed(`failed to run Kubelet: unknown authorization mode ${mode}`, {
      check: 'config',
      path: flags.get('config') ?? '',
    });
  const resourceError = resourceSettingsError(flags, config);
  return resourceError ? failed(`failed to run Kubelet: ${resourceError}`) : undefined;
}

function findSwapError(host: HostState, flags: KubeletFlags, config: KubeletConfig): StartupError | undefined {
  const swaps = host.kernel?.swaps ?? [];
  const failsOnSwap = (flags.get('fail-swap-on') ?? String(config.failSwapOn ?? true)) === 'true';
  if (swaps.length === 0 || !failsOnSwap) return undefined;
  const table = [
    'Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority',
    ...swaps.map((name) => `${name}                               file\t\t2097148\t\t0\t\t-2`),
  ];
  return failed(
    `failed to run Kubelet: running with swap on is not supported, please disable swap! or set --fail-swap-on flag to false. /proc/swaps contained: [${table.join(' ')}]`,
    { check: 'swap', path: swaps.join(', ') },
  );
}

/** Returns undefined if the kubelet can start. */
export function findStartupError(host: HostState, argv: readonly string[], now: Instant): StartupError | undefined {
  if (host.runtime === 'hollow') return undefined;
  const [path = ''] = argv;
  if (path !== program && programNameAt(host, path) !== 'kubelet') return { noProgram: path };

  const release = installedReleaseOf(host, 'kubelet');
  const flagError = validateFlags(argv.slice(1), release);
  if (flagError) return failed(flagError);

  const flags = parseProgramFlags<'kubelet'>(argv);
  const labelError = validateNodeLabels(flags.get('node-labels'));
  if (labelError) return failed(labelError);

  const read = loadKubeletConfig(host, flags.get('config'));
  if (!('config' in read)) return failed(read.message, { check: 'config', path: flags.get('config') ?? '' });

  const gateError =
    findFeatureGateError(release, flags.get('feature-gates')) ??
    findFeatureGateError(release, read.config.featureGates);
  if (gateError) return failed(`failed to set feature gates from initial flags-based config: ${gateError}`);

  const { config } = read;
  const invalid = validateKubeletConfiguration(argv, config, release);
  if (invalid)
    return failed(invalid.message, invalid.isInFile ? { check: 'config', path: flags.get('config') ?? '' } : undefined);

  return (
    findClientCaError(host, flags, config) ??
    findKubeconfigError(host, flags, now) ??
    findSettingsError(flags, config) ??
    findSwapError(host, flags, config) ??
    validateRuntimeEndpoint(
      host,
      flags.get('container-runtime-endpoint') ?? (config.containerRuntimeEndpoint || defaultRuntimeEndpoint),
    )
  );
}

/** A port that the kubelet needs and that another process is using. */
function portTaken(host: HostState, now: Instant): number | undefined {
  const processes = processesOf(host, now);
  const wanted = processes.find(({ unit }) => unit === 'kubelet')?.sockets.map(({ port }) => port) ?? [];
  return wanted.find((port) =>
    processes.some(({ unit, sockets }) => unit !== 'kubelet' && sockets.some((socket) => socket.port === port)),
  );
}

/**
 * Logs that the client certificate has expired, which explains why the kubelet falls back to the bootstrap kubeconfig.
 */
function logUnusableKubeconfig(host: HostState, now: Instant): void {
  const path = kubeletFlagsOf(host).get('kubeconfig') ?? '';
  const read = (file: string): string | undefined => readFile(host, file);
  const unreadable = read(path) === undefined ? undefined : tryLoad(() => loadKubeconfig(path, read)).error;
  if (unreadable)
    logKubeletMessage(host, now, 'E', 'bootstrap.go:241', 'Unhandled Error', {
      err: `unable to read existing bootstrap client config from ${path}: ${unreadable}`,
      logger: 'UnhandledError',
    });

  const since = expiredIn(host, path, now);
  if (since === undefined) return;

  const err = `part of the existing bootstrap client certificate in ${path} is expired: ${since.replace('T', ' ').replace('Z', '')} +0000 UTC`;
  logKubeletMessage(host, now, 'E', 'bootstrap.go:266', 'Unhandled Error', { err, logger: 'UnhandledError' });
}

/** The kubelet ignores unknown fields, so this line is the only clue to a misspelled one. */
function logUnknownFields(host: HostState, now: Instant): void {
  const err = findStrictDecodingError(readKubeletConfigFile(host), 'KubeletConfiguration');
  if (err)
    logKubeletMessage(host, now, 'I', 'codec.go:103', 'Using lenient decoding as strict decoding failed', { err });
}

/**
 * Starts the kubelet and writes its startup log to the journal. On failure, returns the exit code and systemd's
 * messages.
 */
export function runKubeletStartup(host: HostState, now: Instant): { code: number; logLines: string[] } | undefined {
  const argv = host.processes.kubelet ?? [];
  const startupError = findStartupError(host, argv, now);
  if (startupError && 'noProgram' in startupError) return buildSpawnFailure('kubelet', startupError.noProgram);

  logUnknownFields(host, now);
  // Errors in the flags and the configuration are detected first, before the version is logged.
  const own = host.packages?.kubelet?.version.replace(/-.*$/, '');
  if (own) host.kubeletVersion = `v${own}`;
  if (!startupError || startupError.message.startsWith('failed to run Kubelet')) logKubeletVersion(host, now);
  if (startupError) {
    if (startupError.message.includes('bootstrap kubeconfig')) logUnusableKubeconfig(host, now);
    logFatalError(host, now, startupError.message);
    return { code: 1, logLines: [] };
  }

  host.kubeletConfig = readKubeletConfigFile(host);
  clearConfigCache(host);

  const hostnameOverride = kubeletFlagsOf(host).get('hostname-override');
  if (hostnameOverride && hostnameOverride !== host.name) host.nodeName = hostnameOverride;
  else delete host.nodeName;
  if (host.runtime !== 'hollow') ensureKubeletFiles(host, now);
  host.kubeletClient = loadKubeletClient(host, now);

  const path = manifestDirectory(host);
  logKubeletStarted(host, now, path === undefined ? undefined : { path, exists: manifestSourceExists(host, path) });

  const taken = portTaken(host, now);
  if (taken !== undefined) {
    logKubeletMessage(host, now, 'E', 'server.go:260', 'Failed to listen and serve', {
      err: `listen tcp 0.0.0.0:${taken}: bind: address already in use`,
    });
    return { code: 1, logLines: [] };
  }

  const allocatableError = host.runtime === 'hollow' ? undefined : validateNodeAllocatable(host);
  if (allocatableError) {
    logKubeletMessage(host, now, 'E', 'kubelet.go:1821', 'Failed to start ContainerManager', { err: allocatableError });
    return { code: 1, logLines: [] };
  }

  logKubeletServing(host, now);
  logSettingNotices(host, now);
  return undefined;
}

/** The error that a kubelet started from a shell prints, or undefined if it would run. */
export function findKubeletStartError(host: HostState, args: readonly string[], now: Instant): string | undefined {
  const startupError = findStartupError(host, [program, ...args], now);
  return startupError && 'message' in startupError ? startupError.message : undefined;
}
