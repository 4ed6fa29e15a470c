// kubeadm's preflight checks. A failed check is an error, or a warning if the user ignores it. Mirrors
// cmd/kubeadm/app/preflight/checks.go.

import { CobraError } from '#clients/cobra/index.ts';
import { unitFileState } from '#linux/host/index.ts';
import { type CommandCall, networkEnvironmentOf, type ShellProgram, systemOf } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import {
  formatNoSuchHost,
  getInstalledVersion,
  kubernetesDir,
  pathExists,
  printLines,
  tryReadHostFile,
} from './host.ts';
import { isDirectoryEmpty } from './kubeletService.ts';
import type { JoinConfiguration } from './phases/commandConfigurations.ts';
import type { ClusterConfiguration, InitConfiguration, NodeRegistration } from './phases/configuration.ts';
import { listRequiredImages } from './phases/images.ts';
import { staticPodManifestDirectory } from './phases/manifests.ts';
import { formatKubeadmVersion, isOlder, offsetMinorVersion, parseKubeadmVersion } from './phases/versions.ts';
import { connectCriRuntime, pullImageWithRetries } from './runtime.ts';

interface PreflightResult {
  warnings?: readonly string[];
  errors?: readonly string[];
}

interface PreflightCheck {
  name: string;
  check(call: CommandCall): PreflightResult | ShellProgram<PreflightResult>;
}

const dashed = (path: string): string => path.replaceAll('/', '-');
const errorIf = (isWrong: boolean, message: string): PreflightResult => (isWrong ? { errors: [message] } : {});

const portFree = (port: number): PreflightCheck => ({
  name: `Port-${port}`,
  check: (call) =>
    errorIf(
      systemOf(call)
        .sockets(call.shell)
        .some((socket) => !socket.peer && socket.port === port),
      `Port ${port} is in use`,
    ),
});
const fileMissing = (path: string): PreflightCheck => ({
  name: `FileAvailable-${dashed(path)}`,
  check: (call) => errorIf(pathExists(call, path), `${path} already exists`),
});
const directoryEmpty = (path: string): PreflightCheck => ({
  name: `DirAvailable-${dashed(path)}`,
  check: (call) => errorIf(!isDirectoryEmpty(call, path), `${path} is not empty`),
});
const sysctlEnabled = (path: string): PreflightCheck => ({
  name: `FileContent-${dashed(path)}`,
  check: (call) =>
    errorIf(
      tryReadHostFile(call, path)?.[0] !== '1',
      tryReadHostFile(call, path) === undefined ? `${path} does not exist` : `${path} contents are not set to 1`,
    ),
});
const inPath = (program: string): PreflightCheck => ({
  name: `FileExisting-${program}`,
  check: ({ shell }) => errorIf(!shell.machine.program(program), `${program} not found in system path`),
});

const runtimeChecks = (socket: string): PreflightCheck[] =>
  ['CRI', 'ContainerRuntimeVersion'].map((name) => ({
    name,
    check(call) {
      try {
        connectCriRuntime(call, socket);
        return {};
      } catch (error) {
        if (!(error instanceof CobraError)) throw error;
        return { errors: [`could not connect to the container runtime: ${error.message}`] };
      }
    },
  }));

const processors: PreflightCheck = {
  name: 'NumCPU',
  check: (call) => {
    const { cpu } = machineOf(call).host.facts;
    return errorIf(Number(cpu) < 2, `the number of available CPUs ${cpu} is less than the required 2`);
  },
};

const memory: PreflightCheck = {
  name: 'Mem',
  check: (call) => {
    const megabytes = Math.floor(Number.parseInt(machineOf(call).host.facts.memory, 10) / 1024);
    return errorIf(megabytes < 1700, `the system RAM (${megabytes} MB) is less than the minimum 1700 MB`);
  },
};

const kubernetesVersion = (wanted: string): PreflightCheck => ({
  name: 'KubernetesVersion',
  check(call) {
    const version = parseKubeadmVersion(wanted);
    const next = offsetMinorVersion(getInstalledVersion(call), 1);
    if (!version || isOlder(version, next)) return {};
    const message = `Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm. Kubernetes version: ${formatKubeadmVersion(version)}.`;
    return { warnings: [`${message} Kubeadm version: ${next.major}.${next.minor - 1}.x`] };
  },
});

const kubeletVersion = (wanted: string): PreflightCheck => ({
  name: 'KubeletVersion',
  check(call) {
    if (!call.shell.machine.program('kubelet') || !parseKubeadmVersion(getInstalledVersion(call, 'kubelet')))
      return {
        errors: [
          "couldn't get kubelet version: cannot execute 'kubelet --version': executable file not found in $PATH",
        ],
      };
    const own = parseKubeadmVersion(getInstalledVersion(call, 'kubelet'));
    const cluster = parseKubeadmVersion(wanted);
    if (own && isOlder(own, offsetMinorVersion(getInstalledVersion(call), -3)))
      return {
        errors: [
          `Kubelet version "${formatKubeadmVersion(own)}" is lower than kubeadm can support. Please upgrade kubelet`,
        ],
      };
    if (!own || !cluster || own.minor <= cluster.minor) return {};
    const message =
      'the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster.';
    return {
      errors: [
        `${message} Kubelet version: "${formatKubeadmVersion(own)}" Control plane version: "${formatKubeadmVersion(cluster)}"`,
      ],
    };
  },
});

const swap: PreflightCheck = {
  name: 'Swap',
  check(call) {
    const lines = (tryReadHostFile(call, '/proc/swaps') ?? '').trim().split('\n');
    const message =
      'swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node';
    return lines.length > 1 ? { warnings: [message] } : {};
  },
};

const hostname = (name: string): PreflightCheck => ({
  name: 'Hostname',
  *check(call) {
    const { address, isTemporary } = yield* networkEnvironmentOf(call).lookUp(call, name);
    if (address !== undefined) return {};
    return {
      warnings: [
        `hostname "${name}" could not be reached`,
        `hostname "${name}": ${formatNoSuchHost(call, name, isTemporary)}`,
      ],
    };
  },
});

const kubeletService: PreflightCheck = {
  name: 'Service-kubelet',
  check: (call) =>
    unitFileState(machineOf(call).host, 'kubelet') === 'enabled'
      ? {}
      : { warnings: ["kubelet service is not enabled, please run 'systemctl enable kubelet.service'"] },
};

const commonChecks = (version: string, { criSocket, name }: NodeRegistration): PreflightCheck[] => [
  ...runtimeChecks(criSocket),
  swap,
  ...['mount', 'cp'].map(inPath),
  hostname(name),
  kubeletVersion(version),
  kubeletService,
  portFree(10250),
];

const forwardingChecks = (addresses: readonly string[]): PreflightCheck[] => [
  ...(addresses.some((each) => each.includes('.')) ? [sysctlEnabled('/proc/sys/net/ipv4/ip_forward')] : []),
  ...(addresses.some((each) => each.includes(':'))
    ? [sysctlEnabled('/proc/sys/net/ipv6/conf/default/forwarding')]
    : []),
];

/** The checks for a control plane node. A joining one (`isSecond`) has already passed the common checks. */
export const initChecks = (
  { cluster, localAPIEndpoint, nodeRegistration }: InitConfiguration,
  isSecond = false,
): PreflightCheck[] => [
  processors,
  memory,
  kubernetesVersion(cluster.kubernetesVersion),
  ...[localAPIEndpoint.bindPort, 10259, 10257].map(portFree),
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'].map((name) =>
    fileMissing(`${staticPodManifestDirectory}/${name}.yaml`),
  ),
  ...(isSecond
    ? []
    : [
        ...commonChecks(cluster.kubernetesVersion, nodeRegistration),
        ...forwardingChecks([
          cluster.networking.serviceSubnet,
          cluster.networking.podSubnet ?? '',
          localAPIEndpoint.advertiseAddress,
        ]),
      ]),
  ...(cluster.etcd.local ? [portFree(2379), portFree(2380), directoryEmpty(cluster.etcd.local.dataDir)] : []),
];

export const joinChecks = ({
  nodeRegistration,
  controlPlane,
  caCertPath,
  discovery,
}: JoinConfiguration): PreflightCheck[] => [
  fileMissing(`${kubernetesDir}/kubelet.conf`),
  fileMissing(`${kubernetesDir}/bootstrap-kubelet.conf`),
  ...commonChecks('', nodeRegistration),
  ...(controlPlane ? [] : [fileMissing(caCertPath)]),
  ...forwardingChecks(
    [discovery.bootstrapToken?.apiServerEndpoint.replace(/:\d+$/, '') ?? ''].filter((address) =>
      /^[\d.]+$|:/.test(address),
    ),
  ),
];

const privileged: PreflightCheck = {
  name: 'IsPrivilegedUser',
  check: (call) => errorIf(machineOf(call).user !== 'root', 'user is not running as root'),
};

const images = (cluster: ClusterConfiguration, { criSocket, imagePullPolicy }: NodeRegistration): PreflightCheck => ({
  name: 'ImagePull',
  *check(call) {
    if (imagePullPolicy === 'Never') return {};
    const { images: service } = connectCriRuntime(call, criSocket);
    const errors: string[] = [];
    for (const image of listRequiredImages(cluster, getInstalledVersion(call))) {
      if (imagePullPolicy !== 'Always' && service.imageStatus(image).image) continue;
      const pullError = yield* pullImageWithRetries(call, service, image);
      if (pullError) errors.push(`failed to pull image ${image}: ${pullError}`);
    }
    return { errors };
  },
});

const advice =
  '[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`\n';

/** Runs all checks and reports their errors together. Throws if any error is not ignored. */
export function* runPreflightChecks(
  call: CommandCall,
  checks: readonly PreflightCheck[],
  ignored: ReadonlySet<string>,
): ShellProgram<void> {
  const errors: string[] = [];
  for (const { name, check } of checks) {
    const result = check(call);
    const found = Symbol.iterator in result ? yield* result : result;
    const isIgnored = ignored.has('all') || ignored.has(name.toLowerCase());
    for (const text of [...(found.warnings ?? []), ...(isIgnored ? (found.errors ?? []) : [])])
      call.err.push(`\t[WARNING ${name}]: ${text}\n`);
    if (!isIgnored) errors.push(...(found.errors ?? []).map((text) => `\t[ERROR ${name}]: ${text}\n`));
  }
  if (errors.length === 0) return;
  call.err.push(`[preflight] Some fatal errors occurred:\n${errors.join('')}${advice}`);
  throw new CobraError('preflight checks failed');
}

export const checkRootUser = (call: CommandCall, ignored: ReadonlySet<string>): ShellProgram<void> =>
  runPreflightChecks(call, [privileged], ignored);

interface ImagePullContext {
  call: CommandCall;
  ignored: ReadonlySet<string>;
  isDry: boolean;
}

/**
 * Pulls the required images after printing a notice prefixed with the phase name. A dry run only prints that it would
 * pull them.
 */
export function* pullRequiredImages(
  { call, ignored, isDry }: ImagePullContext,
  { cluster, nodeRegistration }: Pick<InitConfiguration, 'cluster' | 'nodeRegistration'>,
  phase = 'preflight',
): ShellProgram<void> {
  if (isDry) return printLines(call, `[${phase}] Would pull the required images (like 'kubeadm config images pull')`);
  printLines(
    call,
    `[${phase}] Pulling images required for setting up a Kubernetes cluster`,
    `[${phase}] This might take a minute or two, depending on the speed of your internet connection`,
    `[${phase}] You can also perform this action beforehand using 'kubeadm config images pull'`,
  );
  yield* runPreflightChecks(call, [images(cluster, nodeRegistration)], ignored);
}

/** The checks that run before a node is upgraded. */
export const upgradeChecks = ({ criSocket }: NodeRegistration): PreflightCheck[] => runtimeChecks(criSocket).slice(1);

/** Merges the lists of checks to ignore. Names are case-insensitive. */
export function parseIgnoredChecks(...lists: readonly (readonly string[] | undefined)[]): ReadonlySet<string> {
  const names = new Set(lists.flatMap((list) => list ?? []).map((name) => name.toLowerCase()));
  if (names.has('all') && names.size > 1)
    throw new CobraError(
      `ignore-preflight-errors: Invalid value: "${[...names].sort().join(',')}": don't specify individual checks if 'all' is used`,
    );
  return names;
}
