// Tells the user when etcd's data is set back under a running API server. A real one can go on serving its cache,
// whose revision is then ahead of etcd's.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { findRunOfProgram, recordNotices } from '#linux/host/index.ts';
import type { ClusterState } from '../state.ts';

const notice = formatLimitNotice(
  'the stale cache of an API server that keeps running during an etcd restore',
  'A real one can list the old objects for minutes, so restart it, the scheduler, the controller manager and the kubelet.',
).trimEnd();

/** Call after the live database was replaced. An empty one is not a restore. */
export function reportRestoreUnderApiServer({ hosts, etcd, data }: ClusterState, previousRevision: number): void {
  if (etcd.revision >= previousRevision || Object.keys(etcd.keys).length === 0) return;
  for (const host of hosts) {
    const run = data?.members?.[host.name] && findRunOfProgram(host, 'kube-apiserver');
    if (run && !run.exit && run.id === host.servingRun) recordNotices(host, [notice]);
  }
}
