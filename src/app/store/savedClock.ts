// Saves the latest reading of the computer's clock, so that every process notices when the clock has been set back.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ClockReading, nextReading } from '#lib/steadyClock.ts';
import { writeFileAtomically } from './atomicWrite.ts';

/** A timer may have shown a time this much later than the saved reading. */
const precision = 1000;

function loadReading(path: string): ClockReading | undefined {
  try {
    const { now, setBack } = JSON.parse(readFileSync(path, 'utf8'));
    return Number.isSafeInteger(now) && Number.isSafeInteger(setBack) ? { now, setBack } : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Never throws: without the file, timers follow the computer's clock. A caller that shows no timer can pass a longer
 * `saveInterval`.
 */
export function readSavedClock(home: string, wall: () => number = Date.now, saveInterval = precision): ClockReading {
  const path = join(home, 'clock.json');
  // The file is read first, so a reading that another process has just saved cannot be later than this one.
  const saved = loadReading(path);
  const reading = nextReading(saved, wall(), precision);
  if (saved && reading.now >= saved.now && reading.now < saved.now + saveInterval) return reading;
  try {
    writeFileAtomically(path, `${JSON.stringify(reading)}\n`, { isDurable: false });
  } catch {
    // A timer must stay readable on a full or read-only disk.
  }
  return reading;
}
