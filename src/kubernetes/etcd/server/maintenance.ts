// etcdserverpb.Maintenance: member status, hashes, defragmentation, alarms, snapshots and leadership transfer.
import { createHash } from 'node:crypto';
import type {
  EtcdAlarmMember,
  EtcdId,
  EtcdResponseHeader,
  EtcdStatusResponse,
  HashKVResponse,
  SnapshotResponse,
} from '#lib/wire/etcd.ts';
import { votersOf } from '../membership.ts';
import type { EtcdState, KeyValue } from '../store.ts';
import { etcdErrors } from './errors.ts';
import {
  type EtcdRequestContext,
  headerWithoutRevision,
  isLearner,
  membershipOf,
  responseHeader,
} from './requestContext.ts';
import { databaseSize } from './size.ts';

/** Returns a release's storage version: `3.6.8` uses `3.6.0`. */
export const storageVersionOf = (version: string): string => version.replace(/\.\d+$/, '.0');

const alarmNames = ['NONE', 'NOSPACE', 'CORRUPT'];
const formatAlarm = ({ memberID, alarm }: EtcdAlarmMember): string =>
  `memberID:${BigInt(`0x${memberID}`)} alarm:${alarmNames[alarm]} `;

/** Approximates the Raft index, which exceeds the revision because the log also holds internal entries. */
const raftIndexOf = ({ revision }: EtcdState): number => Math.floor(revision * 1.2) + 2;

export function status(context: EtcdRequestContext): EtcdStatusResponse {
  const { etcd, leader, term, version, quota } = context;
  const { used, size } = databaseSize(context);
  const errors = [
    ...(leader === undefined ? [etcdErrors.noLeader().desc] : []),
    ...(etcd.state.alarms ?? []).map(formatAlarm),
  ];
  const index = raftIndexOf(etcd.state);
  return {
    header: responseHeader(context),
    version,
    dbSize: size,
    ...(leader === undefined ? {} : { leader }),
    raftIndex: index,
    raftTerm: term,
    raftAppliedIndex: index,
    ...(errors.length > 0 ? { errors } : {}),
    dbSizeInUse: used,
    ...(isLearner(context) ? { isLearner: true } : {}),
    storageVersion: storageVersionOf(version),
    dbSizeQuota: quota,
    downgradeInfo: {},
  };
}

/**
 * Returns a hash that is equal only for members with the same history. Keys and revisions suffice, so values are not
 * hashed.
 */
export function historyHash(kvs: readonly KeyValue[], compacted: number): number {
  const hash = createHash('sha256');
  for (const { key, modRevision } of kvs) hash.update(`${key}\0${modRevision}\0`);
  return hash.update(String(compacted)).digest().readUInt32BE();
}

export function hashKV(context: EtcdRequestContext, { revision = 0 }: { revision?: number }): HashKVResponse {
  const { etcd } = context;
  const at = revision > 0 ? revision : etcd.revision;
  if (at > etcd.revision) throw etcdErrors.futureRevision();
  if (at < etcd.compactedRevision) throw etcdErrors.compacted();
  const compacted = etcd.compactedRevision;
  return {
    header: responseHeader(context),
    hash: historyHash(etcd.rangeAt('', at), compacted),
    ...(compacted > 0 ? { compact_revision: compacted } : {}),
    hash_revision: at,
  };
}

export function defragment(context: EtcdRequestContext): { header: EtcdResponseHeader } {
  delete context.etcd.state.allocated;
  return { header: responseHeader(context) };
}

interface AlarmResponse {
  header: EtcdResponseHeader;
  alarms?: EtcdAlarmMember[];
}

export function alarms(context: EtcdRequestContext, { action }: { action: 'GET' | 'DEACTIVATE' }): AlarmResponse {
  const { state } = context.etcd;
  const existing = state.alarms ?? [];
  if (action === 'DEACTIVATE') delete state.alarms;
  return { header: responseHeader(context), ...(existing.length > 0 ? { alarms: existing } : {}) };
}

export const snapshot = (context: EtcdRequestContext): SnapshotResponse => ({
  version: storageVersionOf(context.version),
  blob: context.snapshot(),
});

export function moveLeader(
  context: EtcdRequestContext,
  { targetID }: { targetID: EtcdId },
): { header: EtcdResponseHeader } {
  if (context.leader !== context.member) throw etcdErrors.notLeader();
  if (!votersOf(membershipOf(context)).some(({ ID }) => ID === targetID)) throw etcdErrors.badTransferee();
  context.lead(targetID);
  return { header: headerWithoutRevision(context) };
}
