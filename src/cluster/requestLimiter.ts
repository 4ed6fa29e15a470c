// The client-side rate limits of the controllers and the scheduler (--kube-api-qps and --kube-api-burst). They spread a
// large change over simulated time, which bounds the work that one command causes. Only writes count: reads come from
// informers, and Events have their own limits.
import type { ComponentCommandLine } from '#kubernetes/client/index.ts';
import type { Instant } from '#lib/sim/index.ts';

export interface RequestRate {
  qps: number;
  burst: number;
}

/** A token bucket. It is saved only while it is not full. */
export interface RequestBucket extends RequestRate {
  /** The number of tokens at the time `at`. It is negative after a reconcile that could not stop in time. */
  tokens: number;
  at: Instant;
  /** Set if the component has work that waits for tokens. */
  resumeAt?: Instant;
}

interface LimiterState {
  sim: { now: Instant };
  requestBuckets?: Record<string, RequestBucket>;
}

type RateLimitedProgram = 'kube-controller-manager' | 'kube-scheduler';

const defaultRates: Readonly<Record<RateLimitedProgram, RequestRate>> = {
  'kube-controller-manager': { qps: 20, burst: 30 },
  'kube-scheduler': { qps: 50, burst: 100 },
};

/**
 * Controllers that upstream gives a faster client. The Namespace controller's burst is 100 times the default there,
 * which would not bound anything.
 */
const rateFactors: Readonly<Record<string, RequestRate>> = {
  'garbage-collector-controller': { qps: 2, burst: 1 },
  'namespace-controller': { qps: 20, burst: 3 },
};

/** A throttled component waits for this many seconds' worth of tokens, so that it works in batches. */
const batchSeconds = 0.5;

export const isRateLimited = (program: unknown): program is RateLimitedProgram =>
  program === 'kube-controller-manager' || program === 'kube-scheduler';

/** Returns the rate of a component. As upstream, each controller has its own client. */
export function requestRateOf(
  program: RateLimitedProgram,
  component: string,
  flags: ComponentCommandLine | undefined,
): RequestRate {
  const flag = (name: keyof RequestRate): number => {
    const given = flags?.number(`kube-api-${name}`, 0) ?? 0;
    return (given > 0 ? given : defaultRates[program][name]) * (rateFactors[component]?.[name] ?? 1);
  };
  return { qps: flag('qps'), burst: flag('burst') };
}

const tokensAt = ({ tokens, at, qps, burst }: RequestBucket, now: Instant): number =>
  Math.min(burst, tokens + ((now - at) * qps) / 1000);

export class RequestLimiter {
  constructor(private readonly state: LimiterState) {}

  /** Takes a token for one write. */
  charge(component: string, rateOf: () => RequestRate): void {
    const { now } = this.state.sim;
    this.state.requestBuckets ??= {};
    const known = this.state.requestBuckets[component];
    const { qps, burst } = known ?? rateOf();
    this.state.requestBuckets[component] = { qps, burst, tokens: (known ? tokensAt(known, now) : burst) - 1, at: now };
  }

  isExhausted(component: string): boolean {
    const bucket = this.state.requestBuckets?.[component];
    return bucket !== undefined && tokensAt(bucket, this.state.sim.now) < 1;
  }

  /** Call when a component has work to do. Returns when it may start, or undefined if it may start now. */
  throttle(component: string): Instant | undefined {
    const { now } = this.state.sim;
    const bucket = this.state.requestBuckets?.[component];
    if (!bucket || (bucket.resumeAt ?? 0) > now) return bucket?.resumeAt;

    const tokens = tokensAt(bucket, now);
    if (tokens >= 1) return undefined;

    const batch = Math.min(bucket.burst, Math.max(1, bucket.qps * batchSeconds));
    bucket.resumeAt = now + Math.ceil(((batch - tokens) * 1000) / bucket.qps);
    return bucket.resumeAt;
  }

  /**
   * Call for each write by a user. The commands of a script take no simulated time, but on a real cluster a component
   * without a backlog regains its burst between them.
   */
  refillIdle(): void {
    this.dropBuckets(({ resumeAt = 0 }) => resumeAt <= this.state.sim.now);
  }

  /** Call before the clock advances. */
  dropFull(now: Instant): void {
    this.dropBuckets((bucket) => tokensAt(bucket, now) >= bucket.burst);
  }

  private dropBuckets(matches: (bucket: RequestBucket) => boolean): void {
    const buckets = this.state.requestBuckets;
    if (!buckets) return;
    for (const [name, bucket] of Object.entries(buckets)) if (matches(bucket)) delete buckets[name];
    if (Object.keys(buckets).length === 0) delete this.state.requestBuckets;
  }
}
