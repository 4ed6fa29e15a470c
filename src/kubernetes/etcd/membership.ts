// etcd cluster membership: member IDs derived from peer URLs, voting members and quorum.
import { createHash } from 'node:crypto';
import type { EtcdId, EtcdMemberInfo } from '#lib/wire/etcd.ts';

/** The membership part of the replicated state. */
export interface EtcdMembership {
  cluster: EtcdId;
  members: EtcdMemberInfo[];
  /** IDs of removed members, which are never reused. */
  removed: EtcdId[];
}

const digest = (bytes: string | Buffer): EtcdId =>
  createHash('sha1').update(bytes).digest('hex').slice(0, 16).replace(/^0+/, '');

/** Computes a member ID. For a member added later, the hash includes the join time in seconds. */
export const memberId = (peerURLs: readonly string[], token: string, joinedAt?: number): EtcdId =>
  digest([...peerURLs].sort().join('') + token + (joinedAt ?? ''));

/** Parses an --initial-cluster value such as `a=http://x:2380,b=http://y:2380`. A member can have several URLs. */
export function parseInitialCluster(text: string): Map<string, string[]> {
  const urls = new Map<string, string[]>();
  for (const pair of text.split(',').filter(Boolean)) {
    const equals = pair.indexOf('=');
    const name = pair.slice(0, equals);
    urls.getOrInsert(name, []).push(pair.slice(equals + 1));
  }
  return urls;
}

/** Creates the membership of a newly bootstrapped cluster. */
export function newMembership(initialCluster: string, token: string): EtcdMembership {
  const members = [...parseInitialCluster(initialCluster)]
    .map(([name, peerURLs]): EtcdMemberInfo => ({ ID: memberId(peerURLs, token), name, peerURLs }))
    .sort(byId);
  return {
    cluster: digest(Buffer.from(members.map(({ ID }) => ID.padStart(16, '0')).join(''), 'hex')),
    members,
    removed: [],
  };
}

export const byId = (a: EtcdMemberInfo, b: EtcdMemberInfo): number =>
  a.ID.padStart(16, '0') < b.ID.padStart(16, '0') ? -1 : 1;

export const votersOf = ({ members }: EtcdMembership): EtcdMemberInfo[] =>
  members.filter(({ isLearner }) => !isLearner);

/** Returns the quorum size: a majority of the voting members. */
export const quorumOf = (membership: EtcdMembership): number => Math.floor(votersOf(membership).length / 2) + 1;

/** A member counts as started once it has published its name. */
export const isStarted = ({ name }: EtcdMemberInfo): boolean => name !== undefined;
