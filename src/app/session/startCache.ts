// Keeps prepared starting states in the lab home, and brings them to the current time when they are loaded.
import { createHash } from 'node:crypto';
import { shiftTimestamps, timeShiftSavedCluster } from '#cluster/timeShift.ts';
import { canShiftExactly } from '#cluster/timeTraces.ts';
import type { PreparedStart, StartCache, StartInput } from '#practice/session/starts/cache.ts';
import { CacheDirectory } from '../store/cacheDirectory.ts';
import { startCacheDirectory } from '../store/freeSpace.ts';
import { packCluster, unpackCluster } from '../store/pack.ts';

/** A state takes about one megabyte, so this holds the tasks of an exam and the items of a day. */
const maxCacheBytes = 48 * 1024 * 1024;

/** The lines of a file are its name, the packed cluster, and the other fields. */
function decodeStart([, ...lines]: readonly string[]): PreparedStart {
  return { ...JSON.parse(lines.at(-1) ?? ''), state: unpackCluster(lines) };
}

function canShift(lines: readonly string[], { state, origin, aging }: PreparedStart, input: StartInput): boolean {
  if (aging !== 'shift') return false;
  const lab = JSON.stringify(input.lab);
  // A date that the lab itself contains must stay as it is.
  return (
    shiftTimestamps(lab, origin.at, 1000) === lab && canShiftExactly(lines.slice(1, -1).join('\n'), state, origin.at)
  );
}

/** The milliseconds for which a state can still be used without shifting it. Undefined if it is from the future. */
function timeLeft({ origin, state }: PreparedStart): number | undefined {
  // A setup leaves the cluster's clock ahead of the computer's. The state is current until that has caught up.
  return Date.now() < origin.at ? undefined : Math.max(0, state.sim.now - Date.now());
}

function bringToPresent(lines: readonly string[], input: StartInput): PreparedStart | undefined {
  const start = decodeStart(lines);
  const left = timeLeft(start);
  if (left) return start;
  if (left === undefined || !canShift(lines, start, input)) return undefined;
  return { ...decodeStart(timeShiftSavedCluster(lines, start.state, Date.now(), start.origin)), isShifted: true };
}

function computeLifetime(lines: readonly string[], input: StartInput): number {
  const start = decodeStart(lines);
  const left = timeLeft(start);
  if (left === undefined) return 0;
  return canShift(lines, start, input) ? Number.POSITIVE_INFINITY : left;
}

/** `build` identifies the program, because a state is valid only for the program that prepared it. */
export function createStartCache(home: string, build: string, maxBytes = maxCacheBytes): StartCache {
  const directory = new CacheDirectory(startCacheDirectory(home), maxBytes);
  // Only the hash is stored, because the input includes the solution.
  const nameOf = (input: StartInput): string =>
    createHash('sha256')
      .update(JSON.stringify([build, input]))
      .digest('hex');
  const read = (input: StartInput): string[] | undefined => {
    const name = nameOf(input);
    const lines = directory.read(name)?.toString().split('\n');
    return lines?.[0] === name ? lines : undefined;
  };
  return {
    load: (input) => {
      const lines = read(input);
      return lines && bringToPresent(lines, input);
    },
    lifetimeOf: (input) => {
      const lines = read(input);
      return lines ? computeLifetime(lines, input) : 0;
    },
    save: (input, { state, ...rest }) => {
      const name = nameOf(input);
      directory.write(name, Buffer.from([name, ...packCluster(state), JSON.stringify(rest)].join('\n')));
    },
  };
}
