// Connects a container run on this host to the simulated program that produces its logs and responses.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import { type Instant, seededHex } from '#lib/sim/index.ts';
import type { NetworkClient } from '#lib/wire/index.ts';
import {
  type ContainerRun,
  type ContainerSlot,
  getKernelInfo,
  listBasePathsBelow,
  nextPid,
  nodeNameOf,
  processesOf,
  readFile,
  recordNotices,
  reservedPids,
} from '#linux/host/index.ts';
import {
  type ContainerProgram,
  type ContainerStartContext,
  type FileChange,
  isStartFailure,
  resolveContainerCommand,
  type StartFailure,
  startProgram,
  withImageContents,
} from '../containers/index.ts';
import { expandEnvReferences } from './environment.ts';
import { hostnameOf, kubeletFiles } from './kubeletFiles.ts';
import {
  configFileModeAt,
  fileChangesFor,
  isReadDenied,
  mountedPaths,
  mountPoints,
  readMountedFile,
  snapshotSubPathFiles,
} from './mounts.ts';
import { buildContainerMountTable } from './mountTable.ts';
import { sharedNamespacesOf } from './namespaces.ts';
import { configurePlaceholder, hasPlaceholderImage } from './placeholders.ts';
import { allContainers, type PodSyncContext } from './podSyncContext.ts';
import { effectiveLimits } from './runtimeConfig.ts';
import { containerPrivilegesOf, containerUserOf, lowestBindablePort } from './security.ts';
import { sysctlsOf } from './sysctls.ts';

/** The sysctl directory. A Pod has separate values for some sysctls. */
const sysctlDirectory = '/proc/sys/';
/** The path at which a container sees its cgroup. */
const cgroupDirectory = '/sys/fs/cgroup/';

/** The start parameters for a container's program, or for a command that is exec'd in the container. */
export function buildProgramStart(
  sync: PodSyncContext,
  container: Container,
  run: ContainerRun,
): ContainerStartContext {
  const { record, pod, spec, host, context } = sync;
  let changes: readonly FileChange[] | undefined;
  let paths: readonly string[] | undefined;
  let procPaths: readonly string[] | undefined;
  const mounts = mountPoints(sync, container, run);
  const own = kubeletFiles(sync);
  const network = context.network?.(pod, record.sandbox?.ip ?? '', nodeNameOf(host));
  return {
    image: run.image,
    ...(run.isPlaceholder ? { placeholder: configurePlaceholder(sync, container) } : {}),
    argv: run.argv,
    env: run.env,
    at: run.startedAt,
    ...(context.sleeps ? { sleeps: context.sleeps } : {}),
    ...(context.isUnobserved ? { isUnobserved: true } : {}),
    hostname: hostnameOf(spec, pod, host),
    ip: record.sandbox?.ip ?? '',
    kernel: getKernelInfo(host, sync.now),
    mounted: () => buildContainerMountTable(sync, container, run),
    privileges: containerPrivilegesOf(spec, container),
    ...(run.config ? { oomScore: run.config.resources.oomScoreAdj } : {}),
    file: (path) =>
      readMountedFile(sync, container, run, path) ??
      own[path]?.() ??
      kernelFile(sync, run, path) ??
      (isDevice(container, path) ? '' : undefined),
    changes: () => (changes ??= fileChangesFor(sync, container, run)),
    mode: (path) => configFileModeAt(sync, container, path),
    isReadDenied: (path) => isReadDenied(sync, container, path),
    paths: () => (paths ??= mountedPaths(sync, container, run)),
    procPaths: () => (procPaths ??= listBasePathsBelow(host, '/proc')),
    mounts,
    user: containerUserOf(spec, container),
    lowestPort: lowestBindablePort(spec, container),
    readOnly: container.securityContext?.readOnlyRootFilesystem === true,
    // A container with stdin runs the user's own commands, as in `kubectl run -i`.
    ...(network ? { network: (container.stdin && network.traced) || network } : {}),
    ...(container.workingDir ? { directory: container.workingDir } : {}),
    ...(container.stdin ? { stdin: true } : {}),
    ...(container.tty ? { tty: true } : {}),
    ...memoryLimit(sync, container),
    portsInUse: () => [...(run.portsInUse ?? []), ...portsBefore(sync, container, run)],
    past: run.past,
    ...(run.apiStatuses ? { apiStatuses: run.apiStatuses } : {}),
    ...(run.api ? { api: run.api } : {}),
    ...(run.recurring ? { recurring: run.recurring } : {}),
    ...(run.memory === undefined ? {} : { memory: run.memory }),
    served: run.served ?? 0,
    ...(run.signal ? { signal: run.signal } : {}),
    ...sharedNamespacesOf(sync, container, run, (name) => inspectContainer(sync, name)),
    key: [record.uid, container.name, run.id],
  };
}

/** A container's environment and files, including those of its image, as /proc shows them to the Pod's other containers. */
function inspectContainer(sync: PodSyncContext, name: string): ContainerStartContext | undefined {
  const container = allContainers(sync.spec).find((each) => each.name === name);
  const run = getOwn(sync.record.containers, name)?.run;
  return container && run && withImageContents(buildProgramStart(sync, container, run));
}

/** The ports that a program wants on the host network and that are already in use. */
function takenOnHost({ host, now }: PodSyncContext, { ports }: ContainerProgram): number[] {
  const others = new Set(processesOf(host, now).flatMap(({ sockets }) => sockets.map(({ port }) => port)));
  return ports.map(({ port }) => port).filter((port) => others.has(port));
}

/**
 * The ports on which the Pod's other containers were listening when this one started. All of them share one IP address.
 */
function portsBefore(sync: PodSyncContext, container: Container, run: ContainerRun): number[] {
  const all = allContainers(sync.spec);
  const place = (name: string): number => all.findIndex((each) => each.name === name);
  return all.flatMap((other) => {
    const earlier = getOwn(sync.record.containers, other.name)?.run;
    if (other.name === container.name || !earlier || (earlier.exit && earlier.exit.at <= run.startedAt)) return [];
    const isBefore =
      earlier.startedAt === run.startedAt
        ? place(other.name) < place(container.name)
        : earlier.startedAt < run.startedAt;
    return isBefore ? (predictProgram(sync, other, earlier)?.ports ?? []).map(({ port }) => port) : [];
  });
}

/** Whether the server is handling a real request, as opposed to a prediction. */
export interface RequestMode {
  isReal: boolean;
}

/**
 * Wraps a network client so that requests have no side effects, except those that a server makes while handling a real
 * request.
 */
const dryRunNetwork = (reach: NetworkClient, mode: RequestMode): NetworkClient => ({
  respondsToPing: (ip, at) => (reach.unseen ?? reach).respondsToPing(ip, at),
  catalogue: () => reach.catalogue(),
  connect(ip, port, at, protocol) {
    const found = (mode.isReal ? reach : (reach.unseen ?? reach)).connect(ip, port, at, protocol);
    if (found.outcome !== 'open') return { outcome: found.outcome };
    const { respond, converse } = found.listener;
    const only = (ask: typeof respond): typeof respond =>
      ask && ((request) => ask.call(found.listener, mode.isReal ? request : { ...request, isImagined: true }));
    return {
      ...found,
      listener: {
        ...(respond ? { respond: only(respond) } : {}),
        ...(converse ? { converse: only(converse) } : {}),
        abort: found.listener.abort,
      } as typeof found.listener,
    };
  },
});

/**
 * A network client for replaying a command that is still running: requests up to `until` have no side effects the
 * second time.
 */
export function replayNetwork(reach: NetworkClient, until: Instant): NetworkClient {
  const again = dryRunNetwork(reach, { isReal: false });
  const at = (instant: Instant): NetworkClient => (instant <= until ? again : reach);
  return {
    respondsToPing: (ip, when, echo) => at(when).respondsToPing(ip, when, echo),
    catalogue: () => reach.catalogue(),
    connect: (ip, port, when, protocol) => at(when).connect(ip, port, when, protocol),
  };
}

/** The contents of /proc and cgroup files: information about the host, and the container's resource limits. */
function kernelFile({ host, spec }: PodSyncContext, { config }: ContainerRun, path: string): string | undefined {
  const own = path.startsWith(sysctlDirectory)
    ? sysctlsOf(spec)[path.slice(sysctlDirectory.length).replaceAll('/', '.')]
    : undefined;
  if (own !== undefined) return `${own}\n`;
  if (path.startsWith('/proc/')) return readFile(host, path);
  const { cpuQuota = 0, cpuShares = 2, memory = 0 } = config?.resources ?? {};
  const limits: Readonly<Record<string, string | number>> = {
    'cpu.max': `${cpuQuota || 'max'} 100000`,
    'cpu.weight': 1 + Math.floor(((cpuShares - 2) * 9999) / 262_142),
    'memory.max': memory || 'max',
  };
  const limit = path.startsWith(cgroupDirectory) ? limits[path.slice(cgroupDirectory.length)] : undefined;
  return limit === undefined ? undefined : `${limit}\n`;
}

/** Whether the path is a raw block volume of the container, which exists but contains no files. */
const isDevice = ({ volumeDevices = [] }: Container, path: string): boolean =>
  volumeDevices.some(({ devicePath }) => devicePath === path);

function memoryLimit(sync: PodSyncContext, container: Container): { memoryLimit?: number } {
  const limit = effectiveLimits(sync, container).memory;
  return limit === undefined ? {} : { memoryLimit: Number(parseQuantity(limit).nanos / 1_000_000_000n) };
}

function predictFromStart(
  sync: PodSyncContext,
  container: Container,
  run: ContainerRun,
  horizon?: Instant,
  mode: RequestMode = { isReal: false },
): ContainerProgram | StartFailure {
  const start = buildProgramStart(sync, container, run);
  return startProgram({
    ...start,
    predictedAt: sync.now,
    ...(start.network ? { network: dryRunNetwork(start.network, mode) } : {}),
    ...(horizon === undefined ? {} : { horizon }),
  });
}

/**
 * Predicts the behavior of a run, at least up to `horizon`. Undefined on hollow nodes and for runs that failed to
 * start.
 */
export function predictProgram(
  sync: PodSyncContext,
  container: Container,
  run: ContainerRun,
  horizon?: Instant,
  mode?: RequestMode,
): ContainerProgram | undefined {
  if (sync.host.runtime === 'hollow') return undefined;
  const program = predictFromStart(sync, container, run, horizon, mode);
  return isStartFailure(program) ? undefined : program;
}

/**
 * Adds the variables that the runtime sets. They are not available to references such as `$(HOSTNAME)` in a manifest's
 * command.
 */
const withRuntimeEnv = ({ spec, pod, host }: PodSyncContext, env: Record<string, string>): Record<string, string> => ({
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  HOSTNAME: hostnameOf(spec, pod, host),
  ...env,
  HOME: env.HOME ?? '/root',
});

/**
 * The facts that the host needs about a program: its response to SIGTERM, its child processes and its ports on the host
 * network.
 */
export function processFactsOf(
  { stopsIn, stopCode, ports, ignoresApi, component, processes: [first, ...others] = [] }: ContainerProgram,
  pid: number,
  isOnHost: boolean | undefined,
): Partial<ContainerRun> {
  // Inside the container, the first process is PID 1.
  const children = others.map(({ pid: inside, command, user }) => ({
    title: command,
    pid: pid + inside - 1,
    ...(user ? { user } : {}),
  }));
  return {
    stops: stopsIn === 'never' ? stopsIn : { after: stopsIn, code: stopCode },
    ...(isOnHost ? { ports: ports.map(({ port }) => port) } : {}),
    ...(first ? { title: first.command } : {}),
    ...(ignoresApi ? { ignoresApi } : {}),
    ...(component ? { component } : {}),
    ...(children.length > 0 ? { children } : {}),
  };
}

const intensiveMemoryBytes = 256 * 1024 ** 2;

/** Describes the next run of the container for the runtime and, except on hollow nodes, predicts its program. */
export function prepareRun(
  sync: PodSyncContext,
  container: Container,
  slot: ContainerSlot,
  env: Record<string, string>,
): { run: ContainerRun; started: ContainerProgram | StartFailure | undefined } {
  const { context, record, host, now, spec } = sync;
  const key = [context.seed, 'container', record.uid, container.name, slot.restarts + (slot.run ? 1 : 0)];
  const expanded = (args: string[] | undefined): string[] | undefined =>
    args?.map((text) => expandEnvReferences(text, env));
  const { argv, image, imageID } = resolveContainerCommand(
    container.image!,
    expanded(container.command),
    expanded(container.args),
  );
  let run: ContainerRun = {
    id: seededHex(...key),
    image,
    imageID,
    argv,
    env: withRuntimeEnv(sync, env),
    startedAt: now,
    ...(hasPlaceholderImage(host, image) ? { isPlaceholder: true } : {}),
  };
  if (host.runtime === 'hollow') return { run, started: undefined };

  const subPathFiles = snapshotSubPathFiles(sync, container);
  const pid = nextPid(host, reservedPids.container);
  const user = containerUserOf(spec, container).uid;
  run = { ...run, pid, ...(user ? { user } : {}), ...(subPathFiles ? { subPathFiles } : {}) };

  let started = predictFromStart(sync, container, run);
  const portsInUse = spec.hostNetwork && !isStartFailure(started) ? takenOnHost(sync, started) : [];
  if (portsInUse.length > 0) {
    run = { ...run, portsInUse };
    started = predictFromStart(sync, container, run);
  }

  if (isStartFailure(started)) return { run, started };
  recordNotices(host, started.listNotices?.() ?? []);

  const past = started.loadedFiles ? { past: { until: now - 1, read: started.loadedFiles } } : {};
  const memory =
    (started.usage?.(now + 1000)?.memory ?? 0) >= intensiveMemoryBytes ? { isMemoryIntensive: true as const } : {};
  return { run: { ...run, ...processFactsOf(started, pid, spec.hostNetwork), ...past, ...memory }, started };
}
