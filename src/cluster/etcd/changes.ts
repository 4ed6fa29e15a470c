// Cheap etcd checks that run on every dispatch: whether a member has started or exited, and whether the space quota is
// low.

import type { Instant } from '#lib/sim/index.ts';
import { findCommandLine, findProgramByArgv, findRunOfProgram, type HostState } from '#linux/host/index.ts';
import { commandLineFor } from '../profiles/programs.ts';
import type { ClusterState } from '../state.ts';

/** Quotas of this many bytes or more, including the 2 GiB default, are never reached in the simulation. */
const unreachableQuotaBytes = 1_000_000_000;

/** Whether --quota-backend-bytes is set low enough for the cluster to reach it. */
export function hasLowEtcdQuota(hosts: readonly HostState[]): boolean {
  const quota = commandLineFor('etcd', hosts).number('quota-backend-bytes', 0);
  return quota > 0 && quota < unreachableQuotaBytes;
}

/** Whether an alarm is active, or a member may still be logging one that was disarmed. */
export const mayLogEtcdAlarm = ({ etcd, hosts }: ClusterState): boolean =>
  etcd.alarms !== undefined ||
  hosts.some((host) => findRunOfProgram(host, 'etcd')?.recurring?.some(({ topic, until }) => topic && !until));

/** Returns etcd's start time. On a control plane without containers, that is 0. */
const etcdStartTime = (host: HostState, argv: readonly string[] | undefined): Instant | undefined =>
  argv && (findProgramByArgv(host, argv)?.run?.startedAt ?? 0);

/** The etcd argv of each host at the last check. Every start creates a new array. */
const lastSeenArgv = new WeakMap<readonly HostState[], readonly (readonly string[] | undefined)[]>();

export function haveEtcdMembersChanged({ hosts, data }: Pick<ClusterState, 'hosts' | 'data'>): boolean {
  const lines = hosts.map((host) => findCommandLine(host, 'etcd'));
  if (lastSeenArgv.get(hosts)?.every((line, i) => line === lines[i])) return false;
  lastSeenArgv.set(hosts, lines);
  return hosts.some((host, i) => etcdStartTime(host, lines[i]) !== data?.members?.[host.name]?.startedAt);
}
