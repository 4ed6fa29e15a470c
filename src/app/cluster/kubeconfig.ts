// The kubeconfig in the lab home, which belongs to the cluster in use.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterState } from '#cluster/index.ts';
import { errorCode, tryOr } from '#lib/errors.ts';
import { writeFileAtomically } from '../store/atomicWrite.ts';
import { findTransaction } from '../store/transaction.ts';
import { withDiskErrors } from '../system/disk.ts';
import { removeTree } from '../system/remove.ts';
import { warn } from '../system/report.ts';
import { exportKubeconfig } from './exportKubeconfig.ts';

/** The path where kubeadm writes the administrator's kubeconfig on a control plane node. */
const adminConf = '/etc/kubernetes/admin.conf';

export const kubeconfigPath = (home: string): string => join(home, 'kubeconfig');
const cacheDirectory = (home: string): string => join(home, 'cache');

/** While a transaction replaces the cluster, the new cluster's kubeconfig is a staged file. */
const locateKubeconfig = (home: string): string =>
  findTransaction(home)?.locate(kubeconfigPath(home)) ?? kubeconfigPath(home);

/** Returns an empty kubeconfig if no cluster has been initialized yet. */
export const adminKubeconfig = (state: ClusterState): string =>
  exportKubeconfig(state.hosts.map((host) => host.files[adminConf]?.text).find((found) => found !== undefined));

/** Returns the kubeconfig with the user's changes, or the default one if it cannot be read. */
export function readKubeconfig(home: string, state: ClusterState): string {
  return tryOr(() => readFileSync(locateKubeconfig(home), 'utf8'), undefined) ?? adminKubeconfig(state);
}

/** Replaces only the certificates, because the user may have edited the kubeconfig. */
export function renewKubeconfig(home: string, renewed: (text: string) => string): void {
  const path = locateKubeconfig(home);
  if (existsSync(path)) writeFileAtomically(path, renewed(readFileSync(path, 'utf8')));
}

/** Restores a lost kubeconfig, without which the cluster would be unreachable. */
export function restoreLostKubeconfig(home: string, state: ClusterState): void {
  if (!isLost(locateKubeconfig(home))) return;
  installKubeconfig(home, adminKubeconfig(state));
  warn(`${kubeconfigPath(home)} was missing or empty, so the default kubeconfig was restored`);
}

/** Whether a file is missing, empty or filled with NUL bytes, as after a power failure. */
function isLost(path: string): boolean {
  try {
    return /^\0*$/.test(readFileSync(path, 'latin1'));
  } catch (error) {
    return errorCode(error) === 'ENOENT';
  }
}

/**
 * Installs the kubeconfig of a new cluster and clears kubectl's cache for the previous one, as part of the transaction
 * in progress if there is one.
 */
export function installKubeconfig(home: string, text: string): void {
  const path = kubeconfigPath(home);
  const transaction = findTransaction(home);
  if (transaction) {
    transaction.writeFile(path, Buffer.from(text));
    transaction.remove(cacheDirectory(home));
    return;
  }
  withDiskErrors(path, () => writeFileAtomically(path, text));
  removeTree(cacheDirectory(home));
}
