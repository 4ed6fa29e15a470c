// Measures durations with a clock that can be set back. Every such step is added up, so that a timer can compensate.

export interface ClockReading {
  /** The time on the computer's clock. Dates use it unchanged. */
  now: number;
  /** The total milliseconds by which the clock has been seen to go back. */
  setBack: number;
}

/** Returns the reading that follows `last`. If the clock went back, `gap` is the time assumed to have passed. */
export const nextReading = (last: ClockReading | undefined, now: number, gap = 0): ClockReading => ({
  now,
  setBack: (last?.setBack ?? 0) + (last && now < last.now ? last.now + gap - now : 0),
});

/**
 * Returns a time that never decreases. It equals the computer's time for as long as `setBack` has the value that it had
 * when the timer started.
 */
export const steadyTime = ({ now, setBack }: ClockReading, setBackAtStart = 0): number =>
  now + Math.max(0, setBack - setBackAtStart);

/** Returns a reader that remembers the previous reading in memory. */
export function createClockReader(now: () => number): () => ClockReading {
  let last: ClockReading | undefined;
  return () => {
    last = nextReading(last, now());
    return last;
  };
}
