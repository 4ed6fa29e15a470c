// etcdserverpb.Cluster: adds, removes, updates and promotes members, and rejects changes that would lose quorum.
import type { EtcdId, EtcdMemberInfo, MembersResponse } from '#lib/wire/etcd.ts';
import { byId, type EtcdMembership, isStarted, memberId, votersOf } from '../membership.ts';
import { etcdErrors } from './errors.ts';
import { type EtcdRequestContext, headerWithoutRevision, membershipOf } from './requestContext.ts';

/** How long a member must be connected before it counts as healthy, in milliseconds. */
const healthIntervalMs = 5_000;
const maxLearners = 1;

export const memberList = (context: EtcdRequestContext): MembersResponse => ({
  header: headerWithoutRevision(context),
  members: membershipOf(context).members,
});

function updateMembership(context: EtcdRequestContext, to: Partial<EtcdMembership>): MembersResponse {
  context.etcd.state.membership = { ...membershipOf(context), ...to };
  return memberList(context);
}

const isURL = (text: string): boolean => /^(https?|unixs?):\/\/[^/:]+:\d+$/.test(text);

const isConnectedLongEnough = ({ connected, now }: EtcdRequestContext, { ID }: EtcdMemberInfo): boolean =>
  now - (connected.get(ID) ?? now) >= healthIntervalMs;

/** Whether the started voters form a quorum after adding `started` to their number and `more` to the cluster size. */
const hasStartedQuorum = (voters: readonly EtcdMemberInfo[], started = 0, more = 0): boolean =>
  voters.filter(isStarted).length + started >= Math.floor((voters.length + more) / 2) + 1;

export function memberAdd(
  context: EtcdRequestContext,
  { peerURLs, isLearner }: Pick<EtcdMemberInfo, 'peerURLs' | 'isLearner'>,
): MembersResponse {
  if (!peerURLs.every(isURL)) throw etcdErrors.badURLs();
  const { members } = membershipOf(context);
  const voters = votersOf(membershipOf(context));
  const isAlone = voters.length === 1 && voters.every(isStarted);
  if (!isLearner && !isAlone && !hasStartedQuorum(voters, 0, 1)) throw etcdErrors.notEnoughStarted();
  if (voters.some((voter) => voter.ID !== context.member && !isConnectedLongEnough(context, voter)))
    throw etcdErrors.unhealthy();
  if (members.some((member) => member.peerURLs.some((url) => peerURLs.includes(url)))) throw etcdErrors.peerURLExists();
  if (isLearner && members.filter((member) => member.isLearner).length >= maxLearners)
    throw etcdErrors.tooManyLearners();

  const member: EtcdMemberInfo = {
    ID: memberId(peerURLs, '', Math.floor(context.now / 1000)),
    peerURLs,
    ...(isLearner ? { isLearner } : {}),
  };
  return { ...updateMembership(context, { members: [...members, member].sort(byId) }), member };
}

function requireMember(context: EtcdRequestContext, id: EtcdId): EtcdMemberInfo {
  const found = membershipOf(context).members.find(({ ID }) => ID === id);
  if (!found) throw etcdErrors.memberNotFound();
  return found;
}

export function memberRemove(context: EtcdRequestContext, { ID }: Pick<EtcdMemberInfo, 'ID'>): MembersResponse {
  const { members, removed } = membershipOf(context);
  const member = members.find((each) => each.ID === ID);
  const voters = votersOf(membershipOf(context));
  if (!member?.isLearner) {
    if (!hasStartedQuorum(voters.filter((each) => each !== member))) throw etcdErrors.notEnoughStarted();
    // Removing a disconnected member does not affect the active quorum.
    const active = voters.filter((each) => each.ID === context.member || isConnectedLongEnough(context, each)).length;
    if (context.connected.has(ID) && active - 1 < 1 + Math.floor((voters.length - 1) / 2)) throw etcdErrors.unhealthy();
  }
  requireMember(context, ID);
  return updateMembership(context, { members: members.filter((each) => each !== member), removed: [...removed, ID] });
}

export function memberUpdate(
  context: EtcdRequestContext,
  { ID, peerURLs }: Pick<EtcdMemberInfo, 'ID' | 'peerURLs'>,
): MembersResponse {
  if (!peerURLs.every(isURL)) throw etcdErrors.badURLs();
  const { members } = membershipOf(context);
  const member = requireMember(context, ID);
  if (members.some((each) => each !== member && each.peerURLs.some((url) => peerURLs.includes(url))))
    throw etcdErrors.peerURLExists();
  return updateMembership(context, {
    members: members.map((each) => (each === member ? { ...each, peerURLs } : each)),
  });
}

export function memberPromote(context: EtcdRequestContext, { ID }: Pick<EtcdMemberInfo, 'ID'>): MembersResponse {
  const member = requireMember(context, ID);
  // Only a running learner is in sync with the leader.
  if (!context.connected.has(ID)) throw etcdErrors.learnerNotReady();
  if (!hasStartedQuorum(votersOf(membershipOf(context)), 1, 1)) throw etcdErrors.notEnoughStarted();
  if (!member.isLearner) throw etcdErrors.notLearner();
  const { isLearner: _, ...voter } = member;
  return updateMembership(context, {
    members: membershipOf(context).members.map((each) => (each === member ? voter : each)),
  });
}
