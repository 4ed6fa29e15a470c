// An unattended cluster sleeps like a laptop: its hosts stop while calendar time continues. There is one calendar clock
// and a list of sleep periods. Compute timeouts with `afterAwakeTime` so that time asleep is excluded.
import type { Instant } from './eventQueue.ts';

export type SleepPeriod = readonly [from: Instant, until: Instant];

/** Any object that records the hosts' sleep periods. */
export interface SleepHistory {
  sleeps?: readonly SleepPeriod[];
}

/** Returns the instant `span` milliseconds after `from`, not counting time asleep. */
export function afterAwakeTime({ sleeps = [] }: SleepHistory, from: Instant, span: number): Instant {
  const first = sleeps.findLastIndex(([, awake]) => awake <= from) + 1;
  let at = from + span;
  for (const [asleep, awake] of sleeps.slice(first)) {
    if (asleep >= at) break;
    at += awake - Math.max(asleep, from);
  }
  return at;
}

/** Returns how long the hosts were awake between two instants. */
export function awakeBetween({ sleeps = [] }: SleepHistory, from: Instant, until: Instant): number {
  let span = until - from;
  for (let i = sleeps.length - 1; i >= 0; i--) {
    const [asleep, awake] = sleeps[i] as SleepPeriod;
    if (awake <= from) break;
    span -= Math.max(0, Math.min(awake, until) - Math.max(asleep, from));
  }
  return span;
}
