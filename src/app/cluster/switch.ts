// Switches between the user's sandbox and the cluster of a lab or an exam task. Each function is one transaction, or
// part of the one in progress.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { DiskAttemptStore } from '../store/attempts/store.ts';
import type { SnapshotDeadline } from '../store/clockRecord.ts';
import { backUpSandbox, deleteSandboxBackup, loadSandboxBackup, type SandboxBackup } from '../store/sandboxBackup.ts';
import { findSleepTime } from './clock.ts';
import { adminKubeconfig, installKubeconfig, readKubeconfig } from './kubeconfig.ts';
import type { ClusterLease } from './lease.ts';
import type { ClusterReplaceOptions } from './leasedCluster.ts';

type Lease = ClusterLease<ClusterState, Cluster>;

/** Creates the sandbox that replaces `current` if the backup is lost. */
type SandboxFactory = (current: ClusterState) => ClusterState;

/** Replaces the cluster and its kubeconfig, even if they are unreadable. */
export function replaceCluster(
  lease: Lease,
  { state, kubeconfig = adminKubeconfig(state) }: Pick<SandboxBackup, 'state'> & Partial<SandboxBackup>,
  options?: ClusterReplaceOptions,
): void {
  lease.transact(() => {
    installKubeconfig(lease.directory, kubeconfig);
    lease.replaceCluster(state, options);
  });
}

/** Replaces the cluster with that of a lab or an exam task. The sandbox is backed up if it is in use. */
export function enterGuestCluster(lease: Lease, state: ClusterState, end?: SnapshotDeadline, id?: string): void {
  lease.transact((transaction) => {
    const home = lease.directory;
    const attempts = new DiskAttemptStore(home);
    lease.includeCluster({ advancesGuest: false });

    const { state: previous } = lease.cluster;
    if (!lease.isGuest)
      backUpSandbox(transaction, home, { state: previous, kubeconfig: readKubeconfig(home, previous) });
    attempts.recordLeaving(previous);
    replaceCluster(lease, { state }, { guest: true, end, id });
    attempts.recordEntering(state);
  });
}

/** Restores the sandbox, unless it is already in use. */
export function leaveGuestCluster(lease: Lease, createSandbox: SandboxFactory): void {
  lease.transact((transaction) => {
    lease.includeCluster({ advancesGuest: false });
    if (lease.isGuest) restoreSandbox(lease, createSandbox);
    deleteSandboxBackup(transaction, lease.directory);
  });
}

function restoreSandbox(lease: Lease, createSandbox: SandboxFactory): void {
  const { state: previous } = lease.cluster;
  new DiskAttemptStore(lease.directory).recordLeaving(previous);
  const sandbox = loadSandboxBackup(lease.directory) ?? { state: createSandbox(previous) };
  // The sandbox runs for the time that it would have stayed awake while unattended.
  const cluster = new Cluster(sandbox.state, false);
  cluster.advance(Math.min(Math.max(Date.now(), cluster.now), findSleepTime(cluster.now)));
  replaceCluster(lease, { ...sandbox, state: cluster.state });
}
