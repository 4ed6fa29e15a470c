// Leader election: one candidate holds a Lease and does the work, while the others wait until it expires or is
// released. Mirrors client-go's tools/leaderelection.
import { type Json, parseTime } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { formatMicroTime } from '../apimachinery/object.ts';
import type { ComponentCommandLine } from './commandLine.ts';
import type { Client } from './types.ts';

export const leasesResource = 'leases.coordination.k8s.io';

/** Leader election settings from a program's flags. Durations are in milliseconds. */
export interface LeaderElectionConfig {
  lock: { namespace: string; name: string };
  leaseDuration: number;
  renewDeadline: number;
  retryPeriod: number;
}

/** Returns undefined if leader election is disabled. `config` is the `leaderElection` field of a configuration file. */
export function parseLeaderElectionFlags(
  program: string,
  flags: ComponentCommandLine,
  config: { leaderElect?: boolean; resourceName?: string; resourceNamespace?: string } = {},
): LeaderElectionConfig | undefined {
  if (!flags.isOn('leader-elect', config.leaderElect ?? true)) return undefined;
  return {
    lock: {
      namespace: flags.text('leader-elect-resource-namespace') ?? (config.resourceNamespace || 'kube-system'),
      name: flags.text('leader-elect-resource-name') ?? (config.resourceName || program),
    },
    leaseDuration: flags.duration('leader-elect-lease-duration', 15_000),
    renewDeadline: flags.duration('leader-elect-renew-deadline', 10_000),
    retryPeriod: flags.duration('leader-elect-retry-period', 2_000),
  };
}

/** A candidate and its view of the Lease. */
interface Elector {
  identity: string;
  /** When this candidate acquired the Lease, and the leaseTransitions count at that time. */
  leads?: Instant;
  transitions?: number;
  /** The last observed state of another holder's Lease, and when that state was first observed. */
  seen?: { lease: string; at: Instant };
}

/** A failed Lease request. `says` is client-go's log message and `cause` is the API server's error. */
export class LeaseRequestError extends Error {
  constructor(
    readonly logMessage: string,
    override readonly cause: Error,
  ) {
    super(cause.message);
  }
}

function wrapLeaseError<Value>(logMessage: string, request: () => Value): Value {
  try {
    return request();
  } catch (error) {
    throw error instanceof Error ? new LeaseRequestError(logMessage, error) : error;
  }
}

/**
 * Whether the Lease is unexpired. Expiry is measured from the local observation time, since other hosts' clocks are not
 * trusted.
 */
function isLeaseValid(
  elector: Elector,
  { holderIdentity, leaseDurationSeconds = 0, renewTime, leaseTransitions }: Json,
  now: Instant,
): boolean {
  const lease = [holderIdentity, renewTime, leaseTransitions].join(' ');
  if (elector.seen?.lease !== lease) elector.seen = { lease, at: now };
  return elector.seen.at + leaseDurationSeconds * 1000 > now;
}

/**
 * Acquires the Lease if it is free or expired, or rewrites this candidate's Lease if a renewal was missed (`isLate`).
 * If another candidate holds it, returns its expiry time. `isAlive` replaces the expiry for holders that never renew.
 */
export function tryAcquireLease(
  client: Client,
  { lock, leaseDuration }: LeaderElectionConfig,
  elector: Elector,
  now: Instant,
  isLate = false,
  isAlive?: (holder: string) => boolean,
): Instant | undefined {
  const known = wrapLeaseError('Error retrieving lease lock', () =>
    client.find(leasesResource, lock.name, lock.namespace),
  );
  const spec: Json = known?.spec ?? {};
  const isOwn = spec.holderIdentity === elector.identity;
  if (isOwn && !isLate) return undefined;
  if (!isOwn && spec.holderIdentity && (isAlive?.(spec.holderIdentity) ?? isLeaseValid(elector, spec, now)))
    return (elector.seen?.at ?? now) + spec.leaseDurationSeconds * 1000;

  const { leads = now, transitions = known ? (spec.leaseTransitions ?? 0) + 1 : 0 } = elector;
  const record = {
    acquireTime: formatMicroTime(leads),
    holderIdentity: elector.identity,
    leaseDurationSeconds: leaseDuration / 1000,
    leaseTransitions: transitions,
    renewTime: formatMicroTime(now),
  };
  if (known)
    wrapLeaseError('Failed to update lease', () =>
      client.replace(leasesResource, { ...known, spec: { ...spec, ...record } }),
    );
  else
    wrapLeaseError('Error initially creating lease lock', () =>
      client.create(leasesResource, {
        apiVersion: 'coordination.k8s.io/v1',
        kind: 'Lease',
        metadata: lock,
        spec: record,
      }),
    );

  Object.assign(elector, { leads, transitions });
  return undefined;
}

/** Returns the last time, up to `now`, at which a holder renewing at the interval `every` renewed its Lease. */
export function lastRenewalTime({ renewTime }: Json, every: number, now: Instant): Instant | undefined {
  const written = parseTime(renewTime);
  return Number.isNaN(written) ? undefined : written + Math.max(0, Math.floor((now - written) / every)) * every;
}

/** Returns the Lease spec that a leader writes when it steps down, so that the next candidate does not have to wait. */
export function releasedLeaseSpec({ leaseTransitions }: Json, now: Instant): Json {
  const time = formatMicroTime(now);
  return { holderIdentity: '', leaseDurationSeconds: 1, acquireTime: time, renewTime: time, leaseTransitions };
}
