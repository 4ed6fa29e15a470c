// Exits of etcd members that cannot join or rejoin their cluster, with their final log lines.
import type { EtcdState } from '#kubernetes/etcd/index.ts';
import type { EtcdMembership } from '#kubernetes/etcd/membership.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { EnqueueReconcile } from '../hostLifecycle.ts';
import type { RunningEtcd } from './directories.ts';

export interface EtcdMemberExit {
  code: number;
  /** Structured log entries and plain lines to print before exiting. */
  output: readonly ({ level: string; logger?: string; caller: string; msg: string; error?: string } | string)[];
}

/** Formats a log entry with a timestamp such as `"ts":"2026-12-23T14:05:55.751416Z"`. */
const formatLogEntry = ({ level, ...rest }: { level: string }, at: Instant): string =>
  JSON.stringify({ level, ts: new Date(at).toISOString().replace('Z', '000Z'), ...rest });

export function terminateEtcdMember(
  { host, run, pod }: RunningEtcd,
  { code, output }: EtcdMemberExit,
  now: Instant,
  enqueue: EnqueueReconcile,
): void {
  if (!run) return;
  const lines = output.map((line) => (typeof line === 'string' ? line : formatLogEntry(line, now)));
  run.pendingLogLines = [
    ...(run.pendingLogLines ?? []),
    ...lines.map((text) => ({ at: now, stream: 'stderr' as const, text })),
  ];
  run.exit = { at: now, code, reason: code === 0 ? 'Completed' : 'Error' };
  if (pod) enqueue(`kubelet/${host.name}`, `${pod.namespace}/${pod.name}`);
}

/** The panic of a member that has lost log entries that it previously acknowledged to its peers. */
export function raftLogLostExit({ revision }: EtcdState): EtcdMemberExit {
  const msg = `tocommit(${revision}) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?`;
  return {
    code: 2,
    output: [{ level: 'panic', logger: 'raft', caller: 'v3@v3.6.0/log.go:322', msg }, `panic: ${msg}`],
  };
}

/** The database in the data directory is not a bbolt file. */
export const invalidDatabase: EtcdMemberExit = {
  code: 2,
  output: [
    { level: 'panic', caller: 'backend/backend.go:216', msg: 'failed to open database', error: 'invalid database' },
    'panic: failed to open database',
  ],
};

/** The database file has been emptied, so it is older than the write-ahead log's snapshot. */
export const emptyDatabaseExit: EtcdMemberExit = {
  code: 2,
  output: [
    {
      level: 'panic',
      caller: 'etcdserver/bootstrap.go:413',
      msg: 'failed to recover v3 backend from snapshot',
      error: "failed to find database snapshot file (snap: snapshot file doesn't exist)",
    },
    'panic: failed to recover v3 backend from snapshot',
  ],
};

export function discoveryFailedExit(membership: EtcdMembership | undefined): EtcdMemberExit {
  const reason = membership
    ? 'error validating peerURLs: member count is unequal'
    : 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';
  return {
    code: 1,
    output: [{ level: 'fatal', caller: 'etcdmain/etcd.go:200', msg: 'discovery failed', error: reason }],
  };
}

export const memberRemovedExit: EtcdMemberExit = {
  code: 0,
  output: [
    {
      level: 'warn',
      caller: 'etcdserver/server.go:1187',
      msg: 'server error',
      error: 'the member has been permanently removed from the cluster',
    },
    { level: 'warn', caller: 'etcdserver/server.go:1188', msg: 'data-dir used by this member must be removed' },
  ],
};
