// Creates, loads and connects to the cluster that is saved in the lab home.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectToApiServer } from '#cluster/connect.ts';
import { stampHomeFiles } from '#cluster/homeFiles.ts';
import { Cluster, type ClusterOptions, type ClusterState, profileNames } from '#cluster/index.ts';
import { getSecretNameCertificate, isSecretName } from '#cluster/secretServerName.ts';
import { selectedReleaseOf } from '#cluster/state.ts';
import { ConnectionRefusedError, type Transport } from '#kubernetes/client/index.ts';
import { runHostProgram } from '#practice/terminal/commandEnvironment.ts';
import { baselineRelease, type Release } from '#releases/index.ts';
import { describeProfileCluster, loadPrebuiltCluster } from '../content/prebuiltClusters.ts';
import { getChosenRelease } from '../content/release.ts';
import { upgradeCluster } from '../store/migrations.ts';
import { packCluster, unpackCluster } from '../store/pack.ts';
import { hasSandboxBackup } from '../store/sandboxBackup.ts';
import { adminKubeconfig, installKubeconfig, renewKubeconfig, restoreLostKubeconfig } from './kubeconfig.ts';
import { ClusterLease } from './lease.ts';
import { replaceCluster } from './switch.ts';

export { adminKubeconfig, connectToApiServer };

export type LabLease = ClusterLease<ClusterState, Cluster>;
export type LabProfile = ClusterOptions['profile'];

export function createClusterState(profile: LabProfile, now: number, release = baselineRelease): ClusterState {
  if (!profileNames.includes(profile))
    throw new Error(
      `unknown cluster profile ${JSON.stringify(profile)} in CKA_LAB_PROFILE. Available profiles: ${profileNames.join(', ')}`,
    );
  const recipe = describeProfileCluster(profile, release);
  // The first use takes seconds, by which the cluster must not fall behind.
  const offset = now - Date.now();
  return loadPrebuiltCluster(recipe, () => Date.now() + offset);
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
      const state = createClusterState(profile ?? 'standard', now, getChosenRelease());
      state.isUntouched = true;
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
    adopt: (state, by) => upgradeCluster(state, by, home),
    isGuest: () => hasSandboxBackup(home),
    markSandbox: (state, isSandbox) => {
      if (isSandbox) state.isSandbox = true;
      else delete state.isSandbox;
    },
    stamp: stampHomeFiles,
  });
}

function createSandbox(profile: LabProfile, release: Release | undefined, hasPlaceholders = false): ClusterState {
  const state = createClusterState(profile, Date.now(), release);
  state.isUntouched = true;
  if (hasPlaceholders) state.hasPlaceholders = true;
  return state;
}

/** Creates a new sandbox with the profile, the release and the placeholder setting of another cluster. */
export const createSandboxLike = (state: ClusterState): ClusterState =>
  createSandbox(state.profile, selectedReleaseOf(state), state.hasPlaceholders);

/** Replaces the saved cluster with a new one, even if the old one is unreadable. The caller must not hold the lease. */
export function resetCluster(lease: LabLease, profile: LabProfile, release?: Release, hasPlaceholders = false): void {
  replaceCluster(lease, { state: createSandbox(profile, release, hasPlaceholders) });
}

/** Replaces the cluster with a new one of the same profile and release. Call this in a transaction. */
export function recreateCluster(lease: LabLease): void {
  lease.includeCluster();
  replaceCluster(lease, { state: createSandboxLike(lease.cluster.state) });
}

/** The directory of an exam's suspended clusters. */
export const suspendedClustersPath = (directory: string): string => join(directory, 'shelf');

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

/** Accepts the server name in the kubeconfig of `cka-lab serve`. */
function connectAsServed(cluster: Cluster, origin: string): Transport | undefined {
  const transport = connectToApiServer(cluster, origin);
  const certificate = transport?.certificate;
  if (!certificate) return transport;

  return {
    ...transport,
    certificate: (name = '') => (isSecretName(name) ? getSecretNameCertificate(cluster.state) : certificate()),
  };
}

/**
 * Like `connect`, but for commands that wait. It reconnects on each request, because the lease's cluster may be a
 * different object after a wait.
 */
export function connectThroughLease(lease: LabLease): (origin: string) => Transport | undefined {
  return (address) => {
    const origin = canonicalOrigin(lease.directory, address);
    const transport = connectAsServed(lease.cluster, origin);
    if (!transport) return undefined;
    return {
      ...transport,
      request: (request) => connectOrThrow(lease, origin).request(request),
      poll: (cursor) => connectOrThrow(lease, origin).poll(cursor),
    };
  };
}

/** Like `connectThroughLease`, for a copy of the cluster. */
export const connectToCopy =
  (directory: string, copy: Cluster) =>
  (address: string): Transport | undefined =>
    connectAsServed(copy, canonicalOrigin(directory, address));

function connectOrThrow(lease: LabLease, origin: string): Transport {
  const transport = connectToApiServer(lease.cluster, origin);
  if (!transport) throw new ConnectionRefusedError();
  return transport;
}
