// The clock, time zone and random source that template functions depend on.
import type { TimeZone } from '#lib/go/timeZone.ts';

export interface TemplateFunctionDeps {
  now(): number;
  /** The time zone in which dates are formatted. */
  zone: TimeZone;
  /** Returns `length` random bytes. */
  random(length: number): Uint8Array;
}
