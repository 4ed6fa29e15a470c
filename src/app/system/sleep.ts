// Blocking sleep and a monotonic clock, in real time.
const cell = new Int32Array(new SharedArrayBuffer(4));

export function sleep(milliseconds: number): void {
  Atomics.wait(cell, 0, 0, milliseconds);
}

/**
 * Monotonic time in milliseconds. Avoids Node's `performance`, which is loaded lazily and takes longer to load than
 * acquiring the lock.
 */
export const monotonicNow = (): number => process.uptime() * 1000;
