// The context in which an etcd member handles one request.
import type { Instant } from '#lib/sim/index.ts';
import type { EtcdId, EtcdResponseHeader } from '#lib/wire/etcd.ts';
import type { EtcdMembership } from '../membership.ts';
import type { Etcd } from '../store.ts';

export interface EtcdRequestContext {
  /** This member's ID. */
  member: EtcdId;
  etcd: Etcd;
  now: Instant;
  /** Undefined while there is no quorum to elect a leader. */
  leader: EtcdId | undefined;
  term: number;
  /** Running members, with the time since which each has been connected. */
  connected: ReadonlyMap<EtcdId, Instant>;
  version: string;
  /** The value of --quota-backend-bytes. */
  quota: number;
  /** Serializes a stored value to the bytes that a client receives. */
  bytesOf(value: unknown): string;
  /** Returns the contents of a snapshot file of the current state. */
  snapshot(): string;
  lead(member: EtcdId): void;
  /** The client's credentials: its auth token and its certificate's common name. */
  token?: string | undefined;
  commonName?: string | undefined;
}

export const membershipOf = ({ etcd }: EtcdRequestContext): EtcdMembership => etcd.state.membership as EtcdMembership;

/** Whether this member is a non-voting learner. */
export const isLearner = (context: EtcdRequestContext): boolean =>
  membershipOf(context).members.some((each) => each.ID === context.member && each.isLearner === true);

export const responseHeader = (context: EtcdRequestContext): EtcdResponseHeader => ({
  cluster_id: membershipOf(context).cluster,
  member_id: context.member,
  revision: context.etcd.revision,
  raft_term: context.term,
});

/** Returns a response header without the revision, for responses that do not concern keys. */
export function headerWithoutRevision(context: EtcdRequestContext): EtcdResponseHeader {
  const { revision: _, ...bare } = responseHeader(context);
  return bare;
}
