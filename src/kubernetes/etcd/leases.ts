// etcd's leases. Every Event has one, so a save file's list is parsed only when a lease is used or expires.
import { defineDeferred, findDeferredSource } from '#lib/deferred.ts';
import type { Instant } from '#lib/sim/index.ts';

export interface Lease {
  id: number;
  expiresAt: Instant;
  keys: string[];
  /** The granted TTL in seconds. */
  ttl?: number;
}

interface LeaseOwner {
  leases: Lease[];
}

interface DeferredLeases {
  /** The list as JSON. */
  line: string;
  nextExpiry: Instant | undefined;
}

export function deferLeases(state: LeaseOwner, leases: DeferredLeases): void {
  defineDeferred(state, 'leases', leases, () => JSON.parse(leases.line));
}

export const findDeferredLeases = (state: LeaseOwner): DeferredLeases | undefined =>
  findDeferredSource(state, 'leases') as DeferredLeases | undefined;

/** Returns when the next lease expires. */
export function findNextExpiry(state: LeaseOwner): Instant | undefined {
  const deferred = findDeferredLeases(state);
  if (deferred) return deferred.nextExpiry;
  return state.leases.reduce<Instant | undefined>(
    (next, { expiresAt }) => Math.min(next ?? expiresAt, expiresAt),
    undefined,
  );
}
