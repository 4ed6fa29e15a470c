// etcdserverpb.Lease: leases whose keys are deleted unless the lease is kept alive.
import type { EtcdId, LeaseResponse } from '#lib/wire/etcd.ts';
import { etcdErrors } from './errors.ts';
import { type EtcdRequestContext, headerWithoutRevision, responseHeader } from './requestContext.ts';

/** Base for lease IDs, which are sequential here. Real etcd derives them from the member ID and the time. */
const leaseIdBase = 0x694d_9b6f_0cc7_1a00n;
const maxTtlSeconds = 9_000_000_000;

export const leaseId = (number: number): EtcdId => (leaseIdBase + BigInt(number)).toString(16);
export const leaseNumber = (id: EtcdId): number => Number(BigInt(`0x${id || '0'}`) - leaseIdBase);

type LeaseRequest = Pick<LeaseResponse, 'ID'>;

const leaseOf = ({ etcd }: EtcdRequestContext, { ID }: LeaseRequest) =>
  etcd.state.leases.find(({ id }) => id === leaseNumber(ID));

export function leaseGrant(context: EtcdRequestContext, { TTL }: Pick<LeaseResponse, 'TTL'>): LeaseResponse {
  if (TTL > maxTtlSeconds) throw etcdErrors.ttlTooLarge();
  // The minimum TTL is two seconds, so that a lease survives a leader election.
  const ttl = Math.max(TTL, 2);
  return { header: responseHeader(context), ID: leaseId(context.etcd.grant(ttl, context.now)), TTL: ttl };
}

export function leaseRevoke(context: EtcdRequestContext, request: LeaseRequest): Pick<LeaseResponse, 'header'> {
  const lease = leaseOf(context, request);
  if (!lease) throw etcdErrors.leaseNotFound();
  context.etcd.revoke(lease.id);
  return { header: responseHeader(context) };
}

export function leaseKeepAlive(context: EtcdRequestContext, request: LeaseRequest): LeaseResponse {
  const lease = leaseOf(context, request);
  const ttl = lease?.ttl ?? 0;
  if (lease) lease.expiresAt = context.now + ttl * 1000;
  return { header: responseHeader(context), ID: request.ID, TTL: ttl };
}

export function leaseTimeToLive(
  context: EtcdRequestContext,
  { ID, keys }: LeaseRequest & { keys?: boolean },
): LeaseResponse {
  const lease = leaseOf(context, { ID });
  if (!lease) return { header: responseHeader(context), ID, TTL: -1 };
  const attached = lease.keys
    .filter((key, i) => context.etcd.get(key)?.lease === lease.id && lease.keys.indexOf(key) === i)
    .sort();
  return {
    header: responseHeader(context),
    ID,
    TTL: Math.floor((lease.expiresAt - context.now) / 1000),
    grantedTTL: lease.ttl ?? 0,
    ...(keys && attached.length > 0 ? { keys: attached } : {}),
  };
}

export const listLeases = (
  context: EtcdRequestContext,
): Pick<LeaseResponse, 'header'> & { leases: LeaseRequest[] } => ({
  header: headerWithoutRevision(context),
  leases: context.etcd.state.leases.map(({ id }) => ({ ID: leaseId(id) })),
});
