// Creates, loads and connects to the cluster that is saved in the lab home.
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Transport, ConnectionRefusedError } from '#kubernetes/client/index.ts';
import { Cluster, type ClusterOptions, type ClusterState, profileNames } from '#cluster/index.ts';
import { runHostProgram } from '#practice/session/terminal/commandEnvironment.ts';
import { connectToApiServer } from '#cluster/connect.ts';
import { hasSandboxBackup, isSwitchInterrupted, rollBackSwitch } from '../store/sandboxBackup.ts';
import { withDiskErrors } from '../system/disk.ts';
import { exportKubeconfig } from './exportKubeconfig.ts';
import { ClusterLease } from './lease.ts';
import { upgradeCluster } from '../store/migrations.ts';
import { packCluster, unpackCluster } from '../store/pack.ts';
import { writeFileAtomically } from '../store/atomicWrite.ts';
import { warn } from '../system/report.ts';
import { formatProfileKey, loadPrebuiltCluster } from '../content/prebuiltClusters.ts';
import { getSandboxRelease } from '../content/release.ts';
import { baselineRelease, type Release } from '#releases/index.ts';
import { errorCode } from '../system/errors.ts';

export { connectToApiServer };

export type LabLease = ClusterLease<ClusterState, Cluster>;
export type LabProfile = ClusterOptions['profile'];

/** The path where kubeadm writes the administrator's kubeconfig on a control plane node. */
const adminConf = '/etc/kubernetes/admin.conf';

export function createClusterState(profile: LabProfile, now: number, release = baselineRelease): ClusterState {
  if (!profileNames.includes(profile))
    throw new Error(
      `unknown cluster profile ${JSON.stringify(profile)} in CKA_LAB_PROFILE. Available profiles: ${profileNames.join(', ')}`,
    );
  return (
    loadPrebuiltCluster(formatProfileKey(profile, release), () => now) ?? Cluster.settled({ profile, release, now })
  );
}

/**
 * With `strict`, an internal simulator error terminates the program instead of being retried as a real component would.
 */
export function openLab(
  home: string,
  profile?: LabProfile,
  strict = false,
  reconcilesPerWrite = Number.POSITIVE_INFINITY,
): LabLease {
  return new ClusterLease<ClusterState, Cluster>(home, {
    createState: (now) => {
      const state = createClusterState(profile ?? 'standard', now, getSandboxRelease(profile));
      installKubeconfig(home, adminKubeconfig(state));
      return state;
    },
    instantiate: (state) => {
      restoreLostKubeconfig(home, state);
      const cluster = new Cluster(state, strict);
      cluster.reconcilesPerWrite = reconcilesPerWrite;
      cluster.runHostProgram = (...args) => runHostProgram(cluster, ...args);
      cluster.whenRenewed = (renewed) => renewKubeconfig(home, renewed);
      return cluster;
    },
    pack: packCluster,
    unpack: unpackCluster,
    adopt: upgradeCluster,
    isGuest: () => hasSandboxBackup(home),
    undo: (put) => {
      if (!isSwitchInterrupted(home)) return;
      rollBackSwitch(
        home,
        ({ state, kubeconfig }) => {
          installKubeconfig(home, kubeconfig);
          put(state);
        },
        () => createSandbox(profile ?? 'standard', getSandboxRelease(profile)),
      );
    },
  });
}

/** Creates a new sandbox cluster and its kubeconfig. */
export function createSandbox(profile: LabProfile, release: Release): { state: ClusterState; kubeconfig: string } {
  const state = createClusterState(profile, Date.now(), release);
  return { state, kubeconfig: adminKubeconfig(state) };
}

/** Replaces the saved cluster with a new one, even if the old one is unreadable. The caller must not hold the lease. */
export function resetCluster(lease: LabLease, profile: LabProfile, release?: Release): void {
  lease.replaceCluster(() => {
    const state = createClusterState(profile, Date.now(), release);
    installKubeconfig(lease.directory, adminKubeconfig(state));
    return state;
  });
}

/** Returns an empty kubeconfig if no cluster has been initialized yet. */
export const adminKubeconfig = (state: ClusterState): string =>
  exportKubeconfig(state.hosts.map((host) => host.files[adminConf]?.text).find((found) => found !== undefined));

/** Replaces only the certificates, because the user may have edited the kubeconfig. */
function renewKubeconfig(home: string, renewed: (text: string) => string): void {
  const path = join(home, 'kubeconfig');
  if (existsSync(path)) writeFileAtomically(path, renewed(readFileSync(path, 'utf8')));
}

/** Restores a lost kubeconfig, without which the cluster would be unreachable. */
function restoreLostKubeconfig(home: string, state: ClusterState): void {
  const path = join(home, 'kubeconfig');
  if (!isLost(path)) return;
  installKubeconfig(home, adminKubeconfig(state));
  warn(`${path} was missing or empty, so the default kubeconfig was restored`);
}

/** Whether a file is missing, empty or filled with NUL bytes, as after a power failure. */
function isLost(path: string): boolean {
  try {
    return /^\0*$/.test(readFileSync(path, 'latin1'));
  } catch (error) {
    return errorCode(error) === 'ENOENT';
  }
}

/** Installs the kubeconfig of a new cluster and clears kubectl's cache for the previous one. */
export function installKubeconfig(home: string, text: string): void {
  const path = join(home, 'kubeconfig');
  withDiskErrors(path, () => writeFileAtomically(path, text));
  rmSync(join(home, 'cache'), { recursive: true, force: true });
}

/** The file in which `cka-lab serve` records its port while it is listening. */
export const servePortPath = (directory: string): string => join(directory, 'serve.port');

/**
 * Maps the address of `cka-lab serve` to the API server's default address, so that kubectl reaches it without using the
 * network.
 */
function canonicalOrigin(directory: string, origin: string): string {
  const port = /^https:\/\/(?:127\.0\.0\.1|localhost):(\d+)$/.exec(origin)?.[1];
  if (port === undefined || port === '6443') return origin;
  const note = servePortPath(directory);
  return existsSync(note) && readFileSync(note, 'utf8') === port ? 'https://127.0.0.1:6443' : origin;
}

/**
 * Like `connect`, but for commands that wait. It reconnects on each request, because the lease's cluster may be a
 * different object after a wait.
 */
export function connectThroughLease(lease: LabLease): (origin: string) => Transport | undefined {
  return (address) => {
    const origin = canonicalOrigin(lease.directory, address);
    const transport = connectToApiServer(lease.cluster, origin);
    if (!transport) return undefined;
    return {
      ...transport,
      request: (request) => connectOrThrow(lease, origin).request(request),
      poll: (cursor) => connectOrThrow(lease, origin).poll(cursor),
    };
  };
}

function connectOrThrow(lease: LabLease, origin: string): Transport {
  const transport = connectToApiServer(lease.cluster, origin);
  if (!transport) throw new ConnectionRefusedError();
  return transport;
}
